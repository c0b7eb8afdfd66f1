name: CI
on:
  push: { branches: [main], paths: [src/**] }
  pull_request:
  schedule: [{ cron: 0 0 * * * }]
  workflow_dispatch:
    inputs:
      tag: { description: The tag, required: true, default: latest, type: string }
permissions: { contents: read }
concurrency: { group: ci, cancel-in-progress: true }
env: { A: b }
defaults: { run: { shell: bash, working-directory: app } }
jobs:
  test:
    name: Test
    runs-on: ubuntu-latest
    timeout-minutes: 5
    continue-on-error: false
    container: { image: node, env: { A: b } }
    strategy:
      fail-fast: false
      max-parallel: 2
      matrix: { node: [20], include: [{ node: 22 }] }
    outputs: { tag: a }
    steps:
      - { uses: docker/login-action@v3, with: { username: a } }
      - { id: a, name: Run, if: success(), run: npm test, shell: bash, working-directory: app, env: { A: b } }
  ship:
    needs: [test]
    if: success()
    runs-on: [ubuntu-latest]
    environment: { name: production, url: 'https://example.com' }
    steps:
      - { run: 'true', timeout-minutes: 1, continue-on-error: true }
