// @module-tag also-long
import { expect, it } from 'vitest';
import { type Origin, type SourcePlace, toYaml } from '../../../../src/formats/index.ts';
import { buildKustomization, traceKustomization } from '../../../../src/tools/kubectl/index.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { countOf, everyNth, seedsOf } from '../../../support/gate-sample.ts';
import { createFakeMachine } from '../fake-machine.ts';
import { type Leaf, leavesOf, traceInOrder, tryLaw } from './origin-law.ts';
import { randomProject } from './random-project.ts';
import { filesOf, type Scenario, scenarios, single } from './scenarios.ts';

const machineOf = (scenario: Scenario) => createFakeMachine({ files: Object.fromEntries(filesOf(scenario, '/work')) });

const at = ({ file, line }: SourcePlace): string => `${file.replace('/work/', '')}:${line}`;

/** The leaves without an origin, and the origins and parts that break the law. isTried: chooses a sample. */
async function findFaults(scenario: Scenario, folder: string, isTried: (leaf: Leaf) => boolean) {
  const { files } = machineOf(scenario);
  const trace = await traceInOrder(files, folder);
  const faults: string[] = [];
  let held = 0;
  for (const leaf of leavesOf(trace)) {
    const traced = trace.objects[leaf.index];
    const name = `${traced?.object['kind']} ${leaf.path.join('.')}`;
    const origin = traced?.originOf(leaf.path);
    if (origin === undefined) faults.push(`unknown: ${name}`);
    else if (isTried(leaf))
      for (const place of [origin, ...(origin.parts ?? []).map((part) => part.origin)]) {
        const verdict = await tryLaw(files, folder, trace, leaf, place);
        if (verdict === 'wrong') faults.push(`wrong: ${name} at ${at(place)}:${place.column}`);
        if (verdict === 'holds') held++;
      }
  }
  // No line says these of a generated object.
  return {
    faults: faults.filter((fault) => !/^unknown: (ConfigMap|Secret) (apiVersion|kind|type)$/.test(fault)),
    held,
  };
}

it.for(seedsOf(3, 150))('an edit at the origin changes the field, with seed %i', { timeout: 120_000 }, async (seed) => {
  const { random } = createSimulatedWorld(seed);
  const { faults, held } = await findFaults(randomProject(seed), '/work/top', () => random.next() < countOf(0.2, 1));
  expect(faults).toEqual([]);
  expect(held).toBeGreaterThan(5);
});

it.for(everyNth(8, Object.entries(scenarios)))(
  'tracing changes no output and keeps the law: %s',
  async ([, scenario]) => {
    const built = await buildKustomization(machineOf(scenario), '.').catch(String);
    const traced = await traceKustomization(machineOf(scenario), '.').then(
      ({ objects }) => objects.map(({ object }) => toYaml(object)).join('---\n'),
      String,
    );
    expect(traced).toBe(built);
    if (built.startsWith('Error')) return;
    const { faults } = await findFaults(scenario, '/work', () => true);
    expect(faults.filter((fault) => fault.startsWith('wrong'))).toEqual([]);
  },
);

it('names the first of the repeated items that a merge has made one', async () => {
  const podWith = (list: string) => `apiVersion: v1\nkind: Pod\nmetadata: {name: web, finalizers: ${list}}`;
  const scenario = {
    ...single('patches: [{path: more.yaml}]'),
    'app.yaml': podWith('[e, e, a]'),
    'more.yaml': podWith('[c]'),
  };
  expect((await findFaults(scenario, '/work', () => true)).faults).toEqual([]);
});

const shop: Scenario = {
  'base/': 'resources: [web.yaml]\nconfigMapGenerator:\n- name: env\n  literals: [A=1]\n  files: [page.txt]',
  'base/page.txt': 'hello',
  'base/web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  template:
    spec:
      containers:
      - name: web
        image: nginx:1
        envFrom: [configMapRef: {name: env}]`,
  './': `resources: [base]
namePrefix: dev-
images:
- name: nginx
  newTag: "2"
replicas: [{name: web, count: 1}]
patches:
- target: {kind: Deployment}
  patch: |-
    - op: replace
      path: /spec/replicas
      value: 1`,
};

it('names the last input that set a field, the earlier ones, and the parts of a string', async () => {
  const [map, web] = (await traceKustomization(machineOf(shop), '.')).objects;
  const show = (origin: Origin | undefined): string | undefined =>
    origin &&
    [
      [origin, ...origin.steps].map((step) => `${step.role} ${at(step)}`).join(' < '),
      ...(origin.parts ?? []).map((part) => `${part.start}-${part.end} ${at(part.origin)}`),
    ].join(', ');
  const container = ['spec', 'template', 'spec', 'containers', 0];
  expect({
    object: show(web?.originOf([])),
    container: show(web?.originOf(container)),
    replicas: show(web?.originOf(['spec', 'replicas'])),
    image: show(web?.originOf([...container, 'image'])),
    reference: show(web?.originOf([...container, 'envFrom', 0, 'configMapRef', 'name'])),
    missing: show(web?.originOf(['spec', 'paused'])),
    generated: show(map?.originOf([])),
    name: show(map?.originOf(['metadata', 'name'])),
    literal: show(map?.originOf(['data', 'A'])),
    file: show(map?.originOf(['data', 'page.txt'])),
  }).toMatchInlineSnapshot(`
    {
      "container": "manifest base/web.yaml:9",
      "file": "generator base/page.txt:1 < generator base/kustomization.yaml:5 < generator base/kustomization.yaml:3",
      "generated": "generator base/kustomization.yaml:3",
      "image": "setting kustomization.yaml:5 < manifest base/web.yaml:10, 0-5 base/web.yaml:10, 6-7 kustomization.yaml:5",
      "literal": "generator base/kustomization.yaml:4 < generator base/kustomization.yaml:3",
      "missing": undefined,
      "name": "setting kustomization.yaml:2 < generator base/kustomization.yaml:3, 0-4 kustomization.yaml:2, 4-7 base/kustomization.yaml:3",
      "object": "manifest base/web.yaml:1",
      "reference": "manifest base/web.yaml:11 < setting kustomization.yaml:2 < generator base/kustomization.yaml:3, 0-4 kustomization.yaml:2, 4-7 base/web.yaml:11",
      "replicas": "setting kustomization.yaml:6 < patch kustomization.yaml:12 < manifest base/web.yaml:5",
    }
  `);
  expect(structuredClone(web?.originOf(['kind']))).toMatchObject({ line: 2, column: 7 });
});

async function notesOf(scenario: Scenario): Promise<readonly unknown[]> {
  const { notes } = await traceKustomization(machineOf(scenario), '.');
  return notes.map((note) => ({ ...note, place: at(note.place) }));
}

const pod = { kind: 'Pod', name: 'web' };

const targeted = (target: string): Scenario =>
  single(`patches:\n- patch: "[]"\n  target:\n${target.replace(/^/gm, '    ')}`);

it.each([
  ['kind: Pod\nversion: v2\nname: web', 6, { field: 'version', wanted: 'v2', found: 'v1' }],
  ['kind: Pod\nname: wbe', 6, { field: 'name', wanted: 'wbe', found: 'web' }],
  ['name: web\nkind: pod', 6, { field: 'kind', wanted: 'pod', found: 'Pod' }],
  ['namespace: shop', 5, { field: 'namespace', wanted: 'shop', found: 'default' }],
  ['labelSelector: a.b/c=e', 5, { field: 'labelSelector', wanted: 'a.b/c=e', found: 'a.b/c=d' }],
  ['kind: Job\nname: other', 4, undefined],
])('notes that the target %j selects nothing', async (target, line, nearMiss) => {
  expect(await notesOf(targeted(target))).toEqual([
    { type: 'patch-selects-nothing', place: `kustomization.yaml:${line}`, nearMiss, object: nearMiss && pod },
  ]);
});

it('has no note about an input that works in one of its uses', async () => {
  expect(await notesOf(shop)).toEqual([]);
  const part = 'kind: Component\npatches: [{patch: "[]", target: {kind: Pod}}]\nimages: [{name: nginx, newTag: "2"}]';
  const [withPod, other] = [single('components: [../part]'), 'apiVersion: v1\nkind: Service\nmetadata: {name: a}'];
  const files = {
    'part/': part,
    'a/': withPod['./'] ?? '',
    'a/app.yaml': withPod['app.yaml'] ?? '',
    'b/app.yaml': other,
  };
  for (const order of ['a, b', 'b, a'])
    expect(await notesOf({ ...files, 'b/': files['a/'], './': `resources: [${order}]` })).toEqual([]);
});

it('notes an image and a replacement that match nothing', async () => {
  const fields =
    'images: [{name: ngnix, newTag: "2"}]\nreplacements: [{sourceValue: a, targets: [{select: {name: wbe}}]}]';
  expect(await notesOf(single(fields))).toEqual([
    {
      type: 'image-matches-nothing',
      place: 'kustomization.yaml:2',
      name: 'ngnix',
      existing: ['nginx', 'httpd'],
      nearMiss: { field: 'name', wanted: 'ngnix', found: 'nginx' },
    },
    {
      type: 'replacement-selects-nothing',
      place: 'kustomization.yaml:3',
      object: pod,
      nearMiss: { field: 'name', wanted: 'wbe', found: 'web' },
    },
  ]);
});

it('notes a container that a patch adds beside others, and none that it changes', async () => {
  const patched = (name: string): Scenario => ({
    ...single('namePrefix: dev-\npatches: [{path: more.yaml}]'),
    'more.yaml': `apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers:\n  - name: ${name}`,
  });
  expect(await notesOf(patched('web'))).toEqual([]);
  const object = { kind: 'Pod', name: 'dev-web' };
  expect(await notesOf(patched('server'))).toEqual([
    { type: 'patch-adds-container', place: 'more.yaml:6', object, added: 'server', existing: ['web', 'web2'] },
  ]);
});
