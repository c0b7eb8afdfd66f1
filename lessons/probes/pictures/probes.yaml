grid: |
  service  service  .
  other    pod      kubelet
widths: [1, 1, 0.75]
boxes:
  service: { kind: Service, name: shop }
  other: { kind: Pod, name: shop-a, note: [READY 1/1, RESTARTS 0], state: ok }
  pod: { kind: Pod, name: shop-b, note: [READY 1/1, RESTARTS 0], state: ok }
  kubelet: { icon: program, name: kubelet }
arrows:
  - { from: service, to: other, label: { en: requests, ko: 요청 } }
  - { from: service, to: pod, label: { en: requests, ko: 요청 } }
  - { from: kubelet, to: pod, type: step, label: { en: both pass, ko: 모두 성공 } }
frames:
  - caption:
      en: Both probes pass, so `shop-b` gets its share of the requests.
      ko: 두 프로브가 모두 성공하므로 `shop-b`도 요청을 나누어 받습니다.
  - caption:
      en: The app is overloaded, and its readiness probe fails. New requests go to `shop-a`.
      ko: 앱에 부하가 몰려 Readiness 프로브가 실패합니다. 새 요청은 `shop-a`로 갑니다.
    set: { pod: { state: warning, note: [READY 0/1, RESTARTS 0] } }
    arrows:
      - { from: service, to: pod, type: idle, label: { en: none, ko: 요청 없음 } }
      - { from: kubelet, to: pod, type: blocked, label: { en: readiness fails, ko: Readiness 실패 } }
  - caption:
      en: The app has caught up. The probe passes again, and requests return.
      ko: 앱이 밀린 일을 끝냈습니다. 프로브가 다시 성공하고 요청도 돌아옵니다.
    set: { pod: { state: ok, note: [READY 1/1, RESTARTS 0] } }
  - caption:
      en: Now the app hangs for good. The liveness probe fails too, three times in a row.
      ko: 이번에는 앱이 완전히 멈췄습니다. Liveness 프로브까지 세 번 잇따라 실패합니다.
    set: { pod: { state: error, note: [READY 0/1, RESTARTS 0] } }
    arrows:
      - { from: service, to: pod, type: idle, label: { en: none, ko: 요청 없음 } }
      - { from: kubelet, to: pod, type: blocked, label: { en: both fail, ko: 모두 실패 } }
  - caption:
      en: The kubelet has restarted the app. Requests return once the readiness probe passes.
      ko: kubelet이 앱을 재시작했습니다. Readiness 프로브가 성공하면 다시 요청을 받습니다.
    set: { pod: { state: ok, note: [READY 1/1, RESTARTS 1] } }
