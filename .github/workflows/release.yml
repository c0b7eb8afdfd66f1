# Builds the extension, the npm package and the site, and attaches them to the release of a tag such as v1.2.3.
# Started by hand for that tag, it publishes the release's extension on the Marketplace.
# A tag's name can hold shell code, so the scripts take it only from quoted variables.
name: release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions: {}

defaults:
  run:
    shell: bash

jobs:
  # It runs the code of npm packages, so its token can't write, and it restores no cache.
  build:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Check the tag
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::package.json has the version $version, so the tag must be v$version"
            exit 1
          fi
          echo "VERSION=$version" >> "$GITHUB_ENV"
          mkdir "$RUNNER_TEMP/release"
      - name: Pack the extension
        run: |
          npm run package # takes the repository's address from GITHUB_SERVER_URL and GITHUB_REPOSITORY
          mv "drydock-$VERSION.vsix" "$RUNNER_TEMP/release"
      - name: Pack the npm package
        run: npm pack --pack-destination "$RUNNER_TEMP/release"
      - name: Pack the site
        run: |
          npm run site
          cd site
          zip -qr "$RUNNER_TEMP/release/drydock-site-$VERSION.zip" .
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Attach the files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          tag=$GITHUB_REF_NAME
          version=${tag#v}
          repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          files=("drydock-$version.vsix" "drydock-$version.tgz" "drydock-site-$version.zip")
          cat > notes.md <<NOTES
          - **${files[0]}** is the extension for VS Code. In the Extensions view, choose *Install from VSIX…*.
          - **${files[1]}** is the [npm package]($repository/blob/$tag/docs/in-tests.md), for tests.
          - **${files[2]}** is [the site]($repository/blob/$tag/docs/site.md), for a host of static files.

          The [changelog]($repository/blob/$tag/CHANGELOG.md) says what is new, and how to upgrade.
          NOTES
          # If the tag was made on GitHub's page for a new release, the release exists already.
          gh release create "$tag" "${files[@]}" --repo "$repository" --verify-tag --title "Drydock $version" --notes-file notes.md ||
            gh release upload "$tag" "${files[@]}" --repo "$repository"

  marketplace:
    if: github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Fetch the release's extension
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if [ "$GITHUB_REF_TYPE" != tag ]; then
            echo "::error::Start this workflow for the tag of a release, not for a branch"
            exit 1
          fi
          gh release download "$GITHUB_REF_NAME" --pattern '*.vsix' --output "$RUNNER_TEMP/drydock.vsix"
      # This job can publish, so it takes vsce from the lock file, and runs no package's scripts.
      - run: npm ci --ignore-scripts
      - run: node node_modules/@vscode/vsce/vsce publish --oidc --packagePath "$RUNNER_TEMP/drydock.vsix"
