import * as vscode from 'vscode';
import { messageOf } from '../../../../base/index.ts';
import {
  type Course,
  type Lesson,
  type LessonSummary,
  stateWithoutCluster,
  type Term,
} from '../../../lessons/index.ts';
import {
  type ExerciseView,
  type LessonHostMessage,
  type LessonPanelMessage,
  type LessonView,
  parseLessonPanelMessage,
} from '../../../protocol/index.ts';
import { isLessonLab } from '../../cluster/lab/lab-ids.ts';
import { readSettings } from '../../settings.ts';
import { currentLanguage } from '../../ui/l10n.ts';
import { hideErrorToasts, showWarning } from '../../ui/notifications.ts';
import { connectPage, type Page, untilLoaded } from '../../ui/panel.ts';
import { sayReadError } from '../../ui/user-text.ts';
import type { CommandEvent } from '../../views/terminal/terminal-tab.ts';
import { asExercise } from '../library/exercise-view.ts';
import { hasExerciseFor } from '../library/practice-situation.ts';
import type { LessonRun } from '../run/lesson-run.ts';
import type { LessonRuns } from '../run/lesson-runs.ts';
import { pointGraph } from '../workplace/lesson-graph.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { closeLessonFiles, terminalPlaceOf } from '../workplace/lesson-workplace.ts';
import { actOnLesson, type OpenLesson, startOver } from './lesson-actions.ts';
import { lessonTaskOf } from './lesson-task.ts';
import { findLessonsAfter, toLessonView } from './lesson-view.ts';
import type { LiveLesson } from './live-lesson.ts';
import { StepWindow } from './step-window.ts';
import { prepareLabOf } from '../workplace/next-lab.ts';

/** What the host has last shown of a run. It is replaced with the run. */
interface Opening {
  readonly run: LessonRun<LiveLesson>;
  /** The view, as JSON. Most changes of the cluster do not change it. */
  view?: string | undefined;
  stepId?: string;
  live?: LiveLesson | undefined;
  isCleanedUp?: boolean;
  isRebuilding?: boolean;
  /** The object in the text at which the learner's pointer or focus is. */
  pointed?: string | undefined;
  missingPackages?: readonly string[];
  /** A puzzle or a task fits the lesson. Undefined until the last step opens. */
  hasExercise?: boolean;
  /** The session during which the next lesson's lab was started. One that fails is not tried again. */
  preparedIn?: LiveLesson;
}

/** Talks to the page of one lesson panel: it passes messages on to the lesson's run, and posts the run's views. */
export class LessonHost {
  readonly panel: vscode.WebviewPanel;
  private readonly tools: LessonTools;
  private readonly runs: LessonRuns<LiveLesson>;
  private readonly page: Page<LessonHostMessage>;
  private readonly window: StepWindow;
  /** A lesson has an entry as soon as its summary is being read. */
  private readonly summaries = new WeakMap<Lesson, LessonSummary | undefined>();
  private texts: { lessons: readonly Lesson[]; course: Course | undefined; glossary: readonly Term[] } = {
    lessons: [],
    course: undefined,
    glossary: [],
  };
  private opening: Opening;

  constructor(tools: LessonTools, runs: LessonRuns<LiveLesson>, panel: vscode.WebviewPanel, lesson: Lesson) {
    const { cluster, trust } = tools;
    this.tools = tools;
    this.runs = runs;
    this.panel = panel;
    this.window = new StepWindow(tools, panel, {
      state: () => this.run.state,
      show: () => this.show(),
      bringTerminal: () => this.bringTerminal(),
      fail: (error) => this.fail(error),
    });
    this.page = connectPage(tools, 'lesson', panel, parseLessonPanelMessage, (message) =>
      this.answer(message).catch((error: unknown) => this.fail(error)),
    );
    this.page.load();
    // On two cores, a starting lab delays the page. A step without checks can be read before the lab runs.
    const { step } = stateWithoutCluster(lesson, tools.library.progressOf(lesson.id));
    this.opening = this.begin(lesson, step.checks.length === 0 ? untilLoaded(panel) : undefined);
    for (const listener of [
      cluster.onDidChange(({ state, message }) =>
        this.page.post({ type: 'cluster', state, trust: trust.notice, message }),
      ),
      trust.onDidChange(() => this.page.post({ type: 'cluster', state: cluster.state, trust: trust.notice })),
      vscode.window.onDidChangeWindowState(({ focused }) => focused && this.run.windowFocused()),
      tools.practiceStore.onDidChange(() => this.show()),
      tools.terminal.onCommand((event) => this.noteCommand(event)),
    ])
      this.page.disposables.add(listener);
    this.followRun();
    void this.readCourse();
  }

  get run(): LessonRun<LiveLesson> {
    return this.opening.run;
  }

  get lesson(): Lesson {
    return this.run.lesson;
  }

  /** Shows another lesson, or the same one with new texts. */
  change(lesson: Lesson): void {
    if (lesson.id === this.lesson.id) this.run.setLesson(lesson);
    else this.opening = this.begin(lesson);
    this.panel.title = lesson.title;
    hideErrorToasts();
    this.initPage();
    this.followRun();
    void this.readCourse();
  }

  /** Starts the lesson over. Ask first. */
  reset(): Promise<void> {
    return startOver(this.openLesson).catch((error: unknown) => this.fail(error));
  }

  private begin(lesson: Lesson, pageLoaded?: Promise<void>): Opening {
    const run = this.runs.open(lesson, pageLoaded);
    run.onDidChange(() => this.followRun());
    return { run };
  }

  private async answer(message: LessonPanelMessage): Promise<unknown> {
    const { library } = this.tools;
    if (message.type === 'ready') {
      this.initPage();
      return this.show();
    }
    if (message.from === undefined) return;

    // The page of the last lesson takes clicks and keys until it is replaced.
    const { lessonId, stepId } = message.from;
    const isOfOpenLesson = lessonId === this.lesson.id;
    if (message.type === 'note') {
      if (isOfOpenLesson) return this.run.writeNote(message.text);
      return library.saveProgress(lessonId, { ...library.progressOf(lessonId), note: message.text });
    }
    if (!isOfOpenLesson) return;
    if (message.type !== 'point') return actOnLesson(this.openLesson, stepId, message);
    this.opening.pointed = message.object;
    return this.show();
  }

  private get openLesson(): OpenLesson {
    const { tools, run, window, panel } = this;
    const summary = this.summaries.get(run.lesson);
    return { tools, run, window, panel, summary, state: run.state, bringTerminal: () => this.bringTerminal() };
  }

  private noteCommand(event: CommandEvent): void {
    if (event.type === 'started') return this.run.commandStarted(event.command);
    void this.run.live?.session.commandEnded(event.command, event.exitCode);
    void this.run.live?.files.review(true);
    if (event.exitCode === 0) this.window.showResultOf(event.command);
  }

  private fail(error: unknown): void {
    if (!(error instanceof vscode.CancellationError)) this.page.post({ type: 'failed', message: messageOf(error) });
  }

  /** Makes the terminal, the files, the graph and the page follow a change of the run. */
  private followRun(): void {
    const { opening, tools } = this;
    const { live, phaseName, state } = opening.run;
    if (phaseName === 'closed') return;
    const before = { ...opening };
    opening.live = live;
    opening.isCleanedUp = state.progress.isCleanedUp;
    opening.isRebuilding = phaseName === 'replaying' || phaseName === 'clearing';

    if (opening.isRebuilding && !before.isRebuilding && !this.window.isReading)
      tools.graph.uncover(this.panel.viewColumn);
    if (live !== undefined && (live !== before.live || opening.isCleanedUp !== before.isCleanedUp)) {
      const hasLostNamespace = live === before.live && opening.isCleanedUp;
      (hasLostNamespace ? this.leaveNamespace() : this.bringTerminal()).catch((error: unknown) => this.fail(error));
    }
    this.show();
  }

  /**
   * Moves an open lab terminal here, because the learner may type into it without asking for it. Opens one below the
   * graph.
   */
  private async bringTerminal(): Promise<void> {
    const { run, tools } = this;
    const prepares = tools.layout.isArranged;
    // Without a session, a terminal would start a lab that the learner has stopped.
    if (run.live === undefined || (!tools.terminal.canFollow && !prepares)) return;
    // In a lesson's lab, a prompt in the user's folder would look like their own lab.
    if (run.state.progress.isCleanedUp && !isLessonLab(run.labId)) return tools.terminal.leaveOtherLessons(undefined);
    const place = await terminalPlaceOf(tools, run.lesson);
    if (run.phaseName === 'closed') return;
    tools.terminal.follow(place);
    if (prepares) await this.window.prepareTerminal(place);
  }

  /** After the clean-up, the lesson's terminal and files refer to a namespace that is gone. */
  private leaveNamespace(): Promise<void> {
    this.tools.terminal.leaveOtherLessons(undefined);
    return closeLessonFiles(this.tools, this.lesson);
  }

  private async readCourse(): Promise<void> {
    const { opening, lesson } = this;
    const { library } = this.tools;
    opening.missingPackages = await library.missingPackagesOf(lesson);
    const [lessons, course, glossary] = await Promise.all([library.lessons(), library.ownCourse(), library.glossary()]);
    this.texts = { lessons, course, glossary };
    this.show();
  }

  /** Reads the summary when the last step opens, so that it is there when the step is done. */
  private async loadSummary(): Promise<void> {
    const { lesson, summaries } = this;
    if (summaries.has(lesson) || this.run.state.step.id !== lesson.steps.at(-1)?.id) return;
    summaries.set(lesson, undefined);
    summaries.set(lesson, await this.tools.library.summaryOf(lesson));
    this.show();
  }

  /** Looks for an exercise when the last step opens, so that the buttons of the lesson's end come together. */
  private async findExercise(): Promise<void> {
    const { opening, lesson } = this;
    const { library, practiceStore } = this.tools;
    if (opening.hasExercise !== undefined || this.run.state.step.id !== lesson.steps.at(-1)?.id) return;
    opening.hasExercise = false;
    if (!library.isBuiltIn(lesson)) return;
    opening.hasExercise = await hasExerciseFor(library, practiceStore.get(), lesson.id);
    this.show();
  }

  /** Where an exercise that a lesson has offered leads: to the lesson that its end would have opened. */
  private findWayBack(): ExerciseView['wayBack'] {
    const { library, practiceStore } = this.tools;
    const { latest } = practiceStore.get();
    if (latest?.lessonId !== this.lesson.id || latest.afterLesson === undefined) return undefined;
    const { progressOf } = library;
    const { next, nextCore } = findLessonsAfter(latest.afterLesson, progressOf(latest.afterLesson), {
      ...this.texts,
      progressOf,
    });
    const lesson = nextCore ?? next;
    return lesson === undefined ? 'map' : { id: lesson.id, title: lesson.title };
  }

  private initPage(): void {
    const { cluster, trust, graph } = this.tools;
    this.opening.view = undefined;
    if (this.lesson.repository) graph.showBeside(this.panel.viewColumn); // such a lesson needs the graph's buttons
    this.page.post({ type: 'init', ...currentLanguage(), cluster: cluster.state, trust: trust.notice });
  }

  /** Posts the view if it has changed, and points the graph and *Why?* at its step. */
  private show(): void {
    const { opening, tools, lesson } = this;
    const { state, live, labId, phaseName } = opening.run;
    const { step, progress, scene } = state;
    // The graph may be in sight before this page is.
    if (opening.view === undefined && phaseName !== 'closed') tools.disclosureSource.setStep(state);
    if (!this.page.isReady || !this.window.arrange()) return;
    this.loadSummary().catch((error: unknown) => showWarning(sayReadError(error)));
    this.findExercise().catch((error: unknown) => tools.log.warn(messageOf(error)));
    live?.warnings.follow(state);
    const view = this.createView();
    if (live !== undefined && step.id === lesson.steps.at(-1)?.id) this.prepareNextLab(live, view);
    const json = JSON.stringify([view, opening.pointed, progress.found]);
    if (json === opening.view) return;
    opening.view = json;
    // The learner needs the causes to remove what stands in the lesson's way.
    const isBlocked = scene !== 'setting' && view.obstacle?.button !== undefined;
    tools.disclosureSource.setStep(isBlocked ? undefined : state);
    this.page.post({ type: 'lesson', lesson: view });
    const task = view.isCleanedUp || view.step.isInExam ? undefined : lessonTaskOf(view);
    tools.shownTask.set(
      task,
      view.step.commands.map(({ run }) => run),
    );
    pointGraph(tools, state, view.step, opening.pointed);

    // A file that an earlier step had rejected would look like this step's problem.
    if (step.id !== opening.stepId && isLessonLab(labId)) tools.reasons.dismissRefused();
    opening.stepId = step.id;
  }

  private prepareNextLab(live: LiveLesson, { nextCoreLesson, nextLesson }: LessonView): void {
    if (this.opening.preparedIn === live) return;
    const next = this.texts.lessons.find(({ id }) => id === (nextCoreLesson ?? nextLesson)?.id);
    if (next === undefined) return;
    this.opening.preparedIn = live;
    try {
      prepareLabOf(this.tools, next);
    } catch (error) {
      this.tools.log.warn(messageOf(error)); // the next lesson starts its lab itself, and shows what fails
    }
  }

  private createView(): LessonView {
    const { library, practiceStore } = this.tools;
    const { lesson, state, live, labId, replayView } = this.run;
    const asLesson = toLessonView(state, {
      ...this.texts,
      allButtons: readSettings().lessonButtons === 'all',
      // A teacher's options may depend on their order, as "all of the above" does.
      seed: library.isBuiltIn(lesson) ? vscode.env.machineId : undefined,
      progressOf: (id) => library.progressOf(id),
      summary: this.summaries.get(lesson),
      hasExercise: this.opening.hasExercise,
      unappliedFiles: live?.unappliedFiles.names,
      immutableChanges: live?.unappliedFiles.immutableChanges,
      files: live?.files,
      driftedFiles: live?.unappliedFiles.drifted,
      isInLessonLab: isLessonLab(labId),
      canReplay: library.canReplay(lesson),
      replay: replayView,
      labWarning: live?.warnings.view ?? live?.heldTerminal.warningFor(state),
      missingPackages: this.opening.missingPackages,
    });
    const { exam } = practiceStore.get();
    const view = asExercise(asLesson, library, this.texts.lessons, exam, this.findWayBack());
    return exam === undefined ? view : { ...view, step: { ...view.step, isInExam: true } };
  }
}
