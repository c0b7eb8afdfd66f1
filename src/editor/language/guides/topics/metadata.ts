import type { GuideTopic } from '../guide.ts';

/** Guides for the fields that all objects share, and label selectors. */
export const metadataGuides: GuideTopic = {
  object: {
    apiVersion: {
      en: 'The API group and version that define this `kind`; core kinds such as Pod and Service have only `v1`. `kubectl api-resources` lists the right one for each kind.',
      ko: '이 `kind`가 속한 API 그룹과 버전이며, 파드나 서비스 같은 코어 리소스는 `v1`만 씁니다. 종류별 값은 `kubectl api-resources`로 확인합니다.',
      example: 'apps/v1',
    },
    kind: {
      en: 'Which kind of object this is; case matters. Together with `apiVersion`, it decides which fields you can write.',
      ko: '오브젝트의 종류이며 대소문자를 구분합니다. 쓸 수 있는 필드는 이 값과 `apiVersion`으로 정해집니다.',
      example: 'Deployment',
    },
    metadata: {
      en: 'The name, namespace, labels and annotations of the object.',
      ko: '오브젝트의 이름, 네임스페이스, 레이블, 어노테이션을 적습니다.',
      example: '{name: web}',
    },
  },
  'meta.ObjectMeta': {
    name: {
      en: "The object's name, usually of lowercase letters, digits and `-`; applying with another name creates another object. In a pod template it is ignored, because the controller names the pods.",
      ko: '오브젝트의 이름으로 보통 소문자, 숫자, `-`를 쓰며, 이름을 바꿔 적용하면 오브젝트가 하나 더 생깁니다. 파드 템플릿에서는 컨트롤러가 이름을 붙이므로 무시됩니다.',
      example: 'web',
    },
    namespace: {
      en: "The namespace of the object, which must already exist; without it, kubectl uses `-n` or the current context's. Leave it out in templates and in cluster-wide kinds such as Node.",
      ko: '오브젝트가 속할 네임스페이스로 미리 만들어 두어야 하며, 생략하면 kubectl은 `-n`이나 현재 컨텍스트의 값을 씁니다. 노드 같은 클러스터 범위 리소스와 템플릿에는 적지 않습니다.',
      example: 'team-a',
    },
    labels: {
      en: "Key-value pairs by which selectors find objects. A workload's pods get the labels under `template`, not the workload's own.",
      ko: '셀렉터가 오브젝트를 찾을 때 쓰는 키-값 쌍입니다. 워크로드의 파드에는 워크로드 자신의 레이블이 아니라 `template` 아래의 레이블이 붙습니다.',
      example: '{app: web}',
    },
    annotations: {
      en: 'Notes for people and settings for tools, which selectors cannot match. Values are strings, so quote numbers and `true`.',
      ko: '사람이 읽을 메모나 도구가 읽을 설정이며, 셀렉터로는 찾을 수 없습니다. 값은 문자열이므로 숫자나 `true`는 따옴표로 감쌉니다.',
      example: '{prometheus.io/scrape: "true"}',
    },
  },
  'meta.LabelSelector': {
    matchLabels: {
      en: 'Selects the objects that have all of these labels, with exactly these values. They may have other labels too.',
      ko: '여기 적은 레이블의 키와 값이 모두 일치하는 오브젝트를 선택합니다. 다른 레이블이 더 있어도 됩니다.',
      example: '{app: web}',
    },
    matchExpressions: {
      en: 'Selects by conditions on labels, such as "one of these values". All conditions must hold, and so must `matchLabels`.',
      ko: '"여러 값 중 하나" 같은 레이블 조건으로 선택합니다. 모든 조건과 `matchLabels`를 함께 만족해야 합니다.',
      example: '[{key: app, operator: In, values: [web, api]}]',
    },
  },
  'meta.LabelSelectorRequirement': {
    key: {
      en: 'The key of the label that this condition tests.',
      ko: '이 조건으로 검사할 레이블의 키입니다.',
      example: 'app',
    },
    operator: {
      en: '`In` and `NotIn` compare the label with `values`; `NotIn` also matches objects without the label. `Exists` and `DoesNotExist` test only the key.',
      ko: '`In`과 `NotIn`은 레이블 값을 `values`와 비교하며, `NotIn`은 그 레이블이 없는 오브젝트도 선택합니다. `Exists`와 `DoesNotExist`는 키가 있는지만 봅니다.',
      example: 'In',
    },
    values: {
      en: 'The label values for `In` or `NotIn`. Leave it out with `Exists` and `DoesNotExist`.',
      ko: '`In`이나 `NotIn`으로 비교할 레이블 값입니다. `Exists`와 `DoesNotExist`에서는 생략해야 합니다.',
      example: '[web, api]',
    },
  },
};
