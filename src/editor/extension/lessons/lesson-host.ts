import * as vscode from 'vscode';
import { DisposableStore, messageOf, toDisposable } from '../../../base/index.ts';
import {
  type Course,
  isBrokenCluster,
  isFinished,
  isInputFor,
  isLookingBack,
  type Lesson,
  type LessonCommand,
  type LessonProgress,
  type LessonScene,
  type LessonSession,
  type LessonState,
  type LessonSummary,
  mayOpen,
  startLessonSession,
  stateWithoutCluster,
  type Term,
} from '../../lessons/index.ts';
import { ProtocolError } from '../../../formats/messages/index.ts';
import {
  type LessonHostMessage,
  type LessonPanelMessage,
  type LessonStepView,
  parseLessonPanelMessage,
} from '../../protocol/index.ts';
import { realClock } from '../../../platform/real/index.ts';
import type { GraphPanel } from '../graph/graph-panel.ts';
import type { MissingTrust } from '../lab/folder-trust.ts';
import type { Dashboards } from '../monitoring/dashboard-panel.ts';
import { asExercise } from '../practice/exercise-view.ts';
import type { PracticeStore } from '../practice/practice-store.ts';
import { revealProjectFolder } from '../project/project-folder.ts';
import { readSettings } from '../settings.ts';
import { trustQuestionNotice } from '../terminal/trust-question.ts';
import type { CommandEvent } from '../terminal/terminal-tab.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { columnBeside } from '../ui/editor-column.ts';
import { currentLanguage, t } from '../ui/l10n.ts';
import { type Asked, connectPage, type Page, type PanelTools } from '../ui/panel.ts';
import { tell } from '../ui/short-notices.ts';
import { sayReadError } from '../ui/user-text.ts';
import type { Reasons } from '../why/reasons.ts';
import { checkedObjects, pointAt, pointNowhere, refOfFound, stageOf } from './lesson-pointer.ts';
import { lessonNamespaces, namesInDefault } from './lesson-namespaces.ts';
import { createLessonReach } from './lesson-reach.ts';
import { SceneError } from './lesson-scene.ts';
import { toLessonView } from './lesson-view.ts';
import {
  createSummaryFile,
  isDoneWithFile,
  openLessonFile,
  openScratchFile,
  saveLessonFiles,
  showsOneOf,
  terminalPlaceOf,
  type Workplace,
} from './lesson-workplace.ts';
import { mainPaneOf } from './main-pane.ts';
import { keptDownBy, type LessonScope, type Riddle, riddleOf, scopeOf } from './riddle.ts';
import { makeRoom, mayStartOver } from './start-over.ts';
import type { WindowLayout } from './window-layout.ts';
import { showInformation, showWarning } from '../ui/notifications.ts';

/** The parts of the extension that a lesson uses. */
export interface LessonTools extends PanelTools, Workplace {
  readonly trust: MissingTrust;
  readonly terminal: Terminals;
  readonly graph: GraphPanel;
  readonly dashboards: Dashboards;
  readonly reasons: Reasons;
  readonly practiceStore: PracticeStore;
  readonly layout: WindowLayout;
}

/** What the learner has done and written, as a text to compare. */
const workOf = ({ doneSteps, choices, texts, note }: LessonProgress) =>
  JSON.stringify([doneSteps, choices, texts, note]);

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
  /** The session and its scene. */
  private running = new DisposableStore();
  private session: LessonSession | undefined;
  private project: LessonScene['project'];
  /** What the panel shows, as JSON. Most changes of the cluster do not change it. */
  private shown = '';

  /** The object in the text at which the learner's pointer or focus is. */
  private pointed: string | undefined;

  constructor(tools: LessonTools, panel: vscode.WebviewPanel, lesson: Lesson) {
    const { cluster, trust, graph } = tools;
    this.tools = tools;
    this.panel = panel;
    this.lesson = lesson;
    this.page = connectPage(tools, 'lesson', panel, parseLessonPanelMessage, (message) =>
      this.answer(message).catch((error: unknown) => this.fail(error)),
    );
    for (const listener of [
      cluster.onDidChange(({ state, message }) => {
        this.page.post({ type: 'cluster', state, trust: trust.notice, message });
        this.startSession();
      }),
      trust.onDidChange(() => this.page.post({ type: 'cluster', state: cluster.state, trust: trust.notice })),
      vscode.workspace.onDidGrantWorkspaceTrust(() => (this.project ? this.startSession() : this.show())),
      vscode.window.onDidOpenTerminal(() => this.show()),
      vscode.window.onDidCloseTerminal(() => this.show()),
      tools.practiceStore.onDidChange(() => this.show()),
      tools.terminal.onCommand((event) => this.noteCommand(event)),
      toDisposable(() => {
        graph.point(pointNowhere);
        this.hide(undefined, []);
        this.running.dispose();
      }),
    ])
      this.page.disposables.add(listener);
    this.page.load();
    void this.readCourse();
    this.startSession();
    // A lesson needs a running cluster. If it does not start, the listener above tells the page why.
    if (cluster.session === undefined) void cluster.start().catch(() => undefined);
  }

  change(lesson: Lesson): void {
    this.lesson = lesson;
    this.panel.title = lesson.title;
    this.begin();
    void this.readCourse();
    this.startSession();
  }

  /** Shows a step. If an earlier one is unfinished, shows that one and says why. */
  goToStep(stepId: string): void {
    const { lesson, progress } = this.state();
    const wanted = lesson.steps.find(({ id }) => id === stepId);
    if (wanted === undefined) return;
    const firstOpen = lesson.steps.find(({ id }) => !progress.doneSteps.includes(id)) ?? wanted;
    const shown = mayOpen(lesson, stepId, progress) ? wanted : firstOpen;
    if (this.session === undefined) this.tools.library.keepProgress(lesson.id, { ...progress, shownStep: shown.id });
    else this.session.open(shown.id);
    this.show();
    if (shown === wanted) return;
    void showInformation(
      t(
        'Step {0} builds on earlier steps. Start with step {1}.',
        lesson.steps.indexOf(wanted) + 1,
        lesson.steps.indexOf(shown) + 1,
      ),
    );
  }

  async reset(): Promise<void> {
    try {
      const { lesson, session } = this; // the learner may open another lesson meanwhile
      await session?.reset();
      if (session?.state.progress.doneSteps.length !== 0) return; // it has failed, and the page says why
      this.tools.library.keepProgress(lesson.id, session.state.progress);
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
    if (this.state().progress.isCleanedUp) return tools.terminal.leaveOtherLessons(undefined);
    const place = await terminalPlaceOf(tools, lesson);
    if (lesson !== this.lesson || this.page.disposables.isDisposed) return;
    tools.terminal.follow(place);
    if (prepares) await tools.terminal.prepare(place);
  }

  private noteCommand(event: CommandEvent): void {
    if (event.type === 'started') return this.session?.commandStarted(event.command);
    void this.session?.commandEnded(event.command, event.exitCode);
    if (event.exitCode === 0 && this.panel.visible && isDoneWithFile(event.command)) this.uncover();
  }

  private fail(error: unknown): void {
    this.page.post({ type: 'failed', message: messageOf(error) });
  }

  private async resetAfterAsking(): Promise<void> {
    if (await mayStartOver(this.lesson)) await this.reset();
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

  private startSession(): void {
    this.running.dispose();
    this.running = new DisposableStore();
    this.session = undefined;
    this.project = undefined;
    const { lesson } = this;
    const { cluster, library, terminal } = this.tools;
    if (cluster.session !== undefined && !this.page.disposables.isDisposed) {
      let kept = library.progressOf(lesson.id);
      const isBehind = () => workOf(library.progressOf(lesson.id)) !== workOf(kept);
      // The lesson may be open in another window, too. The window that the learner works in decides.
      this.running.add(
        vscode.window.onDidChangeWindowState(({ focused }) => focused && isBehind() && this.startSession()),
      );
      const scene = this.running.add(library.sceneOf(lesson, cluster.session));
      this.project = scene.project;
      this.session = this.running.add(
        startLessonSession({
          lesson,
          progress: kept,
          client: cluster.session.client,
          scene,
          reach: createLessonReach(cluster.session, library.folderPathOf(lesson)),
          schedule: realClock.schedule,
        }),
      );
      this.session.onChange(({ progress }) => {
        if (progress === kept || (!vscode.window.state.focused && isBehind())) return this.show();
        // Its terminal still points to the namespace that is now gone.
        if (progress.isCleanedUp && !kept.isCleanedUp) terminal.leaveOtherLessons(undefined);
        library.keepProgress(lesson.id, progress);
        if (kept.isCleanedUp && !progress.isCleanedUp) this.bringTerminal().catch((error: unknown) => this.fail(error));
        kept = progress;
        this.show(); // after that, because an exam's view reads what is kept
      });
      this.bringTerminal().catch((error: unknown) => this.fail(error));
    }
    this.show();
  }

  /** Cleans up the lesson that still uses the whole cluster, if there is one, and sets the scene again. */
  private async setSceneAgain(): Promise<void> {
    const { scene } = this.state();
    if (scene === 'lost') return this.resetAfterAsking();
    if (scene === 'restarted') return this.resumeStep();
    if (scene instanceof SceneError && scene.reason === 'not trusted')
      return void vscode.commands.executeCommand('drydock.trustFolder');
    const other = this.lessons.find(
      ({ id }) => scene instanceof SceneError && scene.reason === 'taken' && scene.subject === id,
    );
    if (other !== undefined) await makeRoom(this.tools, other);
    this.startSession();
  }

  private async resumeStep(): Promise<void> {
    const { session } = this;
    for (const command of this.state().step.afterRestart) await this.runInTerminal(command);
    session?.resume();
  }

  private state(): LessonState {
    if (this.session !== undefined) return this.session.state;
    return stateWithoutCluster(this.lesson, this.tools.library.progressOf(this.lesson.id));
  }

  /** What the panel shows now. */
  private show(): void {
    if (!this.page.isReady) return;
    this.loadSummary().catch((error: unknown) => showWarning(sayReadError(error)));
    const { lessons, course, glossary } = this;
    const allButtons = readSettings().lessonButtons === 'all';
    const asLesson = toLessonView(this.state(), {
      lessons,
      course,
      glossary,
      allButtons,
      progressOf: (id) => this.tools.library.progressOf(id),
      summary: this.summaries.get(this.lesson),
      terminalNotice: trustQuestionNotice(),
      missingPackages: this.missingPackages.get(this.lesson.id),
    });
    const view = asExercise(asLesson, this.tools.library, lessons, this.tools.practiceStore.get().exam);
    const shown = JSON.stringify([view, this.pointed, this.state().progress.found]);
    if (shown === this.shown) return;
    this.shown = shown;
    this.page.post({ type: 'lesson', lesson: view });
    this.point(view.step);
    this.arrangeTerminals().catch((error: unknown) => this.fail(error));
    const { step, progress } = this.state();
    const scope = isLookingBack(this.lesson, progress) ? undefined : scopeOf(this.lesson);
    if (view.obstacle?.button === undefined) this.hide(riddleOf(this.lesson, view.step, step), keptDownBy(step), scope);
    else this.hide(undefined, []);
  }

  /** A step whose command keeps running shows two terminals. Other steps need the full width for kubectl's tables. */
  private async arrangeTerminals(): Promise<void> {
    const { layout, terminal } = this.tools;
    layout.giveHeightTo(mainPaneOf(this.lesson, this.state().step.id));
    if (this.state().step.commands.some(({ keepsRunning }) => keepsRunning)) layout.splitNewTerminals();
    else if (await layout.joinTerminals()) terminal.revealIdle(this.lesson.id);
  }

  /** Keeps the open step's answer out of all views and the editor. Hides the repairs of the nodes in keptDown. */
  private hide(riddle: Riddle | undefined, keptDown: readonly string[], scope?: LessonScope): void {
    this.tools.reasons.hide(riddle, keptDown, scope);
  }

  /** Tells the graph what the visible texts speak of. */
  private point(step: LessonStepView): void {
    const { session } = this.tools.cluster;
    const { lesson, progress } = this.state();
    if (progress.isCleanedUp) return this.tools.graph.point(pointNowhere);
    const refOf = (id: string) => refOfFound(progress.found[id], session?.discovery);
    const hidesFaults = isBrokenCluster(lesson) && riddleOf(lesson, step, this.state().step) !== undefined;
    const [namespace, ...moreNamespaces] = lessonNamespaces(lesson);
    const point = pointAt(step, namespace, this.pointed, refOf);
    const checked = checkedObjects(this.state().step.checks, session?.discovery);
    const staged = stageOf(this.state(), this.pointed, session?.discovery);
    this.tools.graph.point({
      ...point,
      ...staged,
      moreNamespaces,
      namesInDefault: namesInDefault(lesson),
      checked,
      hidesFaults,
      showsCpu: this.usesMetrics(),
      lesson: lesson.id,
    });
  }

  private begin(): void {
    const { cluster, trust, graph } = this.tools;
    this.shown = '';
    if (this.lesson.repository) graph.showBeside(this.panel.viewColumn); // such a lesson needs the graph's buttons
    this.page.post({ type: 'init', ...currentLanguage(), cluster: cluster.state, trust: trust.notice });
  }

  private async answer(message: Asked<LessonPanelMessage>): Promise<void> {
    const { cluster, library, terminal, graph } = this.tools;
    const { lesson, panel } = this;
    switch (message.type) {
      case 'ready':
        this.begin();
        return this.show();
      case 'startCluster':
        return void vscode.commands.executeCommand('drydock.startCluster');
      case 'trustFolder':
        return void vscode.commands.executeCommand('drydock.trustFolder');
      case 'runCommand':
        return this.type(message.command);
      case 'openTerminal':
        return terminal.openChecked(await terminalPlaceOf(this.tools, lesson));
      case 'openSecondTerminal':
        return terminal.openChecked(
          await terminalPlaceOf(this.tools, lesson, { name: `${lesson.title} 2`, role: 'second' }),
        );
      case 'openCourse':
        return void vscode.commands.executeCommand('drydock.openCourse');
      case 'openRecord':
        return void vscode.commands.executeCommand('drydock.openCourse', 'record');
      case 'saveSummaries':
        return void vscode.commands.executeCommand('drydock.saveSummaries');
      case 'createSummaryFile':
      case 'openSummaryFile':
      case 'copySummaryFile':
        return this.handleSummaryFile(message.type);
      case 'openPractice':
        return void vscode.commands.executeCommand('drydock.practise');
      case 'nextExercise':
        graph.uncover(panel.viewColumn);
        return void vscode.commands.executeCommand('drydock.nextExercise');
      case 'copyCode':
        return this.copyCode();
      case 'openScratchFile':
        await this.tools.layout.makeRoomAboveTerminal();
        return openScratchFile(this.tools, lesson, columnBeside(panel.viewColumn));
      case 'openExamTask':
        return void vscode.commands.executeCommand('drydock.mockExam', message.lessonId);
      case 'endExam':
        return void vscode.commands.executeCommand('drydock.endExam');
      case 'setScene':
        return this.setSceneAgain();
      case 'note':
        if (this.session !== undefined) return this.session.writeNote(message.text);
        return library.keepProgress(lesson.id, { ...library.progressOf(lesson.id), note: message.text });
      case 'openFile':
        await this.tools.layout.makeRoomAboveTerminal();
        return openLessonFile(this.tools, lesson, message, columnBeside(panel.viewColumn));
      case 'choose':
        return this.session?.choose(message.question, message.option);
      case 'write':
        return this.session?.write(message.part, message.text);
      case 'compare':
        return this.session?.compare();
      case 'runTrial':
        return this.runTrial();
      case 'stopTrial':
        return this.project?.stopTrial();
      case 'showProjectFolder':
        return revealProjectFolder();
      case 'revealHint':
        return this.session?.revealHint();
      case 'next':
        this.session?.next();
        return showsOneOf(this.state().step.files) ? undefined : this.uncover();
      case 'openStep':
        return this.session?.open(message.stepId);
      case 'cleanUp':
        return this.session?.cleanUp();
      case 'reset':
        return this.resetAfterAsking();
      case 'openLesson':
        if (lesson.usesWholeCluster && isFinished(lesson, this.state().progress)) await this.session?.cleanUp();
        graph.uncover(panel.viewColumn);
        return void vscode.commands.executeCommand('drydock.openLesson', message.lessonId);
      case 'showObject': {
        const ref = refOfFound(this.state().progress.found[message.object], cluster.session?.discovery);
        if (ref === undefined) return;
        await this.tools.layout.makeRoomAboveTerminal();
        return graph.show(ref);
      }
      case 'point':
        this.pointed = message.object;
        return this.show();
      case 'openLink':
        return void vscode.env.openExternal(vscode.Uri.parse(message.url, true));
    }
  }

  private async handleSummaryFile(action: `${'create' | 'open' | 'copy'}SummaryFile`): Promise<void> {
    const { tools, lesson, panel } = this;
    const file = this.summaries.get(lesson)?.file;
    if (file === undefined) return;
    if (action === 'copySummaryFile') {
      await vscode.env.clipboard.writeText(`${file.content}\n`);
      return tell(t('Copied: {0}', file.name));
    }
    const uri = await createSummaryFile(tools, lesson, file);
    if (action === 'createSummaryFile') return;
    // The clean-up has moved the terminal out of the file's folder.
    if (this.state().progress.isCleanedUp) await tools.terminal.open(await terminalPlaceOf(tools, lesson));
    await tools.layout.makeRoomAboveTerminal();
    await vscode.window.showTextDocument(uri, { viewColumn: columnBeside(panel.viewColumn), preview: false });
  }

  private runTrial(): void {
    const check = this.state().step.checks.find((one) => one.kind === 'trial');
    if (check === undefined) return;
    this.tools.graph.showBeside(this.panel.viewColumn);
    void this.project?.runTrial(check.trial);
  }

  private async copyCode(): Promise<void> {
    const code = this.tools.library.exercises.opened(this.lesson.id)?.code ?? '';
    await vscode.env.clipboard.writeText(code);
    tell(t('Copied: {0}', code));
  }

  /** Brings the graph to the front. In a lesson that uses metrics, an open dashboard comes instead. */
  private uncover(): void {
    const { graph, dashboards } = this.tools;
    const { viewColumn } = this.panel;
    if (this.lesson.repository) graph.showBeside(viewColumn);
    else if (this.usesMetrics() && dashboards.isOpen()) dashboards.uncover(viewColumn);
    else graph.uncover(viewColumn);
  }

  private usesMetrics(): boolean {
    return this.lesson.steps.some(({ checks }) => checks.some(({ kind }) => kind === 'promql'));
  }

  /** Runs a command in a terminal. Accepts only commands that the shown step offers to run. */
  private async type(text: string): Promise<void> {
    const { lesson, step } = this.state();
    const { terminal } = this.tools;
    const command = step.commands.find(({ run, lacksValue }) => run === text && !lacksValue);
    if (command === undefined) throw new ProtocolError('the step has no such command');
    await saveLessonFiles(this.tools, this.lesson);
    if (terminal.sendInput(text, lesson.id, (running) => isInputFor(lesson, command, running))) return;
    if (command.isInput === true)
      return void showWarning(
        t('Not run: this line is for a program that does not run. Run the lesson’s earlier command first.'),
      );
    if (isDoneWithFile(text)) this.uncover(); // not every shell reports the end of a command
    await this.runInTerminal(command);
  }

  private async runInTerminal({ run: text, keepsRunning }: LessonCommand): Promise<void> {
    const own = { name: text.split(' ').slice(0, 2).join(' '), role: 'program' } as const;
    await this.tools.terminal.run(text, await terminalPlaceOf(this.tools, this.lesson, keepsRunning ? own : undefined));
  }
}
