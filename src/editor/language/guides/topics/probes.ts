import type { GuideTopic } from '../guide.ts';

/** Guides for probes, and the actions that they share with lifecycle hooks. */
export const probesGuides: GuideTopic = {
  'core.Lifecycle': {
    preStop: {
      en: 'Runs before the container gets its stop signal. A short wait here lets Services stop sending requests first.',
      ko: '컨테이너가 종료 신호를 받기 전에 실행됩니다. 여기서 잠깐 기다리면 그동안 파드가 서비스의 대상에서 빠집니다.',
      example: '{exec: {command: [sleep, "3"]}}',
    },
  },
  'core.LifecycleHandler': {
    exec: {
      en: 'Runs a command in the container, without a shell.',
      ko: '셸을 거치지 않고 컨테이너 안에서 명령을 실행합니다.',
      example: '{command: [sleep, "3"]}',
    },
    sleep: {
      en: 'Only waits. The image needs no program for this.',
      ko: '기다리기만 합니다. 이미지에 별도의 프로그램이 없어도 됩니다.',
      example: '{seconds: 3}',
    },
  },
  'core.SleepAction': {
    seconds: {
      en: 'How many seconds the hook waits.',
      ko: '훅이 기다리는 시간(초)입니다.',
      example: '3',
    },
  },
  'core.Container': {
    lifecycle: {
      en: 'Hooks that run right after the container starts, or before it is stopped.',
      ko: '컨테이너가 시작된 직후나 종료되기 직전에 실행할 훅입니다.',
      example: '{preStop: {exec: {command: [sleep, "3"]}}}',
    },
    readinessProbe: {
      en: 'Checks whether the container can take requests; while it fails, Services send none to the pod, but nothing restarts. Without it, a started container counts as ready.',
      ko: '요청을 받을 준비가 되었는지 검사하며, 실패하는 동안에는 재시작 없이 파드가 서비스의 대상에서 빠집니다. 생략하면 컨테이너가 시작되자마자 준비된 것으로 봅니다.',
      example: '{httpGet: {path: /, port: 80}}',
    },
    livenessProbe: {
      en: 'Checks whether the app still works; if it keeps failing, the kubelet restarts the container. Without it, an app that hangs is left running.',
      ko: '앱이 살아 있는지 검사하며, 계속 실패하면 kubelet이 컨테이너를 재시작합니다. 생략하면 앱이 응답하지 않아도 그대로 둡니다.',
      example: '{httpGet: {path: /healthz, port: 8080}}',
    },
    startupProbe: {
      en: 'Holds back the other probes until a slow app has started. If it does not succeed within about `failureThreshold` × `periodSeconds`, the container is restarted.',
      ko: '시작이 느린 앱이 뜰 때까지 다른 프로브를 미룹니다. 약 `failureThreshold` × `periodSeconds`초 안에 성공하지 못하면 컨테이너를 재시작합니다.',
      example: '{tcpSocket: {port: 8080}, failureThreshold: 30}',
    },
  },
  'core.Probe': {
    httpGet: {
      en: 'Checks with an HTTP GET request; a status from 200 to 399 is a success. A probe has only one of `httpGet`, `tcpSocket`, `exec` and `grpc`.',
      ko: 'HTTP GET 요청을 보내 상태 코드가 200 이상 400 미만이면 성공으로 봅니다. 프로브마다 `httpGet`, `tcpSocket`, `exec`, `grpc` 중 하나만 씁니다.',
      example: '{path: /healthz, port: 8080}',
    },
    tcpSocket: {
      en: 'Succeeds if the port accepts a TCP connection. It does not check what the app answers.',
      ko: '포트에 TCP 연결이 되면 성공으로 봅니다. 앱의 응답 내용은 확인하지 않습니다.',
      example: '{port: 5432}',
    },
    exec: {
      en: 'Checks by running a command in the container. Exit code 0 is a success.',
      ko: '컨테이너 안에서 명령을 실행해 검사합니다. 종료 코드가 0이면 성공입니다.',
      example: '{command: [cat, /tmp/ready]}',
    },
    periodSeconds: {
      en: 'The seconds between checks. The default is 10.',
      ko: '검사 간격(초)입니다. 기본값은 10입니다.',
      example: '5',
    },
    initialDelaySeconds: {
      en: 'The seconds to wait after the container starts, before the first check. The default is 0.',
      ko: '컨테이너가 시작된 뒤 첫 검사까지 기다리는 시간(초)입니다. 기본값은 0입니다.',
      example: '5',
    },
    timeoutSeconds: {
      en: 'A check fails if it takes longer than this many seconds. The default is 1.',
      ko: '검사가 이 시간(초) 안에 끝나지 않으면 실패로 봅니다. 기본값은 1입니다.',
      example: '3',
    },
    failureThreshold: {
      en: 'How many checks in a row must fail; the default is 3. Then a readiness probe marks the pod as not ready, and a liveness or startup probe restarts the container.',
      ko: '연속으로 몇 번 실패하면 조치할지 정하며 기본값은 3입니다. Readiness 프로브는 파드를 준비되지 않은 상태로 바꾸고, Liveness 프로브와 Startup 프로브는 컨테이너를 재시작합니다.',
      example: '5',
    },
  },
  'core.HTTPGetAction': {
    path: {
      en: 'The URL path to request, which the app must serve. The default is `/`.',
      ko: '요청할 URL 경로이며 앱이 실제로 응답하는 경로여야 합니다. 기본값은 `/`입니다.',
      example: '/healthz',
    },
    scheme: {
      en: '`HTTP`, the default, or `HTTPS`: whichever the app speaks on this port. The kubelet does not verify the certificate.',
      ko: '앱에 맞춰 `HTTP`(기본값)나 `HTTPS`를 고릅니다. kubelet은 인증서를 검증하지 않습니다.',
      example: 'HTTPS',
    },
  },
  'core.HTTPGetAction core.TCPSocketAction': {
    port: {
      en: "The port that the app listens on, not a Service's `port`. Give its number, or a name from this container's `ports`.",
      ko: '서비스의 `port`가 아니라 앱이 실제로 요청을 받는 포트입니다. 번호나 이 컨테이너의 `ports`에 붙인 이름을 적습니다.',
      example: '8080',
    },
  },
  'core.ExecAction': {
    command: {
      en: 'The program to run in the container, and its arguments. It must exist there, and pipes need `sh -c`.',
      ko: '컨테이너 안에서 실행할 프로그램과 인자입니다. 컨테이너에 있는 프로그램이어야 하며, 파이프를 쓰려면 `sh -c`가 필요합니다.',
      example: '[cat, /tmp/ready]',
    },
  },
};
