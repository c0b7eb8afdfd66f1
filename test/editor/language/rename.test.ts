import { describe, expect, it } from 'vitest';
import { deployment, edited, ingress, object, openProject, type Project, policy, service } from './project.ts';

/** `@` stands for the places that must change. They have the word `web`. */
const filled = (project: Project, word: string): Project =>
  Object.fromEntries(Object.entries(project).map(([file, text]) => [file, text.replaceAll('@', word)]));

function renamed(project: Project, file: string, name = 'shop'): Project | string {
  const result = openProject(filled(project, 'web')).rename(file, project[file]?.indexOf('@') ?? 0, name);
  return 'refusal' in result ? result.refusal : edited(filled(project, 'web'), file, result.edits);
}

const usesConfig = deployment('web', 'app: web', 'envFrom: [{configMapRef: {name: @}}]');
const rbac = 'rbac.authorization.k8s.io/v1';
const binding = (namespace: string) =>
  object(rbac, 'RoleBinding', 'web', `  namespace: ${namespace}\nroleRef: {kind: ClusterRole, name: @}`);
const config = (name: string): string => object('v1', 'ConfigMap', name);
const unclosed = usesConfig.replace('nginx:1.27', '"nginx').replace('@', 'web');
const [inDev, inProd] = ['\n  namespace: dev', '\n  namespace: prod'];

describe('Rename', () => {
  it.each<[string, Project]>([
    [
      'a route',
      {
        s: service('@'),
        r: object(
          'gateway.networking.k8s.io/v1',
          'HTTPRoute',
          'web',
          'spec: {parentRefs: [{name: web}], rules: [{backendRefs: [{name: @}, {kind: Bucket, name: web}]}]}',
        ),
      },
    ],
    [
      'generators in each overlay',
      {
        'base/d': usesConfig,
        'base/kustomization.yaml': 'resources: [d]',
        'dev/kustomization.yaml':
          'resources: [../base]\nconfigMapGenerator: [{name: @}]\nsecretGenerator: [{name: web}]',
        'eu/prod/kustomization.yaml': 'resources: [../../base/]\nconfigMapGenerator: [{name: "@"}]',
        'other/kustomization.yaml': 'configMapGenerator: [{name: web}]',
      },
    ],
    [
      'patches and their targets',
      {
        'base/d': deployment('@'),
        'base/kustomization.yaml': 'resources: [d]',
        'prod/p': object('apps/v1', 'Deployment', '@'),
        'prod/unused': deployment('web'),
        'prod/kustomization.yaml': `resources: [../base]
replicas: [{name: @, count: 2}]
images: [{name: web}]
patches:
- {path: p, target: {kind: Deployment, name: @}}
- patch: |-
    kind: Deployment
    metadata:
      name: @
`,
      },
    ],
    [
      'a JSON patch',
      {
        s: service('@'),
        p: '- {op: add, path: /spec/defaultBackend/service/name, value: @}',
        'kustomization.yaml': 'resources: [s]\npatches: [{path: p}]',
      },
    ],
    [
      'every form of a label',
      {
        d: deployment('web', 'app: @, tier: web'),
        p: object(
          'policy/v1',
          'PodDisruptionBudget',
          'web',
          'spec: {selector: {matchExpressions: [{key: app, operator: In, values: [a, @]}]}}',
        ),
        'kustomization.yaml':
          'resources: [d, p]\ncommonLabels: {app: @}\npatches: [{target: {labelSelector: "tier=web,app=@"}}]',
      },
    ],
    [
      'pods that a selector finds in another folder',
      {
        'a/d': deployment('a', 'app: @'),
        'a/s': service('b', 80, 'app: @, tier: b'),
        'b/d': deployment('b', 'app: @, tier: b'),
      },
    ],
    [
      'a namespace',
      {
        n: object('v1', 'Namespace', '@'),
        c: object('v1', 'ConfigMap', 'web', '  namespace: @\ndata: {namespace: web}'),
      },
    ],
    ['bindings in all namespaces', { r: object(rbac, 'ClusterRole', '@'), a: binding('a'), b: binding('b') }],
    [
      'the rule of a role',
      {
        c: object('v1', 'ConfigMap', '@'),
        r: object(
          rbac,
          'Role',
          'web',
          'rules: [{resources: [configmaps], resourceNames: [@]}, {resources: [pods], resourceNames: [web]}]',
        ),
      },
    ],
    [
      'a canary in a subfolder, but no workload of another week',
      {
        'w1/s': service('web', 80, 'app: @'),
        'w1/d': deployment('web', 'app: @'),
        'w1/canary/d': deployment('canary', 'app: @'),
        'w2/s': service('web', 80, 'app: web'),
        'w2/d': deployment('web'),
        'w2/e': deployment('extra'),
        'w2/more/d': deployment('more'),
      },
    ],
    [
      'a canary of an overlay',
      {
        'base/s': service('web', 80, 'app: @'),
        'base/d': deployment('web', 'app: @'),
        'base/kustomization.yaml': 'resources: [s, d]',
        'prod/d': deployment('canary', 'app: @'),
        'prod/kustomization.yaml': 'resources: [../base, d]',
      },
    ],
    [
      'only the peers that look into its namespace',
      {
        d: deployment(`web${inProd}`, 'app: @'),
        own: policy(`a${inProd}`, 'podSelector: {matchLabels: {app: @}}'),
        other: policy(`a${inDev}`, 'podSelector: {matchLabels: {app: web}}'),
        all: policy(`b${inDev}`, 'podSelector: {matchLabels: {app: @}}, namespaceSelector: {}'),
        named: policy(
          `c${inProd}`,
          'podSelector: {matchLabels: {app: web}}, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: dev}}',
        ),
      },
    ],
    [
      'no label of a namespace',
      { d: deployment('web', 'app: @'), p: policy('a', 'namespaceSelector: {matchLabels: {app: web}}') },
    ],
    ['no broken file of another week', { 'w1/c': config('@'), 'w2/c': config('web'), 'w2/d': unclosed }],
    [
      'no extra workload of a week with other labels',
      {
        'w1/s': service('web', 80, 'app: @'),
        'w1/d': deployment('web', 'app: @'),
        'w2/d': deployment('web', 'app: b'),
        'w2/e': deployment('extra'),
      },
    ],
    [
      'no extra workload in a copy of the file',
      {
        a: `${service('web', 80, 'app: @')}---\n${deployment('web', 'app: @')}`,
        b: `${deployment('web')}---\n${deployment('extra')}`,
      },
    ],
    ['no other namespace', { a: service('@'), b: service('web\n  namespace: b') }],
    [
      'no other week',
      {
        'w1/app/s': service('web'),
        'w1/edge/i': ingress('web'),
        'w2/app/s': service('@'),
        'w2/edge/i': ingress('@'),
      },
    ],
    ['no copy of the file', { a: `${service('@')}---\n${ingress('@')}`, b: `${service('web')}---\n${ingress('web')}` }],
  ])('reaches %s, from each file', (_, project) => {
    for (const [file, text] of Object.entries(project))
      if (text.includes('@')) expect(renamed(project, file), file).toEqual(filled(project, 'shop'));
  });

  it.each([
    ['', ''],
    [inDev, inProd],
  ])('refuses to rename one of two copies that share a use: %#', (dev, prod) => {
    const project = { 'app/d': usesConfig, 'dev/c': config(`@${dev}`), 'prod/c': config(`@${prod}`) };
    for (const file of Object.keys(project))
      expect(renamed(project, file), file).toMatch(/^"web" in app\/d can mean several/);
  });

  it.each<[Project, string, RegExp]>([
    [{ a: config('@'), 'app/b': unclosed }, 'shop', /^Fix the YAML of b first/],
    [
      {
        a: deployment('@'),
        'kustomization.yaml': 'namePrefix: a-\nresources: [a]',
        'prod/kustomization.yaml': 'resources: [..]\npatches: [{target: {name: a-web}}]',
      },
      'shop',
      /^prod\/kustomization.yaml calls this object "a-web"/,
    ],
    [{ a: service('@') }, 'My Shop', /Invalid value: "My Shop"/],
    [{ a: service('@'), b: `${ingress('web')}\tc: [` }, 'shop', /^Fix the YAML of b first/],
    [{ a: service('@') }, '', /name is missing/],
    [{ a: service('@'), b: service('shop') }, 'shop', /^Another object is already called "shop"/],
    [{ a: ingress('@'), 'w1/s': service('web'), 'w2/s': service('web') }, 'shop', /^"web" in a can mean several/],
    [{ a: service('a\n  labels: &l {app: @}\n  annotations: *l') }, 'shop', /^A YAML alias shares "web"/],
  ])('refuses to do harm, and says why: %#', (project, name, reason) =>
    expect(renamed(project, 'a', name)).toMatch(reason),
  );
});
