import type { GuideTopic } from '../guide.ts';

/** Guides for security contexts. */
export const securityGuides: GuideTopic = {
  'core.PodSpec': {
    securityContext: {
      en: "The user, groups and other security settings for all containers of the pod. A container's own `securityContext` overrides it.",
      ko: '파드의 모든 컨테이너에 적용할 사용자, 그룹 등의 보안 설정입니다. 컨테이너의 `securityContext`에 같은 항목이 있으면 그쪽이 우선합니다.',
      example: '{runAsUser: 1000}',
    },
  },
  'core.Container': {
    securityContext: {
      en: "The user and privileges of this container. It overrides the same settings in the pod's `securityContext`.",
      ko: '이 컨테이너의 사용자와 권한을 정합니다. 파드의 `securityContext`에 있는 같은 항목보다 우선합니다.',
      example: '{allowPrivilegeEscalation: false}',
    },
  },
  'core.PodSecurityContext core.SecurityContext': {
    runAsNonRoot: {
      en: "With `true`, a container that would run as root does not start; by default there is no check. It needs a number other than 0 in `runAsUser` or the image's `USER`.",
      ko: '`true`이면 root로 실행될 컨테이너를 시작하지 않으며, 기본적으로는 검사하지 않습니다. `runAsUser`나 이미지의 `USER`가 0이 아닌 숫자여야 합니다.',
      example: 'true',
    },
    runAsUser: {
      en: "The user ID of the processes; 0 is root. The container's setting overrides the pod's, and with neither the image's `USER` applies.",
      ko: '프로세스를 실행할 사용자 ID이며 0은 root입니다. 컨테이너의 설정이 파드보다 우선하고, 둘 다 없으면 이미지의 `USER`를 따릅니다.',
      example: '1000',
    },
    runAsGroup: {
      en: "The primary group ID of the processes. If neither the pod nor the container sets it, it is the user's group in the image, or else 0.",
      ko: '프로세스의 기본 그룹 ID입니다. 파드와 컨테이너 모두 생략하면 이미지에 정의된 사용자의 그룹을, 그것도 없으면 0을 씁니다.',
      example: '3000',
    },
    seccompProfile: {
      en: 'Limits the system calls that processes may make. The `restricted` Pod Security level requires `RuntimeDefault` or `Localhost`.',
      ko: '프로세스가 쓸 수 있는 시스템 콜을 제한합니다. 파드 시큐리티의 `restricted` 수준에서는 `RuntimeDefault`나 `Localhost`여야 합니다.',
      example: '{type: RuntimeDefault}',
    },
  },
  'core.PodSecurityContext': {
    fsGroup: {
      en: 'A group that the processes join and that owns the volumes which support it, so a non-root user can write there. By default, ownership is not changed.',
      ko: '볼륨의 소유 그룹을 이 ID로 바꾸고 프로세스도 그 그룹에 넣어, root가 아니어도 쓸 수 있게 합니다. 생략했거나 볼륨이 지원하지 않으면 소유 그룹은 그대로입니다.',
      example: '2000',
    },
  },
  'core.SeccompProfile': {
    type: {
      en: "`RuntimeDefault` uses the container runtime's filter, and `Unconfined` uses none. `Localhost` uses a file on the node, named in `localhostProfile`.",
      ko: '`RuntimeDefault`는 컨테이너 런타임의 기본 필터를 쓰고 `Unconfined`는 제한하지 않습니다. `Localhost`는 `localhostProfile`에 적은 노드의 파일을 씁니다.',
      example: 'RuntimeDefault',
    },
  },
  'core.SecurityContext': {
    readOnlyRootFilesystem: {
      en: "With `true`, the container's own files are read-only, so mount an `emptyDir` where the app writes, such as `/tmp`. The default is `false`.",
      ko: '`true`이면 컨테이너의 파일 시스템이 읽기 전용이 되므로 `/tmp`처럼 쓰기가 필요한 곳에는 `emptyDir`을 마운트합니다. 기본값은 `false`입니다.',
      example: 'true',
    },
    allowPrivilegeEscalation: {
      en: 'With `false`, a process cannot gain privileges through setuid programs such as `sudo`. By default it can.',
      ko: '`false`이면 `sudo` 같은 setuid 프로그램으로 권한을 높일 수 없습니다. 생략하면 허용됩니다.',
      example: 'false',
    },
    capabilities: {
      en: "Adds or drops Linux capabilities, the separate parts of root's power. By default the container gets the runtime's standard set.",
      ko: 'root 권한을 잘게 나눈 단위인 리눅스 capability를 추가하거나 제거합니다. 생략하면 컨테이너 런타임의 기본 권한을 받습니다.',
      example: '{drop: [ALL]}',
    },
  },
  'core.Capabilities': {
    add: {
      en: 'The Linux capabilities to grant, without the prefix `CAP_`.',
      ko: '추가할 리눅스 capability이며 `CAP_` 접두사는 빼고 적습니다.',
      example: '[NET_BIND_SERVICE]',
    },
    drop: {
      en: 'The Linux capabilities to take away. Drop `ALL`, and list in `add` only those that the app needs.',
      ko: '제거할 리눅스 capability입니다. `ALL`로 모두 제거한 뒤 꼭 필요한 것만 `add`에 적는 것이 좋습니다.',
      example: '[ALL]',
    },
  },
};
