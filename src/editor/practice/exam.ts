import { fieldsOf } from '../../base/index.ts';
import type { Task } from './catalog.ts';
import { seedCount, type TaskRecipe } from './code.ts';
import type { ExamResult } from './record.ts';
import { countOf, examCodeOf, listOf, stringOf } from './stored.ts';

/** The domains of the CKAD curriculum, with their weights in percent. */
export const examWeights: ReadonlyMap<string, number> = new Map([
  ['design', 20],
  ['deployment', 20],
  ['observability', 15],
  ['configuration', 25],
  ['networking', 20],
]);

/** The same for the CKA. No name is in both, so the domains of a stored result tell which exam it was. */
const ckaWeights: ReadonlyMap<string, number> = new Map([
  ['cka-architecture', 25],
  ['cka-scheduling', 15],
  ['cka-networking', 20],
  ['cka-storage', 10],
  ['cka-troubleshooting', 30],
]);

/** Files of the catalog whose tasks all count for a domain of the CKA. */
const ckaDomains: ReadonlyMap<string, string> = new Map([
  ['networking', 'cka-networking'],
  ['cka-nodes', 'cka-troubleshooting'],
]);

/** False for a mock CKAD, and for an exam with a code. */
export const isCkaResult = ({ code, tasks }: ExamResult): boolean =>
  code === undefined && tasks.some(({ domain }) => ckaWeights.has(domain));

/** Twenty tasks meet the weights exactly, and five are one of each domain. */
export const examSizes = {
  full: { curriculum: 'CKAD', taskCount: 20, minutes: 120 },
  short: { curriculum: 'CKAD', taskCount: 5, minutes: 30 },
  cka: { curriculum: 'CKA', taskCount: 20, minutes: 120 },
  ckaShort: { curriculum: 'CKA', taskCount: 5, minutes: 30 },
} as const;
export type ExamSize = keyof typeof examSizes;

/** From this score on, an exam's result is shown as a success. */
export const examTargetPercent = 66;

/** A mock exam that runs. Plain JSON. */
export interface Exam {
  /** Only for an exam that was opened by its code. */
  readonly code?: string | undefined;
  readonly startedAtMs: number;
  readonly endsAtMs: number;
  readonly tasks: readonly { readonly lessonId: string; readonly domain: string; readonly namespace: string }[];
}

/** Draws different tasks by the domains' weights, in random order. Fewer, if the domains have no more. */
export function drawExam(
  tasks: readonly Task[],
  taskCount: number,
  random: () => number,
  curriculum: 'CKAD' | 'CKA' = 'CKAD',
): readonly { readonly recipe: TaskRecipe; readonly domain: string }[] {
  const takeFrom = (list: Task[]) => list.splice(Math.floor(random() * list.length), 1);
  const isCka = curriculum === 'CKA';
  const domainOf = ({ domain, cka }: Task): string => (isCka ? (cka ?? ckaDomains.get(domain) ?? domain) : domain);
  const pools = [...(isCka ? ckaWeights : examWeights)].map(([domain, weight]) => ({
    weight,
    left: tasks.filter((task) => domainOf(task) === domain),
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
    .map((task) => ({ recipe: { task: task.number, seed: Math.floor(random() * seedCount) }, domain: domainOf(task) }));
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

/** A task counts whole or not at all. An exam with a code can have any tasks, so there each counts the same. */
export function scoreOf(result: ExamResult): Score {
  const weights = isCkaResult(result) ? ckaWeights : examWeights;
  const named = result.code === undefined ? [] : result.tasks.map(({ domain }) => domain);
  const domains = [...new Set([...weights.keys(), ...named])].flatMap((domain) => {
    const tasks = result.tasks.filter((task) => task.domain === domain);
    const weight = result.code === undefined ? (weights.get(domain) ?? 0) : (100 * tasks.length) / result.tasks.length;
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
  return {
    ...examCodeOf(fields['code']),
    startedAtMs: countOf(fields['startedAtMs']),
    endsAtMs: countOf(fields['endsAtMs']),
    tasks,
  };
}
