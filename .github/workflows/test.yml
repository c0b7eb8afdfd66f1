name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      # The runner's own kubectl may be newer than those of the transcripts.
      - uses: azure/setup-kubectl@v4
        with:
          version: v1.34.1
      # The desktop VS Code needs a display. The runners have Chrome already.
      - if: runner.os == 'Linux'
        run: xvfb-run -a .ci/run
      - if: runner.os != 'Linux'
        run: .ci/run
        shell: bash
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screens-${{ matrix.os }}
          path: test/browser/screens
          if-no-files-found: ignore
