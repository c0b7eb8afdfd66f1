import type * as vscode from 'vscode';
import { layoutOf, type LessonState, type StepLayout } from '../../../lessons/index.ts';
import { setShowsOutputStart } from '../../views/terminal/terminal-dock.ts';
import type { TerminalPlace } from '../../views/terminal/terminal-tab.ts';
import { keepLessonActive } from '../layout/editor-layout.ts';
import { uncoverGraph } from '../workplace/lesson-graph.ts';
import { hasResultInGraph } from '../workplace/lesson-terminal.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { showsOneOf } from '../workplace/lesson-workplace.ts';

/** What the window needs of the lesson's host. */
interface StepWindowHost {
  state(): LessonState;
  show(): void;
  bringTerminal(): Promise<void>;
  fail(error: unknown): void;
}

/** Makes the panes around a lesson follow its shown step. Only the learner's own requests interrupt a reading. */
export class StepWindow {
  private readonly tools: LessonTools;
  private readonly panel: vscode.WebviewPanel;
  private readonly host: StepWindowHost;
  private stepKey: string | undefined;
  private arrangedFor: { readonly key: string; readonly lessonId: string; readonly isReading: boolean } | undefined;
  private arranging: Promise<void> | undefined;
  /** True once the learner has read the results of the shown recap. The lab is then theirs to try things in. */
  private isPastRecap = false;
  private owesTerminal = false;
  private isClosed = false;

  constructor(tools: LessonTools, panel: vscode.WebviewPanel, host: StepWindowHost) {
    this.tools = tools;
    this.panel = panel;
    this.host = host;
    panel.onDidDispose(() => {
      this.isClosed = true;
      setShowsOutputStart(false);
    });
  }

  /** True if the shown step is one that takes the window. */
  get isReading(): boolean {
    return this.tools.layout.isArranged && this.stepLayout.pane === 'reading';
  }

  /**
   * Arranges the window, once for each step. Returns false if the page has to wait, and calls `show` afterwards. So a
   * step is drawn at its final width, and no terminal gets what the learner types into it.
   */
  arrange(): boolean {
    if (this.arranging !== undefined) return false;
    const state = this.host.state();
    const stepKey = `${state.lesson.id}/${state.step.id}`;
    if (stepKey !== this.stepKey)
      this.isPastRecap = state.step.type === 'recap' && state.progress.doneSteps.includes(state.step.id);
    this.stepKey = stepKey;
    const key = JSON.stringify([stepKey, this.stepLayout]);
    if (key === this.arrangedFor?.key) return true;

    const before = this.arrangedFor;
    const { isReading } = this;
    this.arrangedFor = { key, lessonId: state.lesson.id, isReading };
    const arranged = this.arrangeFor(state).catch(this.host.fail);
    if (before === undefined) return true; // it would wait for the graph to open
    // A lesson's first page would wait behind the new lab's graph and terminal, although its width stays.
    if (before.lessonId !== state.lesson.id && before.isReading === isReading) return true;

    this.arranging = arranged.then(() => {
      this.arranging = undefined;
      this.host.show();
    });
    return false;
  }

  /** Puts a terminal below the graph. In a reading, that waits for the next other step. */
  async prepareTerminal(place: TerminalPlace): Promise<void> {
    this.owesTerminal = this.isReading;
    if (this.owesTerminal) return;
    await keepLessonActive(() => this.tools.terminal.prepare(place));
    await this.tools.layout.resumeReading(); // the learner may have gone on meanwhile
  }

  /** Call this when a command has succeeded. The graph comes to the front if it draws the result. */
  showResultOf(command: string): void {
    if (this.panel.visible && hasResultInGraph(this.host.state(), command)) this.uncoverGraph();
  }

  /** Call this after Next. The graph comes to the front, unless a file of the new step is in sight. */
  async putFilesBehind(): Promise<void> {
    await this.arranging;
    if (!this.isClosed && !showsOneOf(this.host.state().step.files)) this.uncoverGraph();
  }

  /** Call this when the summary is shown. Its commands need the terminal. */
  leaveRecap(): void {
    this.isPastRecap = true;
    this.arrange();
  }

  private get stepLayout(): StepLayout {
    const { lesson, step, progress } = this.host.state();
    const layout = layoutOf(lesson, step.id);
    const isOver = this.isPastRecap || (step.type === 'recap' && progress.isCleanedUp);
    return isOver && layout.pane === 'reading' ? { ...layout, pane: 'graph' } : layout;
  }

  private uncoverGraph(): void {
    if (!this.isReading) uncoverGraph(this.tools, this.host.state().lesson, this.panel.viewColumn);
  }

  /** A step whose command keeps running shows two terminals. Other steps need the full width for kubectl's tables. */
  private async arrangeFor({ lesson, step }: LessonState): Promise<void> {
    const { layout, terminal } = this.tools;
    setShowsOutputStart(step.scroll === 'top');
    if (step.commands.some(({ keepsRunning }) => keepsRunning)) layout.splitNewTerminals();
    else if (await layout.joinTerminals()) terminal.revealIdle(lesson.id);
    await layout.showStep(this.stepLayout);

    if (!this.owesTerminal || this.isReading) return;
    this.owesTerminal = false;
    this.host.bringTerminal().catch(this.host.fail);
  }
}
