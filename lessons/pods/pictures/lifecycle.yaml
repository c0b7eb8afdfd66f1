grid: |
  kubelet  controller
  web      newWeb
  data     newData
boxes:
  kubelet: { icon: program, name: kubelet }
  controller: { kind: Deployment, name: shop }
  web: { icon: container, name: web, note: { en: crashed, ko: 비정상 종료 }, state: error }
  data: { icon: folder, name: emptyDir, note: index.html }
  old: { kind: Pod, name: shop-x7k2p, note: IP A, has: [web, data], title: bottom }
  newWeb: { icon: container, name: web, note: RESTARTS 0, state: hidden }
  newData: { icon: folder, name: emptyDir, note: { en: empty, ko: 비어 있음 }, state: hidden }
  new: { kind: Pod, name: shop-m4q9d, note: IP B, has: [newWeb, newData], title: bottom, state: hidden }
frames:
  - caption:
      en: The container has crashed. Its pod, which belongs to a Deployment, is still there.
      ko: 컨테이너가 죽었습니다. 디플로이먼트에 속한 파드는 그대로 있습니다.
    arrows: [{ from: controller, to: old, type: owns, label: { en: manages, ko: 관리 } }]
  - caption:
      en: A restart. The pod's name, IP and volume stay. Files that the container wrote outside a volume are lost.
      ko: 재시작입니다. 파드의 이름, IP, 볼륨은 그대로이고, 볼륨 밖에 쓴 파일만 사라집니다.
    set: { web: { state: ok, note: RESTARTS 1 } }
    arrows: [{ from: kubelet, to: web, type: step, label: { en: restarts, ko: 재시작 } }, { from: controller, to: old, type: owns, label: { en: manages, ko: 관리 } }]
  - caption:
      en: A replacement. After the pod is deleted, its successor has a new name, a new IP and an empty `emptyDir`.
      ko: 교체입니다. 파드가 삭제되면 이름과 IP가 다른 새 파드가 생기고, `emptyDir`도 빈 채로 시작합니다.
    set:
      old: { state: gone }
      web: { state: gone }
      data: { state: gone }
      new: { state: normal }
      newWeb: { state: ok }
      newData: { state: normal }
    arrows: [{ from: controller, to: new, type: owns, label: { en: replaces, ko: 교체 } }]
