import { createHash } from 'node:crypto';
import path from 'node:path';
import { commandsInBook } from '../../../src/editor/book/index.ts';
import { realRandom } from '../../../src/platform/real/index.ts';
import { createSeededRandom } from '../../../src/platform/simulated/random.ts';
import { readLessons } from '../course.ts';
import { type PlayOptions, playLesson } from '../play-lesson.ts';

/**
 * Plays a lesson, and writes its recording if that is missing or stale. A lab in this process draws its names and
 * addresses from a seed, so that a new recording differs little from the old one. Keys stay random.
 */
export async function recordLesson(folder: string, { program }: Pick<PlayOptions, 'program'>): Promise<void> {
  const original = { ...realRandom };
  const { next, uuid } = createSeededRandom(createHash('sha256').update(path.basename(folder)).digest().readUInt32BE());
  Object.assign(realRandom, { next, uuid });
  await playLesson(folder, { program, records: true }).finally(() => Object.assign(realRandom, original));
}

/** The lessons of the course whose pages show commands. */
export async function recordedLessonIds(): Promise<readonly string[]> {
  const lessons = await readLessons('en');
  return lessons.filter((one) => one.steps.some((step) => commandsInBook(one, step).length > 0)).map(({ id }) => id);
}
