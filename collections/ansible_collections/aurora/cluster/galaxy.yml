---
# Only for the links beside this file; the collection's galaxy.yml is at the top of the checkout.
# With the real version here, ansible-galaxy would take the collection for installed, and install nothing.
namespace: aurora
name: cluster
version: 0.0.0+checkout
readme: ../../../../README.md
authors:
  - The aurora.cluster authors
