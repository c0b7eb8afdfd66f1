import { messageOf } from '../../src/base/index.ts';
import { type Lesson, portsOf } from '../../src/editor/lessons/index.ts';
import { readReplayableLessons, replayInNewLab } from '../lesson/replay.ts';
import { buildProgram } from '../../test/support/program.ts';
import { costRow, middleOf, type Row } from './row.ts';

const slowestCount = 5;

interface Timing {
  readonly lesson: Lesson;
  /** Infinite if the replay has failed. */
  readonly seconds: number;
}

/**
 * Measures the real time from the start of a new lab to each lesson's last step. LESSONS=pods,rbac chooses lessons, and
 * LABS says how many run at once.
 */
export async function measureReplay(): Promise<Row[]> {
  const labCount = Number(process.env['LABS'] ?? 1);
  if (!Number.isInteger(labCount) || labCount < 1) throw new Error('LABS must be a whole number from 1');
  const lessons = await readReplayableLessons();
  const program = await buildProgram();
  const timings: Timing[] = [];
  await runSideBySide(lessons, labCount, async (lesson) => {
    const elapsedMs = await replayInNewLab(lesson.id, { program, time: 'real' }).catch((error: unknown) => {
      console.error(`${lesson.id} has failed: ${messageOf(error)}`);
      process.exitCode = 1;
      return Number.POSITIVE_INFINITY;
    });
    const timing = { lesson, seconds: elapsedMs / 1000 };
    timings.push(timing);
    console.log(`${timing.seconds.toFixed(1)} s: ${describeTiming(timing)}`);
  });

  const median = `replay: median of ${timings.length} lessons, ${labCount} at once`;
  const slowest = timings.toSorted((a, b) => b.seconds - a.seconds).slice(0, slowestCount);
  return [
    costRow(`${median}, share of the stated time (goal: 3.33)`, middleOf(timings.map(percentOf)), '%'),
    costRow(median, middleOf(timings.map(({ seconds }) => seconds)), 's'),
    ...slowest.map((timing) => costRow(`replay: ${describeTiming(timing)}`, timing.seconds, 's')),
  ];
}

const percentOf = ({ lesson, seconds }: Timing): number => (100 * seconds) / (lesson.minutes * 60);

const describeTiming = (timing: Timing): string =>
  `${timing.lesson.id}, ${percentOf(timing).toFixed(1)}% of ${timing.lesson.minutes} minutes`;

/** Two lessons that need the same port of the computer never run at the same time. */
async function runSideBySide(
  lessons: readonly Lesson[],
  countMax: number,
  run: (lesson: Lesson) => Promise<void>,
): Promise<void> {
  const running = new Map<Lesson, Promise<void>>();
  const isHeld = (port: number): boolean =>
    [...running.keys()].some(({ steps }) => steps.flatMap(portsOf).includes(port));
  for (const lesson of lessons) {
    while (running.size >= countMax || lesson.steps.flatMap(portsOf).some(isHeld)) await Promise.race(running.values());
    running.set(
      lesson,
      run(lesson).finally(() => running.delete(lesson)),
    );
  }
  await Promise.all(running.values());
}
