/** The lab's terminal as VS Code sees it. This file is a bundle of its own, which is loaded for the first terminal. */
import * as vscode from 'vscode';
import { messageOf, withoutControls } from '../../../../base/index.ts';
import type {
  Draft,
  ShellEvent,
  ShellPlace,
  ShellSettings,
  ShellSize,
  UnsavedFile,
  WindowAction,
} from '../../../../formats/messages/index.ts';
import type { RequestOffers } from '../why/request-offers.ts';
import { CommandQueue } from './command-queue.ts';
import type { EditingTerminal, RemoteEdits } from './remote-edits.ts';
import type { ShellEnd, ShellProcess, ShellProcessOptions } from '../../runtime/shell-process.ts';
import type { CommandEvent } from './terminal-tab.ts';

/** Undoes what a full-screen program may have left: the other screen, a hidden cursor, colours, bracketed paste. */
const resetModes = '\x1b7\x1b[?1049l\x1b[r\x1b8\x1b[?25h\x1b[0m\x1b[?2004l\x1b[?1l';
/** For a terminal that VS Code has not laid out yet. */
const defaultSize: ShellSize = { columns: 80, rows: 24 };

/** What a lab terminal needs of its window. */
export interface LabTerminalWindow {
  readonly cliPath: string;
  readonly environment: NodeJS.ProcessEnv;
  readonly log: Pick<vscode.LogOutputChannel, 'error'>;
  readonly offers?: RequestOffers | undefined;
  startShell(options: ShellProcessOptions): ShellProcess;
  settings(): ShellSettings;
  unsavedFiles(): readonly UnsavedFile[];
  /** The window's translator, which knows the language of the settings. */
  t(message: string, ...values: readonly string[]): string;
  onCommand(event: CommandEvent): void;
  onResize(terminal: vscode.Pseudoterminal, rows: number): void;
  /** hiddenRows: how far the last command's line is above the screen. 0 once the user has gone on. */
  onOverflow(terminal: vscode.Pseudoterminal, hiddenRows: number): void;
  /** Opens a file. With `waits`, resolves only when the user has closed it. */
  edit(file: string, waits: boolean): Promise<void>;
  createRemoteEdits(terminal: EditingTerminal): RemoteEdits;
  /** Saves the text that vi has left unsaved. Returns a line that says where. */
  rescueDraft(draft: Draft): string;
  openConsole(args: readonly string[], folder: string, kubeconfig: string): Promise<void>;
  /** Resolves with false if the user declines. */
  perform(action: WindowAction): Promise<boolean>;
}

/** Passes keys and output between VS Code and the process of a shell. It outlives the process, and can start another. */
export class LabPseudoterminal implements vscode.Pseudoterminal {
  private readonly written = new vscode.EventEmitter<string>();
  private readonly closed = new vscode.EventEmitter<number>();
  private readonly renamed = new vscode.EventEmitter<string>();
  readonly onDidWrite = this.written.event;
  readonly onDidClose = this.closed.event;
  readonly onDidChangeName = this.renamed.event;
  readonly queue = new CommandQueue((command) => {
    this.setPrintedRows(0);
    this.shell?.send({ type: 'command', ...command });
  });
  /** Where the shell was at its last prompt, unless it has been moved since. */
  workingFolder: string | undefined;

  private readonly window: LabTerminalWindow;
  private readonly remoteEdits: RemoteEdits;
  private readonly notice: string | undefined;
  private place: ShellPlace;
  /** The lesson whose output may be on the screen. */
  private lessonOnScreen: string | undefined;
  /** The lab that the shell was started for. */
  private labFolder: string | undefined;
  private wasOutsideOwnLab = false;
  /** False until the shell's first output, which is its greeting. */
  private hasGreeted = false;
  /** Says where the last shell's unsaved text is. It is shown above the next shell's greeting. */
  private draftNotice: string | undefined;
  private sentHidden = '';
  private sentTask = '';
  private size = defaultSize;
  /** The rows that the last command has taken, until the user goes on. */
  private printedRows = 0;
  private shell: ShellProcess | undefined;
  /** The next shell's process, which loads while the lab starts. */
  private spare: ShellProcess | undefined;
  /** `new`: VS Code has not opened it yet. `dead`: its process has crashed, or was suspended. */
  private state: 'new' | 'open' | 'dead' | 'closed' = 'new';

  /** notice: a line that stands above the shell's greeting. */
  constructor(window: LabTerminalWindow, place: ShellPlace, notice?: string) {
    this.window = window;
    this.place = place;
    this.lessonOnScreen = place.lesson?.id;
    this.notice = notice;
    this.remoteEdits = window.createRemoteEdits({
      type: (text) => this.shell?.send({ type: 'keys', text }),
      show: (text) => this.written.fire(text),
      rescue: (draft) => window.rescueDraft(draft),
    });
  }

  /** VS Code calls this after its question about trust. */
  open(size: vscode.TerminalDimensions | undefined): void {
    if (this.state !== 'new') return;
    if (size !== undefined) this.setDimensions(size);
    if (this.notice !== undefined) this.say(this.notice);
    if (!vscode.workspace.isTrusted)
      this.say(this.window.t('In Restricted Mode, this terminal does not show the open folder.'));
    this.startShell();
  }

  close(): void {
    this.state = 'closed';
    this.stopShell();
    this.stopSpare();
  }

  handleInput(text: string): void {
    if (text === '') return; // it was sent only to scroll
    this.setPrintedRows(0);
    if (this.queue.running === undefined && this.isInOtherLab) return; // the command would go to the wrong lab
    this.remoteEdits.noteInput(text);
    if (text.includes('\r')) this.sendWhyContext(); // no event tells of another window's exam
    if (this.state !== 'dead') this.shell?.send({ type: 'keys', text });
    else if (text.includes('\r')) this.revive();
  }

  setDimensions({ columns, rows }: vscode.TerminalDimensions): void {
    this.size = { columns, rows };
    this.shell?.send({ type: 'resize', size: this.size });
    this.window.onResize(this, rows);
    this.setPrintedRows(this.printedRows);
  }

  /** Starts a new shell if the last one has crashed. */
  revive(): void {
    if (this.state === 'dead') this.startShell();
  }

  /** Loads a shell and its tools for the next lab, or ends one that is no longer needed. */
  setSpareWanted(isWanted: boolean): void {
    if (this.state !== 'open') return;
    if (!isWanted) return this.stopSpare();
    if (this.spare !== undefined) return;
    this.spare = this.spawnShell();
    this.spare.send({ type: 'warmUp' });
  }

  /** Ends the shell with its programs and jobs, until `revive`. The output stays in the scrollback. */
  suspend(): void {
    if (this.state !== 'open') return;
    this.stopShell();
    this.state = 'dead';
    this.spare ??= this.spawnShell();
    this.written.fire(resetModes);
    this.scrollOffScreen();
    this.say(this.window.t('A new shell starts here when the lesson’s lab is ready.'));
  }

  /** Moves the shell at its next prompt. With `endsProgram`, a shell that runs a program is replaced at once. */
  enter(place: ShellPlace, endsProgram: boolean): void {
    if (JSON.stringify(place) === JSON.stringify(this.place) && !this.isInOtherLab) return;
    if (place.workingFolder !== this.place.workingFolder) this.workingFolder = undefined;
    this.place = place;
    // Ctrl-C would not end vi, or a shell in a container.
    const replacesShell = this.queue.running === undefined ? this.isInOtherLab : endsProgram;
    if (replacesShell) {
      this.stopShell();
      this.written.fire(`${resetModes}\r\n`);
    }
    this.scrollOffOtherLesson();
    if (replacesShell) this.startShell();
    else if (!this.isInOtherLab) this.shell?.send({ type: 'enter', place });
  }

  /** A shell can't change its lab. It is replaced as soon as it runs no program. */
  private get isInOtherLab(): boolean {
    return this.shell !== undefined && this.labFolder !== this.window.settings().labFolder;
  }

  rename(name: string): void {
    this.renamed.fire(name);
  }

  /** Tells the shell that the user has trusted the folder. */
  grantTrust(): void {
    this.shell?.send({ type: 'trust', isTrusted: true });
  }

  /** Tells the shell which files have unsaved changes. */
  sendUnsavedFiles(): void {
    this.shell?.send({ type: 'unsaved', files: this.window.unsavedFiles() });
  }

  /** Tells the shell where `drydock why` is off, and the lesson's task for its report, if these have changed. */
  sendWhyContext(): void {
    const namespaces = this.window.offers?.hiddenNamespaces() ?? [];
    if (namespaces.join() !== this.sentHidden) this.shell?.send({ type: 'hidden', namespaces });
    this.sentHidden = namespaces.join();

    const json = this.window.offers?.lessonTask() ?? '';
    if (json !== this.sentTask) this.shell?.send({ type: 'lessonTask', json });
    this.sentTask = json;
  }

  private setPrintedRows(rows: number): void {
    if (rows === 0 && this.printedRows === 0) return;
    this.printedRows = rows;
    this.window.onOverflow(this, Math.max(rows - this.size.rows, 0));
  }

  /** Its output would look like a clue for this lesson. It stays in the scrollback. */
  private scrollOffOtherLesson(): void {
    const before = this.lessonOnScreen;
    this.lessonOnScreen = this.place.lesson?.id ?? before;
    if (before === undefined || before === this.lessonOnScreen) return;
    this.scrollOffScreen();
    if (!this.hasGreeted) return; // the greeting will say the way back
    // Both a line above the prompt and Ctrl-L draw the prompt again.
    const { wayBack } = this.window.settings();
    this.shell?.send(wayBack === undefined ? { type: 'keys', text: '\f' } : { type: 'offer', text: wayBack });
  }

  /** VS Code tells a new size late. So the screen may have more rows than we know of, and those are cleared. */
  private scrollOffScreen(): void {
    this.written.fire(`${'\n'.repeat(this.size.rows)}\x1b[2J\x1b[H`);
  }

  private startShell(): void {
    const { window, place, size } = this;
    this.state = 'open';
    if (this.draftNotice !== undefined) this.say(this.draftNotice);
    this.draftNotice = undefined;
    const { labFolder, wayBack } = window.settings();
    if (this.wasOutsideOwnLab && wayBack === undefined)
      this.say(window.t('You are back in your own lab, in a new shell.'));
    this.wasOutsideOwnLab = wayBack !== undefined;
    this.labFolder = labFolder;
    this.hasGreeted = false;
    this.shell = this.spare ?? this.spawnShell();
    this.spare = undefined;
    this.shell.send({ type: 'start', settings: window.settings(), place, size, isTrusted: vscode.workspace.isTrusted });
    this.sendUnsavedFiles();
    this.sentHidden = '';
    this.sentTask = '';
    this.sendWhyContext();
  }

  private spawnShell(): ShellProcess {
    const { window } = this;
    const shell: ShellProcess = window.startShell({
      cliPath: window.cliPath,
      environment: window.environment,
      onEvent: (event) => this.receive(event),
      onBadMessage: (reason) => window.log.error(`terminal: ignored a message: ${reason}`),
      onEnd: (end) => (shell === this.spare ? this.stopSpare() : this.end(end)),
    });
    return shell;
  }

  private stopShell(): void {
    this.setPrintedRows(0);
    const command = this.queue.running;
    if (command !== undefined) this.window.onCommand({ type: 'ended', command, exitCode: undefined });
    this.remoteEdits.end();
    this.draftNotice = this.rescueDraft() ?? this.draftNotice;
    void this.shell?.stop();
    this.shell = undefined;
    this.queue.reset();
  }

  private stopSpare(): void {
    void this.spare?.stop();
    this.spare = undefined;
  }

  private rescueDraft(): string | undefined {
    const draft = this.remoteEdits.takeDraft();
    return draft && this.window.rescueDraft(draft);
  }

  private receive(event: ShellEvent): void {
    switch (event.type) {
      case 'output':
        this.hasGreeted = true;
        return this.remoteEdits.receive(event.text);
      case 'prompt':
        this.workingFolder = event.folder;
        return this.isInOtherLab ? this.enter(this.place, true) : this.queue.onPrompt();
      case 'started':
        this.queue.onStart(event.command);
        return this.window.onCommand(event);
      case 'ended':
        this.endCommand();
        return this.window.onCommand(event);
      case 'printed':
        return this.setPrintedRows(event.rows);
      case 'requested':
        return void this.window.offers?.offerFor(event).then(
          (text) => text !== undefined && this.shell?.send({ type: 'offer', text }),
          (error: unknown) => this.window.log.error(`terminal: ${messageOf(error)}`),
        );
      case 'edit':
        return void this.edit(event.file, event.id);
      case 'perform':
        return void this.perform(event.action, event.id);
      case 'console':
        if (!vscode.workspace.isTrusted) return this.window.log.error('terminal: an untrusted folder gets no console');
        return void this.window
          .openConsole(event.args, event.folder, this.place.kubeconfig)
          .catch((error: unknown) => this.complain(error));
    }
  }

  /** vi may have lost its pod, its node or its lab. */
  private endCommand(): void {
    this.remoteEdits.end();
    const notice = this.rescueDraft();
    if (notice === undefined) return;
    this.written.fire(`${resetModes}\r\n`);
    this.say(notice);
  }

  private async edit(file: string, id: number | undefined): Promise<void> {
    const { shell } = this;
    await this.window.edit(file, id !== undefined).catch((error: unknown) => this.complain(error));
    if (id !== undefined) shell?.send({ type: 'edited', id }); // also after an error, or the command would wait for ever
  }

  private async perform(action: WindowAction, id: number): Promise<void> {
    const { shell } = this;
    const outcome = await this.window.perform(action).then(
      (isDone) => ({ isDone }),
      (error: unknown) => ({ error: messageOf(error) }),
    );
    shell?.send({ type: 'performed', id, outcome });
  }

  private end({ exitCode, reason, errors }: ShellEnd): void {
    const { t, log } = this.window;
    this.stopShell();
    // `exit` and Ctrl-D end with the last command's code. VS Code would report any other than 0 as a crash.
    if (exitCode !== undefined && errors === '') return this.closed.fire(0);
    this.state = 'dead';
    log.error(`terminal: the shell ended unexpectedly (${reason})\n${errors}`);
    this.written.fire(`${resetModes}\r\n`);
    this.say(t('The shell stopped unexpectedly ({0}). Press Enter to start a new one.', reason));
  }

  private complain(error: unknown): void {
    this.written.fire('\r\n');
    this.say(messageOf(error));
  }

  /** Writes a line of our own. It may quote a file's name, so control characters are taken out. */
  private say(line: string): void {
    this.written.fire(`\x1b[33m${withoutControls(line)}\x1b[0m\r\n`);
  }
}
