import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import {
  countedStepsOf,
  doneStepsOf,
  type ComingLesson,
  type Course,
  type CourseGroup,
  isBrokenCluster,
  areTasksDone,
  isRecapOpen,
  lessonReferenceOf,
  newStepsOf,
  type Lesson,
  type LessonProgress,
  type LessonStep,
  lessonToContinue,
  listedIn,
} from '../../../lessons/index.ts';
import { t } from '../../ui/l10n.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { canTake, sayMissingNeeds } from '../library/lesson-needs.ts';

/** The two ways to list the lessons: the recommended order, and the chapters of the documents. */
type Order = 'path' | 'chapters';

/** One line of the Lessons tree. A lesson stands in both orders, so `order` makes its line's id unique. */
export type LessonEntry =
  | { readonly kind: 'map' }
  | { readonly kind: 'order'; readonly order: Order }
  | { readonly kind: 'group'; readonly order: Order; readonly index: number; readonly group: CourseGroup }
  | { readonly kind: 'lesson'; readonly order: Order; readonly lesson: Lesson }
  | { readonly kind: 'coming'; readonly order: Order; readonly id: string; readonly lesson: ComingLesson }
  | { readonly kind: 'step'; readonly order: Order; readonly lesson: Lesson; readonly step: LessonStep };

export type LessonTree = vscode.TreeDataProvider<LessonEntry> & Disposable;

/** The tree of the course, with the learner's progress. Lessons that do not exist yet come last, and say what is missing. */
export function createLessonTree(
  library: LessonLibrary,
  changed: vscode.EventEmitter<LessonEntry | undefined>,
): LessonTree {
  const listener = library.onDidChangeProgress(() => changed.fire(undefined));
  /** For getTreeItem, which can't wait. */
  let lessons: ReadonlyMap<string, Lesson> = new Map();
  let current: Lesson | undefined;
  const isDone = (lesson: Lesson) => areTasksDone(lesson, library.progressOf(lesson.id));
  return {
    async getChildren(entry) {
      switch (entry?.kind) {
        case undefined: {
          const course = await library.ownCourse();
          const listed = listedIn(course, await library.lessons());
          current = lessonToContinue(course, listed, library.progressOf, canTake);
          lessons = new Map(listed.map((lesson) => [lesson.id, lesson]));
          return [{ kind: 'map' }, { kind: 'order', order: 'path' }, { kind: 'order', order: 'chapters' }];
        }
        case 'order':
          return (await library.ownCourse())[entry.order].map((group, index) => ({
            kind: 'group',
            order: entry.order,
            index,
            group,
          }));
        case 'group':
          return lessonsOf(entry.group, entry.order, await library.course(), lessons);
        case 'lesson':
          return entry.lesson.steps.map((step) => ({ ...entry, kind: 'step', step }));
        case 'map':
        case 'coming':
        case 'step':
          return [];
      }
    },
    getTreeItem(entry) {
      switch (entry.kind) {
        case 'map':
          return {
            label: t('Course Map'),
            iconPath: icon('map'),
            command: { command: 'drydock.openCourse', title: '' },
          };
        case 'order':
          return orderItem(entry.order);
        case 'group': {
          const there = entry.group.lessons.flatMap((id) => lessons.get(id) ?? []);
          // The part in which the learner goes on is open.
          const isOpen = entry.order === 'path' && current !== undefined && there.includes(current);
          return groupItem(entry, there.filter(isDone).length, there.length, isOpen);
        }
        case 'lesson':
          return withMissingNeeds(
            lessonItem(entry.order, entry.lesson, library.progressOf(entry.lesson.id)),
            entry.lesson,
          );
        case 'coming':
          return comingItem(entry.order, entry.id, entry.lesson);
        case 'step':
          return stepItem(entry.order, entry.lesson, entry.step, library.progressOf(entry.lesson.id));
      }
    },
    dispose: () => listener.dispose(),
  };
}

function lessonsOf(
  group: CourseGroup,
  order: Order,
  { coming }: Course,
  lessons: ReadonlyMap<string, Lesson>,
): LessonEntry[] {
  const there = group.lessons.flatMap((id) => lessons.get(id) ?? []);
  const later = group.lessons.flatMap((id): LessonEntry[] => {
    const lesson = coming.get(id);
    return lesson === undefined ? [] : [{ kind: 'coming', order, id, lesson }];
  });
  return [...there.map((lesson) => ({ kind: 'lesson' as const, order, lesson })), ...later];
}

const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
const icon = (id: string, colour?: string) =>
  new vscode.ThemeIcon(id, colour ? new vscode.ThemeColor(colour) : undefined);
const opener = (lesson: Lesson) => ({
  command: canTake(lesson) ? 'drydock.openLesson' : 'drydock.readLesson',
  title: canTake(lesson) ? t('Open Lesson') : t('Read'),
  arguments: [lessonReferenceOf(lesson.id)],
});

function orderItem(order: Order): vscode.TreeItem {
  const isPath = order === 'path';
  return {
    id: order,
    label: isPath ? t('Recommended order') : t('By chapter'),
    collapsibleState: isPath ? Expanded : Collapsed,
    iconPath: icon(isPath ? 'compass' : 'book'),
    contextValue: 'order',
  };
}

function groupItem(
  { order, index, group }: LessonEntry & { readonly kind: 'group' },
  done: number,
  count: number,
  isOpen: boolean,
): vscode.TreeItem {
  const label = order === 'path' ? `${index + 1}. ${group.title}` : t('Chapter {0}: {1}', index, group.title);
  return {
    id: `${order}/${index}`,
    label,
    collapsibleState: isOpen ? Expanded : Collapsed,
    description: count === 0 ? t('coming') : `${done}/${count}`,
    contextValue: 'group',
    accessibilityInformation: { label: t('{0}, {1} of {2} lessons done', label, done, count) },
  };
}

function lessonItem(order: Order, lesson: Lesson, progress: LessonProgress): vscode.TreeItem {
  const { id, title, summary, minutes } = lesson;
  const steps = countedStepsOf(lesson, progress);
  const done = steps.filter((step) => doneStepsOf(lesson, progress).includes(step.id)).length;
  const amount = done === 0 ? t('{0} min', minutes) : `${done}/${steps.length}`;
  const facts = isRecapOpen(lesson, progress) ? t('tasks done · recap open') : amount;
  const newCount = newStepsOf(lesson, progress).length;
  return {
    id: `${order}/${id}`,
    label: title,
    collapsibleState: Collapsed,
    description: newCount > 0 ? t('New steps: {0}', newCount) : facts,
    tooltip: summary,
    iconPath: areTasksDone(lesson, progress)
      ? icon('pass-filled', 'testing.iconPassed')
      : icon(isBrokenCluster(lesson) ? 'tools' : 'mortar-board'),
    contextValue: 'lesson',
    command: opener(lesson),
    accessibilityInformation: { label: t('Lesson {0}, {1} of {2} steps done', title, done, steps.length) },
  };
}

/** Marks a lesson that can only be read. Its menu is that of a step, which has *Read* and no *Reset*. */
function withMissingNeeds(item: vscode.TreeItem, lesson: Lesson): vscode.TreeItem {
  const sentence = sayMissingNeeds(lesson, t);
  if (sentence === undefined) return item;
  const accessibilityInformation = { label: `${lesson.title}. ${sentence}` };
  return { ...item, description: t('desktop only'), tooltip: sentence, contextValue: 'step', accessibilityInformation };
}

function comingItem(order: Order, id: string, { title, needs }: ComingLesson): vscode.TreeItem {
  return {
    id: `${order}/${id}`,
    label: title,
    collapsibleState: None,
    description: `${t('coming')} · ${needs}`,
    tooltip: needs,
    iconPath: icon('circle-outline', 'disabledForeground'),
    contextValue: 'coming',
    accessibilityInformation: { label: `${title}, ${t('coming')}. ${needs}` },
  };
}

function stepItem(order: Order, lesson: Lesson, step: LessonStep, progress: LessonProgress): vscode.TreeItem {
  const doneSteps = doneStepsOf(lesson, progress);
  const isDone = doneSteps.includes(step.id);
  const isCurrent = step === countedStepsOf(lesson, progress).find(({ id }) => !doneSteps.includes(id));
  const state = isDone ? t('done') : isCurrent ? t('current step') : t('not done yet');
  return {
    id: `${order}/${lesson.id}/${step.id}`,
    label: step.title,
    ...(step.isOptional && { description: t('Optional step') }),
    collapsibleState: None,
    iconPath: isDone ? icon('pass', 'testing.iconPassed') : icon(isCurrent ? 'arrow-right' : 'circle-outline'),
    contextValue: 'step',
    command: opener(lesson),
    accessibilityInformation: {
      label: [step.title, ...(step.isOptional ? [t('Optional step')] : []), state].join(', '),
    },
  };
}
