import { afterAll, beforeAll, expect } from 'vitest';
import { quantityValue } from '../../src/kubernetes/api/index.ts';
import { decodeText } from '../../src/base/index.ts';
import { type SimulatedLab, startSimulatedLab } from '../support/simulated-lab.ts';
import { pod } from './objects.ts';

let cluster: SimulatedLab;

/** Starts the cluster for the checks in this file. Where upstream runs `agnhost mounttest`, they run the shell. */
export function useCluster(): void {
  beforeAll(async () => {
    cluster = await startSimulatedLab({ nodes: 1 });
  });
  afterAll(() => cluster.stop());
}

interface Modes {
  readonly defaultMode?: number;
  readonly itemMode?: number;
}

/** Makes a volume's source from the fields of one kind, directly or inside a projected volume. */
type Wrap = (fields: object, defaultMode?: number) => object;
const direct =
  (kind: string): Wrap =>
  (fields, defaultMode) => ({ [kind]: { ...fields, defaultMode } });
const projected =
  (kind: string): Wrap =>
  (fields, defaultMode) => ({ projected: { sources: [{ [kind]: fields }], defaultMode } });

/** A kind of volume whose files come from an object. */
interface Source {
  readonly plural: 'configmaps' | 'secrets';
  readonly nameField: string;
  readonly wrap: Wrap;
}

export const configMap: Source = { plural: 'configmaps', nameField: 'name', wrap: direct('configMap') };
export const secret: Source = { plural: 'secrets', nameField: 'secretName', wrap: direct('secret') };
export const projectedConfigMap: Source = { ...configMap, wrap: projected('configMap') };
export const projectedSecret: Source = { plural: 'secrets', nameField: 'name', wrap: projected('secret') };
export const downward = direct('downwardAPI');
export const projectedDownward = projected('downwardAPI');

const values = { 'data-1': 'value-1', 'data-2': 'value-2' };
const dataOf = ({ plural }: Source, data: object) => (plural === 'secrets' ? { stringData: data } : { data });
const volumeOf = (source: Source, name: string, more: object = {}, defaultMode?: number) =>
  source.wrap({ [source.nameField]: name, ...more }, defaultMode);

/** A namespace with one pod, whose volumes are mounted at /v/0, /v/1 and so on. */
async function scene() {
  const namespace = await cluster.namespace();
  const pods = cluster.resource('v1', 'pods', namespace);
  const objects = ({ plural }: Source) => cluster.resource('v1', plural, namespace);
  const log = async () => {
    const reader = await cluster.cluster.kubelets.connect('node-1')?.readLog({ namespace, name: 'test' }, 'c', {});
    let text = '';
    for (let chunk = await reader?.read(); chunk !== undefined; chunk = await reader?.read()) text += decodeText(chunk);
    return text;
  };
  const start = async (
    script: string,
    sources: readonly object[],
    phase: string,
    more: Parameters<typeof pod>[1] = {},
  ) => {
    const volumes = sources.map((source, index) => ({ name: `v${index}`, ...source }));
    const volumeMounts = volumes.map(({ name }, index) => ({ name, mountPath: `/v/${index}` }));
    const container = { image: 'busybox', command: ['sh', '-c', script], volumeMounts, ...more.container };
    const body = pod('test', { ...more, container, spec: { restartPolicy: 'Never', volumes, ...more.spec } });
    await pods.create(JSON.parse(JSON.stringify(body)) as object);
    await cluster.eventually(`the pod is ${phase}`, async () =>
      [phase, 'Failed'].includes((await pods.get('test'))['status'].phase),
    );
  };
  return {
    pods,
    objects,
    put: (source: Source, name: string, data: object = values) =>
      objects(source).create({ metadata: { name }, ...dataOf(source, data) }),
    /** Runs a script to its end, and returns its log. */
    async run(script: string, sources: readonly object[], more?: Parameters<typeof pod>[1]) {
      await start(script, sources, 'Succeeded', more);
      return log();
    },
    /** Expects a script to print one line before a change, and another after it, in the same container. */
    async follows(
      script: string,
      sources: readonly object[],
      change: () => Promise<unknown>,
      lines: readonly string[],
      more?: Parameters<typeof pod>[1],
    ) {
      await start(`while true; do ${script} 2> /dev/null; echo; sleep 1; done`, sources, 'Running', more);
      await cluster.advance(1_500);
      await change();
      await cluster.advance(2_000);
      expect([...new Set((await log()).trimEnd().split('\n'))]).toEqual(lines);
      await pods.delete('test');
    },
  };
}

const modeText = ({ itemMode, defaultMode }: Modes) => (itemMode ?? defaultMode ?? 0o644).toString(8);

export async function consumable(
  source: Source,
  how: Modes & { isMapped?: true; user?: number; fsGroup?: number } = {},
) {
  const { put, run } = await scene();
  await put(source, 'data');
  const items = how.isMapped && [{ key: 'data-2', path: 'path/to/new', mode: how.itemMode }];
  const file = how.isMapped ? '/v/0/path/to/new' : '/v/0/data-2';
  const spec = { securityContext: { runAsUser: how.user, fsGroup: how.fsGroup } };
  const script = `id -u; ls /v/0 | xargs; stat -c '%a %g' ${file}; cat ${file}`;
  expect(await run(script, [volumeOf(source, 'data', { items }, how.defaultMode)], { spec })).toBe(
    `${how.user ?? 0}\n${how.isMapped ? 'path' : 'data-1 data-2'}\n${modeText(how)} ${how.fsGroup ?? 0}\nvalue-2`,
  );
}

export async function multiple(source: Source) {
  const { put, run } = await scene();
  await put(source, 'data');
  expect(await run('cat /v/0/data-1 /v/1/data-2', [volumeOf(source, 'data'), volumeOf(source, 'data')])).toBe(
    'value-1value-2',
  );
}

export async function sameNameElsewhere() {
  await (await scene()).put(secret, 'data', { 'data-1': 'not this one' });
  await consumable(secret);
}

export async function binaryData() {
  const { objects, run } = await scene();
  await objects(configMap).create({ metadata: { name: 'data' }, data: values, binaryData: { dump: '3sr+ug/+/w==' } });
  expect(await run('base64 /v/0/dump; cat /v/0/data-1', [volumeOf(configMap, 'data')])).toBe('3sr+ug/+/w==\nvalue-1');
}

export async function updates(source: Source) {
  const { put, objects, follows } = await scene();
  await put(source, 'data');
  const change = () => objects(source).patch('data', dataOf(source, { 'data-1': 'new' }));
  await follows('cat /v/0/data-1', [volumeOf(source, 'data')], change, ['value-1', 'new']);
}

export async function optionalUpdates(source: Source) {
  const { put, objects, follows } = await scene();
  await Promise.all([put(source, 'deleted', { a: '[deleted]' }), put(source, 'updated', { a: '[old]' })]);
  const change = async () => {
    await objects(source).delete('deleted');
    await objects(source).patch('updated', dataOf(source, { b: '[new]' }));
    await put(source, 'created', { a: '[created]' });
  };
  const volumes = ['deleted', 'updated', 'created'].map((name) => volumeOf(source, name, { optional: true }));
  await follows('cat /v/*/*', volumes, change, ['[deleted][old]', '[old][new][created]']);
}

const nameItem = { path: 'name', fieldRef: { fieldPath: 'metadata.name' } };
const resourceItem = (name: string) => ({
  items: [{ path: 'it', resourceFieldRef: { containerName: 'c', resource: name } }],
});

export async function podName(wrap: Wrap, modes: Modes = {}) {
  const volume = wrap({ items: [{ ...nameItem, mode: modes.itemMode }] }, modes.defaultMode);
  expect(await (await scene()).run('stat -c %a /v/0/name; cat /v/0/name', [volume])).toBe(`${modeText(modes)}\ntest`);
}

export async function resource(wrap: Wrap, name: string, expected: string) {
  const resources = { requests: { cpu: '250m', memory: '32Mi' }, limits: { cpu: '1250m', memory: '64Mi' } };
  expect(await (await scene()).run('cat /v/0/it', [wrap(resourceItem(name))], { container: { resources } })).toBe(
    expected,
  );
}

export async function allocatable(wrap: Wrap, name: string) {
  const node = await cluster.resource('v1', 'nodes').get('node-1');
  expect(await (await scene()).run('cat /v/0/it', [wrap(resourceItem(`limits.${name}`))])).toBe(
    String(quantityValue(node['status'].allocatable[name])),
  );
}

export async function metadataUpdates(wrap: Wrap, field: string) {
  const { pods, follows } = await scene();
  const volume = wrap({ items: [{ path: 'it', fieldRef: { fieldPath: `metadata.${field}` } }] });
  const change = () => pods.patch('test', { metadata: { [field]: { key: 'two' } } });
  await follows('cat /v/0/it', [volume], change, ['key="one"', 'key="two"'], { metadata: { [field]: { key: 'one' } } });
}

export async function combined() {
  const { put, run } = await scene();
  await Promise.all([put(configMap, 'data', { a: '[map]' }), put(secret, 'data', { b: '[secret]' })]);
  const sources = [
    { downwardAPI: { items: [nameItem] } },
    { configMap: { name: 'data' } },
    { secret: { name: 'data' } },
  ];
  expect(await run('cat /v/0/*', [{ projected: { sources } }])).toBe('[map][secret]test');
}

export async function emptyDir(medium: string, runAsUser: number, mode: string) {
  const script = `echo new > /v/0/f; chmod ${mode} /v/0/f; stat -c '%a %u' /v/0/f; cat /v/0/f`;
  expect(
    await (await scene()).run(script, [{ emptyDir: { medium } }], { spec: { securityContext: { runAsUser } } }),
  ).toBe(`${mode} ${runAsUser}\nnew\n`);
}

export async function emptyDirMode(medium: string) {
  const script = `stat -c %A /v/0; mount | grep /v/0 | cut -d ' ' -f 5`;
  expect(await (await scene()).run(script, [{ emptyDir: { medium } }])).toBe(
    `drwxrwxrwx\n${medium === 'Memory' ? 'tmpfs' : 'ext4'}\n`,
  );
}

export async function shared() {
  const reader = { name: 'c', image: 'busybox', volumeMounts: [{ name: 'v0', mountPath: '/in' }] };
  const containers = [
    { ...reader, command: ['sh', '-c', 'until [ -f /in/note ]; do sleep 1; done; cat /in/note'] },
    { ...reader, name: 'writer', command: ['sh', '-c', 'echo hello > /in/note'] },
  ];
  expect(await (await scene()).run('', [{ emptyDir: {} }], { spec: { containers } })).toBe('hello\n');
}

const atSubPath = (mountPath: string, path: string) => ({
  container: { volumeMounts: [{ name: 'v0', mountPath, subPath: path }] },
});

export async function subPath(source: Source, mountPath = '/file') {
  const { put, run } = await scene();
  await put(source, 'data');
  expect(await run(`cat ${mountPath}`, [volumeOf(source, 'data')], atSubPath(mountPath, 'data-2'))).toBe('value-2');
}

export async function downwardSubPath() {
  const volume = downward({ items: [{ ...nameItem, path: 'downward/name' }] });
  expect(await (await scene()).run('cat /part/name', [volume], atSubPath('/part', 'downward'))).toBe('test');
}
