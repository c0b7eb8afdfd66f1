grid: |
  manifest  .
  etcd      etcd
  old       new
  .         snapshot
boxes:
  manifest: { icon: file, name: etcd.yaml }
  etcd: { icon: Pod, name: etcd, note: { en: payment is missing, ko: payment 없음 }, state: warning }
  old: { icon: folder, name: /var/lib/etcd }
  new: { icon: folder, name: /var/lib/etcd-restored, state: active }
  snapshot: { icon: file, name: backup.db }
arrows:
  - { from: manifest, to: etcd, type: step, label: kubelet }
  - { from: snapshot, to: new, type: step, label: etcdutl }
frames:
  - caption: { en: "The new directory is ready, but the manifest still names the old one.", ko: 새 디렉터리는 준비되었지만 매니페스트에는 아직 예전 경로가 적혀 있습니다. }
    arrows: [{ from: etcd, to: old, type: uses, label: hostPath }]
  - caption: { en: You change the path. The kubelet stops etcd., ko: 경로를 바꾸면 kubelet이 etcd를 멈춥니다. }
    set: { manifest: { state: active }, new: { state: normal }, etcd: { state: gone, note: { en: stopped, ko: 중지됨 } } }
  - caption: { en: The new pod mounts the restored directory., ko: 새 파드는 복구된 디렉터리를 마운트합니다. }
    set: { manifest: { state: normal }, etcd: { state: ok, note: { en: payment is back, ko: payment 복구됨 } } }
    arrows: [{ from: etcd, to: new, type: uses, label: hostPath }]
