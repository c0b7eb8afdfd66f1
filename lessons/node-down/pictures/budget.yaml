grid: |
  drain  drain  budget
  a      b      c
boxes:
  drain: { icon: terminal, name: kubectl drain node-9 }
  budget: { icon: shield, name: PDB, note: "minAvailable: 1" }
  a: { kind: Pod, name: web-a, note: { en: evicted, ko: 축출됨 }, state: gone }
  b: { kind: Pod, name: web-b, note: { en: ready, ko: 준비됨 }, state: ok }
  c: { kind: Pod, name: web-c, note: { en: starting, ko: 시작 중 }, state: warning }
  old: { kind: Node, name: node-9, has: [a, b], title: bottom }
  new: { kind: Node, name: node-2, has: [c], title: bottom }
arrows:
  - { from: drain, to: budget, type: uses }
frames:
  - caption:
      en: "The first pod is evicted. The second is now the only ready one, so it has to stay."
      ko: "첫 파드는 축출됩니다. 둘째는 하나 남은 준비된 파드여서 축출이 거부됩니다."
    arrows:
      - { from: drain, to: a, type: step, label: { en: allowed, ko: 허용 } }
      - { from: drain, to: b, type: blocked, label: { en: rejected, ko: 거부 } }
  - caption:
      en: "The replacement is ready, and the next try succeeds. One pod was serving throughout."
      ko: "새 파드가 준비되자 재시도가 성공합니다. 그동안 파드 하나는 늘 응답했습니다."
    set: { b: { state: gone, note: { en: evicted, ko: 축출됨 } }, c: { state: ok, note: { en: ready, ko: 준비됨 } } }
    arrows: [{ from: drain, to: b, type: step, label: { en: allowed, ko: 허용 } }]
