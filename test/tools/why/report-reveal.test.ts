import { expect, it } from 'vitest';
import { listHiddenValues, toMarkdown } from '../../../src/tools/why/report/markdown.ts';
import type { Report } from '../../../src/tools/why/report/part.ts';
import { objectPlace } from '../../../src/tools/why/report/values/places.ts';
import { reportOf, sayInEnglish } from './show-parts.ts';

const data = { colour: 'turquoise', 'app.py': 'import zebra\nzebra.login("Mango01tree")\n', sign: '```ab\u001b' };
const configMap = { body: { data }, reading: objectPlace(['ConfigMap']) };
// The editor gets the report as JSON.
const report: Report = JSON.parse(JSON.stringify(reportOf([configMap, 'painted turquoise for Mango01tree'])));
const blocksOf = (...revealed: number[]) =>
  toMarkdown(report, sayInEnglish, new Set(revealed)).match(/(?<=^(`{3,})\w*\n)[^#]*?(?=\n\1$)/m)?.[0];

it('lists each hidden value once, with its place', () => {
  expect(listHiddenValues(report, sayInEnglish).map(({ number, text, place }) => [number, text, place])).toEqual([
    [1, 'turquoise', expect.stringMatching(/: colour: \*{3}$/)],
    [2, data['app.py'].trimEnd(), expect.stringMatching(/: app\.py: \*{3}$/)],
    [3, '```ab\\u{1b}', expect.stringMatching(/: sign: \*{3}$/)],
  ]);
});

it('names the field or the line of each value, and marks the secrets and what contains one', () => {
  const env = [
    { name: 'MODE', value: 'quokka' },
    { name: 'DB_PASSWORD', value: 'zq' },
    { name: 'COPY', value: 'for Mango01tree only' },
  ];
  const container = { command: ['start', 'zebra finch'], env };
  const pod = { body: { spec: { containers: [container] } }, reading: objectPlace(['Pod']) };
  const secret = { body: { stringData: { door: 'Mango01tree' } }, reading: objectPlace(['Secret']) };
  const typed = {
    body: 'kubectl get pods\nkubectl get pods --all-namespaces; A=okapi B=tapir',
    reading: 'script',
  } as const;
  const values = listHiddenValues(reportOf([pod, secret, typed]), sayInEnglish);
  expect(values.map(({ place, isSecret }) => [place.replace(/^.*?: /, ''), isSecret])).toEqual([
    ['command: ***', false],
    ['MODE: ***', false],
    ['DB_PASSWORD: ***', true],
    ['COPY: ***', true],
    ['door: ***', true],
    ['kubectl get pods --all-namespaces; A=***', false],
    ['… get pods --all-namespaces; A=*** B=***', false],
  ]);
});

it('reveals a value in objects and logs, and leaves the others hidden', () => {
  const markdown = toMarkdown(report, sayInEnglish, new Set([1]));
  expect(markdown).toMatch("colour: 'turquoise'");
  expect(markdown).toMatch('painted turquoise for *** (a part of value 2)');
  expect(markdown).not.toMatch(/zebra|Mango/);
});

it('keeps a revealed text inside its fence, below its key', () => {
  expect(blocksOf(2, 3)).toBe(`data:
  colour: '*** (value 1, 9 bytes)'
  app.py: 'import zebra
    zebra.login("Mango01tree")
    '
  sign: '\`\`\`ab\\u{1b}'`);
});

it('offers no value whose part has found no room', () => {
  const filler = Array.from({ length: 20 }, (_, at) => `${at} ${'word '.repeat(400)}`);
  const full = reportOf([...filler, configMap]);
  expect(listHiddenValues(full, sayInEnglish)).toEqual([]);
});
