name: test-long

on:
  schedule:
    - cron: '17 18 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test-long:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests of upgrades build earlier releases
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      # The runner's own kubectl may be newer than those of the transcripts.
      - uses: azure/setup-kubectl@v4
        with:
          version: v1.34.1
      - run: sudo apt-get update && sudo apt-get install -y fonts-nanum zsh fish
      - run: npm run build
      # "Re-run failed jobs" goes on with the results of the attempt before.
      - uses: actions/cache/restore@v5
        id: results
        with:
          path: .vscode-test/long
          key: long-${{ matrix.part }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: long-${{ matrix.part }}-${{ github.run_id }}-
      - run: xvfb-run -a npm run test:long -- --resume --shard ${{ matrix.part }}/8
        timeout-minutes: 340 # leaves time to save the results
      - if: always()
        uses: actions/cache/save@v5
        with:
          path: .vscode-test/long
          key: ${{ steps.results.outputs.cache-primary-key }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screens-${{ matrix.part }}-${{ github.run_attempt }}
          path: test/browser/screens
          if-no-files-found: ignore
