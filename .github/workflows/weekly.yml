name: Weekly tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  browsers:
    name: Every lab and page in Chromium, and one lab in Firefox and WebKit
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 120
    env:
      # Firefox does not run as root in a home directory that another user owns.
      HOME: /root
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y firefox-esr webkit2gtk-driver xvfb xauth dbus-x11 fonts-wqy-microhei
      - run: npm run walk -- --shard ${{ matrix.shard }}/4

  trials:
    strategy:
      fail-fast: false
      matrix:
        command:
          - node test/templating/run.ts incidents --cause all --quiet
          - node test/templating/run.ts exams
          - npm test -- labs/chapters
          - BASE_URL=/kubernetes/ npm run test:hosting
          - node test/cli/git-install.ts --npm 11
          - WORKBOOK_SITE=none node test/cli/git-install.ts --npm 12 --global
          - node test/labs/grade-bundled.ts
          - node --max-old-space-size=512 test/fuzz/try-extremes.ts 1
          - sudo apt-get update && sudo apt-get install -y fonts-wqy-microhei && npm run pictures
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: ${{ matrix.command }}

  systems:
    name: npm test on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          # A reader's home directory can have such a name.
          path: 陈伟 book
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm test
        working-directory: 陈伟 book

  kind:
    name: The tea shop on kind
    strategy:
      fail-fast: false
      matrix:
        shop-and-days:
          - stage-2 new-password
          - chart
          - stage-10 good-release intruder rush hung-worker drain lost-node
          - second hung-report intruder no-orders
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The runner's own kubectl may be more than one minor version ahead of the cluster.
      - uses: azure/setup-kubectl@v5
        with:
          version: v1.36.4
      - uses: azure/setup-helm@v5
        with:
          version: v4.2.0
      - run: npm ci
      - run: go install sigs.k8s.io/kind@v0.33.0 && echo "$(go env GOPATH)/bin" >> "$GITHUB_PATH"
      # local/up.sh stops and asks for this if the limits are lower.
      - run: sudo sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=512
      - run: bash test/parity/shop/on-kind.sh ${{ matrix.shop-and-days }}
