import { expect, it } from 'vitest';
import type { LogEntry } from '../../../src/editor/protocol/index.ts';
import { splitColours } from '../../../webview/logs/coloured-text.ts';
import { type LogFilter, LogStore } from '../../../webview/logs/log-store.ts';

const line = (pod: string, text: string, container?: string): LogEntry => ({
  type: 'line',
  source: { pod, colour: 0, ...(container && { container }) },
  text,
});
const mark = (type: 'added' | 'removed' | 'failed', pod: string): LogEntry => ({
  type,
  source: { pod, colour: 0 },
  text: { text: type },
});
const textsOf = (store: LogStore, filter: LogFilter) =>
  store.select(filter).map(({ entry: { text } }) => (typeof text === 'string' ? text : text.text));

it('filters old lines by text, pod and container, and hides no crash', () => {
  const store = new LogStore();
  store.add([mark('added', 'a'), line('a', 'GET /', 'web'), line('a', 'g\x1b[31met', 'proxy'), line('b', 'put')]);
  store.add([mark('failed', 'c')]);
  expect(textsOf(store, { text: 'Get' })).toEqual(['GET /', 'g\x1b[31met', 'failed']);
  expect(textsOf(store, { text: '31m', pod: 'a' })).toEqual([]);
  expect(textsOf(store, { text: '', pod: 'a', container: 'web' })).toEqual(['added', 'GET /']);
  expect(textsOf(store, { text: '', pod: 'b', container: 'only' })).toEqual(['put']);
});

it('gives up a chosen pod that is gone, or that has crashed and gets a successor', () => {
  const store = new LogStore();
  const past = [mark('added', 'a'), mark('added', 'b'), mark('failed', 'a'), line('b', 'fine')];
  expect(store.isSuperseded('a', past)).toBe(false);
  store.add(past);
  const supersededBy = (entry: LogEntry) => ['a', 'b'].filter((pod) => store.isSuperseded(pod, [entry]));
  expect([mark('removed', 'b'), mark('added', 'c'), line('b', 'more')].map(supersededBy)).toEqual([['b'], ['a'], []]);
});

it('begins a line only with what tells its source from the others in sight', () => {
  const store = new LogStore();
  const source = { pod: 'web-7c5d-x2x2x', suffix: 'x2x2x', colour: 0 };
  const entries: LogEntry[] = [
    { ...mark('added', ''), source },
    { type: 'line', source, text: '' },
    { type: 'line', source: { ...source, container: 'proxy' }, text: '' },
  ];
  const prefixes = (scope = {}) => entries.map((entry) => store.prefixOf(entry, scope));
  store.add(entries);
  expect(prefixes()).toEqual([source.pod, '', 'proxy']);
  store.add([mark('added', 'other')]);
  expect(prefixes()).toEqual([source.pod, 'x2x2x', 'x2x2x/proxy']);
  expect(prefixes({ pod: source.pod, container: 'proxy' })).toEqual([source.pod, '', '']);
});

it('keeps a quiet pod’s lines beside a flood, within its limit', () => {
  const store = new LogStore();
  store.add([line('quiet', 'early')]);
  for (let count = 0; count < 50; count++) store.add(Array.from({ length: 1000 }, () => line('loud', `${count}`)));
  expect(store.rows.length).toBeLessThanOrEqual(10_000);
  expect([store.rows[0]?.entry.text, store.rows.at(-1)?.entry.text]).toEqual(['early', '49']);

  for (let count = 0; count < 1000; count++) store.add([line('loud', 'x'.repeat(16_000))]);
  expect(store.rows.length).toBeLessThan(130);
});

it('forgets a pod that is gone with its last row', () => {
  const store = new LogStore();
  store.add([mark('added', 'silent')]);
  for (let count = 0; count < 200; count++) {
    const pod = `pod-${count}`;
    store.add([mark('added', pod), ...Array.from({ length: 998 }, () => line(pod, 'hi')), mark('removed', pod)]);
  }
  expect(store.sources.size).toBeLessThan(13);
  expect([store.sources.has('silent'), store.sources.has('pod-199')]).toEqual([true, true]);
});

it('splits a line at its colours', () => {
  expect(splitColours('a\x1b[1;92mb\x1b[38;5;31mc\x1b[31;48;2;0;1;32md\x1b[me')).toEqual([
    { text: 'a', colour: undefined, isBold: false },
    { text: 'b', colour: 2, isBold: true },
    { text: 'c', colour: undefined, isBold: true },
    { text: 'd', colour: 1, isBold: true },
    { text: 'e', colour: undefined, isBold: false },
  ]);
});
