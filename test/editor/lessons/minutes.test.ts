import { expect, it } from 'vitest';
import { parseLesson } from '../../../src/editor/lessons/index.ts';

const files = new Map([
  ['files/a.yaml', ''],
  ['solutions/a.yaml', 'a: b\n\n# why\n'.repeat(16)],
]);
const words = 'word '.repeat(1300);

function minutesOf(step: object, text: string, minutes?: number): number {
  const steps = [
    { id: 'a', type: 'recap', ...step },
    { id: 'b', type: 'recap' },
  ];
  return parseLesson(JSON.stringify({ id: 'a', minutes, steps }), `# A\n## a: A\n${text}\n## b: B`, files).minutes;
}

it.each([
  ['English words', 10, {}, words],
  ['Korean words', 13, {}, '파드를 '.repeat(1300)],
  ['a hint and a note', 1, {}, `- hint: ${words}\n\n### note: N\n\n${words}`],
  ['an optional step', 1, { optional: true }, words],
  ['commands to copy', 3, { commands: Array(4).fill('ls') }, ''],
  ['commands to recall', 5, { commands: Array(4).fill({ run: 'ls', shown: '' }) }, ''],
  ['a file to read', 2, { files: ['files/a.yaml'] }, ''],
  ['a file to write', 7, { files: ['files/a.yaml'], solution: ['solutions/a.yaml'] }, ''],
])('estimates %s at %d minutes', (_, minutes, step, text) => expect(minutesOf(step, text)).toBe(minutes));

it('takes the minutes that a teacher states', () => expect(minutesOf({}, words, 3)).toBe(3));
