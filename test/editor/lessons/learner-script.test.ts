import { expect, it } from 'vitest';
import { parseLearnerScript } from '../../../src/editor/extension/replay/learner-script.ts';
import { parseLesson } from '../../../src/editor/lessons/index.ts';

const lesson = parseLesson('{ id: a, minutes: 1, steps: [{ id: s, type: read }] }', '# A\n\nB.\n\n## s: S\n\nText.');

it.each([
  ['file: /../x, text: a', 'outside the lesson'],
  ['file: files/../../x, text: a', 'outside the lesson'],
  ['kill: false', 'kill: true'],
  ['speed: 10x', 'has to be a number'],
  ['run: ls, passed: done', 'run and passed as separate actions'],
  ['file: a, with: b', 'replace'],
])('refuses the action { %s }', (action, message) => {
  expect(() => parseLearnerScript(`s: { more: [{ ${action} }] }`, lesson)).toThrow(message);
});
