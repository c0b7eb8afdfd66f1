import type { GuideTopic } from '../guide.ts';

/** Guides for pods and their containers. */
export const podsGuides: GuideTopic = {
  'core.Pod': {
    spec: {
      en: "The pod's containers and volumes, and where it may run. Apart from a few fields such as `image`, a change needs a new pod.",
      ko: '파드의 컨테이너와 볼륨, 실행할 위치를 정합니다. `image` 등 일부 필드 외에는 파드를 다시 만들어야 바꿀 수 있습니다.',
      example: '{containers: [{name: web, image: nginx}]}',
    },
  },
  'core.PodTemplateSpec': {
    spec: {
      en: "The containers and volumes of each pod. It has the same fields as a Pod's `spec`.",
      ko: '각 파드의 컨테이너와 볼륨을 정합니다. 파드의 `spec`과 필드가 같습니다.',
      example: '{containers: [{name: web, image: nginx}]}',
    },
  },
  'core.PodSpec': {
    containers: {
      en: 'The containers of the pod; it needs at least one. They share an IP address, and reach each other at `localhost`.',
      ko: '파드에서 실행할 컨테이너이며 하나 이상 있어야 합니다. IP 주소를 공유하므로 서로 `localhost`로 통신합니다.',
      example: '[{name: web, image: nginx}]',
    },
    initContainers: {
      en: 'Containers that run one by one, and must succeed before `containers` start. One with `restartPolicy: Always` keeps running as a sidecar instead.',
      ko: '차례로 실행되는 초기화 컨테이너이며, 모두 성공해야 `containers`가 시작됩니다. 단, `restartPolicy: Always`를 지정하면 사이드카로 계속 실행됩니다.',
      example: '[{name: wait, image: busybox, command: [sleep, "5"]}]',
    },
    restartPolicy: {
      en: 'Whether the kubelet restarts a container that has exited; the default is `Always`. A Deployment allows only `Always`, and a Job needs `OnFailure` or `Never`.',
      ko: '종료된 컨테이너를 kubelet이 재시작할지 정하며 기본값은 `Always`입니다. 디플로이먼트에는 `Always`만, 잡에는 `OnFailure`나 `Never`만 쓸 수 있습니다.',
      example: 'OnFailure',
    },
    terminationGracePeriodSeconds: {
      en: 'How many seconds the pod gets to shut down before its containers are killed with SIGKILL. The default is 30.',
      ko: '파드가 정상 종료하기를 기다리는 시간(초)이며, 이 시간이 지나면 SIGKILL로 강제 종료합니다. 기본값은 30입니다.',
      example: '60',
    },
    hostNetwork: {
      en: "With `true`, the pod uses its node's IP address and ports, which must be free there. The default is `false`.",
      ko: '`true`이면 파드가 노드의 IP 주소와 포트를 그대로 쓰므로 노드에 그 포트가 비어 있어야 합니다. 기본값은 `false`입니다.',
      example: 'true',
    },
    dnsPolicy: {
      en: "`ClusterFirst`, the default, resolves Service names through the cluster's DNS; with `hostNetwork`, that takes `ClusterFirstWithHostNet`. `Default` uses the node's DNS, which knows no Services.",
      ko: '기본값인 `ClusterFirst`는 클러스터 DNS로 서비스 이름을 찾으며, `hostNetwork` 파드에는 `ClusterFirstWithHostNet`이 필요합니다. `Default`는 노드의 DNS를 쓰므로 서비스 이름을 찾지 못합니다.',
      example: 'ClusterFirst',
    },
    imagePullSecrets: {
      en: "The Secrets with the logins for private registries. They must be in the pod's namespace.",
      ko: '비공개 레지스트리의 로그인 정보를 담은 시크릿입니다. 파드와 같은 네임스페이스에 있어야 합니다.',
      example: '[{name: registry-login}]',
    },
  },
  'core.Container': {
    name: {
      en: "The container's name, of lowercase letters, digits and `-`, and unique in the pod. `kubectl logs -c` and `kubectl exec -c` take it.",
      ko: '컨테이너의 이름으로 소문자, 숫자, `-`를 쓰며 파드 안에서 겹치면 안 됩니다. `kubectl logs -c`와 `kubectl exec -c`에 이 이름을 씁니다.',
      example: 'web',
    },
    image: {
      en: 'The image to run, as `registry/name:tag`. The registry defaults to Docker Hub, and the tag to `latest`.',
      ko: '실행할 이미지를 `레지스트리/이름:태그` 형식으로 적습니다. 레지스트리를 생략하면 Docker Hub, 태그를 생략하면 `latest`입니다.',
      example: 'nginx:1.28',
    },
    imagePullPolicy: {
      en: 'When the node asks the registry for the image. The default is `Always` for the tag `latest` or a bare name, and `IfNotPresent` otherwise.',
      ko: '노드가 레지스트리에서 이미지를 언제 받을지 정합니다. 태그가 `latest`이거나 이름만 적었으면 `Always`, 그 밖에는 `IfNotPresent`가 기본값입니다.',
      example: 'IfNotPresent',
    },
    command: {
      en: "The program to run instead of the image's `ENTRYPOINT` and `CMD`. No shell reads it, so use `sh -c` for pipes and `&&`.",
      ko: '이미지의 `ENTRYPOINT`와 `CMD` 대신 실행할 명령입니다. 셸을 거치지 않으므로 파이프나 `&&`를 쓰려면 `sh -c`가 필요합니다.',
      example: '[sh, -c, "date && sleep 3600"]',
    },
    args: {
      en: "The arguments for `command` or the image's `ENTRYPOINT`; they replace the image's `CMD`. Each is a string, so quote numbers.",
      ko: '`command`나 이미지의 `ENTRYPOINT`에 넘길 인자이며 이미지의 `CMD`를 대체합니다. 모두 문자열이므로 숫자는 따옴표로 감쌉니다.',
      example: '[--port, "8080"]',
    },
    workingDir: {
      en: "The directory in which the program starts. The default is the image's `WORKDIR`.",
      ko: '프로그램이 시작되는 디렉터리입니다. 기본값은 이미지의 `WORKDIR`입니다.',
      example: '/app',
    },
    ports: {
      en: 'Declares the ports that the app listens on, and can name them for Services and probes. A port that is not listed is still reachable.',
      ko: '앱이 요청을 받는 포트를 밝혀 두며, 이름을 붙이면 서비스와 프로브에서 쓸 수 있습니다. 여기에 적지 않은 포트로도 접속할 수 있습니다.',
      example: '[{containerPort: 80}]',
    },
    restartPolicy: {
      en: "`Always` on an init container makes it a sidecar, which starts before the app and runs beside it. Without it, the pod's `restartPolicy` applies.",
      ko: '초기화 컨테이너에 `Always`를 지정하면 앱보다 먼저 시작해 계속 함께 실행되는 사이드카가 됩니다. 생략하면 파드의 `restartPolicy`를 따릅니다.',
      example: 'Always',
    },
  },
  'core.ContainerPort': {
    containerPort: {
      en: 'The port that the app listens on in the **container**; writing it here neither opens nor changes it. A Service receives requests on its `port` or `nodePort`, and its `targetPort` should point here.',
      ko: '**컨테이너** 안에서 앱이 요청을 받는 포트이며, 여기에 적는다고 포트가 열리거나 바뀌지는 않습니다. 서비스는 `port`나 `nodePort`로 받은 요청을 `targetPort`로 보내므로 `targetPort`를 이 값에 맞춥니다.',
      example: '8080',
    },
    name: {
      en: "A name that a Service's `targetPort` or a probe's `port` can use instead of the number. It has at most 15 characters, and is unique in the pod.",
      ko: '서비스의 `targetPort`나 프로브의 `port`에 번호 대신 쓸 수 있는 이름입니다. 15자 이하이고 파드 안에서 겹치면 안 됩니다.',
      example: 'http',
    },
  },
  'core.ContainerPort core.ServicePort networking.NetworkPolicyPort': {
    protocol: {
      en: 'The protocol that the app uses on this port. The default is `TCP`, which is right for HTTP; DNS also needs `UDP`.',
      ko: '앱이 이 포트에서 쓰는 프로토콜입니다. HTTP에는 기본값인 `TCP`를 쓰고, DNS에는 `UDP`도 필요합니다.',
      example: 'TCP',
    },
  },
};
