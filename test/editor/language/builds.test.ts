import { describe, expect, it } from 'vitest';
import { chooseNeighbours } from '../../../src/editor/language/index.ts';
import { autoscaler, deployment, edited, ingress, object, openProject, type Project, service } from './project.ts';

const said = (project: Project, file: string): readonly string[] =>
  openProject(project)
    .problems(file)
    .map(({ message }) => message.split('\n')[0] ?? '');
const partial = (rest: string): string => object('apps/v1', 'Deployment', 'web', rest);
const withContainer = (fields: string): string =>
  partial(`spec: {template: {spec: {containers: [{name: nginx, ${fields}}]}}}`);
const labeller = (labels: string, ...specs: readonly string[]): Project => ({
  t: object('builtin', 'LabelTransformer', 't', `labels: {${labels}}\nfieldSpecs: [{${specs.join('}, {')}}]`),
});
const [selectorPath, templatePath] = ['path: spec/selector/matchLabels', 'path: spec/template/metadata/labels'];

describe('a file of a kustomization', () => {
  const patch = 'patches: [{path: a}]';
  it.each<[string, string, Project?]>([
    [patch, partial('spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: nginx}]}}}')],
    [patch, partial('$patch: delete')],
    [
      patch,
      withContainer('resources: {limits: {$patch: replace}}, $setElementOrder/env: [], args: [{$patch: replace}]'),
    ],
    ['patches: [{path: a, target: {kind: Job}}]', object('apps/v1', 'not-important', 'any')],
    ['---\npatchesStrategicMerge: [./b/../a]', partial('spec: {replicas: 2}')],
    ['transformers: [t]', partial('spec: {replicas: 2}'), { t: object('builtin', 'PatchTransformer', 't', 'path: a') }],
    [
      'resources: [a]\ngenerators: [g]',
      deployment('web', 'app: web', 'env: [{name: A, valueFrom: {configMapKeyRef: {name: made, key: A}}}]'),
      { g: object('builtin', 'ConfigMapGenerator', 'made', 'literals: [A=b]') },
    ],
    [
      'resources: [a]\ntransformers: [t]',
      withContainer('image: nginx'),
      labeller('a: b', `${selectorPath}, create: true`, `group: apps, ${templatePath}, create: true`),
    ],
    [
      'resources: [a]\ncommonLabels: {env: dev}\ntransformers: [t]',
      deployment('web'),
      labeller('tier: x', 'kind: Service, path: spec/selector, create: true'),
    ],
    ...[`kind: Job, ${templatePath}`, `group: batch, ${templatePath}`, 'path: spec/template/spec/nodeSelector'].map(
      (spec): [string, string, Project] => [
        'resources: [a]\ntransformers: [t]',
        deployment('web'),
        labeller('app: other', spec),
      ],
    ),
    [
      'resources: [a]\nvars: [{name: COUNT}]',
      deployment('web').replace(/^spec:\n/m, 'spec:\n  replicas: "$(COUNT)"\n'),
    ],
    [
      'resources: [a]\nvars: [{name: HOST}]',
      `${service('db')}---\n${object('networking.k8s.io/v1', 'Ingress', 'a', 'spec: {rules: [{host: $(HOST).test}], defaultBackend: {service: {name: db, port: {number: 80}}}}')}`,
    ],
    ['generators: [a]', object('v1', 'ConfigMap', 'my_function')],
    ['transformers: [a]', object('builtin', 'LabelTransformer', 't')],
    [
      'resources: [a]\ncommonLabels: {app: web}',
      `${withContainer('image: nginx')}---\n${service('web', 80, 'app: web')}`,
    ],
    [
      'resources: [a]',
      withContainer('image: nginx'),
      { 'o/kustomization.yml': 'resources: [..]\nlabels: [{pairs: {a: b}, includeSelectors: true}]' },
    ],
    [
      'resources: [a]\npatches: [{path: p}]',
      deployment('web').replace('image: nginx:1.27', ''),
      { p: withContainer('image: nginx') },
    ],
    [
      'resources: [a, d]\npatches: [{path: p}]',
      autoscaler,
      { d: deployment('web'), p: withContainer('resources: {requests: {cpu: 1}}') },
    ],
  ])('has no problem, and Fix all leaves it: %# %j', (kustomization, a, others) => {
    const project = { 'kustomization.yaml': kustomization, a, ...others };
    expect([said(project, 'a'), openProject(project).fixAll('a', a)]).toEqual([[], a]);
  });

  it('is found by a path that its URI encodes', () => {
    const file = encodeURI('file:///내 앱/복제.yaml'.normalize('NFD'));
    const kustomization = encodeURI('file:///내 앱/kustomization.yaml');
    expect(said({ [file]: partial('spec: {}'), [kustomization]: 'patches: [{path: 복제.yaml}]' }, file)).toEqual([]);
  });

  it.each([
    ['labels: [{pairs: {a: b}}]', withContainer('image: nginx'), 'DeploymentSpec.selector is missing'],
    ['commonLabels: {a: b}', withContainer(''), 'image is missing'],
    ['', `${deployment('web')}$patch: delete`, 'Deployment has no field "$patch"'],
  ])('keeps a problem that the build has too: %s', (more, a, message) =>
    expect(said({ 'kustomization.yaml': `resources: [a]\n${more}`, a }, 'a')).toEqual([message]),
  );

  it.each([
    ['args: echo $(HOST)', 'args must be a list of string, not the string "echo $(HOST)"'],
    ['tty: is $(HOST)', 'tty must be true or false, not the string "is $(HOST)"'],
    ['$(HOST): a', 'Container has no field "$(HOST)"'],
  ])('keeps a problem that no value of a var solves: %s', (field, message) => {
    const a = deployment('web', 'app: web', field);
    expect(said({ 'kustomization.yaml': 'resources: [a]\nvars: [{name: HOST}]', a }, 'a')).toEqual([message]);
  });

  it.each([
    [deployment('web'), [`kind: Deployment, ${selectorPath}`], /^The selector does not match/],
    [deployment('web'), [`kind: Deployment, ${templatePath}`], /^The selector does not match/],
    [withContainer('image: nginx'), [selectorPath, templatePath], /selector is missing/],
  ])('keeps a problem that a LabelTransformer causes or leaves: %#', (a, specs, message) => {
    const project = { 'kustomization.yaml': 'resources: [a]\ntransformers: [t]', a, ...labeller('app: b', ...specs) };
    expect(said(project, 'a')).toEqual([expect.stringMatching(message)]);
  });

  it('gets no selector with a new apiVersion if it is a patch', () => {
    const right = partial('spec: {template: {metadata: {labels: {a: b}}}}');
    const a = right.replace('v1', 'v1beta2');
    expect(openProject({ 'kustomization.yaml': patch, a }).fixAll('a', a)).toBe(right);
  });
});

describe('of several objects with one name', () => {
  const weeks = { 'w1/s': service('web', 80), 'w2/app/s': service('web', 81), 'w2/edge/i': ingress('web', 81) };
  it('the nearest counts', () => expect(said(weeks, 'w2/edge/i')).toEqual([]));
  it('that of the kustomization counts first', () =>
    expect(said({ ...weeks, 'w2/kustomization.yaml': 'resources: [../w1/s, edge/i, .]' }, 'w2/edge/i')).toEqual([
      'The Service "web" has no port "81". Did you mean "80"?',
    ]));
  it('none counts if they are equally near', () => expect(said({ ...weeks, i: ingress('web', 81) }, 'i')).toEqual([]));
  it('a fix edits the nearest', () => {
    const text = deployment('web', 'app: web', 'resources: {}');
    const project = { 'w1/d': text, 'w2/d': text, 'w2/h': autoscaler };
    expect(edited(project, 'w2/h', openProject(project).problems('w2/h')[0]?.fix?.edits ?? [])).toEqual({
      ...project,
      'w2/d': text.replace(' {}', '\n          requests:\n            cpu: 100m'),
    });
  });
});

it('reads the near files of each open one, their kustomizations, and what these list', () => {
  const crowd = Array.from({ length: 900 }, (_, index) => `file:///a/${index}.yaml`);
  const wanted = ['z/near.yaml', 'kustomization.yaml', 'far/base.yaml'].map((path) => `file:///${path}`);
  const open = { 'file:///a/1.yaml': '', 'file:///kustomization.yaml': 'resources: [a/1.yaml, far/base.yaml]' };
  const params = { uris: ['file:///a/1.yaml', 'file:///z/open.yaml'], listed: openProject(open).listedPaths() };
  const chosen = chooseNeighbours(params, [...crowd, ...wanted]);
  expect([chosen.length, wanted.filter((uri) => !chosen.includes(uri))]).toEqual([202, []]);
});
