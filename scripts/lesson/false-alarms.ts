import assert from 'node:assert/strict';
import { inEnglish, say } from '../../src/base/index.ts';
import type { Desk } from '../../src/editor/extension/course/player/player.ts';
import { readSmallText } from '../../src/editor/extension/course/scene/lesson-files.ts';
import { describeDamage, findFileDamage, type LessonState } from '../../src/editor/lessons/index.ts';

/** The panel's sentences about deleted objects. */
export const damageLines = ({ damage }: LessonState): readonly string[] =>
  (damage ? describeDamage(damage) : []).map((line) => say(line, inEnglish));

/**
 * Starts to watch a step that has just begun. The returned function plays its solution, and fails if the panel would
 * call any of that damage. A teacher's lesson gets a warning. What a wrong turn in between has deleted does not count.
 */
export function watchForFalseAlarms(desk: Desk): (solve: () => Promise<void>) => Promise<void> {
  const { lesson, folder } = desk;
  const [session] = desk.sessions;
  const { step } = session.state;
  const alarms = new Set(damageLines(session.state));
  const files = lesson.milestone ? [] : step.files.map((file) => ({ file, before: readSmallText(folder, file) }));

  return async (solve) => {
    const ofWrongTurns = damageLines(session.state);
    const listener = session.onChange((state) => {
      for (const line of damageLines(state)) if (!ofWrongTurns.includes(line)) alarms.add(line);
    });
    await solve().finally(() => listener.dispose());
    for (const { file, before } of files) {
      const damage = before && findFileDamage(file, before, readSmallText(folder, file));
      if (damage) alarms.add(`${file} is ${damage}.`);
    }

    if (alarms.size === 0) return;
    const problem = `the solution of "${step.id}" is reported as damage (see "deletes"): ${[...alarms].join(' ')}`;
    assert(lesson.byTeacher, problem);
    console.log(`  warning: ${problem}`);
  };
}
