import { decodeDigits, encodeDigits, seedCount, type TaskRecipe } from './code.ts';
import { examSizes } from './exam.ts';
import { hashOf } from './values.ts';

/** What the code of an exam names. */
export interface ExamPlan {
  /** The catalog's numbers of 1 to 20 different tasks. Their order does not matter. */
  readonly tasks: readonly number[];
  readonly minutes: number;
  readonly seed: number;
}

/** The longest exam that a code can name. */
export const examMinutesMax = 240;

/*
 * From the highest bit: the rank of the set of tasks, its size (5 bits), the minutes (8), the seed (12) and a checksum
 * (11). The rank is that of the combinatorial number system, which is short and does not depend on the catalog's size.
 */
const digitCountMin = 12;
const taskNumberMax = 255;
/** Makes the code a multiple of the largest prime of 11 bits, so that one wrong digit never gives another code. */
const checksumOf = (payload: bigint): bigint => 2039n - ((payload << 11n) % 2039n);

/** Groups of four characters: at least three, so it is never the code of one exercise. */
export function formatExamCode({ tasks, minutes, seed }: ExamPlan): string {
  const rank = tasks.toSorted((a, b) => a - b).reduce((sum, task, index) => sum + binomial(task - 1, index + 1), 0n);
  const payload = (rank << 25n) | BigInt((tasks.length << 20) | (minutes << 12) | seed);
  return encodeDigits((payload << 11n) | checksumOf(payload), digitCountMin);
}

/** Reads a code in all the forms that parseCode does. Undefined if it is not an exam's. */
export function parseExamCode(text: string): ExamPlan | undefined {
  const decoded = decodeDigits(text);
  if (decoded === undefined || decoded.digitCount < digitCountMin) return undefined;
  const payload = decoded.bits >> 11n;
  if (checksumOf(payload) !== BigInt.asUintN(11, decoded.bits)) return undefined;
  const fields = Number(BigInt.asUintN(25, payload));
  const [rank, size, minutes] = [payload >> 25n, fields >> 20, (fields >> 12) & 0xff];
  if (size === 0 || size > examSizes.full.taskCount || rank >= binomial(taskNumberMax, size)) return undefined;
  if (minutes === 0 || minutes > examMinutesMax) return undefined;
  return { tasks: unrank(rank, size), minutes, seed: fields % seedCount };
}

/** The exam's tasks in the order in which they are asked. Released codes depend on this. */
export const recipesOfExam = ({ tasks, seed }: ExamPlan): readonly TaskRecipe[] =>
  tasks.map((task) => taskInExam(task, seed)).sort((a, b) => a.seed - b.seed || a.task - b.task);

/** A task with the values that it has in every exam of this seed. */
export const taskInExam = (task: number, seed: number): TaskRecipe => ({
  task,
  seed: hashOf(`exam ${seed} ${task}`) % seedCount,
});

function unrank(rank: bigint, size: number): readonly number[] {
  const tasks: number[] = [];
  for (let task = taskNumberMax, rest = rank; tasks.length < size; task--) {
    const lowerSets = binomial(task - 1, size - tasks.length);
    if (lowerSets > rest) continue;
    rest -= lowerSets;
    tasks.unshift(task);
  }
  return tasks;
}

function binomial(n: number, k: number): bigint {
  let result = 1n;
  for (let index = 0; index < k; index++) result = (result * BigInt(n - index)) / BigInt(index + 1);
  return result;
}
