import * as vscode from 'vscode';
import type { Disposable } from '../../../base/index.ts';
import type { Lesson } from '../../lessons/index.ts';
import type { TerminalPlace } from '../terminal/terminal-tab.ts';
import { lessonColumn } from '../ui/editor-column.ts';
import { t } from '../ui/l10n.ts';
import { createPanel, restorePanel } from '../ui/panel.ts';
import { reach } from '../welcome/walkthrough.ts';
import { LessonHost, type LessonTools } from './lesson-host.ts';
import { closeLessonFiles, terminalPlaceOf } from './lesson-workplace.ts';
import { forgetLesson, mayStartOver } from './start-over.ts';

/** The workspace remembers the open lesson, for the time after a reload. */
const openLessonKey = 'drydock.openLesson';

/** The lesson panel. It shows one lesson at a time, and checks the cluster while it is open. */
export interface LessonPanel extends Disposable {
  /** Opens a lesson in a column. Default: beside the graph, or else beside the user's editor. */
  open(lessonId: string, column?: vscode.ViewColumn): Promise<void>;
  /** Where the panel is, if it is open. */
  column(): vscode.ViewColumn | undefined;
  restore(panel: vscode.WebviewPanel): Promise<void>;
  close(): void;
  /** The terminal of the lesson in sight, if that has a namespace of its own and the lab is not stopped. */
  terminalPlace(): Promise<TerminalPlace | undefined>;
  /** Call this when the lessons have changed, or their language. */
  retell(): Promise<void>;
  reset(lessonId: string): Promise<void>;
}

/** Creates the panel's manager. No panel is open yet. Opening one starts the cluster. */
export function createLessonPanel(tools: LessonTools): LessonPanel {
  const { context, cluster, library, terminal, graph } = tools;
  let host: LessonHost | undefined;

  const adopt = (panel: vscode.WebviewPanel, lesson: Lesson) => {
    graph.guide('lesson', true);
    reach('hasLesson');
    host = new LessonHost(tools, panel, lesson);
    panel.onDidDispose(() => {
      graph.guide('lesson', false);
      host = undefined;
    });
  };
  const find = async (lessonId: string | undefined) => (await library.lessons()).find(({ id }) => id === lessonId);
  const close = () => host?.panel.dispose();
  return {
    async open(lessonId, column = lessonColumn()) {
      const lesson = await find(lessonId);
      if (lesson === undefined) return void vscode.window.showErrorMessage(t('There is no lesson {0}.', lessonId));
      await context.workspaceState.update(openLessonKey, lessonId);
      terminal.leaveOtherLessons(lessonId);
      if (host === undefined) return adopt(createPanel(tools, 'lesson', lesson.title, column), lesson);
      host.panel.reveal();
      const before = host.lesson;
      if (lesson.id === before.id) return;
      host.change(lesson);
      await closeLessonFiles(tools, before);
    },
    async restore(panel) {
      const lesson = await find(context.workspaceState.get<string>(openLessonKey));
      if (lesson === undefined || host !== undefined) panel.dispose();
      else adopt(restorePanel(tools, panel), lesson);
    },
    terminalPlace: async () =>
      host?.panel.visible && host.lesson.namespace !== 'default' && cluster.state !== 'stopped'
        ? terminalPlaceOf(tools, host.lesson)
        : undefined,
    column: () => host?.panel.viewColumn,
    close,
    async retell() {
      const lesson = await find(host?.lesson.id);
      if (lesson !== undefined && lesson !== host?.lesson) host?.change(lesson);
    },
    async reset(lessonId) {
      const lesson = await find(lessonId);
      if (lesson === undefined || !(await mayStartOver(lesson))) return;
      await cluster.start();
      return host?.lesson.id === lessonId ? host.reset() : forgetLesson(tools, lesson);
    },
    dispose: close,
  };
}
