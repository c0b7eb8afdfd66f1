- id: claim-name
  number: 45
  title: { en: Wrong PVC name, ko: 잘못된 PVC 이름 }
  lesson: volumes
  reason: claim-missing
  stage: 2
  apps: [counter]
  kind: Deployment
  field: pod.volumes.*.persistentVolumeClaim.claimName
  becomes: "{{was}}-pvc"
  shortCut: [{ edit: "deployment {{name}}", set: { pod.volumes.0.persistentVolumeClaim: null, pod.volumes.0.emptyDir: {} } }]
  look: events
  hint:
    en: "Compare the volumes of `{{name}}` with `kubectl get pvc`."
    ko: "`{{name}}`의 볼륨을 `kubectl get pvc`와 비교하세요."
  cause:
    en: "The pod referred to the PVC `{{wrong}}`, but its name is `{{was}}`. The scheduler places no pod whose PVC is missing."
    ko: "파드는 PVC `{{wrong}}`을(를) 참조했지만 실제 이름은 `{{was}}`입니다. 스케줄러는 PVC가 없는 파드를 배치하지 않습니다."

- id: claim-class
  number: 46
  title: { en: Unknown StorageClass, ko: 없는 스토리지클래스 }
  lesson: volumes
  reason: claim-class
  kind: PersistentVolumeClaim
  field: spec.storageClassName
  becomes: "fast-{{suffix}}"
  repair:
    - kubectl delete pvc {{name}}
    - apply:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: "{{name}}" }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
  look: events
  hint:
    en: "Why does the PVC `{{name}}` have no volume? Compare it with `kubectl get storageclasses`. A PVC's class can't be changed."
    ko: "PVC `{{name}}`에는 왜 볼륨이 없나요? `kubectl get storageclasses`와 비교하세요. PVC의 클래스는 고칠 수 없습니다."
  cause:
    en: "The PVC requested the class `{{wrong}}`, which does not exist. It had no data yet, so a new PVC can replace it."
    ko: "PVC가 요청한 클래스 `{{wrong}}`은(는) 존재하지 않습니다. 아직 데이터가 없으므로 새 PVC로 바꾸면 됩니다."

- id: claim-volume
  number: 47
  title: { en: PVC for a missing PV, ko: 없는 PV를 지정한 PVC }
  lesson: volumes
  reason: claim-no-volume
  kind: PersistentVolumeClaim
  field: spec.volumeName
  isNew: true
  becomes: "pv-{{suffix}}"
  repair:
    - kubectl delete pvc {{name}}
    - apply:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: "{{name}}" }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } }
  look: events
  hint:
    en: "The PVC `{{name}}` waits for one specific PV. Does `kubectl get pv` have it?"
    ko: "PVC `{{name}}`은(는) 특정 PV 하나를 기다립니다. `kubectl get pv`에 그 PV가 있나요?"
  cause:
    en: "The PVC named the PV `{{wrong}}`, as if copied from another cluster. No PV is provisioned for such a PVC."
    ko: "다른 클러스터에서 복사한 PVC처럼 PV 이름 `{{wrong}}`이(가) 적혀 있었습니다. 이런 PVC에는 PV가 새로 프로비저닝되지 않습니다."

- id: claim-subpath
  number: 48
  title: { en: Wrong subPath of a volume, ko: 볼륨의 잘못된 subPath }
  symptoms: { refused: forbidden }
  lesson: volumes
  reason: mount-elsewhere
  stage: 8
  apps: [report]
  kind: Deployment
  field: container.volumeMounts.0.subPath
  isNew: true
  becomes: public
  look: logs
  hint:
    en: "Does `{{name}}` look where the Job writes its file? Compare their `volumeMounts`."
    ko: "`{{name}}`은(는) 잡이 파일을 쓰는 곳을 보고 있나요? 둘의 `volumeMounts`를 비교하세요."
  cause:
    en: "With `subPath: public`, nginx saw only that directory of the volume. The Job writes to the volume's root."
    ko: "`subPath: public` 때문에 nginx에는 볼륨의 그 디렉터리만 보였습니다. 잡은 볼륨의 루트에 씁니다."
