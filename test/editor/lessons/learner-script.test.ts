import { describe, expect, it } from 'vitest';
import { applyEdit, parseLearnerScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import { parseLesson } from '../../../src/editor/lessons/index.ts';

const lesson = parseLesson('{ id: a, minutes: 1, steps: [{ id: s, type: read }] }', '# A\n\nB.\n\n## s: S\n\nText.');
const scriptWith = (action: string): string => `s:\n  more: [{ ${action} }]`;

function parseAsTeachers(action: string) {
  const warnings: string[] = [];
  const [script] = parseLearnerScript(scriptWith(action), { ...lesson, byTeacher: true }, (line) =>
    warnings.push(line),
  );
  return { actions: script?.more ?? [], warnings };
}

describe.each([
  ['file: /../x, text: a', 'outside the lesson', [{ file: '/../x', text: 'a' }]],
  ['file: files/../../x, text: a', 'outside the lesson', [{ file: 'files/../../x', text: 'a' }]],
  ['kill: false', 'kill: true', []],
  ['kill: yes', 'kill: true', [{ kill: true }]],
  ['speed: 10x', 'has to be a number', [{ speed: 1 }]],
  ['run: ls, passed: done', 'passed and run as separate actions', [{ passed: 'done' }]],
  ['run: ls, file: a, text: b', 'Only file is played', [{ file: 'a', text: 'b' }]],
  ['file: a, with: b', 'without "replace"', [{ file: 'a' }]],
])('the action { %s }', (action, message, actions) => {
  it('is refused in the course', () => {
    expect(() => parseLearnerScript(scriptWith(action), lesson)).toThrow(message);
  });

  it("gets a warning in a teacher's lesson", () => {
    expect(parseAsTeachers(action)).toEqual({ actions, warnings: [expect.stringContaining(message)] });
  });
});

it("refuses a replace that matches nothing in the course, and warns of it in a teacher's lesson", () => {
  const action = 'run: kubectl edit pod web, replace: old, with: new';
  const problem = 'learner.yaml, line 2: the edited object has no "old" to replace';
  const edit = ([first]: readonly object[] = []) =>
    applyEdit('text', (first as { edit: Parameters<typeof applyEdit>[1] }).edit);
  expect(() => edit(parseLearnerScript(scriptWith(action), lesson)[0]?.more)).toThrow(problem);
  const { actions, warnings } = parseAsTeachers(action);
  expect([edit(actions), warnings]).toEqual(['text', [problem]]);
});
