import type { Catalog, Fault, Task } from './catalog.ts';
import { type Recipe, seedCount } from './code.ts';
import { drawPuzzle } from './draw-puzzle.ts';
import type { Offer } from './offer.ts';
import { type Level, placeFaults } from './puzzle.ts';
import { type PracticeRecord, skillId } from './record.ts';
import { kindOfTask } from './task.ts';

/** What a learner asks for. review: whatever is due. */
export type Wish =
  | { readonly kind: 'puzzle'; readonly level: Level }
  | { readonly kind: 'task'; readonly domain?: string | undefined }
  | { readonly kind: 'review' };

/** All that decides the next exercise. */
export interface Situation {
  readonly catalog: Catalog;
  readonly offer: Offer;
  readonly record: PracticeRecord;
  readonly nowMs: number;
  /** A random number in [0, 1). */
  random(): number;
}

const isTask = (entry: Fault | Task): entry is Task => 'domain' in entry;
const idOf = (entry: Fault | Task) => skillId(isTask(entry) ? kindOfTask(entry) : 'puzzle', entry.id);

/** The faults and tasks that come back, each with its time, the earliest first. Also those that came by a code. */
export function reviewsOf(
  { faults, tasks }: Catalog,
  { skills }: PracticeRecord,
): readonly { readonly entry: Fault | Task; readonly dueAtMs: number }[] {
  const entries = new Map([...faults, ...tasks].map((entry) => [idOf(entry), entry]));
  return skills
    .flatMap(({ id, dueAtMs }) => {
      const entry = entries.get(id);
      return entry === undefined || dueAtMs === undefined ? [] : { entry, dueAtMs };
    })
    .sort((a, b) => a.dueAtMs - b.dueAtMs);
}

/**
 * Draws an exercise with a fresh seed: what is due if it fits the wish, and otherwise one of those that the learner has
 * not seen for longest. Undefined if the offer has none.
 */
export function chooseNext(wish: Wish, situation: Situation): Recipe | undefined {
  const { catalog, offer, record, nowMs, random } = situation;
  const seenAtMs = (entry: Fault | Task) => record.skills.find(({ id }) => id === idOf(entry))?.seenAtMs ?? 0;
  const due = reviewsOf(catalog, record)
    .filter(({ dueAtMs }) => dueAtMs <= nowMs)
    .sort((a, b) => seenAtMs(a.entry) - seenAtMs(b.entry));
  const olderHalf = <T extends Fault | Task>(entries: readonly T[]) => {
    const middleMs = entries.map(seenAtMs).sort((a, b) => a - b)[Math.floor((entries.length - 1) / 2)] ?? 0;
    return entries.filter((entry) => seenAtMs(entry) <= middleMs);
  };
  const taskOf = (task: Task | undefined) => task && { task: task.number, seed: Math.floor(random() * seedCount) };
  const puzzleOf = (level: Level, { apps, faults }: Omit<Offer, 'tasks'>, wanted?: Fault) =>
    drawPuzzle(catalog, { level, apps, faults, wanted }, random);

  if (wish.kind === 'review') {
    const entry = due[0]?.entry;
    if (entry === undefined || isTask(entry)) return taskOf(entry);
    return puzzleOf(1, offer, entry) ?? puzzleOf(1, catalog, entry);
  }
  // One that was skipped stays due. It must not be all that the learner gets.
  const waiting = due.filter(({ entry, dueAtMs }) => seenAtMs(entry) < dueAtMs).map(({ entry }) => entry);
  if (wish.kind === 'task') {
    const tasks = offer.tasks.filter((task) =>
      wish.domain === undefined ? kindOfTask(task) === 'task' : task.domain === wish.domain,
    );
    const fresh = olderHalf(tasks);
    const wanted = waiting.filter(isTask).find((task) => tasks.includes(task));
    return taskOf(wanted ?? fresh[Math.floor(random() * fresh.length)]);
  }
  const wanted = waiting.find((entry): entry is Fault => !isTask(entry) && offer.faults.includes(entry));
  return (
    (wanted && puzzleOf(wish.level, offer, wanted)) ??
    puzzleOf(wish.level, { ...offer, faults: olderHalf(offer.faults) }) ??
    puzzleOf(wish.level, offer)
  );
}

/** The wish for more of the same sort. */
export function wishLike(catalog: Catalog, recipe: Recipe): Wish {
  if (!('task' in recipe)) return { kind: 'puzzle', level: placeFaults(catalog, recipe)?.level ?? 1 };
  const task = catalog.tasks.find(({ number }) => number === recipe.task);
  return task !== undefined && kindOfTask(task) === 'puzzle' ? { kind: 'task', domain: task.domain } : { kind: 'task' };
}
