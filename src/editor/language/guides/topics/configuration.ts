import type { GuideTopic } from '../guide.ts';

/** Guides for ConfigMaps, Secrets and environment variables. */
export const configurationGuides: GuideTopic = {
  'core.ConfigMap': {
    data: {
      en: 'Settings that pods read as environment variables or files. Values are strings, so quote numbers and `true`.',
      ko: '파드가 환경 변수나 파일로 읽을 설정입니다. 값은 문자열이므로 숫자나 `true`는 따옴표로 감쌉니다.',
      example: '{PORT: "8080"}',
    },
  },
  'core.Secret': {
    data: {
      en: 'The secret values, encoded in base64, which is not encryption. To write plain text, use `stringData`.',
      ko: 'base64로 인코딩한 값이며, 암호화된 것은 아닙니다. 평문으로 적으려면 `stringData`를 쓰세요.',
      example: '{password: Y2hhbmdlLW1l}',
    },
    stringData: {
      en: 'The secret values in plain text. The API server moves them into `data`, where they show as base64 and replace values with the same key.',
      ko: '시크릿의 값을 평문으로 적습니다. API 서버가 `data`로 옮기므로 조회하면 base64로 보이고, 키가 겹치면 이 값이 우선합니다.',
      example: '{password: change-me}',
    },
    type: {
      en: 'What the Secret is for; it cannot be changed later. `Opaque`, the default, takes any keys, while `kubernetes.io/tls` needs `tls.crt` and `tls.key`.',
      ko: '시크릿의 용도이며 만든 뒤에는 바꿀 수 없습니다. 기본값인 `Opaque`는 키가 자유롭고, `kubernetes.io/tls`에는 `tls.crt`와 `tls.key`가 필요합니다.',
      example: 'Opaque',
    },
  },
  'core.Container': {
    env: {
      en: 'The environment variables that the container gets when it starts. They override those from `envFrom` and the image.',
      ko: '컨테이너가 시작할 때 받는 환경 변수입니다. 이름이 겹치면 `envFrom`이나 이미지의 값보다 우선합니다.',
      example: '[{name: MODE, value: production}]',
    },
    envFrom: {
      en: 'Turns every key of a ConfigMap or Secret into an environment variable. Later changes reach the container only when it restarts.',
      ko: '컨피그맵이나 시크릿의 모든 키를 환경 변수로 가져옵니다. 나중에 바꾼 값은 컨테이너가 재시작해야 반영됩니다.',
      example: '[{configMapRef: {name: settings}}]',
    },
  },
  'core.EnvVar': {
    name: {
      en: 'The name of the environment variable. It must be exactly the one that the app reads, including case.',
      ko: '환경 변수의 이름입니다. 앱이 읽는 이름과 대소문자까지 같아야 합니다.',
      example: 'DB_HOST',
    },
    value: {
      en: "The variable's value, empty by default; quote numbers and `true`. `$(NAME)` inserts a variable that is defined earlier.",
      ko: '환경 변수의 값으로 기본값은 빈 문자열이며, 숫자나 `true`는 따옴표로 감쌉니다. `$(NAME)`으로 앞에서 정의한 변수를 넣을 수 있습니다.',
      example: '"8080"',
    },
    valueFrom: {
      en: 'Takes the value from a ConfigMap, a Secret or the pod itself. Set either this or `value`.',
      ko: '컨피그맵, 시크릿, 파드 자신의 정보에서 값을 가져옵니다. `value`와 둘 중 하나만 씁니다.',
      example: '{secretKeyRef: {name: credentials, key: password}}',
    },
  },
  'core.EnvVarSource': {
    secretKeyRef: {
      en: 'Takes the value of one key of a Secret. By default, the container does not start while the Secret or the key is missing.',
      ko: '시크릿에서 키 하나의 값을 가져옵니다. 시크릿이나 키가 없으면 기본적으로 컨테이너가 시작되지 않습니다.',
      example: '{name: credentials, key: password}',
    },
    configMapKeyRef: {
      en: 'Takes the value of one key of a ConfigMap. By default, the container does not start while the ConfigMap or the key is missing.',
      ko: '컨피그맵에서 키 하나의 값을 가져옵니다. 컨피그맵이나 키가 없으면 기본적으로 컨테이너가 시작되지 않습니다.',
      example: '{name: settings, key: mode}',
    },
    fieldRef: {
      en: 'Takes the value from the pod itself, such as its name or IP address. This is called the downward API.',
      ko: '이름이나 IP 주소 같은 파드 자신의 정보를 가져옵니다. 이를 다운워드 API라고 합니다.',
      example: '{fieldPath: metadata.name}',
    },
  },
  'core.ObjectFieldSelector': {
    fieldPath: {
      en: "The pod's field to read, such as `metadata.name` or `metadata.namespace`. `spec.nodeName` and `status.podIP` work only for environment variables.",
      ko: '`metadata.name`, `metadata.namespace`처럼 읽어 올 파드의 필드입니다. `spec.nodeName`과 `status.podIP`는 환경 변수에서만 쓸 수 있습니다.',
      example: 'metadata.name',
    },
  },
  'core.EnvFromSource': {
    configMapRef: {
      en: 'The ConfigMap whose keys all become environment variables. By default, the container does not start while it is missing.',
      ko: '모든 키를 환경 변수로 가져올 컨피그맵입니다. 이 컨피그맵이 없으면 기본적으로 컨테이너가 시작되지 않습니다.',
      example: '{name: settings}',
    },
    secretRef: {
      en: 'The Secret whose keys all become environment variables. By default, the container does not start while it is missing.',
      ko: '모든 키를 환경 변수로 가져올 시크릿입니다. 이 시크릿이 없으면 기본적으로 컨테이너가 시작되지 않습니다.',
      example: '{name: credentials}',
    },
  },
  'core.ConfigMapEnvSource core.ConfigMapKeySelector core.ConfigMapVolumeSource': {
    name: {
      en: "The ConfigMap to read. It must match the `metadata.name` of one in the pod's namespace.",
      ko: '읽어 올 컨피그맵입니다. 파드와 같은 네임스페이스에 있는 컨피그맵의 `metadata.name`을 적습니다.',
      example: 'settings',
    },
    optional: {
      en: 'With `true`, the container starts even if the ConfigMap or a key is missing. The default is `false`.',
      ko: '`true`이면 컨피그맵이나 키가 없어도 컨테이너를 시작합니다. 기본값은 `false`입니다.',
      example: 'true',
    },
  },
  'core.SecretEnvSource core.SecretKeySelector': {
    name: {
      en: "The Secret to read. It must match the `metadata.name` of one in the pod's namespace.",
      ko: '읽어 올 시크릿입니다. 파드와 같은 네임스페이스에 있는 시크릿의 `metadata.name`을 적습니다.',
      example: 'credentials',
    },
  },
  'core.ConfigMapKeySelector': {
    key: {
      en: "The key whose value to take. It must match a key in the ConfigMap's `data`, including case.",
      ko: '값을 가져올 키입니다. 컨피그맵의 `data`에 있는 키와 대소문자까지 같아야 합니다.',
      example: 'mode',
    },
  },
  'core.SecretKeySelector': {
    key: {
      en: "The key whose value to take; it must match a key in the Secret's `data` or `stringData`. The app gets the decoded value.",
      ko: '값을 가져올 키이며 시크릿의 `data`나 `stringData`에 있어야 합니다. 앱은 디코딩된 값을 받습니다.',
      example: 'password',
    },
  },
};
