---
# README's deployment, with the runner as the cluster's only machine. No other test runs Ubuntu.
name: Ubuntu
"on":
  schedule:
    - cron: "47 4 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  deploy:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      ANSIBLE_INVENTORY: inventory.yml
      ANSIBLE_STDOUT_CALLBACK: aurora.cluster.brief
    steps:
      # In a subdirectory, so that the checkout's ansible.cfg takes no effect.
      - uses: actions/checkout@v5
        with:
          path: checkout
      - uses: actions/setup-python@v6
        with:
          python-version-file: checkout/.python-version
      - name: Install Ansible and the collection
        run: |
          python3 -m venv ansible
          ansible/bin/pip install --constraint checkout/constraints.txt ansible-core
          ansible/bin/ansible-galaxy collection install "$PWD/checkout"
          echo "$PWD/ansible/bin" >>"$GITHUB_PATH"
      - name: Write the inventory
        run: |
          cat >inventory.yml <<END
          all:
            vars:
              aurora_cluster_name: example
              aurora_cluster_security: tls
              aurora_cluster_write_secrets: true # the cluster ends with the job
              aurora_cluster_packages: {directory: "$PWD/packages"}
          aurora_cluster:
            vars:
              ansible_connection: local
              ansible_become: true
              ansible_python_interpreter: /usr/bin/python3
              aurora_cluster_untested_systems: true
              aurora_scheduler_release: 0.25.0
            children:
              zookeeper: {hosts: {node1: {ansible_host: $(hostname -I | cut -d ' ' -f 1)}}}
              mesos_master: {hosts: {node1: }}
              aurora_scheduler: {hosts: {node1: }}
              devtools: {hosts: {node1: }}
              mesos_slave: {hosts: {node1: }}
          END
      - run: ansible-playbook aurora.cluster.packages
      - run: ansible-playbook aurora.cluster.site
      - run: ansible-playbook aurora.cluster.hello_world
      - name: Check that a second run has nothing to change
        run: |
          ansible-playbook aurora.cluster.plan -e plan_detailed_exitcode=true
          ansible-playbook aurora.cluster.site
      - name: Show the daemons' logs
        if: failure()
        run: sudo journalctl --no-pager --lines 500
