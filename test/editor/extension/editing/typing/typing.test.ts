import { describe, expect, it } from 'vitest';
import manifest from '../../../../../package.json' with { type: 'json' };
import { problemsWhileTyping } from '../../../../../src/editor/extension/editing/typing/held-problems.ts';
import { indentationAfter, isInBlockScalar } from '../../../../../src/editor/extension/editing/typing/enter-rules.ts';
import { completeOrEndLine } from '../../../../../src/editor/extension/editing/typing/value-snippet.ts';
import { startsManifest } from '../../../../../src/editor/language/index.ts';

it.each([
  ['metadata:', 2],
  ['  spec:  # 원하는 상태', 2],
  ['  labels: &common', 2],
  ['  "a b":', 2],
  ['  nginx.conf: |-', 2],
  ['  - name: web', 2],
  ['  -   name: web', 4],
  ['  - podSelector:', 4],
  ['  - - name:', 6],
  ['  - script: >', 4],
  ['  - |', 2],
  ['  -', 2],
  ['  name: web', 0],
  ['  image: nginx:', 0],
  ['  - http://web:80', 0],
  ['  - "echo a: b"', 0],
  ['  - { name: web }', 0],
  ['  # ports:', 0],
  ['    echo the result is:', 0],
  ['    cat a |', 0],
  ['---', 0],
])('Enter after %j goes %i columns deeper', (line, columns) => {
  expect([indentationAfter(line).length - line.search(/\S/), addedByBinding(line).length]).toEqual([columns, columns]);
});

/** Evaluates the transform in the snippet that package.json binds to Enter. */
function addedByBinding(line: string): string {
  const [json = ''] = /"\\n\$\{TM_CURRENT_LINE.*?\/\}"/.exec(JSON.stringify(manifest.contributes.keybindings)) ?? [];
  const [, pattern = '', format = ''] = String(JSON.parse(json)).split('/');
  return line.replace(new RegExp(pattern), (...groups: string[]) =>
    format.replace(/\$\{(\d):\+( +)\}/g, (_, group: string, spaces: string) => (groups[Number(group)] ? spaces : '')),
  );
}

describe('the help for typing', () => {
  it.each([
    '# 설정: 웹\r\n---\r\napiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: a\r\n',
    'kind: Pod\nmetadata:\n  name: a\napiVersion: v1\n',
    'apiVersion: v1\ndata:\n  a: b\nkind: ConfigMap\n',
  ])('is on after each key of %j', (text) => {
    const heads = [...text].map((_, length) => text.slice(0, length));
    expect(heads.filter((head) => !startsManifest(head, '/web.yaml'))).toEqual([]);
  });

  it.each([
    ['/compose.yaml', ''],
    ['/.github/workflows/ci.yaml', 'na'],
    ['/Chart.yaml', 'apiVersion: v2\n'],
    ['/a.yaml', 'services:'],
    ['/a.yaml', '- hosts'],
    ['/drone.yaml', 'kind: pipeline\nsteps:\n'],
    ['/a.yaml', 'apiVersion: v1\nkind: Config\n'],
    ['/a.yaml', 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n'],
  ])('is off in %s with %j', (file, text) => expect(startsManifest(text, file)).toBe(false));
});

describe('while line 5 is typed', () => {
  const at = (line: number, code: string) => ({ range: { start: { line }, end: { line } }, message: code, code });
  const [old, repaired] = [at(1, 'old'), at(2, 'repaired')];
  const found = [old, at(3, 'new'), at(5, 'here'), at(5, 'missing-field')];

  it.each([
    ['no problem appears, and repaired ones go', '  replicas: x', false, ['old']],
    ['a pause shows a wrong value, but not what is still to be typed', '  replicas: x', true, ['old', 'new', 'here']],
    ['a key may wait for its value', '  replicas: ', true, ['old', 'new']],
    ['a value in a list is no half key', '  - 3600', true, ['old', 'new', 'here']],
    ['half a key changes nothing', '  - repl', true, ['old', 'repaired']],
    ['an open list changes nothing', '  args: ["a",', true, ['old', 'repaired']],
  ])('%s', (_, text, isPaused, codes) => {
    const shown = problemsWhileTyping(found, [old, repaired, at(5, 'here')], { line: 5, text, isPaused });
    expect(shown.map(({ code }) => code)).toEqual(codes);
  });
});

it.each([
  ['apps/v1', '', undefined],
  ['apps/v1', 'ap/V', undefined],
  ['apps/v1', 'apps/v1', 'apps/v1'],
  ['autoscaling/v1', 'autoscaling/v2', 'autoscaling/v2'],
  ['0'.repeat(80), `${'0'.repeat(40)}1`, `${'0'.repeat(40)}1`],
])('the suggestion %s, accepted after %j, keeps %j', (value, typed, kept) => {
  const [, pattern = ''] = completeOrEndLine('a: ', value, '\n', true).split('/');
  expect(new RegExp(pattern).exec(`a: ${typed}`)?.slice(1)).toEqual([kept]);
});

it.each([
  ['spec:\n  ports:\n  - port: 80\n    ---', false],
  ['data:\n  a: |\n    b\n  ---', false],
  ['data:\n  ca.crt: |- # PEM\n\n    ---', true],
  ['args:\n- >\n  a:\n    ---', true],
  ['    a\n    ---', undefined],
])('the last line of %j is in a block scalar: %s', (text, expected) =>
  expect(isInBlockScalar(text.split('\n'))).toBe(expected),
);
