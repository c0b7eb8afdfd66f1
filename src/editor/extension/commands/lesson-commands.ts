import * as vscode from 'vscode';
import {
  isBrokenCluster,
  keywordsOf,
  lessonNameOf,
  teacherLessonId,
  type Term,
  usualVariantOf,
} from '../../lessons/index.ts';
import { formatCode, recipeOfLesson } from '../../practice/index.ts';
import type { Commands } from '../command-ids.ts';
import { globalStateOf } from '../global-state.ts';
import type { Parts } from '../parts.ts';
import { readSettings, setLanguage } from '../settings.ts';
import { currentLanguage, t } from '../ui/l10n.ts';
import { welcomedKey } from '../course/welcome/welcomed-key.ts';
import { saveSummaries } from '../course/map/course-progress.ts';
import { createWorkspaceLesson } from '../course/library/workspace-lessons.ts';
import { sayMissingNeeds } from '../course/library/lesson-needs.ts';

/** What a command gets from a line of the Lessons tree. */
type TreeLine = Partial<Record<'lesson' | 'step', { readonly id: string }>>;

const ifString = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

const isInUserLanguage = (keyword: string): boolean =>
  currentLanguage().language === 'ko' || !/\p{sc=Hangul}/u.test(keyword);

/** A keyword, with its name in the user's language if the glossary has one. */
function withTranslation(keyword: string, glossary: readonly Term[]): string {
  const term = glossary.find(({ name, otherName }) => name !== otherName && otherName === keyword);
  return term === undefined ? keyword : `${term.name} (${keyword})`;
}

/** The commands for the welcome page, lessons and the course. */
export function lessonCommands({
  context,
  chosen,
  graph,
  library,
  lessonPanel,
  course,
  welcome,
  reader,
  practice,
  practiceStore,
  ready,
}: Parts) {
  const pickLesson = async (): Promise<string | undefined> => {
    const [lessons, glossary, topics] = await Promise.all([library.lessons(), library.glossary(), library.topics()]);
    const { variants } = await library.course();
    const topicsOf = (id: string) =>
      [...keywordsOf(topics, usualVariantOf(variants, id)), lessonNameOf(id).replaceAll('-', ' ')]
        .filter(isInUserLanguage)
        .map((keyword) => withTranslation(keyword, glossary));
    return (
      await vscode.window.showQuickPick(
        lessons.map((lesson) => ({
          label: lesson.title,
          description: [t('{0} min', lesson.minutes), ...(isBrokenCluster(lesson) ? [] : topicsOf(lesson.id))].join(
            ' · ',
          ),
          detail: sayMissingNeeds(lesson, t) ?? lesson.summary,
          id: lesson.id,
        })),
        { placeHolder: t('Lesson'), matchOnDescription: true, matchOnDetail: true },
      )
    )?.id;
  };
  return {
    'drydock.welcome': () => {
      void globalStateOf(context).update(welcomedKey, true);
      void vscode.commands.executeCommand('setContext', welcomedKey, true);
      chosen.chooseLab();
      welcome.open();
      graph.show(undefined, true);
      return readSettings().mayAutoStart ? ready() : undefined;
    },
    'drydock.changeLanguage': async ([given]) => {
      const items = [
        { language: 'en', label: 'English' },
        { language: 'ko', label: '한국어' },
        { language: 'auto', label: t('Same as VS Code') },
      ] as const;
      const placeHolder = t('Language of lessons, panels and messages');
      const picked =
        items.find(({ language }) => language === given) ?? (await vscode.window.showQuickPick(items, { placeHolder }));
      if (picked !== undefined) await setLanguage(picked.language);
    },
    'drydock.openLesson': async ([id, stepId]) => {
      const lessonId = typeof id === 'string' ? await library.resolve(id) : await pickLesson();
      if (lessonId === undefined) return;
      const recipe = recipeOfLesson(lessonId);
      if (recipe !== undefined) return practice.openCode(formatCode(recipe));
      chosen.chooseLab();
      return await (typeof stepId === 'string' ? lessonPanel.startAt(lessonId, stepId) : lessonPanel.open(lessonId));
    },
    'drydock.readLesson': async ([subject, place]) => {
      const entry = subject as TreeLine | undefined;
      const lessonId =
        typeof subject === 'string' ? await library.resolve(subject) : (entry?.lesson?.id ?? (await pickLesson()));
      const { step = entry?.step?.id, topic } = (place ?? {}) as Readonly<Record<string, unknown>>;
      if (lessonId !== undefined) await reader.open({ lessonId, step: ifString(step), topic: ifString(topic) });
    },
    'drydock.saveHandbook': async () => (await import('../course/book/save-handbook.ts')).saveHandbook(library),
    'drydock.openCourse': ([page]) => course.open(page === 'record' ? page : undefined),
    'drydock.saveSummaries': () => saveSummaries(library),
    'drydock.exportProgress': async () =>
      (await import('../course/transfer/export-work.ts')).exportWork({ context, library, practiceStore }),
    'drydock.importProgress': () => course.importProgress(),
    'drydock.newLesson': async () => {
      const { path, variants } = await library.course();
      const taken = [...path.flatMap(({ lessons }) => lessons), ...variants.flat().map((variant) => variant.id)];
      const { published } = await library.teachersLessons();
      const id = await createWorkspaceLesson(
        context.extensionPath,
        [...taken, ...(await library.allProgress()).keys()].map(lessonNameOf),
        new Map(published.map((lesson) => [lessonNameOf(lesson.id), library.sourceOf(lesson)])),
      );
      if (id === undefined) return;
      library.forget();
      await lessonPanel.close();
      await lessonPanel.preview(teacherLessonId(id));
    },
    'drydock.saveLessons': async () =>
      (await import('../course/map/save-lessons.ts')).saveLessonsForSite(library, context.extensionPath),
    'drydock.resetLesson': async ([entry]) => {
      const lessonId =
        typeof entry === 'string'
          ? await library.resolve(entry)
          : ((entry as TreeLine | undefined)?.lesson?.id ?? (await pickLesson()));
      return lessonId === undefined ? undefined : lessonPanel.reset(lessonId);
    },
  } satisfies Partial<Commands>;
}
