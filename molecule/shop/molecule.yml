---
# A team's member runs the shop, with TLS and the upstream scheduler: AURORA=/path/to/your-build.tar tools/molecule.sh shop
scenario:
  test_sequence: [destroy, create, prepare, converge, verify, destroy]
