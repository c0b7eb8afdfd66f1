// @module-tag rest
// @module-tag isolated
import { it, vi } from 'vitest';
import { usualLessonIds } from '../../../scripts/lesson/course.ts';
import { playLesson } from '../../../scripts/lesson/play-lesson.ts';
import { needsRealTime } from '../../../scripts/lesson/runtimes.ts';
import { buildProgram } from '../../support/program.ts';

vi.setConfig({ testTimeout: 900_000 });
const program = await buildProgram();

for (const id of await usualLessonIds())
  if (await needsRealTime(id)) it.concurrent(`plays ${id} in real time`, () => playLesson(id, { program }));
