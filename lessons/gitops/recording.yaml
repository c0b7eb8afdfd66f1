# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  word: lunch
steps:
  connect:
    - run: git add .
    - run: git commit -m "First version"
      rule: fdde44
      output: |
        > [main (root-commit) 1b5bf45] First version
        |  4 files changed, 60 insertions(+)
        |  create mode 100644 .github/workflows/release.yml
        |  create mode 100644 Dockerfile
        |  create mode 100644 index.html
        |  create mode 100644 k8s/board.yaml
    - run: kubectl apply -f application.yaml
      output: |
        | application.argoproj.io/board created
    - run: kubectl get applications
      rule: e42e4a
      output: |
        | NAME    SYNC STATUS   HEALTH STATUS
        > board   OutOfSync     Missing
  pipeline:
    - run: git commit -am "Change the notice"
      output: |
        | [main f7f8ba2] Change the notice
        |  1 file changed, 1 insertion(+), 1 deletion(-)
    - run: drydock workflow run
      rule: f12622
      output: |
        ~
        |   ✓ Run actions/checkout@v5 (0.3s)
        ~
        |   ✓ Name the version after the commit (0.2s)
        ~
        |     Successfully tagged ghcr.io/learner/notice-board:f7f8ba2
        |   ✓ Build the image (0.9s)
        ~
        |   ✓ Push the image (0.5s)
        ~
        >   ✓ Commit the new tag (0.4s)
        ~
    - run: git log --oneline
      rule: 1ed006
      output: |
        > f760bcc Release the new image
        | f7f8ba2 Change the notice
        | 1b5bf45 First version
  sync:
    - run: kubectl apply -f application.yaml
      output: |
        | application.argoproj.io/board configured
    - run: kubectl exec deploy/board -- curl -sS localhost
      output: |
        | <h1>Today: lunch</h1>
  drift:
    - run: kubectl scale deployment board --replicas=5
      output: |
        | deployment.apps/board scaled
  revert:
    - run: git revert --no-edit HEAD
      rule: 76269e
      output: |
        > [main e54be4d] Revert "Release the new image"
        |  Date: Sat Jan 2 06:45:43 2027 +0000
        |  1 file changed, 1 insertion(+), 1 deletion(-)
    - run: git log --oneline
      rule: 76269e
      output: |
        > e54be4d Revert "Release the new image"
        | f760bcc Release the new image
        | f7f8ba2 Change the notice
        | 1b5bf45 First version
