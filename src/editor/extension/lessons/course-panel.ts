import * as vscode from 'vscode';
import type { Disposable } from '../../../base/index.ts';
import {
  type CourseHostMessage,
  type CoursePage,
  type CoursePanelMessage,
  parseCoursePanelMessage,
} from '../../protocol/index.ts';
import { refreshMs } from '../connection/object-store.ts';
import { afterPause } from '../ui/after-pause.ts';
import { currentLanguage, t } from '../ui/l10n.ts';
import { type Asked, connectPage, createPanel, type Page, type PanelTools, restorePanel } from '../ui/panel.ts';
import type { Reporter } from '../ui/report-errors.ts';
import { exportProgress, importProgress, printRecords, resetProgress } from './course-progress.ts';
import { toCourseView } from './course-view.ts';
import type { LessonPanel } from './lesson-panel.ts';
import type { Workplace } from './lesson-workplace.ts';

/** The course map: all lessons, the glossary, and what the learner has done. It needs no cluster. */
export interface CoursePanel extends Disposable {
  open(page?: CoursePage): void;
  restore(panel: vscode.WebviewPanel): void;
}

export interface CourseTools extends PanelTools, Workplace, Reporter {
  readonly lessonPanel: LessonPanel;
}

/** Creates the panel's manager. No panel is open yet. */
export function createCoursePanel(tools: CourseTools): CoursePanel {
  const { cluster, library, lessonPanel, report } = tools;
  let current: Page<CourseHostMessage> | undefined;
  /** The page to turn to when the panel is ready. */
  let wanted: CoursePage | undefined;

  const view = async () =>
    toCourseView(await library.ownCourse(), await library.lessons(), await library.glossary(), library.progressOf, t);
  const show = async (page?: CoursePage) => {
    const course = await view();
    if (current === undefined) return;
    current.panel.title = t('Course Map');
    current.post({ ...currentLanguage(), course, page });
  };
  const answer = async (message: Asked<CoursePanelMessage>) => {
    switch (message.type) {
      case 'ready':
        return show(wanted);
      case 'openLesson':
        return lessonPanel.open(message.lessonId);
      case 'print':
        return printRecords((await view()).records);
      case 'export':
        return exportProgress(library);
      case 'import':
        return importProgress(library, lessonPanel);
      case 'reset':
        return resetProgress(library, lessonPanel, cluster);
    }
  };
  const adopt = (panel: vscode.WebviewPanel) => {
    current = connectPage(tools, 'course', panel, parseCoursePanelMessage, (message) => report(() => answer(message)));
    const update = current.disposables.add(afterPause(refreshMs, () => panel.visible && report(show)));
    current.disposables.add(library.onDidChangeProgress(update.soon));
    current.disposables.add(library.onDidChangeLessons(update.soon));
    panel.onDidChangeViewState(update.soon);
    panel.onDidDispose(() => (current = undefined));
    current.load();
  };
  return {
    open(page) {
      wanted = page;
      if (current === undefined) return adopt(createPanel(tools, 'course', t('Course Map'), vscode.ViewColumn.One));
      current.panel.reveal();
      void report(() => show(page));
    },
    restore(panel) {
      current?.panel.dispose();
      adopt(restorePanel(tools, panel));
    },
    dispose: () => current?.panel.dispose(),
  };
}
