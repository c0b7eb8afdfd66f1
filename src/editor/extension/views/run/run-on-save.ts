import { homedir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore, shortText } from '../../../../base/index.ts';
import { isRunSuccess, type RunOutcome, type RunRequest, type RunResult } from '../../../../formats/messages/index.ts';
import { canonicalPath } from '../../../../project/index.ts';
import { dockerEndpointOf, isIn, realEnvironment } from '../../../../project/clusters/computer/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import { onSettingChange } from '../../settings.ts';
import { type AfterPause, afterPause } from '../../ui/after-pause.ts';
import { t } from '../../ui/l10n.ts';
import { listedDisk } from '../../ui/listed-disk.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { LabRunTools } from './run-tools.ts';

/** While another input is unsaved, a save may be the first of Save All. Then the run waits so long for the next. */
const saveAllMs = 100;
const namesCharactersMax = 80;

const icons = { idle: 'play-circle', running: 'sync~spin', failed: 'error', paused: 'debug-pause' } as const;

/**
 * Follows the saves of one project, and shows its state in the status bar. It listens to the editor and not to the disk,
 * whose events come later, and would run each save twice.
 */
export class RunOnSave implements Disposable {
  readonly root: string;
  private readonly tools: LabRunTools;
  private readonly disposables = new DisposableStore();
  private readonly item: vscode.StatusBarItem;
  private readonly nextRun: AfterPause;
  /** A save repeats the folder's last run that the user has not cancelled. */
  private start: string | undefined;
  /** The real cluster of that run. Undefined: the lab. */
  private context: string | undefined;
  /** Empty until a run has named some. */
  private inputs: readonly string[] = [];
  /** The names of the app's workloads. Empty until a run has named some. */
  private workloads: readonly string[] = [];
  /** While a run is at work: the saved files that may turn out to be among its inputs. */
  private savedDuringRun: Set<string> | undefined;
  /** That of the last run that was not cancelled. */
  private outcome: RunOutcome | undefined;

  constructor(tools: LabRunTools, { root, start, context }: RunRequest, run: (request: RunRequest) => void) {
    this.tools = tools;
    this.root = root;
    this.start = start;
    this.context = context;
    const { disposables } = this;
    const pauseMs = () => (vscode.workspace.textDocuments.some(this.isUnsavedInput) ? saveAllMs : 0);
    this.nextRun = disposables.add(afterPause(pauseMs, () => run(this.request)));

    const { workspace } = vscode;
    disposables.add(workspace.onDidSaveTextDocument(({ uri }) => this.takeChanges([uri])));
    disposables.add(workspace.onDidCreateFiles(({ files }) => this.takeChanges(files)));
    disposables.add(workspace.onDidDeleteFiles(({ files }) => this.takeChanges(files)));
    disposables.add(
      workspace.onDidRenameFiles(({ files }) => this.takeChanges(files.flatMap((file) => [file.oldUri, file.newUri]))),
    );

    this.item = disposables.add(
      vscode.window.createStatusBarItem('drydock.runOnSave', vscode.StatusBarAlignment.Left, 15),
    );
    this.item.command = 'drydock.runOnSave';
    disposables.add(tools.lessonMode.onDidChange(() => this.show()));
    disposables.add(tools.cluster.own.onDidChange(() => this.show()));
    disposables.add(onSettingChange('language', () => this.show()));
    this.show();
    this.item.show();
  }

  /** What a save runs now. */
  get request(): RunRequest {
    return { root: this.root, start: this.start, context: this.context };
  }

  /** True from a run that has failed until one succeeds. */
  get hasFailed(): boolean {
    return this.outcome !== undefined && !isRunSuccess(this.outcome);
  }

  get hasRun(): boolean {
    return this.outcome !== undefined;
  }

  get isPaused(): boolean {
    return this.whyPaused() !== undefined;
  }

  /** True for a file or folder of its project. */
  follows(uri: vscode.Uri): boolean {
    return vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath === this.root;
  }

  /** Call this before a run of the project reads its files. It covers all saves so far. */
  beginRun(): void {
    this.nextRun.dispose();
    this.savedDuringRun = new Set();
    this.show();
  }

  /** Call this when a run begins to write. A save may end that run before its outcome. */
  moveTo(context: string | undefined): void {
    if (context === this.context) return;
    this.context = context;
    void showInformation(
      context === undefined ? t('Run on Save now uses your lab.') : t('Run on Save now uses {0}.', context),
    );
    this.show();
  }

  /** Call this after that run. */
  endRun({ start, context }: RunRequest, { outcome, inputs, workloads }: RunResult): void {
    // A run that has stopped early does not know all inputs.
    const known = isRunSuccess(outcome) ? [] : this.inputs;
    this.inputs = [...new Set([...known, ...inputs])];
    if (outcome.type !== 'cancelled' && outcome.type !== 'outgrown') {
      this.outcome = outcome;
      this.moveTo(context);
      this.followApp(
        workloads.map(({ name }) => name),
        start !== this.start,
      );
      this.start = start;
    }

    const saved = [...(this.savedDuringRun ?? [])];
    this.savedDuringRun = undefined;
    void this.runIfInput(saved);
    this.show();
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private takeChanges(uris: readonly vscode.Uri[]): void {
    if (this.isPaused) return;
    const places = uris.filter(isLocalFile).map(({ fsPath }) => fsPath);
    for (const place of places) this.savedDuringRun?.add(place);
    void this.runIfInput(places);
  }

  /** A path that is not spelled like an input may still be one: behind a link, on a mapped drive, or in NFD. */
  private async runIfInput(places: readonly string[]): Promise<void> {
    const { savedDuringRun, knownInputs } = this;
    const canonical = (paths: readonly string[]): Promise<readonly string[]> =>
      Promise.all(paths.map((each) => canonicalPath(listedDisk, each)));
    const isInput =
      touches(knownInputs, places) ||
      (places.length > 0 && touches(await canonical(knownInputs), await canonical(places)));
    if (!isInput || this.disposables.isDisposed) return;
    for (const place of places) savedDuringRun?.delete(place);
    this.nextRun.soon();
  }

  private get knownInputs(): readonly string[] {
    return this.inputs.length > 0 ? this.inputs : [this.root];
  }

  private readonly isUnsavedInput = ({ isDirty, uri }: vscode.TextDocument): boolean =>
    isDirty && isLocalFile(uri) && touches(this.knownInputs, [uri.fsPath]);

  /** Says so if the user has run another app of the folder, which the saves now repeat. */
  private followApp(workloads: readonly string[], hasOtherStart: boolean): void {
    if (workloads.length === 0) return;
    const before = this.workloads;
    this.workloads = workloads;
    if (hasOtherStart && before.length > 0 && !before.some((name) => workloads.includes(name)))
      void showInformation(t('Run on Save now runs {0}, and no longer {1}.', listNames(workloads), listNames(before)));
  }

  private whyPaused(): string | undefined {
    if (this.tools.lessonMode.isOn) return t('It pauses while a lesson or an exam is open.');
    return this.context === undefined && this.tools.cluster.own.state === 'stopped'
      ? t('It pauses while your lab is stopped.')
      : undefined;
  }

  /** `place` is empty for the lab. */
  private describePlace(): { readonly place: string; readonly effect: string } {
    const { context } = this;
    const app = listNames(this.workloads) || path.basename(this.root);
    if (context === undefined) return { place: '', effect: t('Each save runs {0} in your lab.', app) };
    const docker = dockerEndpointOf(realEnvironment(process.env, platform), homedir());
    return {
      place: ` · ${context} · ${docker.split('/').findLast(Boolean)}`,
      effect: t('Each save builds {0} with the Docker at {1}, and runs it on {2}.', app, docker, context),
    };
  }

  private show(): void {
    const { item } = this;
    const pause = this.whyPaused();
    const atRest = pause !== undefined ? 'paused' : this.hasFailed ? 'failed' : 'idle';
    const state = this.savedDuringRun === undefined ? atRest : 'running';
    const label = {
      idle: t('Run on Save'),
      running: t('Run on Save: running'),
      failed: t('Run on Save: failed'),
      paused: t('Run on Save: paused'),
    }[state];
    item.name = t('Run on Save');
    const { place, effect } = this.describePlace();
    item.text = `$(${icons[state]}) ${label}${place.replaceAll('$(', '\\$(')}`;
    item.accessibilityInformation = { label: label + place };
    item.tooltip = [pause ?? effect, t('Click to stop it, or to see the output.')].join(' ');
    item.backgroundColor = state === 'failed' ? new vscode.ThemeColor('statusBarItem.errorBackground') : undefined;
  }
}

/** A deleted or renamed folder may hold an input. */
const touches = (inputs: readonly string[], places: readonly string[]): boolean =>
  places.some((place) => inputs.some((input) => isIn(input, place) || isIn(place, input)));

const listNames = (names: readonly string[]): string => shortText(names.join(', '), namesCharactersMax);
