import { expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { applyEdits, createLanguageWorkspace, type Problem } from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { builtinResources } from '../../../src/kubernetes/api/index.ts';

const schema = loadApiSchema();
const kinds = 'ConfigMap Service Role Pod Deployment StatefulSet DaemonSet ReplicationController ReplicaSet'.split(' ');

function problemsIn(text: string): readonly Problem[] {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setText('a.yaml', text);
  workspace.setLiveObjects(
    new Map<string, readonly { name: string }[]>([
      ...kinds.map((kind) => [kind, []] as const),
      ['ClusterRole', [{ name: 'view' }]],
    ]),
  );
  return workspace.problems('a.yaml');
}

const manifest = (version: string, kind: string, name: string, rest = ''): string =>
  `---\napiVersion: ${version}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n`;
const rbac = 'rbac.authorization.k8s.io';
const role = (groups: string, resources: string): string =>
  manifest(
    `${rbac}/v1`,
    'Role',
    'looker',
    `rules: [{apiGroups: [${groups}], resources: [${resources}], verbs: [get]}]`,
  );
const binding = (kind: string, name: string): string =>
  role('""', 'pods') +
  manifest(`${rbac}/v1`, 'RoleBinding', 'b', `roleRef: {apiGroup: ${rbac}, kind: ${kind}, name: ${name}}`);
const paths = 'http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}';
const ingress = (rules: string, more = ''): string =>
  manifest('networking.k8s.io/v1', 'Ingress', 'front', `spec: {${more} rules: [${rules}]}`) +
  manifest('v1', 'Service', 'web', 'spec: {ports: [{port: 80}]}');
const split = (key: string): string =>
  `The rule for a.localhost has no paths, so this host gets 404. An extra dash has made two rules of one: a host without paths, and paths for all other hosts. Remove the dash before “${key}”.`;
const reader = manifest(
  'v1',
  'Pod',
  'a, namespace: shop',
  'spec: {containers: [{name: a, image: nginx, envFrom: [{configMapRef: {name: app}}]}]}',
);
const set = (name: string, selector: string): string =>
  manifest(
    'apps/v1',
    'StatefulSet',
    'store',
    'spec: {serviceName: store, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db, v: "7"}}, spec: {containers: [{name: a, image: nginx}]}}}',
  ) + manifest('v1', 'Service', name, `spec: {clusterIP: None, selector: {${selector}}}`);

it.each<readonly [message: string, text: string, hasFix: boolean]>([
  ['There is no ConfigMap "app". “app” is a Secret, not a ConfigMap.', reader + manifest('v1', 'Secret', 'app'), false],
  [
    'There is no ConfigMap "app". The namespace dev has a ConfigMap “app”, but this reference looks only in shop.',
    reader + manifest('v1', 'ConfigMap', 'app, namespace: dev'),
    false,
  ],
  ['There is no ConfigMap "app". Did you mean "app-config"?', reader + manifest('v1', 'ConfigMap', 'app-config'), true],
  ['There is no Service "store". Did you mean "peers"?', set('peers', 'app: db'), true],
  ['This Service has no endpoints yet: no pod has the label app: db, v: 8.', set('store', 'app: db, v: "8"'), true],
  ['There is no Role "lookre". Did you mean "looker"?', binding('Role', 'lookre'), true],
  ['There is no ClusterRole "looker". “looker” is a Role, not a ClusterRole.', binding('ClusterRole', 'looker'), false],
  ['There is no Role "view". “view” is a ClusterRole, not a Role.', binding('Role', 'view'), false],
  ['There is no resource "service". Did you mean "services"?', role('""', 'pods, service'), true],
  ['There is no resource "Ingress". Did you mean "ingresses"?', role('networking.k8s.io', 'Ingress'), true],
  ['There is no API group "v1". Did you mean ""?', role('v1', 'pods'), true],
  ['There is no API group "apps/v1". Did you mean "apps"?', role('apps/v1', 'deployments'), true],
  [
    'This rule grants nothing for deployments, which are in the API group apps. Its apiGroups has only "".',
    role('""', 'pods, deployments, deployments/scale'),
    true,
  ],
  [
    'This rule grants nothing for ingresses, which are in the API group networking.k8s.io. Its apiGroups has only extensions.',
    role('extensions', 'ingresses'),
    true,
  ],
  [
    'This rule grants nothing for pods, which are in the API group "". Its apiGroups has only app, batch.',
    role('app, batch', 'jobs, pods/log'),
    true,
  ],
  [split('http:'), ingress(`{host: a.localhost}, {${paths}}`), true],
  [split('host:'), ingress(`{${paths}}, {host: a.localhost}`), true],
  [
    'The rule for a.localhost has no paths, so this host gets 404. Each rule needs its own http.paths. Rules do not share their paths.',
    ingress(`{host: a.localhost}, {host: b.localhost, ${paths}}`),
    false,
  ],
])('%s', (message, text, hasFix) => {
  const problems = problemsIn(text);
  expect(problems.map((problem) => [problem.message, problem.fix !== undefined])).toEqual([[message, hasFix]]);
  if (hasFix) expect(problemsIn(applyEdits(text, problems[0]?.fix?.edits ?? []))).toEqual([]);
});

it('accepts built-in roles, all built-in resources, and those of other groups', () => {
  const texts = [
    binding('ClusterRole', 'view'),
    role('"", example.com', 'service'),
    role('""', '"*", pods/log'),
    role('"*"', 'deployments'),
    role('"$GROUP"', 'deployments'),
    role('serving.knative.dev', 'services'),
    role('"", extensions, apps', 'pods, deployments, podsecuritypolicies'),
    role('extensions', 'deployments').replace(
      'rules: [',
      'rules: [{apiGroups: [apps], resources: ["*"], verbs: [get]}, ',
    ),
    ingress('{host: a.localhost}', 'defaultBackend: {service: {name: web, port: {number: 80}}},'),
    ingress(`{host: a.localhost}, {host: a.localhost, ${paths}}`),
    ...builtinResources.map(({ group, resource }) => role(`"${group}"`, resource)),
  ];
  expect(texts.flatMap(problemsIn)).toEqual([]);
});
