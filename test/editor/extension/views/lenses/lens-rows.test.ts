import { expect, it } from 'vitest';
import { placeRows } from '../../../../../src/editor/extension/views/lenses/lens-rows.ts';
import { listManifests, parseManifestFile } from '../../../../../src/editor/language/index.ts';

function rowLines(text: string, reserves = true): number[] {
  const options = { isInChart: false, translate: String, explain: () => '' };
  const manifests = listManifests(parseManifestFile(text), options).manifests.map((manifest) => ({
    ...manifest,
    titleRange: { start: { line: text.slice(0, manifest.titleRange.start).split('\n').length - 1 } },
  }));
  return placeRows(text, manifests as never, reserves).map(({ line }) => line);
}

const map = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: "a"\n';

it.each([
  [map, [0]],
  [`# 설정\n---\n${map}`, [0]],
  [`---\n${map}---\n\n# 둘째\n${map}`, [0, 6]],
  [`${map}---\n${map}`.replaceAll('\n', '\r\n'), [0, 5]],
  ['kind: Pod\nmetadata: { name: a }\napiVersion: v1\n', [0]],
  ['apoVersion: v1\nkind: Pod\n', [0]],
])('a row comes with its line, and stays there while %j is typed', (text, lines) => {
  for (let length = 0; length <= text.length; length++) {
    const typed = text.slice(0, length);
    expect(rowLines(typed), typed).toEqual(lines.filter((line) => line < typed.split('\n').length));
  }
});

it('gives no row to other YAML', () => {
  expect(rowLines('server:\n  port: 80\n')).toEqual([]);
  expect(rowLines('kind: pipeline\n', false)).toEqual([]);
  expect(rowLines(`${map}---\n---\na: 1\nb: 2\n`)).toEqual([0]);
});

it('gives each item of a List its own row', () => {
  expect(rowLines(`apiVersion: v1\nkind: List\nitems:\n${'- apiVersion: v1\n  kind: Pod\n'.repeat(3)}`)).toEqual([
    0, 5, 7,
  ]);
});
