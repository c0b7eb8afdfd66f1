import type { GuideTopic } from '../guide.ts';

/** Guides for PersistentVolumes, their claims and StorageClasses. */
export const storageGuides: GuideTopic = {
  'core.PersistentVolumeClaim': {
    spec: {
      en: 'The storage that you ask for. It needs `accessModes` and a size in `resources`.',
      ko: '어떤 스토리지가 필요한지 적습니다. `accessModes`와 용량(`resources`)이 필요합니다.',
      example: '{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
    },
  },
  'core.PersistentVolume': {
    spec: {
      en: 'The storage that this volume offers. It needs `capacity`, `accessModes` and a source such as `hostPath`.',
      ko: '이 볼륨이 제공하는 스토리지를 정의합니다. `capacity`, `accessModes`와 `hostPath` 같은 저장 위치가 필요합니다.',
      example: '{capacity: {storage: 1Gi}}',
    },
  },
  'core.PersistentVolumeClaimSpec core.PersistentVolumeSpec': {
    accessModes: {
      en: 'Who can mount the volume: one node (`ReadWriteOnce`), one pod (`ReadWriteOncePod`) or many nodes (`ReadOnlyMany`, `ReadWriteMany`). A volume must offer every mode that its claim asks for.',
      ko: '볼륨을 노드 하나(`ReadWriteOnce`), 파드 하나(`ReadWriteOncePod`), 여러 노드(`ReadOnlyMany`, `ReadWriteMany`) 중 어디에서 마운트할 수 있는지 정합니다. PVC가 요청한 모드를 볼륨이 모두 지원해야 합니다.',
      example: '[ReadWriteOnce]',
    },
  },
  'core.PersistentVolumeClaimSpec': {
    resources: {
      en: 'How much storage the claim needs. It can grow later only if its StorageClass has `allowVolumeExpansion: true`.',
      ko: 'PVC에 필요한 용량입니다. 스토리지클래스에 `allowVolumeExpansion: true`가 있어야 나중에 늘릴 수 있습니다.',
      example: '{requests: {storage: 1Gi}}',
    },
    storageClassName: {
      en: 'The StorageClass that creates the volume, or the `storageClassName` of an existing volume. Without it the default class is used, and `""` asks for a volume without a class.',
      ko: '볼륨을 만들어 줄 스토리지클래스의 이름이나 기존 볼륨의 `storageClassName`을 적습니다. 생략하면 기본 클래스를 쓰고, `""`이면 클래스가 없는 볼륨을 찾습니다.',
      example: 'standard',
    },
    volumeName: {
      en: 'Binds the claim to the PersistentVolume with this name, whose class, size and access modes must still fit. By default, Kubernetes finds or creates one.',
      ko: '이 이름의 퍼시스턴트볼륨에 바인딩하며, 클래스와 용량, 접근 모드도 맞아야 합니다. 생략하면 쿠버네티스가 알맞은 볼륨을 찾거나 만듭니다.',
      example: 'data-1',
    },
  },
  'core.VolumeResourceRequirements': {
    requests: {
      en: 'The smallest size that the volume may have, under the key `storage`. The claim may get a larger volume.',
      ko: '필요한 최소 용량을 `storage` 키에 적습니다. 더 큰 볼륨에 바인딩될 수도 있습니다.',
      example: '{storage: 1Gi}',
    },
  },
  'core.PersistentVolumeSpec': {
    capacity: {
      en: 'The size of the volume. Only a claim that asks for this much or less can bind to it.',
      ko: '볼륨의 용량입니다. 이 용량 이하를 요청한 PVC만 바인딩될 수 있습니다.',
      example: '{storage: 1Gi}',
    },
    storageClassName: {
      en: "The volume's class, which must match the claim's `storageClassName`. Without it, only claims without a class can bind.",
      ko: '볼륨의 클래스이며 PVC의 `storageClassName`과 같아야 합니다. 생략하면 클래스가 없는 PVC만 바인딩됩니다.',
      example: 'manual',
    },
    persistentVolumeReclaimPolicy: {
      en: 'What happens when the claim is deleted: `Retain` keeps the volume and its data, and `Delete` removes them. For a volume that you create yourself, the default is `Retain`.',
      ko: 'PVC를 지웠을 때 볼륨과 데이터를 남길지(`Retain`) 삭제할지(`Delete`) 정합니다. 직접 만든 볼륨의 기본값은 `Retain`입니다.',
      example: 'Retain',
    },
  },
  'storage.StorageClass': {
    provisioner: {
      en: "The driver that creates this class's volumes; it must be installed in the cluster. With `kubernetes.io/no-provisioner`, you create them yourself.",
      ko: '이 클래스의 볼륨을 만드는 드라이버이며 클러스터에 설치되어 있어야 합니다. `kubernetes.io/no-provisioner`이면 볼륨을 직접 만들어야 합니다.',
      example: 'disk.lab.drydock.dev',
    },
    volumeBindingMode: {
      en: 'With `Immediate`, the default, a new claim gets its volume at once. With `WaitForFirstConsumer`, it stays Pending until a node is chosen for a pod that uses it.',
      ko: '기본값인 `Immediate`는 PVC를 만들자마자 볼륨을 바인딩합니다. `WaitForFirstConsumer`는 PVC를 쓰는 파드의 노드가 정해질 때까지 Pending 상태로 둡니다.',
      example: 'WaitForFirstConsumer',
    },
    allowVolumeExpansion: {
      en: 'With `true`, you can raise the size of an existing claim, if the driver supports it. The default is `false`.',
      ko: '`true`이면 드라이버가 지원하는 경우 이미 만든 PVC의 용량을 늘릴 수 있습니다. 기본값은 `false`입니다.',
      example: 'true',
    },
    reclaimPolicy: {
      en: 'What happens to a volume that this class created when its claim is deleted. `Delete`, the default, removes it with its data, and `Retain` keeps it.',
      ko: 'PVC를 지웠을 때 이 클래스가 만든 볼륨을 어떻게 할지 정합니다. 기본값인 `Delete`는 데이터와 함께 삭제하고 `Retain`은 남겨 둡니다.',
      example: 'Retain',
    },
  },
};
