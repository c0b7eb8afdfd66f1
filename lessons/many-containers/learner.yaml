compose:
  more: [{ run: docker logs --tail 6 fleet-caller-1, until: Hostname }]
kill:
  wrong:
    - { do: [docker kill fleet-web-2], meets: others, undo: [docker compose -f files/compose.yaml up -d] }
orchestrator:
  values: { copies: "3" }
