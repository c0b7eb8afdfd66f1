import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { RunOutcome, RunRequest, RunResult } from '../../../../formats/messages/index.ts';
import { isIn } from '../../cluster/other-cluster/contexts.ts';
import { onSettingChange } from '../../settings.ts';
import { type AfterPause, afterPause } from '../../ui/after-pause.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import type { LabRunTools } from './run-tools.ts';

/** While another input is unsaved, a save may be the first of Save All. Then the run waits so long for the next. */
const saveAllMs = 100;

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
  /** Empty until a run has named some. */
  private inputs: readonly string[] = [];
  /** While a run is at work: the saved files that may turn out to be among its inputs. */
  private savedDuringRun: Set<string> | undefined;
  /** That of the last run that was not cancelled. */
  private outcome: RunOutcome['type'] | undefined;

  constructor(tools: LabRunTools, { root, start }: RunRequest, run: (request: RunRequest) => void) {
    this.tools = tools;
    this.root = root;
    this.start = start;
    const { disposables } = this;
    const pauseMs = () => (vscode.workspace.textDocuments.some(this.isUnsavedInput) ? saveAllMs : 0);
    this.nextRun = disposables.add(afterPause(pauseMs, () => run({ root, start: this.start })));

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

  /** True from a run that has failed until one succeeds. */
  get hasFailed(): boolean {
    return this.hasRun && this.outcome !== 'ready';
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

  /** Call this after that run. */
  endRun({ start }: RunRequest, { outcome: { type }, inputs }: RunResult): void {
    // A run that has stopped early does not know all inputs.
    const known = type === 'ready' ? [] : this.inputs;
    this.inputs = [...new Set([...known, ...inputs])];
    if (type !== 'cancelled') {
      this.outcome = type;
      this.start = start;
    }

    const saved = [...(this.savedDuringRun ?? [])];
    this.savedDuringRun = undefined;
    if (saved.some((file) => this.isInput(file))) this.nextRun.soon();
    this.show();
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private takeChanges(uris: readonly vscode.Uri[]): void {
    if (this.isPaused) return;
    for (const { fsPath } of uris.filter(isLocalFile)) {
      if (this.isInput(fsPath)) this.nextRun.soon();
      else this.savedDuringRun?.add(fsPath);
    }
  }

  /** A deleted or renamed folder may hold an input. */
  private isInput(place: string): boolean {
    const inputs = this.inputs.length > 0 ? this.inputs : [this.root];
    return inputs.some((input) => isIn(input, place) || isIn(place, input));
  }

  private readonly isUnsavedInput = ({ isDirty, uri }: vscode.TextDocument): boolean =>
    isDirty && isLocalFile(uri) && this.isInput(uri.fsPath);

  private whyPaused(): string | undefined {
    if (this.tools.lessonMode.isOn) return t('It pauses while a lesson or an exam is open.');
    return this.tools.cluster.own.state === 'stopped' ? t('It pauses while your lab is stopped.') : undefined;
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
    item.text = `$(${icons[state]}) ${label}`;
    item.accessibilityInformation = { label };
    item.tooltip = [
      pause ?? t('Each save runs {0} in your lab.', path.basename(this.root)),
      t('Click to stop it, or to see the output.'),
    ].join(' ');
    item.backgroundColor = state === 'failed' ? new vscode.ThemeColor('statusBarItem.errorBackground') : undefined;
  }
}
