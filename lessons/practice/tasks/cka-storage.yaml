- id: volume-by-hand
  number: 64
  lesson: volumes
  step: by-hand
  teaches: [hostPath, storageClassName, capacity]
  minutes: 5
  values: { name: &names [notes, uploads, archive], size: [1Gi, 2Gi, 3Gi] }
  resources: ["persistentvolumes/{{name}}-{{suffix}}"]
  title: { en: A static PersistentVolume, ko: 퍼시스턴트볼륨 직접 만들기 }
  text:
    en: "Create a PersistentVolume `{{name}}-{{suffix}}`: {{size}}, `ReadWriteOnce`, class `manual-{{suffix}}`, on the host path `/mnt/{{name}}-{{suffix}}`. Create a PVC `{{name}}` that is bound to it."
    ko: "퍼시스턴트볼륨 `{{name}}-{{suffix}}`을(를) 만드세요. 크기는 {{size}}, 접근 모드는 `ReadWriteOnce`, 클래스는 `manual-{{suffix}}`, 호스트 경로는 `/mnt/{{name}}-{{suffix}}`입니다. 여기에 바인딩되는 PVC `{{name}}`도 만드세요."
  checks:
    - id: size
      object: persistentvolumes/{{name}}-{{suffix}}
      equals: { spec.capacity.storage: "{{size}}", spec.storageClassName: "manual-{{suffix}}" }
      text: { en: "The PV has this size and class", ko: "PV의 크기와 클래스가 맞습니다" }
    - id: volume
      after: size
      cel: object.spec.accessModes == ['ReadWriteOnce'] && object.spec.hostPath.path.matches('^/mnt/{{name}}-{{suffix}}/?$')
      of: persistentvolumes/{{name}}-{{suffix}}
      text: { en: "It has this access mode and host path", ko: "접근 모드와 호스트 경로가 맞습니다" }
      unmet: { en: "The PV has other access modes, or another path.", ko: "PV의 접근 모드나 경로가 다릅니다." }
    - id: bound
      object: persistentvolumeclaims/{{name}}
      equals: { status.phase: Bound, spec.volumeName: "{{name}}-{{suffix}}" }
      text: { en: The PVC is bound to it, ko: PVC가 그 PV에 바인딩되었습니다 }
  hints:
    - { en: "Both need a manifest. Read `kubectl explain pv.spec`.", ko: "둘 다 매니페스트가 필요합니다. `kubectl explain pv.spec`을 읽어 보세요." }
    - { en: "The PVC needs the same `storageClassName` and access mode, and no more than this size.", ko: "PVC는 `storageClassName`과 접근 모드가 같고 크기가 PV보다 크지 않아야 합니다." }
  result:
    en: Here the class is only a name that both share. No StorageClass has to exist.
    ko: 여기서 클래스는 둘이 함께 쓰는 이름일 뿐입니다. 스토리지클래스가 없어도 됩니다.
  solution:
    - &volume
      apply:
        make: PersistentVolume {{name}}-{{suffix}}
        spec: { capacity: { storage: "{{size}}" }, accessModes: [ReadWriteOnce], storageClassName: "manual-{{suffix}}", hostPath: { path: "/mnt/{{name}}-{{suffix}}" } }
    - apply: &claim
        make: PersistentVolumeClaim {{name}}
        spec.accessModes: [ReadWriteOnce]
        spec.resources.requests.storage: "{{size}}"
        spec.storageClassName: manual-{{suffix}}
  otherSolution: [*volume, { apply: { <<: *claim, spec.resources.requests.storage: 500Mi, spec.volumeName: "{{name}}-{{suffix}}" } }]
  shortCut: [*volume, { apply: { <<: *claim, spec.storageClassName: standard } }]

- id: storage-class
  number: 65
  lesson: volumes
  step: classes
  teaches: [provisioner, reclaimPolicy, allowVolumeExpansion, volumeBindingMode]
  minutes: 4
  values: { name: [safe, lasting, kept] }
  resources: ["storageclasses.storage.k8s.io/{{name}}-{{suffix}}"]
  title: { en: A StorageClass that keeps data, ko: 데이터를 남기는 스토리지클래스 }
  text:
    en: "Create a StorageClass `{{name}}-{{suffix}}` with the provisioner of the class `standard`. Its volumes are provisioned only when a pod needs them, can grow, and stay when their PVC is deleted. It is not the default."
    ko: "`standard` 클래스와 프로비저너가 같은 스토리지클래스 `{{name}}-{{suffix}}`을(를) 만드세요. 볼륨은 파드가 필요로 할 때에만 만들어지고, 크기를 늘릴 수 있으며, PVC를 지워도 남아야 합니다. 기본 클래스로는 지정하지 않습니다."
  checks:
    - id: provisioner
      cel: >-
        object.provisioner == 'disk.lab.drydock.dev'
        && object.metadata.?annotations[?'storageclass.kubernetes.io/is-default-class'].orValue('') != 'true'
      of: &class storageclasses.storage.k8s.io/{{name}}-{{suffix}}
      text: { en: "It has that provisioner, and is not the default", ko: 프로비저너가 같고 기본 클래스가 아닙니다 }
    - id: fields
      object: *class
      equals: { volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true, reclaimPolicy: Retain }
      text: { en: "Its volumes wait for a pod, can grow, and stay", ko: "볼륨이 파드를 기다리고, 늘어날 수 있고, 남습니다" }
  hints:
    - { en: "Begin with `kubectl get storageclass standard -o yaml`. To change a class, delete it and recreate it.", ko: "`kubectl get storageclass standard -o yaml`에서 시작하세요. 클래스를 바꾸려면 지우고 다시 만듭니다." }
    - { en: "The fields are `volumeBindingMode`, `allowVolumeExpansion` and `reclaimPolicy`.", ko: "필드는 `volumeBindingMode`, `allowVolumeExpansion`, `reclaimPolicy`입니다." }
  result:
    en: "A retained PV becomes `Released`. No new PVC gets it until an administrator frees it."
    ko: "남겨진 PV는 `Released`가 됩니다. 관리자가 풀어 주기 전에는 새 PVC가 쓸 수 없습니다."
  solution:
    - apply: &kept
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: "{{name}}-{{suffix}}" }
        provisioner: disk.lab.drydock.dev
        volumeBindingMode: WaitForFirstConsumer
        allowVolumeExpansion: true
        reclaimPolicy: Retain
  shortCut: [{ apply: { <<: *kept, reclaimPolicy: Delete } }]

- id: grow-claim
  number: 66
  lesson: volumes
  step: grow
  teaches: [storage]
  minutes: 2
  values: { name: *names, size: [200Mi, 300Mi, 512Mi] }
  start:
    - { make: "PersistentVolumeClaim {{name}}-data", metadata.labels.data: original, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100Mi } } } }
    - make: Deployment {{name}}
      pod.volumes: [{ name: data, persistentVolumeClaim: { claimName: "{{name}}-data" } }]
      container.volumeMounts: [{ name: data, mountPath: /data }]
  title: { en: Expand a volume, ko: 볼륨 확장하기 }
  text:
    en: "The volume of the Deployment `{{name}}` is nearly full. Expand it to {{size}}, without replacing it."
    ko: "디플로이먼트 `{{name}}`의 볼륨이 거의 찼습니다. 새 볼륨으로 바꾸지 말고 {{size}}(으)로 늘리세요."
  checks:
    - id: grown
      object: persistentvolumeclaims/{{name}}-data
      equals: { status.capacity.storage: "{{size}}", metadata.labels.data: original }
      text: { en: "The same PVC has {{size}}", ko: "같은 PVC의 용량이 {{size}}입니다" }
  hints:
    - { en: "Request more in the PVC, not in the PV.", ko: PV가 아니라 PVC에서 요청 용량을 늘리세요. }
    - { en: "Change `spec.resources.requests.storage`, and watch `kubectl get pvc`.", ko: "`spec.resources.requests.storage`를 바꾸고 `kubectl get pvc`를 지켜보세요." }
  result:
    en: "This needs `allowVolumeExpansion` in the class. A volume never shrinks."
    ko: "클래스에 `allowVolumeExpansion`이 있어야 가능합니다. 볼륨을 줄일 수는 없습니다."
  solution: [{ edit: "pvc {{name}}-data", set: { spec.resources.requests.storage: "{{size}}" } }]
  shortCut: [{ edit: "pvc {{name}}-data", set: { spec.resources.requests.storage: 150Mi } }]
