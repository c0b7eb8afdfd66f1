import type { Inventory } from '../damage/inventory.ts';
import type { Baseline } from '../lesson-check.ts';
import { type FoundObject, isFoundObject } from '../found-object.ts';

/** A line that a shell has reported. isAwaited: it ends by itself, and has not done so. */
export interface TerminalLine {
  readonly line: string;
  readonly isAwaited: boolean;
  readonly isAfterTick?: boolean;
}

/** How far a learner is in one lesson. Plain JSON that is stored between sessions. */
export interface LessonProgress {
  readonly doneSteps: readonly string[];
  /** Steps that were done before a replay opened them again. They keep a finished lesson finished. */
  readonly reopenedSteps: readonly string[];
  /** Steps that only the player has done. The views call them shown. */
  readonly playedSteps: readonly string[];
  /** The step whose checks *Show me* has passed in this lab. */
  readonly solvedStep: string | undefined;
  /** False if the work is in the user's lab, because the lesson had no lab of its own when it was begun. */
  readonly isInOwnLab: boolean;
  /** The step that the learner looks at. undefined: the first one that is not done. */
  readonly shownStep: string | undefined;
  /** How many hints are shown, by step. */
  readonly hints: Readonly<Record<string, number>>;
  /** The chosen options, by `step/question`. */
  readonly choices: Readonly<Record<string, string>>;
  /** What the learner has written: sentences by `step`, answers by `step/check`. */
  readonly texts: Readonly<Record<string, string>>;
  /** The values that the learner has chosen. See LessonAsk. */
  readonly values: Readonly<Record<string, string>>;
  /** The live objects that the texts name, by id. See LessonObject. */
  readonly found: Readonly<Record<string, FoundObject>>;
  /** Steps whose answer the learner has compared with another one. */
  readonly compared: readonly string[];
  /** What the learner has asked of a broken cluster, in order. */
  readonly commands: readonly string[];
  /** The learner's own notes. They stay when the lesson starts over. */
  readonly note: string;
  /** The lesson is done, and its objects are deleted. */
  readonly isCleanedUp: boolean;
  /** The learner knows its matter already, so the course goes on after it. */
  readonly isSkipped: boolean;
  /** When the learner did its last task, if that is known. */
  readonly finishedAtMs?: number | undefined;
  /** The scene in which the steps were done. See LessonScene.set. */
  readonly sceneId: string | undefined;
  /** When the lab in which the learner last worked had started. See Resumption. */
  readonly labStartTime: string | undefined;
  /** What the scene and the finished steps have left in the lab. */
  readonly inventory?: Inventory | undefined;
  /** The latest lines of the terminals since the shown step opened. */
  readonly terminalLines?: readonly TerminalLine[] | undefined;
  /** How often each command of an `assumesOnce` has succeeded in this lab. */
  readonly runCounts?: Readonly<Record<string, number>> | undefined;
  /** The baseline of the shown step. */
  readonly baseline: { readonly stepId: string; readonly value: Baseline } | undefined;
  /** What an export keeps of the baseline, so that a teacher sees which goal fails. */
  readonly ticks?: StepTicks | undefined;
}

/** The progress in several lessons, by their ids. */
export type ProgressById = ReadonlyMap<string, LessonProgress>;

/** The ids of a step's checks that passed at its last evaluation. */
export interface StepTicks {
  readonly stepId: string;
  readonly passed: readonly string[];
}

export const noProgress: LessonProgress = {
  doneSteps: [],
  reopenedSteps: [],
  playedSteps: [],
  solvedStep: undefined,
  isInOwnLab: false,
  shownStep: undefined,
  hints: {},
  choices: {},
  texts: {},
  values: {},
  found: {},
  compared: [],
  commands: [],
  note: '',
  isCleanedUp: false,
  isSkipped: false,
  sceneId: undefined,
  labStartTime: undefined,
  baseline: undefined,
};

/** The progress after *Start over*. The notes stay. */
export const withoutWork = ({ note, isInOwnLab }: LessonProgress): LessonProgress => ({
  ...noProgress,
  note,
  isInOwnLab,
});

/** The progress with which a lesson goes on in a lab that lacks the work of its done steps. */
export const withoutLab = (progress: LessonProgress): LessonProgress => ({
  ...progress,
  sceneId: undefined,
  baseline: undefined,
  inventory: undefined,
  terminalLines: undefined,
  runCounts: undefined,
  solvedStep: undefined,
});

/** Reads stored progress. Uses empty values for fields that do not have the expected form. */
export function parseProgress(value: unknown): LessonProgress {
  const fields = (typeof value === 'object' && value !== null ? value : {}) as Record<string, unknown>;
  return {
    doneSteps: texts(fields['doneSteps']),
    reopenedSteps: texts(fields['reopenedSteps']),
    playedSteps: texts(fields['playedSteps']),
    solvedStep: isText(fields['solvedStep']) ? fields['solvedStep'] : undefined,
    isInOwnLab: fields['isInOwnLab'] === true,
    shownStep: typeof fields['shownStep'] === 'string' ? fields['shownStep'] : undefined,
    hints: recordWhere(fields['hints'], isNumber),
    choices: recordWhere(fields['choices'], isText),
    texts: recordWhere(fields['texts'], isText),
    values: recordWhere(fields['values'], isText),
    found: recordWhere(fields['found'], isFoundObject),
    compared: texts(fields['compared']),
    commands: texts(fields['commands']),
    note: isText(fields['note']) ? fields['note'] : '',
    isCleanedUp: fields['isCleanedUp'] === true,
    isSkipped: fields['isSkipped'] === true,
    ...(isNumber(fields['finishedAtMs']) && { finishedAtMs: fields['finishedAtMs'] }),
    sceneId: isText(fields['sceneId']) ? fields['sceneId'] : undefined,
    labStartTime: isText(fields['labStartTime']) ? fields['labStartTime'] : undefined,
    ...(isInventory(fields['inventory']) && { inventory: fields['inventory'] }),
    ...(Array.isArray(fields['terminalLines']) && { terminalLines: fields['terminalLines'].filter(isTerminalLine) }),
    ...(fields['runCounts'] !== undefined && { runCounts: recordWhere(fields['runCounts'], isNumber) }),
    baseline: isBaseline(fields['baseline']) ? fields['baseline'] : undefined,
    ...(isStepTicks(fields['ticks']) && { ticks: fields['ticks'] }),
  };
}

/** True if the learner has done, chosen or written something. A lesson that was only opened or skipped has a record too. */
export function hasWork(progress: LessonProgress): boolean {
  const { doneSteps, reopenedSteps, commands, hints, choices, texts, values, note, ticks } = progress;
  const entries = [doneSteps, reopenedSteps, commands, hints, choices, texts, values].flatMap(Object.keys);
  return entries.length > 0 || note !== '' || ticks !== undefined;
}

/** True if the user's lab may have objects of the lesson. */
export const isBegunInUsersLab = ({ isInOwnLab, isCleanedUp, sceneId, doneSteps }: LessonProgress): boolean =>
  !isInOwnLab && !isCleanedUp && (sceneId !== undefined || doneSteps.length > 0);

/** Of two ways through a lesson, keeps the longer one, and the done steps, notes and sentences of both. */
export function mergeProgress(here: LessonProgress, imported: LessonProgress): LessonProgress {
  const notes = [here.note, imported.note];
  const everDone = (one: LessonProgress): ReadonlySet<string> => new Set([...one.doneSteps, ...one.reopenedSteps]);
  // A puzzle has hints and commands before its only step is done.
  const isNewHere = everDone(here).size === 0 && here.sceneId === undefined;
  const [longer, shorter] =
    isNewHere || everDone(imported).size > everDone(here).size ? [imported, here] : [here, imported];
  const onlyInShorter = [...everDone(shorter)].filter((id) => !everDone(longer).has(id));
  return {
    ...longer,
    reopenedSteps: [...longer.reopenedSteps, ...onlyInShorter],
    playedSteps: [...longer.playedSteps, ...shorter.playedSteps.filter((id) => onlyInShorter.includes(id))],
    isSkipped: here.isSkipped || imported.isSkipped,
    texts: { ...imported.texts, ...here.texts },
    note: notes.find((note) => notes.every((other) => note.includes(other))) ?? notes.join('\n'),
  };
}

function texts(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

const isText = (value: unknown): value is string => typeof value === 'string';
const isNumber = (value: unknown): value is number => typeof value === 'number';

function recordWhere<T>(value: unknown, fits: (item: unknown) => item is T): Readonly<Record<string, T>> {
  const entries: [string, unknown][] = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return Object.fromEntries(entries.filter((entry): entry is [string, T] => fits(entry[1])));
}

function isBaseline(value: unknown): value is { stepId: string; value: Baseline } {
  if (typeof value !== 'object' || value === null) return false;
  const { stepId, value: inner } = value as { stepId?: unknown; value?: unknown };
  return (
    typeof stepId === 'string' && typeof inner === 'object' && inner !== null && 'seen' in inner && 'logLines' in inner
  );
}

function isStepTicks(value: unknown): value is StepTicks {
  const { stepId, passed } = (value ?? {}) as Record<string, unknown>;
  return isText(stepId) && Array.isArray(passed) && passed.every(isText);
}

function isTerminalLine(value: unknown): value is TerminalLine {
  const { line, isAwaited } = (value ?? {}) as Record<string, unknown>;
  return isText(line) && typeof isAwaited === 'boolean';
}

function isInventory(value: unknown): value is Inventory {
  const { labUid, items } = (value ?? {}) as Record<string, unknown>;
  const isItem = (item: unknown): boolean => {
    const { kind, name, uses, usedBy } = (item ?? {}) as Record<string, unknown>;
    return [kind, name].every(isText) && [uses, usedBy].every(Array.isArray);
  };
  return isText(labUid) && Array.isArray(items) && items.every(isItem);
}
