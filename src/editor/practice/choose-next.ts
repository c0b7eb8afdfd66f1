import type { Catalog, Fault, Task } from './catalog.ts';
import { type Recipe, seedCount } from './code.ts';
import { drawPuzzle } from './draw-puzzle.ts';
import type { Offer } from './offer.ts';
import { type Level, placeFaults } from './puzzle.ts';
import { dueReviewsOf, entriesOfLesson, type Entry, isTask, lastSeenAtMs, type Situation } from './reviews.ts';
import { kindOfTask } from './task.ts';

/** What a learner asks for. review: whatever is due. lesson: a puzzle or a task that this lesson explains. */
export type Wish =
  | { readonly kind: 'puzzle'; readonly level: Level }
  | { readonly kind: 'task'; readonly domain?: string | undefined }
  | { readonly kind: 'review' }
  | { readonly kind: 'lesson'; readonly lessonId: string };

/**
 * Draws an exercise with a fresh seed: what is due if it fits the wish, and otherwise one of those that the learner has
 * not seen for longest. Undefined if the offer has none. random: a number in [0, 1).
 */
export function chooseNext(wish: Wish, situation: Situation, random: () => number): Recipe | undefined {
  const { catalog, offer, record } = situation;
  const seenAtMs = (entry: Entry) => lastSeenAtMs(record, entry);
  const due = dueReviewsOf(situation);
  const olderHalf = <T extends Entry>(entries: readonly T[]) => {
    const middleMs = entries.map(seenAtMs).sort((a, b) => a - b)[Math.floor((entries.length - 1) / 2)] ?? 0;
    return entries.filter((entry) => seenAtMs(entry) <= middleMs);
  };
  const taskOf = (task: Task | undefined) => task && { task: task.number, seed: Math.floor(random() * seedCount) };
  const puzzleOf = (level: Level, { apps, faults }: Omit<Offer, 'tasks'>, wanted?: Fault) =>
    drawPuzzle(catalog, { level, apps, faults, wanted }, random);

  if (wish.kind === 'review' || wish.kind === 'lesson') {
    const fresh = olderHalf(wish.kind === 'lesson' ? entriesOfLesson(offer, wish.lessonId) : (due[0]?.entries ?? []));
    const entry = fresh[Math.floor(random() * fresh.length)];
    if (entry === undefined || isTask(entry)) return taskOf(entry);
    return puzzleOf(1, offer, entry) ?? puzzleOf(1, catalog, entry);
  }
  // One that was skipped stays due. It must not be all that the learner gets.
  const waiting = due.filter((review) => review.seenAtMs < review.dueAtMs).flatMap(({ entries }) => olderHalf(entries));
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
