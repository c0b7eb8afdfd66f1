import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import {
  type Assignment,
  type CourseHostMessage,
  type CoursePage,
  type CoursePanelMessage,
  type CourseView,
  parseCoursePanelMessage,
  type StoredLabsView,
} from '../../../protocol/index.ts';
import { lessonReferenceOf } from '../../../lessons/index.ts';
import { refreshMs } from '../../cluster/connection/object-store.ts';
import type { Practice } from '../practice/practice.ts';
import type { PracticeStore } from '../library/practice-store.ts';
import { countDueReviews } from '../library/practice-situation.ts';
import { toPracticeView } from '../practice/practice-view.ts';
import { runtime } from '../../runtime/runtime.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { type Asked, connectPage, createPanel, type Page, type PanelTools, restorePanel } from '../../ui/panel.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import { tell } from '../../ui/short-notices.ts';
import { printRecords, resetProgress } from './course-progress.ts';
import { toCourseView } from './course-view.ts';
import type { LessonPanel } from '../panel/lesson-panel.ts';
import type { Workplace } from '../workplace/lesson-workplace.ts';
import { chooseClassSource, type ClassSource } from './class-source.ts';
import type { ShownClass } from './class-shown.ts';

/** The course map: all lessons, practice, the glossary, and what the learner has done. It needs no cluster. */
export interface CoursePanel extends Disposable {
  /** atScore: the page *Practise* shows the latest exam first. */
  open(page?: CoursePage, atScore?: boolean): void;
  /** Shows a folder of pupils' exports. Without one, it asks for a folder, or on the site for the files. */
  openClass(folder?: vscode.Uri): Promise<void>;
  /** Asks for an export, and adds it to the learner's progress. The map need not be open. */
  importProgress(): Promise<void>;
  restore(panel: vscode.WebviewPanel): void;
}

export interface CourseTools extends PanelTools, Workplace, Reporter {
  readonly lessonPanel: LessonPanel;
  readonly practice: Practice;
  readonly practiceStore: PracticeStore;
}

/** Creates the panel's manager. No panel is open yet. */
export function createCoursePanel(tools: CourseTools, clock: Clock): CoursePanel {
  const { cluster, library, lessonPanel, practice, practiceStore, report } = tools;
  let current: Page<CourseHostMessage> | undefined;
  /** The page to turn to when the panel is ready. */
  let wanted: CoursePage | undefined;
  let showsPractice = false;
  let hasNewScore = false;
  let codeProblem: string | undefined;
  let assignment: Assignment | undefined;
  let storedLabs: StoredLabsView | undefined;
  let shownClass: ShownClass | undefined;

  const show = async (page?: CoursePage) => {
    const dueCount = await countDueReviews(library, practiceStore.get(), clock.nowMs());
    const course = { ...(await readCourseView(tools)), dueCount };
    const practiceView = showsPractice
      ? await toPracticeView(library, practiceStore.get(), hasNewScore, clock.nowMs())
      : undefined;
    if (current === undefined) return;
    current.panel.title = t('Course Map');
    current.post({
      ...currentLanguage(),
      course,
      page,
      practice: practiceView,
      codeProblem,
      assignment,
      class: shownClass?.view(),
      storedLabs,
      ...(runtime().site && { hasLinks: true }),
    });
  };
  const measureLabs = async () => {
    storedLabs = await (await import('./stored-labs.ts')).viewStoredLabs(tools);
    await show();
  };
  const importAndMeasure = () => importWork(tools).then(() => storedLabs && measureLabs());
  const open = (page?: CoursePage, atScore = false) => {
    hasNewScore = atScore;
    wanted = page;
    if (current === undefined) {
      closeUnrestored();
      return adopt(createPanel(tools, 'course', t('Course Map'), vscode.ViewColumn.One));
    }
    current.panel.reveal();
    void report(() => show(page));
  };
  const showClass = async (source: ClassSource) => {
    const { loadClass } = await import('./class-shown.ts');
    shownClass = await loadClass(source, tools, shownClass?.view().code?.text);
    open('class');
  };
  const openClass = async (folder?: vscode.Uri) => {
    const source = folder === undefined ? await chooseClassSource() : { folder };
    if (source === undefined) return;
    await showClass(source);
    await maximizeEditor();
  };
  const pickTasks = async (drawCount: number) => {
    const { pickAssignment } = await import('../practice/task-picker.ts');
    assignment = (await pickAssignment(library, drawCount, Math.random)) ?? assignment;
    await show();
  };
  const answer = async (message: Asked<CoursePanelMessage>) => {
    switch (message.type) {
      case 'ready':
        return show(wanted);
      case 'openLesson':
        return lessonPanel.open(message.lessonId);
      case 'readLesson':
        return vscode.commands.executeCommand('drydock.readLesson', lessonReferenceOf(message.lessonId), message);
      case 'saveHandbook':
        return vscode.commands.executeCommand('drydock.saveHandbook');
      case 'print':
        return printRecords((await readCourseView(tools)).records);
      case 'export':
      case 'exportForTeacher':
        return exportWork(tools, message.type === 'exportForTeacher');
      case 'import':
        return importAndMeasure();
      case 'reset':
        return resetProgress(library, lessonPanel, cluster, practice).finally(measureLabs);
      case 'measureLabs':
        return measureLabs();
      case 'deleteLabs':
        return (await import('./stored-labs.ts')).deleteFinishedLabs(tools).finally(measureLabs);
      case 'showPractice':
        showsPractice = true;
        return show();
      case 'newPuzzle':
        return vscode.commands.executeCommand('drydock.newPuzzle', message.level);
      case 'newTask':
        return practice.openNew({ kind: 'task', domain: message.domain });
      case 'review':
        return practice.openNew({ kind: 'review' });
      case 'openCode':
        codeProblem = await practice.checkCode(message.code);
        await show();
        return codeProblem ?? practice.openCode(message.code);
      case 'includeAll':
        return practiceStore.update({ includesAll: message.isOn });
      case 'startExam':
        return practice.exam.start(message.size);
      case 'resumeExam':
        return practice.exam.open();
      case 'endExam':
        return practice.exam.end();
      case 'pickTasks':
        return pickTasks(message.drawCount);
      case 'copyCode':
        await vscode.env.clipboard.writeText(message.code);
        return tell(t('Copied: {0}', message.code));
      case 'copyLink':
        return copyLink(tools, message.code);
      case 'saveClass':
        return shownClass?.saveCsv();
      case 'showClassCode':
        await shownClass?.enterCode(message.code);
        return show();
      case 'chooseClass':
        return vscode.commands.executeCommand('drydock.openClass');
      case 'reloadClass':
        return shownClass?.folder && showClass({ folder: shownClass.folder });
    }
  };
  const adopt = (panel: vscode.WebviewPanel) => {
    current = connectPage(tools, 'course', panel, parseCoursePanelMessage, (message) => report(() => answer(message)));
    const update = current.disposables.add(afterPause(refreshMs, () => panel.visible && report(show)));
    current.disposables.add(library.onDidChangeProgress(update.soon));
    current.disposables.add(library.onDidChangeLessons(update.soon));
    current.disposables.add(practiceStore.onDidChange(update.soon));
    panel.onDidChangeViewState(update.soon);
    panel.onDidChangeViewState(() => panel.visible && storedLabs && report(measureLabs));
    panel.onDidDispose(() => {
      current = codeProblem = shownClass = storedLabs = undefined;
      showsPractice = false;
    });
    current.load();
  };
  return {
    open,
    openClass,
    importProgress: importAndMeasure,
    restore(panel) {
      if (current !== undefined) return void panel.dispose();
      adopt(restorePanel(tools, panel));
    },
    dispose: () => current?.panel.dispose(),
  };
}

/** The class's grid needs the whole window. The other groups come back when one of them gets the focus. */
async function maximizeEditor(): Promise<void> {
  await vscode.commands.executeCommand('workbench.action.closePanel');
  await vscode.commands.executeCommand('workbench.action.maximizeEditorHideSidebar');
}

async function copyLink({ library, practice, practiceStore }: CourseTools, code: string | undefined): Promise<void> {
  const { copyCodeLink, pickAndCopyLink } = await import('./copy-link.ts');
  await (code === undefined
    ? pickAndCopyLink(library, practice, practiceStore.get().latest?.code)
    : copyCodeLink(code));
}

async function readCourseView({ library }: Workplace): Promise<CourseView> {
  const [course, lessons, glossary, topics, documents] = await Promise.all([
    library.ownCourse(),
    library.lessons(),
    library.glossary(),
    library.topics(),
    library.documents(),
  ]);
  return toCourseView({ course, lessons, glossary, topics, documents }, library.progressOf, t);
}

/** After a reload, VS Code restores a covered panel only when it is shown. A new one would stand beside it. */
function closeUnrestored(): void {
  const isCourse = ({ input }: vscode.Tab) =>
    input instanceof vscode.TabInputWebview && input.viewType.endsWith('drydock.course');
  const tabs = vscode.window.tabGroups.all
    .flatMap((group) => group.tabs)
    .filter((tab) => isCourse(tab) && !tab.isActive);
  if (tabs.length > 0) void vscode.window.tabGroups.close(tabs, true);
}

const importWork = async (tools: CourseTools): Promise<void> =>
  (await import('../transfer/import-work.ts')).importWork(tools);

async function exportWork(tools: CourseTools, isForTeacher: boolean): Promise<void> {
  const exports = await import('../transfer/export-work.ts');
  await (isForTeacher ? exports.exportForTeacher(tools) : exports.exportWork(tools));
}
