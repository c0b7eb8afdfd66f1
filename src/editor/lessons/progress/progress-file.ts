import { formerOwnerOf, lessonNameOf } from '../lesson-ids.ts';
import type { Lesson } from '../lesson.ts';
import { assignProgress, toProgressRecord } from './progress-owners.ts';
import { type LessonProgress, noProgress } from './progress.ts';

const fileKind = 'DrydockProgress';
/** Raise it if an earlier release would misread the file. A file without one has version 1. */
const fileFormatVersion = 1;

/** The text of a file with the progress of all lessons, and the record of practice. */
export function formatProgressFile(byId: ReadonlyMap<string, LessonProgress>, practice?: object): string {
  const records = [...byId].map(([id, progress]) => {
    // Earlier releases look a teacher's lesson up by its name.
    const name = lessonNameOf(id);
    const isNameFree = formerOwnerOf(name) === 'teacher' && !byId.has(name);
    return [isNameFree ? name : id, toProgressRecord(id, portable(progress))];
  });
  const file = { kind: fileKind, formatVersion: fileFormatVersion, lessons: Object.fromEntries(records), practice };
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

/**
 * What a teacher gets. It leaves out notes, and the values and answers that were typed for checks, which may be
 * passwords. A new field stays out until it is listed here.
 */
export function forTeacher(own: LessonProgress): LessonProgress {
  const { doneSteps, reopenedSteps, playedSteps, shownStep, hints, choices, compared, commands, texts, ticks } =
    portable(own);
  const { isInOwnLab, isCleanedUp, isSkipped, finishedAtMs, sceneId } = own;
  return {
    ...noProgress,
    ...{ doneSteps, reopenedSteps, playedSteps, shownStep, hints, choices, compared, ticks },
    commands: commands.map((command) => command.split(' ', 2).join(' ')), // they only show that a puzzle is begun
    ...{ isInOwnLab, isCleanedUp, isSkipped, finishedAtMs, sceneId },
    texts: Object.fromEntries(Object.entries(texts).filter(([key]) => key.endsWith('/'))), // the sentences; see keyOf
  };
}

/** The record of practice in a text that parseProgressFile has accepted. Its form is not checked. */
export const practiceInFile = (text: string): unknown => (JSON.parse(text.trim()) as { practice?: unknown }).practice;

/**
 * Reads a text of formatProgressFile. Returns 'newer' for one of a newer Drydock, and undefined for every other text.
 * The steps of the `known` lessons decide whose progress an earlier release has exported.
 */
export function parseProgressFile(
  text: string,
  known: readonly Lesson[] = [],
): ReadonlyMap<string, LessonProgress> | 'newer' | undefined {
  try {
    const { kind, formatVersion = 1, lessons } = JSON.parse(text.trim()) as Readonly<Record<string, unknown>>;
    if (kind !== fileKind || typeof formatVersion !== 'number') return undefined;
    if (formatVersion > fileFormatVersion) return 'newer';
    const assigned = assignProgress(Object.entries(lessons as object), known);
    return new Map([...assigned].map(([id, progress]) => [id, portable(progress)]));
  } catch {
    return undefined; // not JSON, or JSON without lessons
  }
}

/** True for a text that begins like an export. One that parseProgressFile refuses is then damaged, as by a broken download. */
export const beginsLikeProgressFile = (text: string): boolean =>
  text.slice(0, 100).replace(/\s/g, '').startsWith(`{"kind":"${fileKind}"`);

/** Without the baseline, the inventory and the terminal's lines, which hold for one cluster only. The ticks stay. */
function portable({ inventory: _, terminalLines = [], baseline, ...progress }: LessonProgress): LessonProgress {
  const ticks = Array.isArray(baseline?.value.passed) && { stepId: baseline.stepId, passed: baseline.value.passed };
  // A lesson that was only opened has failing goals too.
  const traces = [terminalLines, progress.doneSteps, progress.commands, Object.keys(progress.hints)];
  const isWorkedOn = traces.some(({ length }) => length > 0);
  return { ...progress, ...(ticks && isWorkedOn && { ticks }), baseline: undefined };
}
