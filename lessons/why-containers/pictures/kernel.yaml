grid: |
  a   b   c  d
  ka  kb  .  .
  h   h   k  k
boxes:
  a: { icon: none, name: { en: App A, ko: 앱 A }, note: Debian }
  b: { icon: none, name: { en: App B, ko: 앱 B }, note: Alpine }
  ka: { icon: none, name: { en: Kernel, ko: 커널 }, state: active }
  kb: { icon: none, name: { en: Kernel, ko: 커널 }, state: active }
  c: { icon: none, name: { en: App A, ko: 앱 A }, note: Debian }
  d: { icon: none, name: { en: App B, ko: 앱 B }, note: Alpine }
  h: { icon: program, name: { en: Hypervisor, ko: 하이퍼바이저 } }
  k: { icon: none, name: { en: Kernel of the host, ko: 호스트의 커널 }, state: active }
  va: { icon: machine, name: VM, has: [a, ka] }
  vb: { icon: machine, name: VM, has: [b, kb] }
  ca: { icon: none, name: { en: Container, ko: 컨테이너 }, has: [c] }
  cb: { icon: none, name: { en: Container, ko: 컨테이너 }, has: [d] }
arrows:
  - { from: ka, to: h, type: uses }
  - { from: kb, to: h, type: uses }
  - { from: c, to: k, type: uses }
  - { from: d, to: k, type: uses }
