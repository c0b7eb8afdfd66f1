import path from 'node:path';
import { lessonsFolder, readLessonAt } from '../../../scripts/lesson/course.ts';
import { type LabOptions, withLab } from '../../../scripts/lesson/lab.ts';
import { openDesk, type PlayOptions, shellOptionsOf, storedProgress } from '../../../scripts/lesson/play-lesson.ts';
import { addRuntimesOfLesson } from '../../../scripts/lesson/runtimes.ts';
import {
  killsTheCluster,
  parseLearnerScript,
  readLearnerScript,
  type StepScript,
} from '../../../src/editor/extension/course/player/learner-script.ts';
import { PlayerTerminals } from '../../../src/editor/extension/course/player/player-terminals.ts';
import type { Desk } from '../../../src/editor/extension/course/player/player.ts';
import { copyProjectFiles } from '../../../src/editor/extension/course/project/project-files.ts';
import { copyLessonFiles } from '../../../src/editor/extension/course/scene/lesson-files.ts';

/** Opens a lesson of the course in a new lab, in one language. Its learner fills in every input box. */
export async function withOpenLesson<T>(
  lessonId: string,
  options: Pick<LabOptions, 'program' | 'time'> & Pick<PlayOptions, 'isUnreported'>,
  use: (desk: Desk, scripts: readonly StepScript[]) => Promise<T>,
): Promise<T> {
  const { program, time } = options;
  const source = path.resolve(lessonsFolder, lessonId);
  const lesson = await readLessonAt(source, 'en');
  const scripts = parseLearnerScript(readLearnerScript(source), lesson);
  const { emptyMachines = false } = lesson;
  if (time === 'real') await addRuntimesOfLesson(program, source);

  return withLab({ program, time, isOnDisk: killsTheCluster(source), emptyMachines }, async (lab) => {
    const folder = path.join(lab.home, path.basename(source));
    await (lesson.milestone
      ? copyProjectFiles(source, folder)
      : copyLessonFiles(source, folder, true, lesson.repository));
    const terminals = new PlayerTerminals(await shellOptionsOf(lab, program));
    const desk = await openDesk({ source, folder, lesson, korean: lesson }, { lab, terminals }, options, []);
    try {
      desk.restartSessions((await storedProgress(desk)).slice(0, 1));
      return await use({ ...desk, unwritten: undefined }, scripts);
    } finally {
      await desk.close();
      await terminals.stop();
    }
  });
}
