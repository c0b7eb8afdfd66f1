import { describe, expect, it } from 'vitest';
import { deployment, edited, ingress, object, openProject, type Project, service } from './project.ts';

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
    ['no other namespace', { a: service('@'), b: service('web\n  namespace: b') }],
    [
      'no other week',
      {
        'w1/app/s': service('web'),
        'w1/edge/i': ingress('web'),
        'w2/app/s': service('@'),
        'w2/edge/i': ingress('@'),
        'w3/i': ingress('web'),
      },
    ],
    ['no copy of the file', { a: `${service('@')}---\n${ingress('@')}`, b: `${service('web')}---\n${ingress('web')}` }],
  ])('reaches %s, from each file', (_, project) => {
    for (const [file, text] of Object.entries(project))
      if (text.includes('@')) expect(renamed(project, file), file).toEqual(filled(project, 'shop'));
  });

  it.each<[Project, string, RegExp]>([
    [{ a: service('@') }, 'My Shop', /Invalid value: "My Shop"/],
    [{ a: service('@'), b: `${ingress('web')}\tc: [` }, 'shop', /^Fix the YAML of b first/],
    [{ a: service('@') }, '', /name is missing/],
    [{ a: service('@'), b: service('shop') }, 'shop', /^Another object is already called "shop"/],
    [{ a: ingress('@'), 'w1/s': service('web'), 'w2/s': service('web') }, 'shop', /^Several folders define "web"/],
    [{ a: service('a\n  labels: &l {app: @}\n  annotations: *l') }, 'shop', /^A YAML alias shares "web"/],
  ])('refuses to do harm, and says why: %#', (project, name, reason) =>
    expect(renamed(project, 'a', name)).toMatch(reason),
  );
});
