---
# For ansible-test, which would otherwise import the modules on Pythons that no supported machine has.
modules:
  python_requires: ">=3.11"
