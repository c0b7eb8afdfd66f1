import * as vscode from 'vscode';
import { t } from './l10n.ts';
import { welcomedKey } from './welcomed-key.ts';
import { createWorkspaceLesson } from './workspace-lessons.ts';
import type { Parts } from './parts.ts';
import type { Commands } from './command-ids.ts';

/** The commands for the welcome page, lessons and the course. */
export function lessonCommands({ context, chosen, graph, library, lessonPanel, course, welcome, ready }: Parts) {
  const pickLesson = async (): Promise<string | undefined> => {
    const lessons = await library.lessons();
    return (
      await vscode.window.showQuickPick(
        lessons.map((lesson) => ({
          label: lesson.title,
          description: t('{0} min', lesson.minutes),
          detail: lesson.summary,
          id: lesson.id,
        })),
        { placeHolder: t('Lesson') },
      )
    )?.id;
  };
  return {
    'drydock.welcome': () => {
      void context.globalState.update(welcomedKey, true);
      void vscode.commands.executeCommand('setContext', welcomedKey, true);
      chosen.chooseLab();
      welcome.open();
      graph.show(undefined, true);
      return vscode.workspace.getConfiguration('drydock').get('autoStart') === 'never' ? undefined : ready();
    },
    'drydock.openLesson': async ([id]) => {
      const lessonId = typeof id === 'string' ? id : await pickLesson();
      if (lessonId === undefined) return;
      chosen.chooseLab();
      await lessonPanel.open(lessonId);
    },
    'drydock.openCourse': ([page]) => course.open(page === 'record' ? page : undefined),
    'drydock.newLesson': async () => {
      const taken = (await library.course()).path.flatMap(({ lessons }) => lessons);
      const id = await createWorkspaceLesson(context.extensionPath, [...taken, ...library.allProgress().keys()]);
      if (id === undefined) return;
      library.forget();
      lessonPanel.close();
      await lessonPanel.open(id, vscode.ViewColumn.Two); // beside its file
    },
    'drydock.resetLesson': async ([entry]) => {
      const lessonId =
        typeof entry === 'string'
          ? entry
          : ((entry as { readonly lesson?: { readonly id: string } } | undefined)?.lesson?.id ?? (await pickLesson()));
      return lessonId === undefined ? undefined : lessonPanel.reset(lessonId);
    },
  } satisfies Partial<Commands>;
}
