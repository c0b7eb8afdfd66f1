name: Release

on:
  push:
    branches: [main]

permissions:
  contents: write
  packages: write

jobs:
  release:
    runs-on: ubuntu-latest
    env:
      IMAGE: ghcr.io/learner/notice-board
    steps:
      - uses: actions/checkout@v5

      - name: Name the version after the commit
        run: echo "TAG=$(git rev-parse --short HEAD)" >> "$GITHUB_ENV"

      - name: Build the image
        run: docker build -t "$IMAGE:$TAG" .

      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}

      - name: Push the image
        run: docker push "$IMAGE:$TAG"

      - name: Commit the new tag
        run: |
          sed -i "s|image: .*|image: $IMAGE:$TAG|" k8s/board.yaml
          git config user.name "github-actions[bot]"
          git config user.email "github-actions[bot]@users.noreply.github.com"
          git commit -am "Release the new image"
          git push
