import * as vscode from 'vscode';
import { createMutex, type Disposable } from '../../../../base/index.ts';
import { parseReadPanelMessage, type ReadHostMessage, type ReadPanelMessage } from '../../../protocol/index.ts';
import { lessonReferenceOf } from '../../../lessons/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { readingColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { type Asked, connectPage, createPanel, type Page, type PanelTools, restorePanel } from '../../ui/panel.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import type { ReadTarget } from './read-view.ts';

/** The workspace remembers what is being read, for the time after a reload. */
const targetKey = 'drydock.readTarget';

/** The panel *Read*: one lesson as a page. It uses no cluster, and saves no progress. */
export interface ReadPanel extends Disposable {
  /** Rejects if there is no such lesson. */
  open(target: ReadTarget): Promise<void>;
  restore(panel: vscode.WebviewPanel): Promise<void>;
}

/** Creates the panel's manager. No panel is open yet. */
export function createReadPanel(tools: PanelTools & Reporter & { readonly library: LessonLibrary }): ReadPanel {
  const { context, library, report } = tools;
  /** Of two quick clicks, the later one has to win. */
  const mutex = createMutex();
  let page: Page<ReadHostMessage> | undefined;
  let shown: ReadHostMessage | undefined;

  const load = async (target: ReadTarget | undefined) =>
    target && (await import('./read-view.ts')).loadPage(library, target);
  const show = (message: ReadHostMessage) => {
    shown = message;
    if (page !== undefined) page.panel.title = titleOf(message);
    page?.post(message);
  };
  const open = (target: ReadTarget) =>
    mutex(async () => {
      const message = await load(target);
      if (message === undefined) throw new Error(t('There is no lesson {0}.', target.lessonId));
      if (page === undefined) adopt(createPanel(tools, 'read', titleOf(message), readingColumn()));
      else page.panel.reveal(page.panel.visible ? page.panel.viewColumn : readingColumn());
      show(message);
      await context.workspaceState.update(targetKey, { ...target, lessonId: lessonReferenceOf(target.lessonId) });
    });
  const loadStored = async () => {
    const target = context.workspaceState.get<ReadTarget>(targetKey);
    return load(target && { ...target, lessonId: await library.resolve(target.lessonId) });
  };
  const refresh = async () => {
    const message = await loadStored();
    if (message !== undefined) show({ ...message, goTo: undefined });
  };
  const answer = async (message: Asked<ReadPanelMessage>) => {
    switch (message.type) {
      case 'ready':
        return shown && show(shown);
      case 'readLesson':
        return open({ lessonId: message.lessonId, step: message.step });
      case 'openLesson':
        return vscode.commands.executeCommand(
          'drydock.openLesson',
          lessonReferenceOf(message.lessonId),
          message.stepId,
        );
      case 'openCourse':
        return vscode.commands.executeCommand('drydock.openCourse');
    }
  };
  const adopt = (panel: vscode.WebviewPanel) => {
    page = connectPage(tools, 'read', panel, parseReadPanelMessage, (message) => report(() => answer(message)));
    page.disposables.add(library.onDidChangeLessons(() => void report(() => mutex(refresh))));
    panel.onDidDispose(() => {
      page = shown = undefined;
    });
    page.load();
  };
  return {
    open,
    restore: (panel) =>
      mutex(async () => {
        const message = await loadStored();
        if (message === undefined || page !== undefined) return void panel.dispose();
        adopt(restorePanel(tools, panel));
        show(message);
      }),
    dispose: () => page?.panel.dispose(),
  };
}

const titleOf = ({ view }: ReadHostMessage): string => t('Read · {0}', view.lesson.title);
