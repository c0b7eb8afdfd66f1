import * as vscode from 'vscode';
import {
  drawExam,
  examMinutesMax,
  examSizes,
  formatCode,
  formatExamCode,
  seedCount,
  type Task,
  taskInExam,
  taskResultOf,
  taskTextOf,
} from '../../../practice/index.ts';
import type { Assignment } from '../../../protocol/index.ts';
import { plain } from '../../../book/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { askText } from '../../ui/ask.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { domainsOf, sayDomain } from './practice-view.ts';

interface TaskItem extends vscode.QuickPickItem {
  /** Undefined for the heading of a domain. */
  readonly task?: Task;
}

const tasksMax = examSizes.full.taskCount;
const minutesPerTask = examSizes.full.minutes / tasksMax;

/**
 * Lets the user pick from all tasks, of which `drawCount` random ones are ticked already. One task gives its own code,
 * and several give an exam's. Undefined if the user cancels.
 */
export async function pickAssignment(
  library: LessonLibrary,
  drawCount: number,
  random: () => number,
): Promise<Assignment | undefined> {
  const [catalog, lessons] = await Promise.all([library.exercises.catalog(), library.lessons()]);
  const { language } = currentLanguage();
  const seed = Math.floor(random() * seedCount);
  const recipeOf = ({ number }: Task) => taskInExam(number, seed);
  // Tasks with one symptom share their title and text, so that these don't give the cause away.
  const sharesTitle = (task: Task): boolean =>
    catalog.tasks.some((other) => other !== task && other.title[language] === task.title[language]);
  const toItem = (task: Task): TaskItem => ({
    task,
    label: task.title[language],
    description: lessons.find(({ id }) => id === task.lesson)?.title ?? '',
    detail: sharesTitle(task)
      ? t('Cause: {0}', plain(taskResultOf(task, recipeOf(task), language)))
      : plain(taskTextOf(task, recipeOf(task), language)),
  });
  const items = domainsOf(catalog).flatMap((domain) => [
    { label: sayDomain(domain), kind: vscode.QuickPickItemKind.Separator },
    ...catalog.tasks.filter((task) => task.domain === domain).map(toItem),
  ]);
  const drawn = drawExam(catalog.tasks, drawCount, random).map(({ recipe }) => recipe.task);
  const tasks = await pickTasks(items, drawn, t('Pick one task, or up to {0} for an exam', tasksMax));
  const [first] = tasks;
  if (first === undefined) return undefined;
  const titles = tasks.map(({ title }) => title[language]);
  if (tasks.length === 1) return { code: formatCode(recipeOf(first)), titles, minutes: undefined };
  const minutes = await askMinutes(tasks.length * minutesPerTask);
  if (minutes === undefined) return undefined;
  return { code: formatExamCode({ tasks: numbersOf(tasks), minutes, seed }), titles, minutes };
}

const numbersOf = (tasks: readonly Task[]): readonly number[] => tasks.map(({ number }) => number);

/** With too many, it asks again and keeps the ticks. */
async function pickTasks(
  items: readonly TaskItem[],
  ticked: readonly number[],
  title: string,
): Promise<readonly Task[]> {
  const picked = await vscode.window.showQuickPick(
    items.map((item) => ({ ...item, picked: item.task !== undefined && ticked.includes(item.task.number) })),
    { title, canPickMany: true, matchOnDescription: true, matchOnDetail: true, ignoreFocusOut: true },
  );
  const tasks = picked?.flatMap(({ task }) => task ?? []) ?? [];
  if (tasks.length <= tasksMax) return tasks;
  return pickTasks(items, numbersOf(tasks), t('You picked {0} tasks. An exam can have {1}.', tasks.length, tasksMax));
}

async function askMinutes(usual: number): Promise<number | undefined> {
  const read = (text: string) => Number(/^(\d+) ?(분|min|minutes)?$/.exec(text.normalize('NFKC').trim())?.[1]);
  const answer = await askText({
    title: t('Time limit in minutes'),
    value: String(usual),
    ignoreFocusOut: true,
    validateInput: (text) =>
      read(text) >= 1 && read(text) <= examMinutesMax ? undefined : t('Enter 1 to {0} minutes.', examMinutesMax),
  });
  return answer === undefined ? undefined : read(answer);
}
