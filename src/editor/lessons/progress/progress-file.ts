import { formerOwnerOf, lessonNameOf } from '../lesson-ids.ts';
import type { Lesson } from '../lesson.ts';
import { assignProgress, toProgressRecord } from './progress-owners.ts';
import type { LessonProgress } from './progress.ts';
import { type ExportedFile, toFileRecord } from './exported-files.ts';

const fileKind = 'DrydockProgress';
/** Raise it if an earlier release would misread the file. A file without one has version 1. */
const fileFormatVersion = 1;

/** The text of a file with the progress of all lessons, the record of practice, and files. Earlier releases skip these. */
export function formatProgressFile(
  byId: ReadonlyMap<string, LessonProgress>,
  practice?: object,
  files: readonly ExportedFile[] = [],
): string {
  const records = [...byId].map(([id, progress]) => {
    // Earlier releases look a teacher's lesson up by its name.
    const name = lessonNameOf(id);
    const isNameFree = formerOwnerOf(name) === 'teacher' && !byId.has(name);
    return [isNameFree ? name : id, toProgressRecord(id, portable(progress))];
  });
  const file = { kind: fileKind, formatVersion: fileFormatVersion, lessons: Object.fromEntries(records), practice };
  return `${JSON.stringify(files.length === 0 ? file : { ...file, files: files.map(toFileRecord) }, undefined, 2)}\n`;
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
