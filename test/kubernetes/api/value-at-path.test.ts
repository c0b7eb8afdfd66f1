import { expect, it } from 'vitest';
import { compileValueAtPath } from '../../../src/kubernetes/api/apiextensions/value-at-path.ts';

const object = {
  labels: { 'a.b': 'dotted', a: { b: 'nested' } },
  conditions: [
    { type: 'Synced', count: 1 },
    { type: 'Ready', count: 'two' },
  ],
};

it.each([
  ['the first match', '.conditions[*].type', 'Synced'],
  ['a filtered item', '.conditions[?(@.type=="Ready")].count', 'two'],
  ['a key with an escaped dot', '.labels.a\\.b', 'dotted'],
  ['two keys for a dot in quotes', ".labels['a.b']", 'nested'],
  ['nothing for a missing key', '.status.phase', undefined],
  ['nothing if one index is out of bounds', '.conditions[0,5].type', undefined],
  ['nothing if a filter compares different types', '.conditions[?(@.count==1)].type', undefined],
  ['nothing for a filter on a map', '.labels[?(@.b)].b', undefined],
])('finds %s, as kubectl does', (_, path, value) => {
  expect((compileValueAtPath(path) ?? (() => 'invalid'))(object)).toBe(value);
});

it.each(['.conditions[0', '.labels["a"]'])('refuses %s', (path) => {
  expect(compileValueAtPath(path)).toBeUndefined();
});
