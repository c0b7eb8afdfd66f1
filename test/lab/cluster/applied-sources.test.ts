import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { type AppliedFile, limitAppliedFiles, suppliedMark } from '../../../src/formats/messages/index.ts';
import { AppliedFiles } from '../../../src/lab/cluster/applied-files.ts';
import { AppliedSources } from '../../../src/lab/cluster/applied-sources.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { passUntil } from '../../support/pass-until.ts';

const file = { id: 'a', name: 'a', text: 'a', namespace: 'shop', error: '', appliedAtMs: 1, isSolution: false };
const object = (name: string) => ({ kind: 'Service', name, namespace: 'shop' });
const overlay = (folder: string) => ({ type: 'kustomization', folder, namespace: 'shop' }) as const;
const chart = { type: 'chart', folder: '/chart', namespace: 'shop', release: 'front', valuesFiles: [] } as const;

function apply(sources: AppliedSources, ...files: readonly Partial<AppliedFile>[]): AppliedFiles {
  const lab = new AppliedFiles((each) => sources.add(each));
  const posted = limitAppliedFiles(files.map((each) => ({ ...file, objects: [], ...each })));
  lab.receive(JSON.parse(JSON.stringify(posted)));
  return lab;
}

it('gives each object the source that has last changed it', async () => {
  const sources = await AppliedSources.open(undefined, expect.unreachable);
  apply(sources, { source: overlay('/dev'), objects: ['a', 'b', 'c', 'd', 'e'].map(object) });
  apply(sources, { source: overlay('/prod'), objects: [object('a'), { ...object('b'), isRefused: true }] });
  apply(sources, { name: 'STDIN', objects: [object('c')] });
  apply(sources, { source: overlay('/solutions'), objects: [object('d')], isSolution: true });
  apply(sources, { source: overlay('/copy'), objects: [object('e')], text: `${suppliedMark}a` });
  expect(sources.list()).toEqual([
    { source: overlay('/dev'), objects: [object('b')] },
    { source: overlay('/prod'), objects: [object('a')] },
  ]);
});

it('tells API groups apart, and opens records without one', async () => {
  const { disk, clock } = createSimulatedWorld(1);
  const stored = [{ source: overlay('/old'), objects: [object('a'), object('b')] }];
  await passUntil(clock, disk.writeAtomic('applied-sources.json', encodeText(JSON.stringify(stored))), 60_000);
  const sources = await passUntil(clock, AppliedSources.open(disk, expect.unreachable), 60_000);
  expect(sources.list()).toEqual(stored);

  const objects = ['', 'example.dev'].map((group) => ({ ...object('a'), group, stamp: 'f00d' }));
  apply(sources, { source: overlay('/new'), objects });
  expect(sources.list()).toEqual([
    { source: overlay('/old'), objects: [object('b')] },
    { source: overlay('/new'), objects },
  ]);
});

it('knows more files and objects than a report gets', async () => {
  const sources = await AppliedSources.open(undefined, expect.unreachable);
  const many = Array.from({ length: 200 }, (_, index) => object(`many-${index}`));
  const files = many
    .slice(0, 50)
    .map(({ name }) => ({ id: name, source: overlay(name), objects: [object(`of-${name}`)] }));
  const forReport = apply(sources, ...files, { source: overlay('/dev'), objects: many }).list();
  expect(sources.list().flatMap(({ objects }) => objects)).toHaveLength(250);
  expect([forReport.length, forReport.at(-1)?.objects.length]).toEqual([20, 100]);
});

it('keeps the sources over a restart, but no text and no value of --set', async () => {
  const { disk, clock } = createSimulatedWorld(1);
  const wait = <T>(work: Promise<T>) => passUntil(clock, work, 60_000);
  const before = await wait(AppliedSources.open(disk, expect.unreachable));
  apply(before, { source: chart, objects: [object('a')], text: 'hunter2' });
  apply(before, { source: { ...chart, release: 'db', values: { password: 'hunter2' } }, objects: [object('b')] });
  await wait(before.saved);
  expect(decodeText((await wait(disk.read('applied-sources.json'))) ?? new Uint8Array())).not.toMatch('hunter2');
  expect((await wait(AppliedSources.open(disk, expect.unreachable))).list()).toEqual([
    { source: chart, objects: [object('a')] },
  ]);
});

it.each(['[{"sou', '{}'])('names a damaged file, and keeps a copy: %s', async (text) => {
  const { disk, clock } = createSimulatedWorld(1);
  const wait = <T>(work: Promise<T>) => passUntil(clock, work, 60_000);
  await wait(disk.writeAtomic('applied-sources.json', encodeText(text)));
  const logged: string[] = [];
  expect((await wait(AppliedSources.open(disk, (line) => logged.push(line)))).list()).toEqual([]);
  expect(logged).toEqual([
    expect.stringMatching(/^applied-sources\.json is damaged, .* applied-sources\.json\.damaged-1$/),
  ]);
  expect(await wait(disk.read('applied-sources.json.damaged-1'))).toEqual(encodeText(text));
});
