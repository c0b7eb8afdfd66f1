import type { Task } from './catalog.ts';
import { type Recipe, seedCount } from './code.ts';
import type { ExamResult } from './record.ts';
import { countOf, fieldsOf, listOf, stringOf } from './stored.ts';

/** The domains of the CKAD curriculum, with their weights in percent. */
export const examWeights: ReadonlyMap<string, number> = new Map([
  ['design', 20],
  ['deployment', 20],
  ['observability', 15],
  ['configuration', 25],
  ['networking', 20],
]);

/** Twenty tasks meet the weights exactly, and five are one of each domain. */
export const examSizes = { full: { taskCount: 20, minutes: 120 }, short: { taskCount: 5, minutes: 30 } } as const;
export type ExamSize = keyof typeof examSizes;

/** A mock exam that runs. Plain JSON. */
export interface Exam {
  readonly startedAtMs: number;
  readonly endsAtMs: number;
  readonly tasks: readonly { readonly lessonId: string; readonly domain: string; readonly namespace: string }[];
}

/** Draws different tasks by the domains' weights, in random order. Fewer, if the domains have no more. */
export function drawExam(
  tasks: readonly Task[],
  taskCount: number,
  random: () => number,
): readonly { readonly recipe: Recipe; readonly domain: string }[] {
  const takeFrom = (list: Task[]) => list.splice(Math.floor(random() * list.length), 1);
  const pools = [...examWeights].map(([domain, weight]) => ({
    weight,
    left: tasks.filter((task) => task.domain === domain),
    takenCount: 0,
  }));
  const drawn: Task[] = [];
  // Sainte-Laguë's method: the next task goes to the domain that is farthest behind its share.
  const claimOf = ({ weight, takenCount }: (typeof pools)[number]) => weight / (2 * takenCount + 1);
  while (drawn.length < taskCount) {
    const [pool] = pools.filter(({ left }) => left.length > 0).sort((a, b) => claimOf(b) - claimOf(a));
    if (pool === undefined) break;
    pool.takenCount++;
    drawn.push(...takeFrom(pool.left));
  }
  return Array.from({ length: drawn.length }, () => takeFrom(drawn))
    .flat()
    .map(({ number, domain }) => ({ recipe: { task: number, seed: Math.floor(random() * seedCount) }, domain }));
}

/** Rounded up, so 0 means that the time is over. */
export const minutesLeftOf = ({ endsAtMs }: Exam, nowMs: number): number =>
  Math.max(0, Math.ceil((endsAtMs - nowMs) / 60_000));

export interface Score {
  /** Each domain counts by its weight, however many tasks it had. */
  readonly percent: number;
  readonly domains: readonly {
    readonly domain: string;
    readonly weight: number;
    readonly solvedCount: number;
    readonly tasks: ExamResult['tasks'];
  }[];
}

/** A task counts whole or not at all. */
export function scoreOf(result: ExamResult): Score {
  const domains = [...examWeights].flatMap(([domain, weight]) => {
    const tasks = result.tasks.filter((task) => task.domain === domain);
    const solvedCount = tasks.filter(({ isSolved }) => isSolved).length;
    return tasks.length === 0 ? [] : { domain, weight, solvedCount, tasks };
  });
  const reached = domains.reduce(
    (sum, { weight, solvedCount, tasks }) => sum + (weight * solvedCount) / tasks.length,
    0,
  );
  const possible = domains.reduce((sum, { weight }) => sum + weight, 0);
  return { percent: possible === 0 ? 0 : Math.round((100 * reached) / possible), domains };
}

/** Reads a stored exam. Undefined if there is none. */
export function parseExam(value: unknown): Exam | undefined {
  const fields = fieldsOf(value);
  const tasks = listOf(fields['tasks'], examSizes.full.taskCount).map(({ lessonId, domain, namespace }) => ({
    lessonId: stringOf(lessonId),
    domain: stringOf(domain),
    namespace: stringOf(namespace),
  }));
  if (tasks.length === 0) return undefined;
  return { startedAtMs: countOf(fields['startedAtMs']), endsAtMs: countOf(fields['endsAtMs']), tasks };
}
