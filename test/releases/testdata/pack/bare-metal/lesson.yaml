id: bare-metal
minutes: 5
emptyMachines: true
nodes:
  setUp: [{ ssh: node-2, run: echo new >/root/state }]
steps:
  - id: begin
    type: do
    checks: [{ id: it, exec: cat /root/state, ssh: node-2, contains: begun }]
  - id: finish
    type: do
    checks: [{ id: it, exec: cat /root/state, ssh: node-2, contains: finished }]
  - { id: recap, type: recap }
