import * as vscode from 'vscode';
import { createMutex, type Disposable, Emitter, type Listen, lazyLoad, messageOf } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { type Lesson, lessonNameOf, lessonReferenceOf, withNextHint } from '../../../lessons/index.ts';
import { labIdOf, ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { isExercise } from '../library/exercise-shelf.ts';
import { isCurrentExercise } from '../library/practice-store.ts';
import type { TerminalPlace } from '../../views/terminal/terminal-tab.ts';
import { columnBeside, showDocument } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { createPanel, restorePanel, untilLoaded } from '../../ui/panel.ts';
import { reach } from '../../cluster/lab/walkthrough.ts';
import { LessonHost } from './lesson-host.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { closeLessonFiles, terminalPlaceOf } from '../workplace/lesson-workplace.ts';
import { forgetLesson, mayStartOver } from '../workplace/start-over.ts';
import { WindowLayout } from '../layout/window-layout.ts';
import { showError, showInformation } from '../../ui/notifications.ts';
import { LessonRuns } from '../run/lesson-runs.ts';
import { createRunTools } from './window-run-tools.ts';
import { pointNowhere } from '../scene/lesson-pointer.ts';
import { deleteUnusedLabs } from '../workplace/next-lab.ts';
import { canTake, sayMissingNeeds } from '../library/lesson-needs.ts';
import { offerTrustedWindow, requireTrustedWindow } from './trusted-window.ts';

/** The workspace remembers the open lesson, for the time after a reload. */
const openLessonKey = 'drydock.openLesson';

/** The lesson panel. It shows one lesson at a time, and checks the cluster while it is open. */
export interface LessonPanel extends Disposable {
  /** The lesson that it shows. */
  readonly lessonId: string | undefined;
  /** Fires when `lessonId` has become defined or undefined. */
  readonly onDidOpenOrClose: Listen<void>;
  /** Fires with the id of the lesson that a reload has brought back. */
  readonly onDidRestore: Listen<string>;
  /** True after a reload, until the lesson in sight has chosen its lab. */
  readonly isBeingRestored: boolean;
  /** Opens a lesson, and offers to rebuild its lab up to a step. */
  startAt(lessonId: string, stepId: string): Promise<'unknown-step' | undefined>;
  /** Opens a lesson with the graph beside it, and arranges the window for them. */
  open(lessonId: string): Promise<void>;
  /** Opens a lesson for its author: in the second column, beside its file. The window keeps its layout. */
  preview(lessonId: string): Promise<void>;
  restore(panel: vscode.WebviewPanel): Promise<void>;
  /** Resolves when the user's layout is back. The lesson ends at once. */
  close(): Promise<void>;
  /** The terminal of the lesson in sight, unless it is cleaned up or the lab is stopped. */
  terminalPlace(): Promise<TerminalPlace | undefined>;
  /** In Restricted Mode, offers a trusted window and cancels the caller. Call it before you prepare a lesson. */
  requireTrustedWindow(lessonId?: string): void;
  /** Shows a document as text. It covers neither a lesson in sight nor its terminal. */
  showText(document: vscode.TextDocument): Promise<void>;
  /** Call this when the lessons have changed, or their language. */
  retell(): Promise<void>;
  reset(lessonId: string): Promise<void>;
  /** Opens and saves the first hint of an exercise or a broken cluster, which need not be shown. That lifts its cover. */
  takeFirstHint(lessonId: string): Promise<void>;
}

/** Creates the panel's manager. No panel is open yet. Opening one starts the cluster. */
export function createLessonPanel(parts: Omit<LessonTools, 'layout'>, clock: Clock): LessonPanel {
  const layout = new WindowLayout({ ...parts, clock });
  const tools = { ...parts, layout };
  /** Two quick clicks must not open two panels. */
  const mutex = createMutex();
  const { context, cluster, library, terminal, graph } = tools;
  const runs = new LessonRuns(createRunTools(tools, clock));
  const deleteUnusedLabsOnce = lazyLoad(() =>
    deleteUnusedLabs(tools).catch((error: unknown) => tools.log.warn(messageOf(error))),
  );
  let host: LessonHost | undefined;
  const openings = new Emitter<void>();
  const restorations = new Emitter<string>();

  const adopt = (panel: vscode.WebviewPanel, lesson: Lesson) => {
    graph.guide('lesson', true);
    reach('hasLesson');
    void deleteUnusedLabsOnce();
    host = new LessonHost(tools, runs, panel, lesson);
    openings.fire();
    panel.onDidDispose(() => {
      if (host?.panel !== panel) return; // a new panel has replaced a restored one
      host = undefined;
      graph.point(pointNowhere);
      graph.setLessonStart(0);
      graph.guide('lesson', false);
      tools.disclosureSource.setStep(undefined);
      tools.shownTask.set(undefined);
      runs.close();
      openings.fire();
      terminal.leaveClosedLesson(() => host === undefined, layout.untilGivenBack());
    });
  };
  const find = async (lessonId: string | undefined) => (lessonId === undefined ? undefined : library.find(lessonId));
  const close = () => host?.panel.dispose();
  const create = (lesson: Lesson, column: vscode.ViewColumn) =>
    adopt(createPanel(tools, 'lesson', lesson.title, column), lesson);
  /** Shows a lesson in the open panel. Without one, it calls `createFor`. */
  const show = async (lessonId: string, createFor: (lesson: Lesson) => Promise<void>) => {
    const lesson = await find(lessonId);
    if (lesson === undefined)
      return void showError(
        (await sayMistake(library, lessonId)) ?? t('There is no lesson {0}.', lessonId),
        t('Close'),
      );
    if (!canTake(lesson)) return readInstead(lesson);
    requireTrustedWindow(context, lessonId);
    void context.workspaceState.update(openLessonKey, lessonReferenceOf(lessonId));
    terminal.leaveOtherLessons(lessonId);
    if (host === undefined) return createFor(lesson);
    const { panel, lesson: before } = host;
    panel.reveal();
    if (lesson.id !== before.id) {
      host.change(lesson);
      await layout.closePanel();
    }
    await layout.makeRoomAboveTerminal();
    if (host?.panel === panel) graph.showBeside(panel.viewColumn); // the lesson's texts speak of it
    await layout.resumeReading();
    if (lesson.id !== before.id) await closeLessonFiles(tools, before);
  };
  const createArranged = async (lesson: Lesson) => {
    const load = async () => {
      create(lesson, vscode.ViewColumn.One);
      if (host !== undefined) await untilLoaded(host.panel);
    };
    if (await layout.arrange(load)) return;
    create(lesson, vscode.ViewColumn.One);
    graph.showBeside(vscode.ViewColumn.One);
  };
  return {
    takeFirstHint: (lessonId) => mutex(() => takeFirstHint(library, host, lessonId)),
    get lessonId() {
      return host?.lesson.id;
    },
    onDidOpenOrClose: openings.event,
    onDidRestore: restorations.event,
    get isBeingRestored() {
      const isLesson = (input: unknown) =>
        input instanceof vscode.TabInputWebview && input.viewType.endsWith('drydock.lesson');
      return host === undefined && vscode.window.tabGroups.all.some(({ activeTab }) => isLesson(activeTab?.input));
    },
    async startAt(lessonId, stepId) {
      await mutex(() => show(lessonId, createArranged));
      if (host?.lesson.id !== lessonId) return undefined;
      if (!host.lesson.steps.some(({ id }) => id === stepId)) return 'unknown-step';
      await host.run.startAt(stepId);
      return undefined;
    },
    open: (lessonId) => mutex(() => show(lessonId, createArranged)),
    preview: (lessonId) => mutex(() => show(lessonId, async (lesson) => create(lesson, vscode.ViewColumn.Two))),
    async restore(panel) {
      const lessonId = await library.resolve(context.workspaceState.get<string>(openLessonKey) ?? '');
      // Another window may have cleaned the exercise up.
      const isGone = isExercise(lessonId) && !(await library.exercises.stored()).includes(lessonId);
      const lesson = isGone ? undefined : await find(lessonId);
      // An exam may have ended while the window was closed, or since: its end closes only a panel that is restored.
      const isOver = isExercise(lessonId) && !isCurrentExercise(tools.practiceStore.get(), lessonId, clock.nowMs());
      if (lesson === undefined || isOver || host !== undefined) return void panel.dispose();
      if (vscode.workspace.isTrusted) {
        adopt(restorePanel(tools, panel), lesson);
        return restorations.fire(lessonId);
      }
      panel.dispose();
      void offerTrustedWindow(context, { lessonId });
    },
    terminalPlace: async () =>
      host?.panel.visible && !library.progressOf(host.lesson.id).isCleanedUp && cluster.state !== 'stopped'
        ? terminalPlaceOf(tools, host.lesson)
        : undefined,
    requireTrustedWindow: (lessonId) => requireTrustedWindow(context, lessonId),
    async showText(document) {
      if (!host?.panel.visible) return showDocument(document);
      const viewColumn = columnBeside(host.panel.viewColumn);
      await layout.makeRoomAboveTerminal();
      await layout.showFile(() => vscode.window.showTextDocument(document, { viewColumn }));
    },
    async close() {
      close();
      await layout.giveBackNow();
    },
    retell: () =>
      mutex(async () => {
        const lesson = await find(host?.lesson.id);
        if (lesson !== undefined && lesson.id === host?.lesson.id && lesson !== host.lesson) host.change(lesson);
      }),
    async reset(lessonId) {
      const lesson = await find(lessonId);
      if (lesson !== undefined && !canTake(lesson)) return readInstead(lesson);
      if (lesson === undefined || !(await mayStartOver(lesson, labIdOf(lesson, library.progressOf)))) return;
      if (ownLabIdOf(lesson) === undefined) await cluster.own.start();
      return host?.lesson.id === lessonId ? host.reset() : forgetLesson(tools, lesson);
    },
    dispose() {
      layout.dispose(); // first, because a reload must not end the lesson's layout
      close();
    },
  };
}

/** Only an exercise or a broken cluster has a cover, so there is one step. A second click opens no second hint. */
async function takeFirstHint(library: LessonTools['library'], host: LessonHost | undefined, lessonId: string) {
  const [step] = (await library.find(lessonId))?.steps ?? [];
  const progress = library.progressOf(lessonId);
  if (step === undefined || (progress.hints[step.id] ?? 0) > 0) return;
  const session = host?.lesson.id === lessonId ? host.run.live?.session : undefined;
  if (session === undefined) library.saveProgress(lessonId, withNextHint(progress, step));
  else session.revealHint();
}

/** Why a teacher's lesson could not be read. Undefined if there is no such lesson. */
async function sayMistake(library: LessonTools['library'], lessonId: string): Promise<string | undefined> {
  const name = lessonNameOf(lessonId);
  const mistake = (await library.course()).coming.get(`${name}/`)?.needs;
  return mistake && t('The lesson {0} has a mistake: {1}', name, mistake);
}

/** Says why a lesson cannot be taken here, and opens its page for reading. */
async function readInstead(lesson: Lesson): Promise<void> {
  void showInformation(sayMissingNeeds(lesson, t) ?? '');
  await vscode.commands.executeCommand('drydock.readLesson', lessonReferenceOf(lesson.id));
}
