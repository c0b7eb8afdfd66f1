import { readFile } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore, messageOf, toDisposable } from '../../../../base/index.ts';
import { decodeTextFile } from '../../../../formats/index.ts';
import {
  type Course,
  isFinished,
  isLookingBack,
  type Lesson,
  type LessonProgress,
  lessonReferenceOf,
  type LessonSession,
  type LessonState,
  type LessonSummary,
  mayOpen,
  needsEarlierLab,
  startLessonSession,
  stateWithoutCluster,
  type Term,
} from '../../../lessons/index.ts';
import { type LessonHostMessage, type LessonPanelMessage, parseLessonPanelMessage } from '../../../protocol/index.ts';
import { mayRestoreNodesOf } from '../../cluster/break/restore-nodes.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { isLessonLab, labIdOf, ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { labNameOf } from '../../cluster/lab/lab-name.ts';
import { asExercise } from '../library/exercise-view.ts';
import { readSettings } from '../../settings.ts';
import { trustQuestionNotice } from '../../views/terminal/trust-question.ts';
import type { CommandEvent } from '../../views/terminal/terminal-tab.ts';
import { currentLanguage } from '../../ui/l10n.ts';
import { type Asked, connectPage, type Page, untilLoaded } from '../../ui/panel.ts';
import { sayReadError } from '../../ui/user-text.ts';
import { LabWarnings } from './lab-warnings.ts';
import { OpenLessonLab } from './open-lesson-lab.ts';
import { withOwnPages } from '../workplace/lesson-ports.ts';
import { pointNowhere } from '../scene/lesson-pointer.ts';
import { createLessonReach } from '../scene/lesson-reach.ts';
import { SceneError } from '../scene/scene-error.ts';
import { toLessonView } from './lesson-view.ts';
import { closeLessonFiles, terminalPlaceOf } from '../workplace/lesson-workplace.ts';
import { keptDownBy, hiddenCauseOf, scopeOf } from '../../editing/documents/hidden-cause.ts';
import { makeRoom, mayDeleteLab, mayStartOver, offerStartOver } from '../workplace/start-over.ts';
import { hideErrorToasts, showWarning } from '../../ui/notifications.ts';
import { pointGraph, readLessonStartMs } from '../workplace/lesson-graph.ts';
import { answerWindowRequest } from './lesson-requests.ts';
import { runInTerminal } from '../workplace/lesson-terminal.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { StepWindow } from './step-window.ts';
import { UnappliedFiles } from './unapplied-files.ts';

/** What the learner has done and written, as a text to compare. */
const workOf = ({ doneSteps, choices, texts, note, sceneId }: LessonProgress) =>
  JSON.stringify([doneSteps, choices, texts, note, sceneId]);

const sessionMessages: readonly LessonPanelMessage['type'][] = [
  'choose',
  'write',
  'compare',
  'revealHint',
  'next',
  'skip',
  'openStep',
];

/** Talks to the page of one lesson panel, and runs the session of its lesson. */
export class LessonHost {
  readonly panel: vscode.WebviewPanel;
  private readonly tools: LessonTools;
  private readonly page: Page<LessonHostMessage>;
  lesson: Lesson;
  private lessons: readonly Lesson[] = [];
  private course: Course | undefined;
  private glossary: readonly Term[] = [];
  private readonly missingPackages = new Map<string, readonly string[]>();
  /** A lesson has an entry as soon as its summary is being read. */
  private readonly summaries = new WeakMap<Lesson, LessonSummary | undefined>();
  private lab: OpenLessonLab;
  private warnings: LabWarnings | undefined;
  private scene: ReturnType<LessonTools['library']['sceneOf']> | undefined;
  /** The session and what watches with it. */
  private running = new DisposableStore();
  private session: LessonSession | undefined;
  private unappliedFiles: UnappliedFiles | undefined;
  /** What the panel shows, as JSON. Most changes of the cluster do not change it. */
  private shown = '';
  private shownStepId: string | undefined;
  private readonly window: StepWindow;

  /** The object in the text at which the learner's pointer or focus is. */
  private pointed: string | undefined;

  constructor(tools: LessonTools, panel: vscode.WebviewPanel, lesson: Lesson) {
    const { cluster, trust, graph } = tools;
    this.tools = tools;
    this.panel = panel;
    this.lesson = lesson;
    this.window = new StepWindow(tools, panel, {
      state: () => this.state(),
      show: () => this.show(),
      bringTerminal: () => this.bringTerminal(),
      fail: (error) => this.fail(error),
    });
    this.lab = this.createLab();
    this.page = connectPage(tools, 'lesson', panel, parseLessonPanelMessage, (message) =>
      this.answer(message).catch((error: unknown) => this.fail(error)),
    );
    for (const listener of [
      cluster.onDidChange(({ state, message }) => {
        this.page.post({ type: 'cluster', state, trust: trust.notice, message });
        this.startSession();
      }),
      trust.onDidChange(() => this.page.post({ type: 'cluster', state: cluster.state, trust: trust.notice })),
      vscode.workspace.onDidGrantWorkspaceTrust(() => (this.scene?.project ? this.startSession() : this.show())),
      // Another window may have finished a replay that has stopped here.
      vscode.window.onDidChangeWindowState(({ focused }) => focused && !this.session && this.startSession()),
      vscode.window.onDidOpenTerminal(() => this.show()),
      vscode.window.onDidCloseTerminal(() => this.show()),
      tools.practiceStore.onDidChange(() => this.show()),
      tools.terminal.onCommand((event) => this.noteCommand(event)),
      toDisposable(() => {
        graph.point(pointNowhere);
        graph.setLessonStart(0);
        this.tools.reasons.hide(undefined, []);
        this.lab.dispose();
        void this.endSession();
      }),
    ])
      this.page.disposables.add(listener);
    this.page.load();
    void this.readCourse();
    // On two cores, a starting lab delays the page. A step without checks can be read before the lab runs.
    this.lab.enter(this.state().step.checks.length === 0 ? untilLoaded(panel) : undefined);
  }

  change(lesson: Lesson): void {
    if (lesson.id !== this.lesson.id) {
      // Until the next lab runs, the old shell would show a prompt that takes no keys.
      const labId = labIdOf(lesson, this.tools.library.progressOf);
      if (isLessonLab(labId) && labId !== this.lab.id) this.tools.terminal.endPrograms(this.lesson.id);
      this.lab.dispose();
      this.lab = this.createLab();
    }
    this.lesson = lesson;
    this.panel.title = lesson.title;
    hideErrorToasts();
    this.initPage();
    void this.readCourse();
    this.lab.enter();
  }

  /** Offers to rebuild the lab up to a step, unless the lab is at that step already. */
  async startAt(stepId: string): Promise<void> {
    await this.lab.started;
    const { lesson, progress } = this.state();
    const isNext = mayOpen(lesson, stepId, progress) && !progress.doneSteps.includes(stepId);
    const isPast = lesson.steps.some((step) => step.id === stepId && needsEarlierLab(lesson, progress, step));
    if (isNext && !(isPast && this.tools.library.canReplay(lesson)) && this.session !== undefined)
      this.session.open(stepId);
    else await this.requestReplay(stepId, false);
  }

  private createLab(): OpenLessonLab {
    return new OpenLessonLab(this.tools, {
      lesson: () => this.lesson,
      endSession: () => {
        if (!this.window.isReading) this.tools.graph.uncover(this.panel.viewColumn);
        return this.endSession();
      },
      startSession: () => this.startSession(),
      show: () => this.show(),
    });
  }

  async reset(): Promise<void> {
    try {
      const { lesson, session } = this; // the learner may open another lesson meanwhile
      if (ownLabIdOf(lesson) !== undefined) return await this.lab.startOver();
      await session?.reset();
      if (session?.state.progress.doneSteps.length !== 0) return; // it has failed, and the page says why
      this.tools.library.saveProgress(lesson.id, session.state.progress);
      await this.tools.library.folderOf(lesson, true);
      await terminalPlaceOf(this.tools, this.lesson); // a terminal that is open needs its kubeconfig again
      await this.bringTerminal();
    } catch (error) {
      this.fail(error);
    }
  }

  /**
   * Moves an open lab terminal here, because the learner may type into it without asking for it. Opens one below the
   * graph, unless VS Code would ask for trust first.
   */
  private async bringTerminal(): Promise<void> {
    const { lesson, tools } = this;
    const prepares = tools.layout.isArranged && (tools.terminal.canFollow || vscode.workspace.isTrusted);
    if (!tools.terminal.canFollow && !prepares) return;
    // In a lesson's lab, a prompt in the user's folder would look like their own lab.
    if (this.state().progress.isCleanedUp && !isLessonLab(this.lab.id))
      return tools.terminal.leaveOtherLessons(undefined);
    const place = await terminalPlaceOf(tools, lesson);
    if (lesson !== this.lesson || this.page.disposables.isDisposed) return;
    tools.terminal.follow(place);
    if (prepares) await this.window.prepareTerminal(place);
  }

  private noteCommand(event: CommandEvent): void {
    if (event.type === 'started') return this.session?.commandStarted(event.command);
    void this.session?.commandEnded(event.command, event.exitCode);
    if (event.exitCode === 0) this.window.showResultOf(event.command);
  }

  private fail(error: unknown): void {
    if (!(error instanceof vscode.CancellationError)) this.page.post({ type: 'failed', message: messageOf(error) });
  }

  private async resetAfterAsking(): Promise<void> {
    if (await mayStartOver(this.lesson, this.lab.id)) await this.reset();
  }

  private async readCourse(): Promise<void> {
    this.missingPackages.set(this.lesson.id, await this.tools.library.missingPackagesOf(this.lesson));
    this.lessons = await this.tools.library.lessons();
    this.course = await this.tools.library.ownCourse();
    this.glossary = await this.tools.library.glossary();
    this.show();
  }

  /** Reads the summary when the last step opens, so that it is there when the step is done. */
  private async loadSummary(): Promise<void> {
    const { lesson, summaries } = this;
    if (summaries.has(lesson) || this.state().step.id !== lesson.steps.at(-1)?.id) return;
    summaries.set(lesson, undefined);
    summaries.set(lesson, await this.tools.library.summaryOf(lesson));
    this.show();
  }

  /** Resolves when the lesson's second cluster has stopped too. */
  private async endSession(): Promise<void> {
    const { scene } = this;
    this.running.dispose();
    this.running = new DisposableStore();
    this.session = undefined;
    this.scene = undefined;
    this.warnings = undefined;
    this.unappliedFiles = undefined;
    await scene?.dispose();
  }

  private startSession(): void {
    void this.endSession();
    const { lesson } = this;
    const { cluster, library } = this.tools;
    const isInOwnLab = isLessonLab(this.lab.id);
    if (this.lab.allowsSession() && cluster.session !== undefined) {
      let saved: LessonProgress = { ...library.progressOf(lesson.id), isInOwnLab };
      const isBehind = () => workOf(library.progressOf(lesson.id)) !== workOf(saved);
      // The lesson may be open in another window, too. The window that the learner works in decides.
      this.running.add(
        vscode.window.onDidChangeWindowState(({ focused }) => focused && isBehind() && this.lab.enter()),
      );
      const scene = library.sceneOf(lesson, cluster.session, this.lab.id !== undefined);
      const reach = createLessonReach(cluster.session, library.folderPathOf(lesson));
      this.scene = scene;
      this.warnings = this.running.add(new LabWarnings(this.tools, () => this.show()));
      this.session = this.running.add(
        startLessonSession({
          lesson,
          progress: saved,
          client: cluster.session.client,
          scene,
          reach: isInOwnLab ? withOwnPages(this.tools, lesson, reach) : reach,
          clock: cluster.session.clock,
        }),
      );
      this.unappliedFiles = this.running.add(this.watchFiles(cluster.session));
      let wasSet = false;
      this.session.onChange(({ progress, scene: phase }) => {
        if (phase === 'set' && !wasSet) void this.tellGraphOfStart();
        wasSet = phase === 'set';
        if (progress === saved || (!vscode.window.state.focused && isBehind())) return this.show();
        if (progress.isCleanedUp && !saved.isCleanedUp) this.leaveNamespace();
        library.saveProgress(lesson.id, progress);
        if (saved.isCleanedUp && !progress.isCleanedUp)
          this.bringTerminal().catch((error: unknown) => this.fail(error));
        saved = progress;
        this.show(); // after that, because an exam's view reads what is saved
      });
      this.bringTerminal().catch((error: unknown) => this.fail(error));
    }
    this.show();
  }

  private watchFiles(session: LabSession): UnappliedFiles {
    const { lesson } = this;
    const { library } = this.tools;
    let source: ReturnType<typeof library.openSource> | undefined;
    return new UnappliedFiles({
      session,
      state: () => this.state(),
      readSaved: async (file) => decodeTextFile(await readFile(path.join(library.folderPathOf(lesson), file)), file),
      readOriginal: async (file) => (await (source ??= library.openSource(lesson))).read(file),
      onChange: () => this.show(),
    });
  }

  private async tellGraphOfStart(): Promise<void> {
    const { running, tools } = this;
    const startMs = await readLessonStartMs(tools, this.lesson);
    if (!running.isDisposed) tools.graph.setLessonStart(startMs);
  }

  /** After the clean-up, the lesson's terminal and files refer to a namespace that is gone. */
  private leaveNamespace(): void {
    this.tools.terminal.leaveOtherLessons(undefined);
    closeLessonFiles(this.tools, this.lesson).catch((error: unknown) => this.fail(error));
  }

  /** Cleans up the lesson that still uses the whole cluster, if there is one, and sets the scene again. */
  private async setSceneAgain(): Promise<void> {
    const { scene } = this.state();
    if (scene === 'lost') return this.tools.library.canReplay(this.lesson) ? this.retry() : this.resetAfterAsking();
    if (scene === 'setting' || scene === 'set') return this.session?.resume();
    if (scene === 'restarted') return this.resumeStep();
    if (scene instanceof SceneError && scene.reason === 'not trusted')
      return void vscode.commands.executeCommand('drydock.trustFolder');
    const other = this.lessons.find(
      ({ id }) => scene instanceof SceneError && scene.reason === 'taken' && scene.subject === id,
    );
    if (other !== undefined && !(await this.mayCleanUp(other))) return;
    if (other !== undefined) await makeRoom(this.tools, other);
    this.startSession();
  }

  private async mayCleanUp(lesson: Lesson): Promise<boolean> {
    const { session } = this.tools.cluster;
    return session === undefined || mayRestoreNodesOf(session, lesson);
  }

  private async cleanUp(): Promise<void> {
    const { lesson, lab } = this;
    const isAgreed = await (lab.id === undefined ? this.mayCleanUp(lesson) : mayDeleteLab(lab.id));
    if (!isAgreed || lab !== this.lab) return;
    await (ownLabIdOf(lesson) === undefined ? this.session : lab)?.cleanUp();
  }

  private async retry(): Promise<void> {
    if (this.tools.library.canReplay(this.lesson)) return this.requestReplay(this.state().step.id, false);
    if (await offerStartOver(this.lesson)) await this.resetAfterAsking();
  }

  private requestReplay(stepId: string, isShown: boolean): Promise<void> {
    return this.lab.requestReplay({ stepId, isShown }, this.state().step.id);
  }

  private async resumeStep(): Promise<void> {
    const { session } = this;
    for (const command of this.state().step.afterRestart) await runInTerminal(this.tools, this.lesson, command);
    session?.resume();
  }

  private state(): LessonState {
    if (this.session !== undefined) return this.session.state;
    const state = stateWithoutCluster(this.lesson, this.tools.library.progressOf(this.lesson.id));
    const isComing = this.lab.id !== undefined && this.tools.cluster.state !== 'stopped';
    return isComing && !state.progress.doneSteps.includes(state.step.id) ? { ...state, scene: 'setting' } : state;
  }

  /** What the panel shows now. */
  private show(): void {
    if (!this.page.isReady || !this.window.arrange()) return;
    this.loadSummary().catch((error: unknown) => showWarning(sayReadError(error)));
    const { lessons, course, glossary } = this;
    const allButtons = readSettings().lessonButtons === 'all';
    this.warnings?.follow(this.state());
    const asLesson = toLessonView(this.state(), {
      lessons,
      course,
      glossary,
      allButtons,
      // A teacher's options may depend on their order, as "all of the above" does.
      seed: this.tools.library.isBuiltIn(this.lesson) ? vscode.env.machineId : undefined,
      progressOf: (id) => this.tools.library.progressOf(id),
      summary: this.summaries.get(this.lesson),
      terminalNotice: trustQuestionNotice(),
      unappliedFiles: this.unappliedFiles?.names,
      driftedFiles: this.unappliedFiles?.drifted,
      labName: isLessonLab(this.lab.id) ? labNameOf(this.lab.id) : undefined,
      canReplay: this.tools.library.canReplay(this.lesson),
      replay: this.lab.replay.viewAt(this.state().step.id),
      labWarning: this.warnings?.view,
      missingPackages: this.missingPackages.get(this.lesson.id),
    });
    const view = asExercise(asLesson, this.tools.library, lessons, this.tools.practiceStore.get().exam);
    const shown = JSON.stringify([view, this.pointed, this.state().progress.found]);
    if (shown === this.shown) return;
    this.shown = shown;
    this.page.post({ type: 'lesson', lesson: view });
    pointGraph(this.tools, this.state(), view.step, this.pointed);
    const { step, progress, scene } = this.state();
    // A file that an earlier step had rejected would look like this step's problem.
    if (step.id !== this.shownStepId && isLessonLab(this.lab.id)) this.tools.reasons.dismissRefused();
    this.shownStepId = step.id;
    // The open step's answer stays out of all views and the editor.
    const scope = isLookingBack(this.lesson, progress) ? undefined : scopeOf(this.lesson);
    if (scene === 'setting' || view.obstacle?.button === undefined)
      this.tools.reasons.hide(hiddenCauseOf(this.lesson, view.step, step), keptDownBy(step), scope);
    else this.tools.reasons.hide(undefined, []);
  }

  private initPage(): void {
    const { cluster, trust, graph } = this.tools;
    this.shown = '';
    if (this.lesson.repository) graph.showBeside(this.panel.viewColumn); // such a lesson needs the graph's buttons
    this.page.post({ type: 'init', ...currentLanguage(), cluster: cluster.state, trust: trust.notice });
  }

  private async answer(message: Asked<LessonPanelMessage>): Promise<void> {
    const { library, graph } = this.tools;
    const { lesson, panel } = this;
    // The first step is shown while the lab starts.
    if (this.session === undefined && sessionMessages.includes(message.type)) await this.lab.started;
    if (lesson.id !== this.lesson.id) return;
    switch (message.type) {
      case 'ready':
        this.initPage();
        return this.show();
      case 'setScene':
        return this.setSceneAgain();
      case 'note':
        if (this.session !== undefined) return this.session.writeNote(message.text);
        return library.saveProgress(lesson.id, { ...library.progressOf(lesson.id), note: message.text });
      case 'choose':
        return this.session?.choose(message.question, message.option);
      case 'write':
        return this.session?.write(message.part, message.text);
      case 'compare':
        return this.session?.compare();
      case 'runTrial':
        return this.runTrial();
      case 'stopTrial':
        return this.scene?.project?.stopTrial();
      case 'revealHint':
        return this.session?.revealHint();
      case 'next':
      case 'skip':
        hideErrorToasts();
        this.lab.replay.dismiss();
        this.session?.[message.type]();
        return this.window.putFilesBehind();
      case 'openStep':
        return this.session?.open(message.stepId);
      case 'retry':
        return this.retry();
      case 'startAt':
      case 'showStep':
        return this.requestReplay(message.stepId, message.type === 'showStep');
      case 'cancelReplay':
        return this.lab.replay.cancel();
      case 'stopOtherLab':
        return this.warnings?.stopOtherLab();
      case 'cleanUp':
        return this.cleanUp();
      case 'reset':
        return this.resetAfterAsking();
      case 'openLesson':
        if (lesson.usesWholeCluster && this.lab.id === undefined && isFinished(lesson, this.state().progress))
          await this.cleanUp();
        graph.uncover(panel.viewColumn);
        return void vscode.commands.executeCommand('drydock.openLesson', lessonReferenceOf(message.lessonId));
      case 'point':
        this.pointed = message.object;
        return this.show();
      default: {
        if (message.type === 'createSummaryFile') this.window.leaveRecap();
        const shown = { state: this.state(), summary: this.summaries.get(lesson), panel };
        return answerWindowRequest(this.tools, shown, message);
      }
    }
  }

  private runTrial(): void {
    const check = this.state().step.checks.find((one) => one.kind === 'trial');
    if (check === undefined) return;
    this.tools.graph.showBeside(this.panel.viewColumn);
    void this.scene?.project?.runTrial(check.trial);
  }
}
