name: Test

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run --no-tests
      # The tests read the build's simulations too.
      - run: tar -cf site.tar build .cache/simulations
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: site.tar
          retention-days: 1

  test:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-latest
    # As root on Debian, .ci/run installs the browser and the fonts itself.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/download-artifact@v8
        with:
          name: site
      - run: tar -xf site.tar && rm site.tar
      - run: .ci/run --all --shard ${{ matrix.shard }}/6
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: browser-traces-${{ matrix.shard }}
          path: test-results

  package:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run package
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: kube-workbook-*.tgz
          retention-days: 7

  smoke:
    needs: package
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          sparse-checkout: .ci
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: package
      - run: npm install --global ./kube-workbook-*.tgz
      - run: .ci/smoke

  readme:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: windows-latest, shell: cmd }
          - { os: windows-latest, shell: powershell }
          - { os: macos-latest, shell: zsh }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The command comes first, while the clone has no packages.
      - run: node src/tools/testing/try-readme.ts ${{ matrix.shell }} workbook
      - run: node src/tools/testing/try-readme.ts ${{ matrix.shell }} "npm start"
