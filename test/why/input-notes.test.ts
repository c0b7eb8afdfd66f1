import { describe, expect, it } from 'vitest';
import { inEnglish, message, say } from '../../src/base/index.ts';
import type { ProjectSource } from '../../src/formats/messages/index.ts';
import { judgeInputs, renderSource } from '../../src/project/index.ts';
import { type NoteScope, withInputNotes } from '../../src/tools/why/input-notes.ts';
import type { CauseId, FieldPath, Reason } from '../../src/why/index.ts';
import { createFakeMachine } from '../tools/kubectl/fake-machine.ts';

const web = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web' };
const service = { apiVersion: 'v1', kind: 'Service', namespace: 'shop', name: 'web' };
const containers = ['spec', 'template', 'spec', 'containers'];

const deployment = (container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - ${container}
`;

const overlay = (fields: string, patch = ''): Record<string, string> => ({
  'kustomization.yaml': `resources: [web.yaml]\n${fields}`,
  'web.yaml': `${deployment('{name: web, image: "shop:1"}')}---\napiVersion: v1\nkind: Service\nmetadata: {name: web}`,
  'patch.yaml': patch,
});

const problem = (id: CauseId, field: FieldPath): Reason => ({
  id,
  health: 'error',
  object: { ...web, kind: 'Pod', name: 'web-1' },
  writtenAs: web,
  sentence: message('cannot start'),
  more: message('has no effect'),
  short: message('cannot start'),
  fixes: [{ kind: 'open', what: 'manifest', title: message('Open'), object: web, field }],
});

interface Question {
  readonly reasons?: readonly Reason[];
  readonly scope?: NoteScope;
  readonly hidden?: readonly string[];
}

async function reasonsOf(texts: Record<string, string>, { reasons = [], scope, hidden = [] }: Question = {}) {
  const { files } = createFakeMachine({
    files: Object.fromEntries(Object.entries(texts).map(([name, text]) => [`/work/${name}`, text])),
  });
  const source: ProjectSource =
    'Chart.yaml' in texts
      ? { type: 'chart', folder: '/work', release: 'web', valuesFiles: ['/work/mine.yaml'] }
      : { type: 'kustomization', folder: '/work' };
  const findLive = async (object: typeof web | Omit<typeof web, 'apiVersion'>) => ({ apiVersion: '', ...object });
  return withInputNotes(reasons, scope ?? { type: 'namespace', namespace: 'shop', findLive }, {
    applied: [{ source, objects: [service, web] }],
    hidden,
    async judge(_, problems) {
      const rendering = await renderSource({ files }, source);
      if ('failure' in rendering) return expect.unreachable(rendering.failure.message);
      return judgeInputs(files, source, await rendering.trace(), problems);
    },
    show: async ({ file, line }) => `${file.replace('/work/', '')}:${line}`,
  });
}

/** Each reason as its id, its health, its object and its lines. */
async function ask(texts: Record<string, string>, question?: Question) {
  return (await reasonsOf(texts, question)).map(({ id, health, object, sentence, more, facts = [] }) => ({
    about: [id, health, object.kind],
    lines: [sentence, ...(more ? [more] : []), ...facts].map((each) => say(each, inEnglish)),
  }));
}

const missed = overlay(
  'patches:\n- path: patch.yaml\n  target:\n    version: v2\n    kind: Deployment',
  `- {op: replace, path: /${containers.join('/')}/0/image, value: "shop:2"}`,
);

it('tells of a patch that selects nothing as a note, under the object that it was meant for', async () => {
  expect(await ask(missed)).toEqual([
    {
      about: ['patch-selects-nothing', 'none', 'Deployment'],
      lines: [
        'The target of a patch selects no object, so the patch changes nothing.',
        'It asks for version: v2, but the nearest object has v1.',
        'This is written at kustomization.yaml:5',
      ],
    },
  ]);
});

it('has no note outside the question, about deleted objects, or in a hidden namespace', async () => {
  const findLive = async () => undefined;
  for (const question of [
    { scope: { type: 'none' } },
    { scope: { type: 'object', ref: { ...web, name: 'other' } } },
    { scope: { type: 'namespace', namespace: 'shop', findLive } },
    { scope: { type: 'namespace', namespace: 'other', findLive: async () => web } },
    { hidden: ['shop'] },
  ] as const)
    expect(await ask(missed, question)).toEqual([]);
});

it.each([
  ['patch-selects-nothing', missed],
  ['image-matches-nothing', overlay('images: [{name: registry/shop, newTag: "2"}]')],
  [
    'replacement-selects-nothing',
    overlay(`replacements:
- sourceValue: shop:2
  targets: [{select: {kind: Deployment, name: wbe}, fieldPaths: [${containers.join('.')}.0.image]}]`),
  ],
])('%s explains only a field that the input would have changed', async (id, texts) => {
  const [explained, ...others] = await ask(texts, { reasons: [problem('image-name', [...containers, 0, 'image'])] });
  expect(others).toEqual([]);
  expect(explained?.lines.at(-1)).toMatch(/^This is written at kustomization\.yaml:\d$/);

  const unrelated = await ask(texts, { reasons: [problem('image-name', ['spec', 'replicas'])] });
  expect(unrelated.map(({ about, lines }) => [about[0], lines.length])).toEqual([
    ['image-name', 2],
    [id, 3],
  ]);
});

const added = (image: string) =>
  overlay('patches: [{path: patch.yaml}]', deployment(`{name: server, image: ${image}}`));

it('names an added container before the advice about a shared port', async () => {
  expect(await ask(added('proxy'), { reasons: [problem('port-shared', [...containers, 1])] })).toEqual([
    {
      about: ['port-shared', 'error', 'Pod'],
      lines: [
        'cannot start',
        'A patch adds the container server beside web.',
        'To change a container instead, the patch must use that container’s name.',
        'The name server is written at patch.yaml:8',
        'has no effect',
      ],
    },
  ]);
});

it('takes an added container for a sidecar, unless it fails as a copy of its neighbour', async () => {
  const idsWith = async (image: string, failing: number) =>
    (await ask(added(image), { reasons: [problem('image-name', [...containers, failing, 'image'])] })).map(
      ({ about }) => about[0],
    );
  expect(await idsWith('shop:2', 0)).toEqual(['image-name']);
  expect(await idsWith('shop:2', 1)).toEqual(['image-name', 'patch-adds-container']);
  expect(await idsWith('proxy', 0)).toEqual(['image-name', 'patch-adds-container']);
  expect(await ask(added('proxy'), { scope: { type: 'object', ref: service } })).toEqual([]);
});

it.each([
  ['image: {tga: "2"}', ['image-name']],
  ['tag: "2"', ['image-name']],
  ['imgae: {tag: "2"}', ['image-name']],
  ['colour: red', ['image-name', 'unread-value']],
])('the unread value %j explains a field only if it is meant for it', async (values, ids) => {
  const chart = {
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
    'values.yaml': 'image:\n  tag: "1"',
    'mine.yaml': values,
    'templates/web.yaml': deployment('{name: web, image: "shop:{{ .Values.image.tag }}"}'),
  };
  const answer = await ask(chart, { reasons: [problem('image-name', [...containers, 0, 'image'])] });
  expect(answer.map(({ about }) => about[0])).toEqual(ids);
  expect(answer.at(-1)?.lines.at(-1)).toBe('This is written at mine.yaml:1');
});

describe('a reference that kustomize has not connected to a generator', () => {
  const reference = [...containers, 0, 'envFrom', 0, 'configMapRef', 'name'];
  const generated = (generator: string, more = ''): Record<string, string> => ({
    'base/kustomization.yaml': 'resources: [web.yaml]\nnamespace: shop',
    'base/web.yaml': deployment('{name: web, envFrom: [{configMapRef: {name: settings}}]}'),
    'kustomization.yaml': `resources: [base]\n${generator}\n${more}`,
  });
  const unconnected = generated('configMapGenerator: [{name: settings}]');
  const opening = problem('config-missing', reference);
  const missing: Reason = {
    ...opening,
    fixes: [{ kind: 'create', title: message('Create'), manifest: {} }, ...opening.fixes],
  };

  it('names the generated object, its namespace and its line, and offers no new object', async () => {
    expect((await ask(unconnected, { reasons: [missing] })).map(({ lines }) => lines)).toEqual([
      [
        'cannot start',
        expect.stringMatching(/^A generator makes the ConfigMap settings-\w{10}, but the reference “settings” does/),
        'The generator has no namespace, which counts as default, and web is in shop. Give both the same namespace.',
        'The generator is at kustomization.yaml:2',
      ],
    ]);
    const [explained] = await reasonsOf(unconnected, { reasons: [missing] });
    expect(explained?.fixes).toEqual(opening.fixes);

    const [elsewhere] = await ask(generated('configMapGenerator: [{name: settings, namespace: other}]'));
    expect(elsewhere?.about).toEqual(['generator-not-connected', 'none', 'Deployment']);
    expect(elsewhere?.lines[1]).toBe('It is in the namespace other, and web is in shop. Give both the same namespace.');
  });

  it('explains no other field', async () => {
    const answer = await ask(unconnected, { reasons: [problem('image-name', [...containers, 0, 'image'])] });
    expect(answer.map(({ about }) => about[0])).toEqual(['image-name', 'generator-not-connected']);
  });

  it.each([
    ['is connected', generated('configMapGenerator: [{name: settings, namespace: shop}]')],
    ['makes another kind', generated('secretGenerator: [{name: settings}]')],
    ['is one of several', generated('configMapGenerator: [{name: settings}, {name: settings, namespace: other}]')],
  ])('is not told if the generator %s', async (_, texts) => {
    expect(await reasonsOf(texts, { reasons: [missing] })).toEqual([missing]);
  });

  it('needs a problem if kubectl -n may join the two', async () => {
    const texts = generated(
      'configMapGenerator: [{name: settings}]',
      'generatorOptions: {disableNameSuffixHash: true}',
    );
    expect(await ask(texts)).toEqual([]);
    expect((await ask(texts, { reasons: [missing] }))[0]?.lines.at(-1)).toBe(
      'The generator is at kustomization.yaml:2',
    );
  });
});

describe('a number without quotes in a values file', () => {
  const chart = (container: string, values: string): Record<string, string> => ({
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
    'mine.yaml': values,
    'templates/web.yaml': deployment(container),
  });
  const tagged = (tag: string) => chart('{name: web, image: "shop:{{ .Values.tag }}"}', `\ntag: ${tag}`);

  it.each([
    ['20190612073634', '2.0190612073634e+13'],
    ['1.10', '1.1'],
    ['1.0', '1'],
  ])('explains that %s has become %s', async (tag, rendered) => {
    const answer = await ask(tagged(tag), { reasons: [problem('image-invalid', [...containers, 0, 'image'])] });
    expect(answer.map(({ lines }) => lines.slice(2))).toEqual([
      [
        `The value ${tag} is a number, so it is rendered as ${rendered}.`,
        `To keep it as it is, put it in quotes: "${tag}"`,
        'This is written at mine.yaml:2',
      ],
    ]);
    expect((await ask(tagged(tag))).map(({ about }) => about)).toEqual([['unquoted-number', 'none', 'Deployment']]);
  });

  it('is found in a list, and needs a problem where the other spelling may do no harm', async () => {
    const template = '{name: web, args: [{{ range .Values.args }}{{ quote . }},{{ end }}]}';
    expect(await ask(chart(template, 'args: [a, 10485760]'))).toHaveLength(1);
    const ratio = chart(template, 'args: [a, 0.50]');
    expect(await ask(ratio)).toEqual([]);
    const linesFor = async (index: number) =>
      (await ask(ratio, { reasons: [problem('image-name', [...containers, 0, 'args', index])] }))[0]?.lines.length;
    expect([await linesFor(0), await linesFor(1)]).toEqual([2, 5]);
  });

  it.each([
    ['quotes', tagged('"1.10"')],
    ['a number that stays', tagged('1.27')],
    ['a conversion', chart('{name: web, image: "shop:{{ int64 .Values.tag }}"}', 'tag: 20190612073634')],
    ['a sum', chart('{name: web, image: "shop:{{ add1 .Values.tag }}"}', 'tag: 20190612073634')],
    ['a field that is a number', chart('{name: web, image: {{ .Values.tag }} }', 'tag: 1.10')],
    ['a quantity', chart('{name: web, resources: {limits: {memory: "{{ .Values.size }}"}}}', 'size: 134217728')],
  ])('is not told for %s', async (_, texts) => expect(await ask(texts)).toEqual([]));
});

describe('a value of a subchart at the top level', () => {
  const metadata = (name: string): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`;
  const parent = {
    'Chart.yaml': metadata('web'),
    'mine.yaml': '',
    'charts/db/Chart.yaml': metadata('db'),
    'charts/db/templates/db.yaml': 'kind: Db\nsize: {{ .Values.size }}',
    'charts/queue/Chart.yaml': metadata('queue'),
    'charts/queue/values.yaml': 'rbac: {create: true}',
    'charts/queue/templates/_a.tpl': '{{ define "queue.user" }}{{ .Values.user }}{{ end }}',
    'charts/queue/templates/role.yaml':
      '{{ if .Values.rbac.create }}kind: Role\nuser: {{ include "queue.user" . }}{{ end }}',
  };
  const linesOf = async (more: Record<string, string>) => (await ask({ ...parent, ...more })).map(({ lines }) => lines);
  const advice = (keys: string) => `A subchart reads a value of this name. To set that one, write it as ${keys}.`;

  it.each(['values.yaml', 'mine.yaml'])('names its key, in %s', async (file) => {
    expect(await linesOf({ [file]: 'rbac:\n  create: false' })).toEqual([
      [
        'No template reads the value rbac, so it changes nothing.',
        advice('queue.rbac'),
        `This is written at ${file}:1`,
      ],
    ]);
  });

  it('knows aliases, helpers and deeper subcharts', async () => {
    const aliased = `${metadata('web')}dependencies: [{name: queue, version: 1.0.0, alias: jobs}]`;
    expect((await linesOf({ 'Chart.yaml': aliased, 'values.yaml': 'user: a' }))[0]?.[1]).toBe(advice('jobs.user'));
    const deeper = {
      'charts/db/charts/disk/Chart.yaml': metadata('disk'),
      'charts/db/charts/disk/templates/disk.yaml': 'kind: Disk\nsize: {{ .Values.size }}',
    };
    expect((await linesOf({ ...deeper, 'mine.yaml': 'size: 1' }))[0]?.[1]).toBe(advice('db.size, db.disk.size'));
  });

  it.each<[string, Record<string, string>]>([
    ['no subchart reads', { 'values.yaml': 'colour: red\nrbac: {other: 1}' }],
    ['the subchart has too', { 'values.yaml': 'rbac: {create: true}' }],
    ['the chart reads', { 'values.yaml': 'size: 1', 'templates/a.yaml': '{{ if false }}{{ .Values.size }}{{ end }}' }],
    [
      'the chart may read with a helper of the subchart',
      { 'values.yaml': 'user: a', 'templates/a.yaml': '{{ if false }}{{ include "queue.user" . }}{{ end }}' },
    ],
    ['an alias copies', { 'values.yaml': 'size: &size 1\nqueue: {user: *size}' }],
  ])('is not told for a value that %s', async (_, more) => expect(await linesOf(more)).toEqual([]));
});
