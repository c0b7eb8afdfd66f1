connect:
  - { of: git add, varies: length }
  - { of: commit, mark: First version, varies: unmarked }
  - { of: get applications, mark: OutOfSync }
pipeline:
  - { of: commit, varies: length }
  - { of: workflow run, show: [✓ Run actions/checkout, ✓ Name the version, Successfully tagged .. ✓ Build, ✓ Push, ✓ Commit], mark: ✓ Commit }
  - { of: log, mark: Release the new image, varies: length }
revert:
  - { of: revert, mark: Revert, varies: unmarked }
  - { of: log, mark: Revert, varies: length }
