import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, message, say, sayError, toDisposable } from '../../../../base/index.ts';
import type { FindingFix, RunRequest } from '../../../../formats/messages/index.ts';
import { type Course, lessonReferenceOf } from '../../../lessons/index.ts';
import {
  parseTrialPanelMessage,
  type TrialHostMessage,
  type TrialPanelMessage,
  type TrialView,
} from '../../../protocol/index.ts';
import { shownPath } from '../../editing/targets/target-names.ts';
import { onSettingChange } from '../../settings.ts';
import { agrees } from '../../ui/ask.ts';
import { currentLanguage, t, translateServerTexts } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { type Asked, connectPage, createPanel, type Page, type PanelTools, untilActive } from '../../ui/panel.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import { readLessonTitles } from '../graph/lesson-titles.ts';
import { requestFor } from '../run/run-request.ts';
import type { LabRunTools } from '../run/run-tools.ts';
import { openPlace } from '../run/show-outcome.ts';
import { editSource } from '../why/change-source.ts';
import { pickWorkloads, type WorkloadChoice } from './pick-workloads.ts';
import { sayPlace, viewOfScenario } from './scenario-view.ts';
import { TrialRunner } from './trial-runner.ts';
import {
  beginRepeat,
  beginTrial,
  endTrial,
  markStale,
  type ScenarioState,
  takeEvent,
  type TrialState,
} from './trial-state.ts';

/** The parts of the extension that a trial uses. */
export interface TrialTools extends PanelTools, Reporter, Pick<LabRunTools, 'lessonMode' | 'cluster'> {
  readonly library: { course(): Promise<Course> };
}

/** The trials of one project, and the panel that shows them. Closing the panel ends the one that runs. */
export class TrialPanel implements Disposable {
  readonly request: RunRequest;
  private readonly tools: TrialTools;
  private readonly page: Page<TrialHostMessage>;
  private readonly runner: TrialRunner;
  private state: TrialState = beginTrial();
  /** What the page has. */
  private sent: readonly ScenarioState[] = [];
  private lessonTitles: ReadonlyMap<string, string> = new Map();
  private refusal: TrialView['refusal'];
  /** Only for a project over the limit. */
  private choice: WorkloadChoice | undefined;
  /** True from a click until the end of the trial that it leads to. */
  private isWorking = false;
  private isClosed = false;

  constructor(tools: TrialTools, request: RunRequest, column: vscode.ViewColumn) {
    this.tools = tools;
    this.request = request;
    const panel = createPanel(tools, 'trial', this.title, column);
    this.page = connectPage(tools, 'trial', panel, parseTrialPanelMessage, (asked) =>
      this.answer(asked).catch(tools.complain),
    );
    const { disposables } = this.page;
    this.runner = disposables.add(new TrialRunner(tools, request, this.title));
    disposables.add(toDisposable(() => (this.isClosed = true)));
    // Once the language is loaded.
    disposables.add(onSettingChange('language', () => setTimeout(() => this.speak().catch(tools.complain), 0)));
    this.page.load();
  }

  get isBusy(): boolean {
    return this.isWorking && !this.isClosed;
  }

  get isOpen(): boolean {
    return !this.isClosed;
  }

  reveal(): void {
    this.page.panel.reveal();
  }

  /** Runs all scenarios, and resolves at their end. The caller has saved the project's files. */
  start(): Promise<void> {
    return this.work(() => this.run(), true);
  }

  dispose(): void {
    this.page.panel.dispose();
  }

  private get title(): string {
    return t('Trial: {0}', path.basename(this.request.root));
  }

  private async answer(asked: Asked<TrialPanelMessage>): Promise<void> {
    switch (asked.type) {
      case 'ready':
        return this.speak();
      case 'stop':
        if (this.state.status === 'running') this.setState({ ...this.state, status: 'stopping' });
        return this.runner.stop();
      case 'runAll':
        return this.work(() => this.run());
      case 'tryAgain':
        return this.work(() => this.run(asked.scenario));
      case 'chooseWorkloads':
        return this.work(() => this.chooseWorkloads());
      case 'showOutput':
        return this.runner.showOutput();
    }

    await untilActive(this.page.panel);
    const { problem, scenarios } = this.state;
    if (asked.type === 'openProblem') return problem?.place && openPlace(problem.place);
    const { result, staleness } = scenarios[asked.scenario] ?? {};
    const { place, lesson, fix } = result?.findings[asked.finding]?.cause ?? {};
    if (asked.type === 'openPlace') return place && openPlace(place);
    if (asked.type === 'learn') return lesson === undefined ? undefined : readLesson(lesson);
    if (fix !== undefined && staleness === undefined) await this.work(() => this.fixAndRepeat(asked.scenario, fix));
  }

  /** Ignores a click while another one is at work. */
  private async work(act: () => Promise<void>, isPrepared = false): Promise<void> {
    if (this.isWorking) return;
    this.isWorking = true;
    try {
      if (!isPrepared) await this.prepare();
      await act();
    } finally {
      this.isWorking = false;
    }
  }

  /** Checks again that the user may run the project, and saves its files. */
  private async prepare(): Promise<void> {
    await requestFor(this.tools, fileUri(this.request.root));
  }

  private async run(repeated?: number): Promise<void> {
    const scenario = repeated === undefined ? undefined : this.state.scenarios[repeated]?.key;
    this.refusal = undefined;
    this.setState(repeated !== undefined && scenario ? beginRepeat(this.state, repeated) : beginTrial(this.state));

    const workloads = this.choice?.chosen.length ? this.choice.chosen : undefined;
    const result = await this.runner.run({ scenario, workloads }, (event) =>
      this.setState(takeEvent(this.state, event)),
    );
    const { tooMany } = result;
    if (tooMany === undefined) return this.setState(endTrial(this.state, result));

    // The trial's own reason names a flag.
    const { names, workloadsMax } = tooMany;
    const reason = message(
      'The project has {0} workloads, and one trial takes at most {1}. Choose some.',
      names.length,
      workloadsMax,
    );
    this.choice = { ...tooMany, chosen: [] };
    this.setState(endTrial(this.state, { ...result, problem: { reason } }));
  }

  private async chooseWorkloads(): Promise<void> {
    const { choice } = this;
    const chosen = choice && (await pickWorkloads(choice));
    if (choice === undefined || chosen === undefined) return;
    this.choice = { ...choice, chosen };
    await this.run();
  }

  private async fixAndRepeat(scenario: number, fix: FindingFix): Promise<void> {
    if (!(await agreesToFix(fix))) return;
    try {
      await editSource(fix);
    } catch (error) {
      this.refusal = { scenario, reason: sayError(error, t) };
      return this.setState(markStale(this.state, 'edit'));
    }
    this.setState(markStale(this.state, 'edit'));
    if (this.isClosed) return;
    this.reveal(); // the edited file has taken the focus
    await this.prepare(); // its save may have failed
    await this.run(scenario);
  }

  /** A page also starts anew when its tab moves to another window. */
  private async speak(): Promise<void> {
    const { context, library } = this.tools;
    if (!this.page.isReady) return;
    this.page.panel.title = this.title;
    this.page.post({ type: 'init', ...currentLanguage() });
    this.sendAll();

    const folder = path.join(context.extensionPath, 'dist', 'lessons');
    this.lessonTitles = await readLessonTitles(await library.course(), folder, currentLanguage().language);
    this.sendAll();
  }

  private sendAll(): void {
    this.sent = [];
    this.send();
  }

  private setState(state: TrialState): void {
    if (state === this.state) return;
    this.state = state;
    this.send();
  }

  private send(): void {
    const { status, step, problem, repeated, notes, scenarios } = this.state;
    const trial: TrialView = {
      project: path.basename(this.request.root),
      status,
      step: step && say(step, t),
      problem: problem && {
        reason: translateServerTexts(say(problem.reason, t), 'server'),
        place: problem.place && sayPlace(problem.place),
      },
      workloads: this.choice?.chosen,
      repeated,
      refusal: this.refusal,
      notes,
    };
    const views = scenarios.map((each, at) =>
      each === this.sent[at] ? null : viewOfScenario(each, this.lessonTitles),
    );
    this.sent = scenarios;
    this.page.post({ type: 'trial', trial, scenarios: views });
  }
}

/** Asks only if the fix does more than its title says, or if its edits lie outside the open folders. */
async function agreesToFix({ title, edits, sideEffects }: FindingFix): Promise<boolean> {
  const isInOpenFolders = edits.every(({ file }) => vscode.workspace.getWorkspaceFolder(fileUri(file)));
  if (sideEffects.length === 0 && isInOpenFolders) return true;
  return agrees({
    message: t('Change {0}?', edits.map(({ file }) => shownPath(file)).join(', ')),
    detail: [title, ...sideEffects].map((each) => say(each, t)).join('\n\n'),
    yes: t('Change'),
  });
}

async function readLesson(stepId: string): Promise<void> {
  const [lesson = '', step] = stepId.split('/');
  await vscode.commands.executeCommand('drydock.readLesson', lessonReferenceOf(lesson), { step });
}
