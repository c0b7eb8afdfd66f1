import type { GuideTopic } from '../guide.ts';

/** Guides for Argo CD's Applications. */
export const argoCdGuides: GuideTopic = {
  'argoproj.io/v1alpha1.Application': {
    spec: {
      en: 'Which manifests in Git Argo CD deploys (`source`), where to (`destination`), and when (`syncPolicy`).',
      ko: 'Argo CD가 Git의 어떤 매니페스트를(`source`) 어디에(`destination`) 언제(`syncPolicy`) 배포할지 정합니다.',
      example: '{project: default}',
    },
  },
  'argoproj.io/v1alpha1.Application.spec': {
    project: {
      en: 'The Argo CD project, which limits the allowed repositories and destinations. The project `default` allows all at first.',
      ko: '쓸 수 있는 저장소와 배포 대상을 제한하는 Argo CD 프로젝트입니다. `default` 프로젝트는 처음에 모두 허용합니다.',
      example: 'default',
    },
    source: {
      en: 'Where the manifests are: a repository, a revision and a directory.',
      ko: '매니페스트가 있는 저장소, 리비전, 디렉터리입니다.',
      example: '{repoURL: "https://example.com/shop.git", path: k8s}',
    },
    destination: {
      en: 'The cluster and the namespace to deploy to.',
      ko: '배포할 클러스터와 네임스페이스입니다.',
      example: '{server: "https://kubernetes.default.svc", namespace: shop}',
    },
    syncPolicy: {
      en: 'When and how the cluster is made to match Git. By default, Argo CD only shows the differences until you sync.',
      ko: '클러스터를 Git에 언제 어떻게 맞출지 정합니다. 생략하면 직접 동기화할 때까지 차이만 보여 줍니다.',
      example: '{automated: {selfHeal: true}}',
    },
  },
  'argoproj.io/v1alpha1.Application.spec.source': {
    repoURL: {
      en: 'The address of the Git repository; in the lab, a public `https://` one or a path on your computer. Only committed changes are deployed.',
      ko: 'Git 저장소의 주소이며, 실습 환경에서는 공개된 `https://` 주소나 내 컴퓨터의 경로를 쓸 수 있습니다. 커밋한 내용만 배포됩니다.',
      example: '/home/me/shop',
    },
    targetRevision: {
      en: 'The branch, tag or commit to deploy. The default is `HEAD`.',
      ko: '배포할 브랜치, 태그 또는 커밋입니다. 기본값은 `HEAD`입니다.',
      example: 'main',
    },
    path: {
      en: 'The directory with the manifests, relative to the root of the repository.',
      ko: '매니페스트가 있는 디렉터리이며 저장소의 루트를 기준으로 적습니다.',
      example: 'k8s',
    },
  },
  'argoproj.io/v1alpha1.Application.spec.destination': {
    server: {
      en: 'The API server of the cluster to deploy to. `https://kubernetes.default.svc` is the cluster in which Argo CD runs.',
      ko: '배포할 클러스터의 API 서버 주소입니다. `https://kubernetes.default.svc`는 Argo CD가 실행 중인 클러스터입니다.',
      example: 'https://kubernetes.default.svc',
    },
    namespace: {
      en: 'The namespace for manifests that name none. It must exist, unless `syncOptions` has `CreateNamespace=true`.',
      ko: '네임스페이스를 적지 않은 매니페스트가 배포될 곳입니다. `syncOptions`에 `CreateNamespace=true`가 없으면 미리 만들어 두어야 합니다.',
      example: 'shop',
    },
  },
  'argoproj.io/v1alpha1.Application.spec.syncPolicy': {
    automated: {
      en: 'Syncs by itself when the manifests in Git change. Deleting objects also needs `prune`, and undoing drift needs `selfHeal`.',
      ko: 'Git의 매니페스트가 바뀌면 자동으로 동기화합니다. 오브젝트 삭제에는 `prune`이, 드리프트 복구에는 `selfHeal`이 더 필요합니다.',
      example: '{prune: true, selfHeal: true}',
    },
  },
  'argoproj.io/v1alpha1.Application.spec.syncPolicy.automated': {
    enabled: {
      en: '`false` turns automatic sync off and keeps its settings. By default it is on whenever `automated` is there.',
      ko: '`false`이면 설정은 그대로 두고 자동 동기화만 끕니다. 생략하면 `automated`가 있는 것만으로 켜집니다.',
      example: 'true',
    },
    selfHeal: {
      en: 'With `true`, changes made directly in the cluster are set back to what Git says. The default is `false`.',
      ko: '`true`이면 클러스터에서 직접 바꾼 내용을 Git에 적힌 대로 되돌립니다. 기본값은 `false`입니다.',
      example: 'true',
    },
    prune: {
      en: 'With `true`, objects that were removed from Git are deleted from the cluster too. The default is `false`.',
      ko: '`true`이면 Git에서 지운 오브젝트를 클러스터에서도 삭제합니다. 기본값은 `false`입니다.',
      example: 'true',
    },
  },
};
