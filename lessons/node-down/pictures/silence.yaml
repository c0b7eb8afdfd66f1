grid: |
  plane    plane
  kubelet  other
  old      new
boxes:
  plane: { icon: clock, name: { en: Control plane, ko: 컨트롤 플레인 }, note: { en: 0 s of silence, ko: 보고가 끊긴 지 0초 } }
  kubelet: { icon: program, name: kubelet, state: gone }
  other: { icon: program, name: kubelet }
  old: { icon: Pod, name: web-x7k2p, note: { en: ready, ko: 준비됨 }, state: ok }
  new: { icon: Pod, name: web-m4q9d, note: { en: ready, ko: 준비됨 }, state: hidden }
  dead: { icon: Node, name: node-9, note: Ready, has: [kubelet, old], title: bottom }
  alive: { icon: Node, name: node-2, note: Ready, has: [other, new], title: bottom }
arrows:
  - { from: kubelet, to: plane, type: idle, label: { en: silence, ko: 보고 없음 } }
  - { from: other, to: plane, label: { en: heartbeat, ko: 하트비트 } }
frames:
  - caption:
      en: "The power is off, but the last report still stands. Requests to the pod fail."
      ko: "전원은 나갔지만 상태는 마지막 보고 그대로입니다. 이 파드로 간 요청은 실패합니다."
  - caption:
      en: "The node is tainted. Its pod gets no more requests, and its 300 seconds begin."
      ko: "노드에 테인트가 붙습니다. 파드로 요청이 가지 않고, 300초를 세기 시작합니다."
    set:
      plane: { note: { en: 50 s of silence, ko: 보고가 끊긴 지 50초 } }
      dead: { state: error, note: { en: "NotReady, tainted", ko: "NotReady, 테인트" } }
      old: { state: warning, note: { en: not ready, ko: 준비되지 않음 } }
  - caption:
      en: "The toleration has run out. The pod is evicted, and the Deployment replaces it."
      ko: "톨러레이션의 시간이 끝났습니다. 파드가 축출되고 디플로이먼트가 새 파드를 만듭니다."
    set:
      plane: { note: { en: 350 s of silence, ko: 보고가 끊긴 지 350초 } }
      old: { state: gone, note: Terminating }
      new: { state: ok }
