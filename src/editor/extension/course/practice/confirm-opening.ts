/** The questions before an exercise or an exam takes the place of what the learner is doing. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import { type Exam, examTargetPercent, type Exercise, minutesLeftOf } from '../../../practice/index.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { isSolved } from '../library/exercise-view.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { PracticeStore } from '../library/practice-store.ts';
import { listChanges } from '../scene/lesson-files.ts';
import type { ExerciseCleaner } from './exercise-cleaner.ts';

interface Tools {
  readonly library: LessonLibrary;
  readonly practiceStore: PracticeStore;
  readonly cleaner: Pick<ExerciseCleaner, 'hasLab'>;
}

/** What the question says about an exam that is to begin. */
export interface PlannedExam {
  readonly taskCount: number;
  readonly minutes: number;
  /** The lessons of its tasks, if they are known before they are drawn. */
  readonly taskIds: readonly string[];
  /** The caller has no use for the rules, so only a loss is worth a question. */
  readonly skipsRules: boolean;
}

/** Asks if this exercise would delete a begun one, or interrupt an exam. Otherwise it resolves with true at once. */
export async function confirmExercise(tools: Tools, lessonId: string, nowMs: number): Promise<boolean> {
  const { exam, latest } = tools.practiceStore.get();
  const loss = latest?.lessonId === lessonId ? undefined : await sayLoss(tools);
  if (exam === undefined && loss === undefined) return true;
  return agrees({
    message: exam === undefined ? t('Open another exercise?') : t('Interrupt the exam?'),
    detail: [exam && sayInterruption(exam, nowMs), loss].filter(Boolean).join('\n\n'),
    yes: t('Open the exercise'),
  });
}

/** Says the rules of an exam and what it deletes, and asks whether to start its clock. */
export async function confirmExam(tools: Tools, exam: PlannedExam): Promise<boolean> {
  const loss = await sayLoss(tools);
  const labLoss =
    exam.taskIds.some(tools.cleaner.hasLab) &&
    t('You have worked on these tasks before. The exam deletes their throw-away labs, with all their data.');
  if (exam.skipsRules && loss === undefined && !labLoss) return true;
  const paragraphs = [t('{0} tasks in {1} minutes', exam.taskCount, exam.minutes), sayRules(), loss, labLoss];
  return agrees({
    message: t('Start the exam now?'),
    detail: paragraphs.filter(Boolean).join('\n\n'),
    yes: t('Start the exam'),
  });
}

const sayRules = (): string =>
  [
    t('The clock cannot be paused. It runs on even if you close the window.'),
    t('There are no hints, and “Why?” is off.'),
    t('Take the tasks in any order. Only the open one is checked, so wait for its ticks.'),
    t('A task counts only with all its ticks. The target is {0}%.', examTargetPercent),
  ]
    .map((rule) => `• ${rule}`)
    .join('\n');

const sayInterruption = (exam: Exam, nowMs: number): string =>
  t(
    'The exam has {0} min left, and its clock runs on. The page “Practise” leads back to it.',
    minutesLeftOf(exam, nowMs),
  );

/** Undefined if the latest exercise is solved or untouched, or has a lab, with which it stays. */
async function sayLoss({ library, practiceStore, cleaner }: Tools): Promise<string | undefined> {
  const { latest } = practiceStore.get();
  if (latest === undefined || isSolved(library, latest.lessonId) || cleaner.hasLab(latest.lessonId)) return undefined;
  const exercise = await library.exercises.open(latest.lessonId);
  if (exercise === undefined || !(await isBegun(library, exercise))) return undefined;
  return t(
    'You have not solved “{0}” yet. Its objects and its progress will be deleted. Files that you have changed move to a backup.',
    exercise.lesson.title,
  );
}

async function isBegun(library: LessonLibrary, { lesson }: Exercise): Promise<boolean> {
  const { commands, terminalLines = [], hints, texts, note } = library.progressOf(lesson.id);
  const traces = [commands, terminalLines, Object.keys(hints), Object.keys(texts), note];
  if (traces.some(({ length }) => length > 0)) return true;
  const folder = library.folderPathOf(lesson);
  if (vscode.workspace.textDocuments.some(({ isDirty, uri }) => isDirty && uri.fsPath.startsWith(folder + path.sep)))
    return true;
  return existsSync(folder) && (await listChanges(library.sourceOf(lesson), folder)).length > 0;
}
