import { expect, it } from 'vitest';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { diffOutput, maskLine } from '../../../scripts/lesson/output/compare.ts';
import { redact } from '../../../scripts/lesson/output/redact.ts';
import { noRule, type OutputRule, readOutputRules } from '../../../scripts/lesson/output/rules.ts';
import { toScreenLines } from '../../../scripts/lesson/output/screen-lines.ts';
import { trimOutput } from '../../../scripts/lesson/output/trim.ts';
import { lineSigns } from '../../../src/editor/book/index.ts';

type Rule = Partial<OutputRule>;

it('a progress display leaves its last frame', () =>
  expect(toScreenLines('a: Waiting\r\nb: Waiting\r\n\x1b[2A\x1b[2K\ra: Done\r\x1b[2B\x1b[1mend\x1b[0m\r\n')).toEqual([
    'a: Done',
    'b: Waiting',
    'end',
  ]));

it.each<[Rule, string, string[]]>([
  [{ mark: ['m'] }, '|a|b|c|d|e|f|g|h~>m~|s|t|u|v|w|x|y|z', []],
  [{ show: ['.. b', 'k .. m', 'y ..'], hide: ['l'], mark: ['k'] }, '|a|b~>k~|m~|y|z', []],
  [{ show: ['c', 'a'], mark: ['z'] }, '~|c~', ['a', 'z']],
])('the rule %j trims 26 lines to %s', (rule, shown, lacking) => {
  const { lines, missing } = trimOutput([...'abcdefghijklmnopqrstuvwxyz'], { ...noRule, ...rule });
  expect([lines.map(({ kind, text }) => lineSigns[kind] + text).join(''), missing]).toEqual([shown, lacking]);
});

it('cuts a table at a column', () =>
  expect(trimOutput(['NAME  AGE', 'web   3s'], { ...noRule, cutAt: 'AGE' }).lines.map(({ text }) => text)).toEqual([
    'NAME  …',
    'web   …',
  ]));

it.each([
  ['web-7957885594-24567   9s   10.244.1.3   node-2', 'web-8f9f98999-b245m 2m4s 10.244.0.14 node-1'],
  ['Start Time: Sat, 02 Jan 2027 06:19:53 +0000', 'Start Time: Mon, 31 May 2032 23:00:00 -0330'],
  ['1 Sat Jan  2 05:54:44 2027 deployed', '1 Wed Dec 15 15:04:05 2027 deployed'],
  ['2027-01-02 05:55:16.25 +0000 UTC deployed', '2028-11-12 14:55:16 +0900 KST deployed'],
  ['209aa3750593 12 months ago 144kB', '123456789012 About a minute ago 1.2MB'],
  ['Failed 1s kubelet', 'Failed 3s (x2 over 1m6s) kubelet'],
])('"%s" is as good as "%s"', (one, other) => expect(maskLine(one)).toBe(maskLine(other)));

it.each<[Rule, string, string[]]>([
  [{}, 'db 80,web 1/1', []],
  [{}, 'web 0/1,db 80', ['- web 1/1', '+ web 0/1']],
  [{}, 'web 1/1,db 80,db 80', ['+ db 80']],
  [{ ignore: ['db'] }, 'web 1/1', []],
  [{ varies: ['numbers'] }, 'web 0/1,bd 80', ['- db 80', '+ bd 80']],
  [{ varies: ['length'] }, 'web 1/1,web 1/1,more', ['- db 80']],
  [{ varies: ['unmarked'], mark: ['web'] }, 'web 0/1', ['- web 1/1']],
])('with %j, the output %s differs from its recording in %j', (declared, printed, differences) => {
  const rule = { ...noRule, ...declared };
  const linesOf = (text: string) => trimOutput(text.split(','), rule).lines;
  expect(diffOutput(linesOf('web 1/1,db 80'), linesOf(printed), rule)).toEqual(differences);
});

it.each([
  ['In C:\\Temp\\lab, or C:/Temp/lab/a', 'In /home/learner, or /home/learner/a'],
  ['--token aaaaaa.bbbbbbbbbbbbbbbb', '--token aaaaaa.0123456789abcdef'],
  ['Bearer eyJa.b.c', 'Bearer eyJhbGciOi…'],
  ['-----BEGIN EC PRIVATE KEY-----\nabc\n-----END', '-----BEGIN EC PRIVATE KEY-----\n…\n-----END'],
])('%j is recorded as %j', (printed, recorded) =>
  expect(redact(printed, new Map([['C:\\Temp\\lab', '/home/learner']]))).toBe(recorded),
);

it.each([
  ['{ of: helm }', 'the step has no further command with "helm"'],
  ['{ of: get, marks: a }', 'unknown field "marks"'],
  ['{ of: get, varies: much }', 'varies takes numbers'],
  ['{ of: get, varies: unmarked }', '"varies: unmarked" needs a mark'],
  ['{ of: get, run: 0 }', 'run has to be'],
])('rejects the rule %s', async (rule, problem) => {
  const folder = { name: 'first-app', paths: ['output.yaml'], read: async () => `run:\n  - ${rule}` };
  await expect(readOutputRules(await readLessonAt('first-app', 'en'), folder)).rejects.toThrow(
    `output.yaml, line 2: ${problem}`,
  );
});
