# Publishes the site on GitHub Pages. In the repository's settings, the source of Pages must be "GitHub Actions".
# A container's program has the site's origin. All Pages of an account share one, so give this site a domain of its own.
name: site

on:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm run site
      - name: Add a teacher's lessons
        if: hashFiles('drydock-lessons.json') != ''
        run: cp drydock-lessons.json site/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
