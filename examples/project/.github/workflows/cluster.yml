---
name: cluster
"on":
  pull_request:
  push: {branches: [main]}
  workflow_dispatch:
    inputs:
      playbook: {type: choice, options: [site, rotate]}
permissions: {contents: read}
concurrency: ${{ github.ref }} # an older commit must not follow a newer one
jobs:
  cluster:
    runs-on: self-hosted # it must reach the machines
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with: {python-version: "3.15"}
      - name: Install
        run: |
          pip install 'ansible-core>=2.22'
          ansible-galaxy collection install --force aurora-cluster.tar.gz
      - name: Provide the credentials
        env:
          SSH_KEY: ${{ secrets.SSH_KEY }}
          VAULT_PASSWORD: ${{ secrets.VAULT_PASSWORD }}
        run: |
          umask 077
          printenv SSH_KEY >"$RUNNER_TEMP/key"
          printenv VAULT_PASSWORD >"$RUNNER_TEMP/vault"
          cat >>"$GITHUB_ENV" <<END
          ANSIBLE_PRIVATE_KEY_FILE=$RUNNER_TEMP/key
          ANSIBLE_VAULT_PASSWORD_FILE=$RUNNER_TEMP/vault
          ANSIBLE_SSH_COMMON_ARGS=-o UserKnownHostsFile=known_hosts
          END
      - name: Build the packages
        run: ansible-playbook aurora.cluster.packages
      - name: Plan
        if: github.event_name == 'pull_request'
        run: ansible-playbook aurora.cluster.plan -e plan_file=plan.json
      - name: Deploy
        if: github.event_name != 'pull_request'
        env:
          PLAYBOOK: ${{ inputs.playbook || 'site' }}
        run: |
          ansible-playbook "aurora.cluster.$PLAYBOOK" -e aurora_cluster_lock_timeout=1800
          ansible-playbook aurora.cluster.status -e status_file=status.json -e status_fail_on_symptoms=true
