# A change gets .ci/run. Each night, on request and for a tag, the suites of ".ci/run all" run in parallel jobs.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  debian:
    name: ${{ matrix.steps || 'every change' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The steps install Debian's packages. Tests wait for the end of killed processes, which an init process has to reap.
    container:
      image: node:26-bookworm
      options: --init --shm-size 1g
    strategy:
      fail-fast: false
      matrix:
        steps: >-
          ${{ fromJSON((github.ref_type == 'tag' || (github.event_name != 'push' && github.event_name != 'pull_request'))
          && '["verify samples", "lint site", "slow", "integration", "smoke tutorial gradle browser", "boot3 oldest"]' || '[""]') }}
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
        with:
          # Tests build the newest release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Prepare the container
        run: |
          apt-get update
          apt-get install -y --no-install-recommends python3-venv python3-pip procps iproute2
          git config --system --add safe.directory '*'
      - name: Run the steps
        # Java takes the home folder from the user's account, and the scripts must agree with it.
        run: HOME=/root .ci/run ${{ matrix.steps }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports of ${{ matrix.steps }}
          path: '**/target/surefire-reports'

  docker:
    if: github.ref_type == 'tag' || (github.event_name != 'push' && github.event_name != 'pull_request')
    name: ${{ matrix.steps }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - steps: compose
          - steps: kubernetes
            cluster: true
          - steps: operations
            cluster: true
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Start a cluster with kind
        if: matrix.cluster
        run: |
          export KUBECONFIG=$RUNNER_TEMP/kubeconfig
          echo "KUBECONFIG=$KUBECONFIG" >>"$GITHUB_ENV"
          kind create cluster --config .ci/kind.yaml --wait 5m
          # The tests connect to pods and Services, in kind's default subnets.
          node=$(docker inspect --format '{{.NetworkSettings.Networks.kind.IPAddress}}' kind-control-plane)
          sudo ip route add 10.244.0.0/16 via "$node"
          sudo ip route add 10.96.0.0/16 via "$node"
      - name: Run the steps
        run: .ci/run ${{ matrix.steps }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports of ${{ matrix.steps }}
          path: '**/target/surefire-reports'
