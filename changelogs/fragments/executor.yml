---
bugfixes:
  - executor - one silent ZooKeeper server no longer fails tasks that start.
  - executor - a running task announces itself again within seconds when ZooKeeper is restored to older data.
