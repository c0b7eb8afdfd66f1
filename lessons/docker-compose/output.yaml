by-name:
  - { of: --name store, hide: [Pull, Already exists, Digest] }
volume:
  - { of: touch, hide: [Pull, Already exists, Digest] }
bind:
  - { of: --name live, hide: [Pull, Already exists, Digest] }
refused:
  - { of: logs, mark: Connection refused }
own:
  - { of: up -d, show: Network diary_default .., mark: Volume }
