import type { GuideTopic } from '../guide.ts';

/** Guides for the volumes of a pod, and their mounts. */
export const volumesGuides: GuideTopic = {
  'core.PodSpec': {
    volumes: {
      en: "The storage that the pod's containers can use. A container sees a volume only if its `volumeMounts` names it.",
      ko: '파드의 컨테이너가 쓸 수 있는 볼륨입니다. 컨테이너의 `volumeMounts`에도 같은 이름을 적어야 컨테이너 안에서 보입니다.',
      example: '[{name: data, emptyDir: {}}]',
    },
  },
  'core.Container': {
    volumeMounts: {
      en: "Where the pod's volumes appear in this container. Each `name` must match a volume of the pod.",
      ko: '파드의 볼륨을 이 컨테이너의 어느 경로에 마운트할지 정합니다. `name`은 파드의 볼륨 이름과 같아야 합니다.',
      example: '[{name: data, mountPath: /data}]',
    },
  },
  'core.VolumeMount': {
    name: {
      en: "The volume to mount. It must match a name in the pod's `volumes`, or in a StatefulSet's `volumeClaimTemplates`.",
      ko: '마운트할 볼륨입니다. 파드의 `volumes`나 스테이트풀셋의 `volumeClaimTemplates`에 있는 이름과 같아야 합니다.',
      example: 'data',
    },
    mountPath: {
      en: 'The path in the container at which the volume appears. It hides the files that the image has there.',
      ko: '컨테이너 안에서 볼륨이 보일 경로입니다. 이미지의 같은 경로에 있던 파일은 가려집니다.',
      example: '/usr/share/nginx/html',
    },
    subPath: {
      en: 'Mounts one file or directory instead of the whole volume. A ConfigMap or Secret mounted this way gets no updates.',
      ko: '볼륨 전체 대신 그 안의 파일이나 디렉터리 하나만 마운트합니다. 이 경우 컨피그맵이나 시크릿을 바꿔도 파일이 갱신되지 않습니다.',
      example: 'index.html',
    },
    readOnly: {
      en: 'With `true`, the container cannot write to this mount. The default is `false`, but ConfigMaps and Secrets are always read-only.',
      ko: '`true`이면 읽기 전용으로 마운트합니다. 기본값은 `false`이지만 컨피그맵과 시크릿은 항상 읽기 전용입니다.',
      example: 'true',
    },
  },
  'core.Volume': {
    name: {
      en: 'The name by which `volumeMounts` refers to this volume. It must be unique in the pod.',
      ko: '`volumeMounts`에서 이 볼륨을 가리킬 때 쓰는 이름입니다. 파드 안에서 겹치면 안 됩니다.',
      example: 'data',
    },
    persistentVolumeClaim: {
      en: 'Uses the storage of a PersistentVolumeClaim in the same namespace. The data stays when the pod is deleted.',
      ko: '같은 네임스페이스에 있는 퍼시스턴트볼륨클레임의 스토리지를 씁니다. 파드를 지워도 데이터는 남습니다.',
      example: '{claimName: data}',
    },
    configMap: {
      en: 'Shows each key of a ConfigMap as a file. Changes reach the files after a short delay, except with `subPath`.',
      ko: '컨피그맵의 각 키를 파일로 제공합니다. `subPath`로 마운트하지 않았다면 바뀐 내용이 잠시 뒤 파일에 반영됩니다.',
      example: '{name: settings}',
    },
    secret: {
      en: 'Shows each key of a Secret as a file with the decoded value. Name the Secret with `secretName`, not `name`.',
      ko: '시크릿의 각 키를 디코딩된 값이 담긴 파일로 제공합니다. 시크릿 이름은 `name`이 아니라 `secretName`에 적습니다.',
      example: '{secretName: credentials}',
    },
    emptyDir: {
      en: "An empty directory that the pod's containers can share. It survives container restarts, but is deleted with the pod.",
      ko: '파드의 컨테이너끼리 공유할 수 있는 빈 디렉터리입니다. 컨테이너가 재시작해도 내용이 남지만 파드를 지우면 함께 사라집니다.',
      example: '{}',
    },
  },
  'core.Volume core.PersistentVolumeSpec': {
    hostPath: {
      en: 'Uses a file or directory of the node on which the pod runs. A pod on another node sees different data.',
      ko: '파드가 실행되는 노드의 파일이나 디렉터리를 씁니다. 파드가 다른 노드에서 실행되면 같은 데이터를 볼 수 없습니다.',
      example: '{path: /mnt/data}',
    },
  },
  'core.HostPathVolumeSource': {
    path: {
      en: 'The absolute path on the node. The path in the container is set by `mountPath`.',
      ko: '노드에서의 절대 경로입니다. 컨테이너 안의 경로는 `mountPath`로 정합니다.',
      example: '/mnt/data',
    },
  },
  'core.EmptyDirVolumeSource': {
    medium: {
      en: "Where the files are kept: by default, on the node's disk. With `Memory` they are in RAM, and count towards the container's memory limit.",
      ko: '파일을 저장할 곳이며 기본값은 노드의 디스크입니다. `Memory`이면 메모리에 저장하고 컨테이너의 메모리 사용량에 포함됩니다.',
      example: 'Memory',
    },
    sizeLimit: {
      en: 'The most that the volume may hold; by default it has no limit of its own. Above it the pod is evicted, or with `medium: Memory`, writes fail.',
      ko: '볼륨의 최대 용량이며 생략하면 따로 제한하지 않습니다. 넘으면 파드가 축출되고, `medium: Memory`에서는 쓰기가 실패합니다.',
      example: '100Mi',
    },
  },
  'core.PersistentVolumeClaimVolumeSource': {
    claimName: {
      en: "The name of a PersistentVolumeClaim in the pod's namespace. While the claim is missing, the pod stays Pending.",
      ko: '파드와 같은 네임스페이스에 있는 퍼시스턴트볼륨클레임의 이름입니다. PVC가 없으면 파드는 Pending 상태로 기다립니다.',
      example: 'data',
    },
  },
  'core.SecretVolumeSource': {
    secretName: {
      en: "The name of a Secret in the pod's namespace. By default, no container starts while the Secret is missing.",
      ko: '파드와 같은 네임스페이스에 있는 시크릿의 이름입니다. 시크릿이 없으면 기본적으로 컨테이너가 시작되지 않습니다.',
      example: 'credentials',
    },
  },
  'core.SecretVolumeSource core.ConfigMapVolumeSource': {
    items: {
      en: 'Mounts only these keys, under file names of your choice. By default, each key becomes a file with the same name.',
      ko: '여기 적은 키만 원하는 파일 이름으로 마운트합니다. 생략하면 모든 키가 같은 이름의 파일이 됩니다.',
      example: '[{key: config, path: app.conf}]',
    },
    defaultMode: {
      en: 'The permissions of the files: `0644` by default, or `0755` to run a script. Keep the leading 0, or the number is read as decimal.',
      ko: '파일의 권한으로 기본값은 `0644`이고, 스크립트를 실행하려면 `0755`를 씁니다. 맨 앞의 0을 빼면 10진수로 읽힙니다.',
      example: '0755',
    },
  },
  'core.KeyToPath': {
    key: {
      en: 'The key whose value becomes the file. It must match a key of the ConfigMap or Secret.',
      ko: '파일로 만들 키입니다. 컨피그맵이나 시크릿에 있는 키와 같아야 합니다.',
      example: 'config',
    },
    path: {
      en: "The file's path inside the volume. It cannot begin with `/` or go up with `..`.",
      ko: '볼륨 안에서의 파일 경로입니다. `/`로 시작하거나 `..`로 상위 경로를 가리킬 수 없습니다.',
      example: 'app.conf',
    },
  },
};
