import { afterAll, expect, it, vi } from 'vitest';
import { parseDocument } from 'yaml';
import { computedMs } from '../../containers/holds.ts';
import { startServer } from '../harness.ts';
import { openDoor } from './harness.ts';

vi.mock('yaml', async (load) => {
  const yaml = await load<typeof import('yaml')>();
  return { ...yaml, parseDocument: vi.fn(yaml.parseDocument) };
});

const { server } = await startServer();
const door = await openDoor(server);
afterAll(async () => {
  await door.server.close();
  server.stop();
});

const configMaps = '/api/v1/namespaces/default/configmaps';
const create = (body: string) =>
  door.call('POST', configMaps, { body, headers: { 'content-type': 'application/yaml' } });

it('parses a YAML body once', async () => {
  const body = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: once}\n';
  const headers = { 'content-type': 'application/apply-patch+yaml' };
  vi.mocked(parseDocument).mockClear();
  expect((await create(body)).code).toBe(201);
  expect((await door.call('PATCH', `${configMaps}/once?fieldManager=a`, { body, headers })).code).toBe(200);
  expect(parseDocument).toHaveBeenCalledTimes(2);
});

it('looks for duplicate keys only if the client wants to know them', async () => {
  const { parseDocument: parse } = await vi.importActual<typeof import('yaml')>('yaml');
  const body = 'metadata: {generateName: twice-}\ndata:\n  a: b\n  a: c\n';
  const looksForLine = async (validation: string) => {
    const linePos = vi.fn(() => ({ line: 4, col: 3 }));
    vi.mocked(parseDocument).mockImplementationOnce((text, options) => {
      Object.assign(options?.lineCounter ?? {}, { linePos });
      return parse(text, options);
    });
    const headers = { 'content-type': 'application/yaml' };
    expect((await door.call('POST', `${configMaps}?fieldValidation=${validation}`, { body, headers })).code).toBe(201);
    return linePos.mock.calls.length > 0;
  };
  expect([await looksForLine('Ignore'), await looksForLine('Warn')]).toEqual([false, true]);
});

it('reports a duplicate key once, however many aliases name its map', async () => {
  const answer = await create('metadata:\n  name: aliased\n  labels: &l {a: b, a: c}\n  annotations: *l\ndata: *l\n');
  expect(String(answer.headers['warning'])).toBe('299 - "line 3: key \\"a\\" already set in map"');
});

it.each(['&k a: b\n  *k : c', 'a: &k a\n  *k : c'])('reports a duplicate key that is an alias: %j', async (data) => {
  const answer = await create(`metadata: {generateName: alias-}\ndata:\n  ${data}\n`);
  expect(String(answer.headers['warning'])).toBe('299 - "line 4: key \\"a\\" already set in map"');
});

it('reports the first of many mistakes in a long line quickly', async () => {
  const beforeMs = computedMs();
  const answer = await create(`a: [${','.repeat(2000)}${'a'.repeat(1_000_000)}]`);
  expect(answer.text).toContain('yaml: Unexpected , in flow sequence at line 1, column 6 (');
  expect(computedMs() - beforeMs).toBeLessThan(3000);
});

it.each([',', 'a,', '\n'])('refuses a body of too many tokens before it parses them: %j', async (part) => {
  expect((await create(`x: [${part.repeat(1_000_000)}]`)).text).toContain('more than 200000 tokens; use kubectl');
});

it('follows aliases and merges, and reports no key twice for them', async () => {
  const answer = await create('metadata: {name: &n merged, labels: &l {a: b, c: *n}}\ndata: {<<: *l, a: d}\n');
  expect([answer.json()['data'], answer.headers['warning']]).toEqual([{ a: 'd', c: 'merged' }, undefined]);
});

it.each(['[]', 'text'])('refuses aliases that multiply %s', async (first) => {
  const lines = Array.from({ length: 14 }, (_, at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}, *a${at}]`);
  expect((await create(`a0: &a0 ${first}\n${lines.join('\n')}`)).text).toContain(
    'document contains excessive aliasing',
  );
});

it.each([
  ['*a', "yaml: unknown anchor 'a' referenced"],
  [`a: &a ${'x'.repeat(100_000)}\nb: [${'*a,'.repeat(11)}]`, 'yaml: document contains excessive aliasing'],
])('refuses an unknown alias, and too many of a long text (%#)', async (body, message) => {
  expect((await create(body)).text).toContain(message);
});

it.each(['data: {name: {{ name }}}', 'a: &a [1]\n*a : 2', 'a: &a {? [1] : 1}\nb: {? *a : 1}'])(
  'refuses a list or a map as a key: %j',
  async (body) => expect((await create(body)).text).toContain('yaml: invalid map key: '),
);

it.each(['', '%YAML 1.1\n---\n'])('reads an ordered map as the list that it is written as (%#)', async (start) => {
  const owner = '{apiVersion: v1, kind: Pod, name: a, uid: b}';
  const answer = await create(`${start}metadata: {generateName: list-, ownerReferences: !!omap [${owner}]}`);
  expect(answer.json()).toMatchObject({ metadata: { ownerReferences: [{ name: 'a' }] } });
});
