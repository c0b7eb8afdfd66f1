import { it, vi } from 'vitest';
import { readLessons, usualLessonIds } from '../../../../scripts/lesson/course.ts';
import { playLesson } from '../../../../scripts/lesson/play-lesson.ts';
import { needsRealTime } from '../../../../scripts/lesson/runtimes.ts';
import { buildProgram } from '../../../support/program.ts';

/** The lessons of npm test: a container, a manifest, a rollout, a Service and a volume. The rest plays all others. */
const core = ['docker-build', 'manifest', 'rollout', 'expose', 'volumes'];

/** Adds a test for each of these lessons, and returns their program. Virtual and real time can't share a process. */
export async function playLessons(part: 'core' | 'other', time: 'virtual' | 'real') {
  vi.setConfig({ testTimeout: 900_000 });
  const program = await buildProgram();
  const isReal = time === 'real';
  for (const id of isReal ? await usualLessonIds() : (await readLessons('en')).map((lesson) => lesson.id))
    if (core.includes(id) === (part === 'core') && (await needsRealTime(id)) === isReal)
      it(`plays ${id} in ${time} time`, { concurrent: isReal }, () => playLesson(id, { program }));
  return program;
}
