import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readManifestDocuments, readWholeYaml, readYaml, readYamlStream, toYaml } from '../../src/formats/index.ts';

describe('YAML means what it means to Go', () => {
  it.each([
    ['[0400, 0o644, 0x1F, 0b11, 1_000, 08, +.5, 1e3]', [256, 420, 31, 3, 1000, 8, 0.5, 1000]],
    ['[12e3456, 12:30, 2026-01-01, 1.2.3, 0x, =]', ['12e3456', '12:30', '2026-01-01', '1.2.3', '0x', '=']],
    ['[yes, On, n, ~, "yes", !!str 1, !!int "1", !!float 1, !a 1]', [true, true, false, null, 'yes', '1', 1, 1, '1']],
    ['{1.10: a, 010: b, on: c, 922337203685477581: d}', { 1.1: 'a', 8: 'b', true: 'c', '922337203685477581': 'd' }],
    ['a: [\nb,\n  c\n]\nd: "e\nf"', { a: ['b', 'c'], d: 'e f' }],
    [
      'a: &a {b: 1}\nc: {b: 2, <<: *a}\nd: {!!merge <<: *a, "<<": 3}',
      { a: { b: 1 }, c: { b: 1 }, d: { b: 1, '<<': 3 } },
    ],
    ['%TAG !y! tag:yaml.org,2002:\n---\n!y!int "1"', 1],
  ])('%j', (text, value) => expect(readYaml(text)).toEqual(value));

  it.each([
    ['a: b\n\t\nc: d', 'yaml: line 2: found a tab character that violates indentation'],
    ['a: b\bc', 'yaml: control characters are not allowed'],
    ['a: "\\/"', 'yaml: found unknown escape character'],
    ['a: !!int b', 'yaml: cannot decode !!str `b` as a !!int'],
    ['a: .inf', 'json: unsupported value: +Inf'],
    ['a: !e!b c', 'yaml: found undefined tag handle'],
    ['%YAML 1.2\n---\na', 'yaml: found incompatible YAML document'],
  ])('refuses %j', (text, message) => expect(() => readYaml(text)).toThrow(message));

  it('has the rules of version 3 for kustomize and Compose', () => {
    const text = 'a: &a {on: yes, 010: 010}\nb: {on: no, <<: *a}';
    expect(readYaml(text, { version: 3 })).toEqual({ a: { on: 'yes', '010': 8 }, b: { on: 'no', '010': 8 } });
    expect(() => readYaml('a: 1\na: 2', { version: 3 })).toThrow('line 2: mapping key "a" already defined');
  });

  it('reads a stream of documents', () => {
    expect([...readYamlStream('a\n--- b\n...\n---\n')]).toEqual(['a', 'b', null]);
  });
});

it('gives each alias a value of its own, and keeps __proto__ as a key', () => {
  const [first, second] = readYaml('[&a {__proto__: {b: 1}}, *a]') as object[];
  expect([first === second, JSON.stringify(second)]).toEqual([false, '{"__proto__":{"b":1}}']);
});

it('counts the levels that aliases bring', () => {
  const deep = (inner: string) => `${'['.repeat(600)}${inner}${']'.repeat(600)}`;
  expect(() => readYaml(`a: &a ${deep('')}\nb: ${deep('*a')}`)).toThrow('exceeded max depth of 1000');
});

it.each(['  a: b\nc: d\n', 'a: b\n...\nc: d\n', 'a: b\n...\n"c\n'])('tells where Go stops reading %j', (text) => {
  const lines: number[] = [];
  const onLeftover = ({ line }: { line: number }) => lines.push(line);
  expect([...readManifestDocuments(`e: f\n---\n${text}`, { onLeftover })]).toEqual([{ e: 'f' }, { a: 'b' }]);
  expect(lines).toEqual([text.split('\n').length]);
  expect(() => readWholeYaml(text)).toThrow('did not find expected <document start>');
});

describe('what we write reads back the same', () => {
  const pieces = [
    ...['', ' ', '\t', '\n', '\r', '\x85', '\u00a0', '\u2028', '\u2029', '\ufeff', '\0', '\x7f', '가', '😀', '\\', '/'],
    ...['yes', 'n', 'null', '~', '0400', '0o7', '1', '.', 'e3', '12e3456', '_', '0x', '0b', '.inf', '2026-01-01', '<<'],
    ...[...'-?:,[]{}#&*!|>\'"%@`+=', '---', '...', '__proto__', 'a long word '.repeat(7)],
  ];
  const string = fc.array(fc.constantFrom(...pieces), { maxLength: 6 }).map((parts) => parts.join(''));
  const number = fc.oneof(fc.integer(), fc.double({ noNaN: true, noDefaultInfinity: true })).map((each) => each + 0);
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      string,
      string,
      fc.oneof(number, fc.boolean(), fc.constant(null)),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.array(fc.tuple(string, tie('value')), { maxLength: 3 }).map(Object.fromEntries),
    ),
  }));

  it.each([
    [2, {}],
    [3, {}],
    [2, { keepsOrder: true, folds: false }],
  ] as const)('in version %i with %j', async (version, layout) => {
    const readsBack = (written: unknown) => {
      const text = toYaml({ written }, version, layout);
      expect([...readManifestDocuments(text, { version })]).toEqual([{ written }]);
    };
    await fc.assert(fc.property(value, readsBack), { numRuns: Number(process.env['RUNS'] ?? 2000) });
  });
});
