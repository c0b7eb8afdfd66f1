import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { shownName } from './shown-name.ts';
import {
  type ByteWriter,
  createServerTranslator,
  createTranslate,
  encodeText,
  type Strings,
  type Translate,
  withoutControls,
} from '../../base/index.ts';
import { recentCommandsPath, type ShellPlace, type ShellSettings } from '../../formats/messages/index.ts';
import { builtins, InteractiveShell, Shell, type ShellListener } from '../../linux/shell/index.ts';
import {
  computerPathAt,
  type MountPoint,
  type OpenFile,
  type Process,
  type Program,
  type SignalName,
  type System,
  Terminal,
} from '../../linux/kernel/index.ts';
import { isAlive, lockHolder, realClock } from '../../platform/real/index.ts';
import { computerUmask } from '../../platform/real/systems/index.ts';
import { maskProxyPassword } from '../../tools/shared/index.ts';
import { postToLab } from './computer/lab-tunnel.ts';
import type { TerminalContext, TerminalWindow } from './context.ts';
import { learner, mountFolders, type TerminalFolders } from './folders.ts';
import { foreignContext } from './foreign-context.ts';
import { searchPath, terminalPrograms } from './programs.ts';
import { CommandRecorder } from './recent-commands/command-recorder.ts';
import { createSystem } from './system.ts';
import { TerminalGuard } from './tools/terminal-guard.ts';
import { ToolPool, type ToolThread } from './tools/tool-pool.ts';
import { UnsavedFiles } from './unsaved-files.ts';
import { sayLabIsStopped } from './without-programs.ts';

/** The variables of the computer that the shell starts with. */
const inherited = /^(?:(?:https?|all|no)_proxy|NO_COLOR|TZ|DRYDOCK_DOWNLOADS)$/i;

/** The folder in blue. `\[` and `\]` enclose what takes no room. */
const prompt = '\\[\\e[1;34m\\]\\W\\[\\e[0m\\] \\$ ';

/** The prompt shows another lab or cluster through this variable. A name in PS1 itself could run as a command. */
const clusterVariable = 'DRYDOCK_CLUSTER';
/** Cloud providers put the cluster's own name at the end of a long one. */
const shownContextLengthMax = 24;
/** How long the lab may take to accept the recent commands. */
const postMsMax = 5000;

/** What a lab terminal is made from. */
export interface LabTerminalSpec {
  readonly settings: ShellSettings;
  /** The bundle of the settings' language. */
  readonly strings: Strings;
  readonly place: ShellPlace;
  readonly isTrusted: boolean;
  readonly screen: Pick<ByteWriter, 'write'>;
  readonly window?: TerminalWindow;
  /** Default: a worker thread. */
  readonly startToolThread?: (() => ToolThread) | undefined;
}

/** The containers' shell on the learner's computer, with its files, its network and the lab's tools. */
export class LabTerminal implements TerminalContext {
  readonly settings: ShellSettings;
  readonly t: Translate;
  readonly translateServerTexts: (text: string) => string;
  readonly window: TerminalWindow | undefined;
  readonly variables: Map<string, string>;
  readonly terminal: Terminal;
  /** The latest command line of a window's terminal. */
  commandLine = '';
  readonly unsavedFiles: UnsavedFiles;
  isTrusted: boolean;
  hiddenNamespaces: readonly string[] = [];
  lessonTask = '';
  standardError: OpenFile | undefined;
  private readonly system: System;
  private readonly tools: ToolPool;
  private readonly guard: TerminalGuard;
  private readonly recorder: CommandRecorder;
  private standardOutput: OpenFile | undefined;
  private readonly mounts = new Map<string, MountPoint>();
  private readonly ownFolder: string;
  private place: ShellPlace;
  private folders: TerminalFolders | undefined;
  /** The process groups that were started outside of lessons. */
  private ownGroups: ReadonlySet<number> = new Set();
  /** The process groups that a closed lesson has left running. */
  private lessonGroups: ReadonlySet<number> = new Set();
  private main: Process | undefined;
  private shell: Shell | undefined;
  private interactive: InteractiveShell | undefined;

  constructor({ settings, strings, place, isTrusted, screen, window, startToolThread }: LabTerminalSpec) {
    this.settings = settings;
    this.t = createTranslate(strings);
    const translateServerTexts = createServerTranslator(strings);
    this.translateServerTexts = (text) => translateServerTexts(text, 'server');
    this.window = window;
    this.isTrusted = isTrusted;
    this.place = place;
    // What an untrusted folder writes into ~/.bashrc must never run in a trusted one.
    this.ownFolder = path.join(settings.ownFolder, isTrusted ? 'trusted' : 'untrusted');
    this.variables = firstVariables(window !== undefined);
    this.tools = new ToolPool(this, startToolThread);
    const notify = (text: string): void =>
      this.interactive === undefined
        ? void this.terminal.write(encodeText(`${text}\n`))
        : this.interactive.printAbove(text);
    this.unsavedFiles = new UnsavedFiles(this, notify);
    this.recorder = new CommandRecorder({
      clock: realClock,
      terminalId: randomUUID(),
      isScreen: (file) =>
        file.terminal === this.terminal || file === this.standardOutput || file === this.standardError,
      authorities: () => this.guard.authorities(),
      post: (updates) => postToLab(this.kubeconfig, recentCommandsPath, updates, postMsMax),
    });
    if (settings.isScripted) this.recorder.dispose(); // it then sends nothing
    this.system = createSystem(
      this,
      this.ownFolder,
      this.mounts,
      terminalPrograms(this, this.tools, this.recorder),
      notify,
      this.unsavedFiles,
      () => this.commandLine,
      this.recorder,
    );
    this.terminal = new Terminal(this.system, screen);
    this.guard = new TerminalGuard(this, this.terminal, () => this.place.lesson);
    this.mount(place);
    process.once('exit', this.dispose);
  }

  /** Kills the shell and its commands, which then remove their temporary files. */
  readonly dispose = (): void => {
    process.off('exit', this.dispose);
    this.recorder.dispose();
    for (const running of [...this.system.processes]) running.signal('KILL');
  };

  get kubeconfig(): string {
    return this.place.kubeconfig;
  }

  get isInteractive(): boolean {
    return this.interactive !== undefined;
  }

  get isInLesson(): boolean {
    return this.place.lesson !== undefined;
  }

  /** Runs bash with these arguments. Resolves with its exit code. */
  run(args: readonly string[], files: readonly OpenFile[]): Promise<number> {
    return this.start(this.system.host.programs.get('bash') as Program, args, files);
  }

  /** Greets, runs ~/.bashrc, and then reads commands. Resolves with the shell's exit code. */
  runInteractive(files: readonly OpenFile[], listener?: ShellListener): Promise<number> {
    return this.start(
      async (process) => {
        const shell = new Shell(process, 'bash', 'bash', builtins);
        shell.set('PS1', prompt);
        shell.set('HISTFILE', `${learner.home}/.bash_history`);
        this.shell = shell;
        this.interactive = new InteractiveShell(shell, this.terminal, this.guardedListener(shell, listener));
        this.tools.guard = this.guard;
        this.tools.warmUp();
        const holder = await lockHolder(this.settings.labFolder);
        const foreign = foreignContext(shell, this.guard.authorities());
        const greeting =
          foreign === undefined
            ? this.t("Drydock's own shell, with kubectl, docker and helm for the lab. Type help to learn more.")
            : this.t(
                'Drydock\'s own shell. kubectl and helm now use "{0}", which is not the lab.\nTo go back: kubectl config use-context drydock',
                shownName(foreign),
              );
        const lines = [
          greeting,
          ...(this.settings.wayBack === undefined ? [] : [asHint(this.settings.wayBack)]),
          ...(holder !== undefined && isAlive(holder) ? [] : [sayLabIsStopped(this)]),
        ];
        await process.write(2, `${lines.join('\n')}\n`);
        // All untrusted folders share one home, and any of them may be trusted while its shell runs.
        if (this.isTrusted) await runProfile(shell);
        if (this.place.lesson !== undefined) this.resetKubeconfig();
        this.showCluster(shell);
        return this.interactive.run();
      },
      [],
      files,
    );
  }

  /** Moves the shell to another place, as soon as no command runs. */
  enter(place: ShellPlace): void {
    const { shell } = this;
    if (shell === undefined) return;
    this.interactive?.changeAtPrompt(() => {
      const { process } = shell;
      const isOther = place.lesson?.id !== this.place.lesson?.id || place.kubeconfig !== this.place.kubeconfig;
      if (isOther) this.endJobsOfLesson(shell, place);
      const before = this.folders?.workingFolder;
      const { workingFolder } = this.mount(place);
      if (isOther) this.resetKubeconfig();
      this.showCluster(shell);
      if (!isOther && workingFolder === before && this.system.files.find(process.workingFolder) !== undefined) return;
      process.workingFolder = workingFolder;
      shell.variables.set('PWD', { value: workingFolder, isExported: true, isReadOnly: false });
    });
  }

  /** Puts a command at the prompt, as soon as no other one runs. In a lesson, it can reach only the lab. */
  typeAtPrompt(text: string, runs: boolean): void {
    this.interactive?.changeAtPrompt(() => {
      if (!runs || this.place.lesson === undefined || this.shell === undefined) return;
      if (foreignContext(this.shell, this.guard.authorities()) !== undefined) this.resetKubeconfig();
      this.guard.expectLessonCommand(this.shell.jobs.map(({ process }) => process));
      this.showCluster(this.shell);
    });
    this.interactive?.typeAtPrompt(text, runs);
  }

  /** Prints a cyan line above the prompt. */
  printHint(text: string): void {
    this.interactive?.printAbove(asHint(text));
  }

  /** Sends a signal to the shell and to the commands that it waits for. */
  signal(name: SignalName): void {
    if (this.main !== undefined) this.system.signalGroup(this.main.group, name);
  }

  /** The shell's working folder as a path of the computer. Undefined if it exists only in the terminal. */
  get folderOnComputer(): string | undefined {
    const folder = this.shell?.process.workingFolder;
    return folder === undefined ? undefined : computerPathAt(this.system.files, folder);
  }

  private guardedListener(shell: Shell, listener: ShellListener | undefined): ShellListener {
    return {
      onPrompt: () => {
        // Another terminal may have switched the context. An empty change draws the prompt again.
        if (this.showCluster(shell)) this.interactive?.changeAtPrompt(() => undefined);
        listener?.onPrompt();
      },
      onStart: (command) => {
        this.recorder.startLine(command);
        listener?.onStart(command);
      },
      onEnd: (command, exitCode) => {
        this.recorder.endLine(exitCode);
        this.guard.endCommand();
        this.showCluster(shell);
        listener?.onEnd(command, exitCode);
      },
    };
  }

  /** Names another lab, and another cluster's context, before any prompt of the learner's. True if that has changed. */
  private showCluster(shell: Shell): boolean {
    let name = foreignContext(shell, this.guard.authorities());
    if (name !== undefined && name.length > shownContextLengthMax) name = `…${name.slice(-shownContextLengthMax)}`;
    const { labLabel } = this.settings;
    const lab = labLabel === undefined ? '' : `${asHint(labLabel)} `;
    const cluster = name === undefined ? '' : `\x1b[1;31m${this.t('[not the lab: {0}]', shownName(name))}\x1b[0m `;
    const label = lab + cluster;
    const set = (variable: string, value: string) =>
      shell.variables.set(variable, { value, isExported: false, isReadOnly: false });
    const format = shell.get('PS1') ?? '';
    if (label !== '' && !format.includes(clusterVariable)) set('PS1', `\${${clusterVariable}}${format}`);
    if (label === (shell.get(clusterVariable) ?? '')) return false;
    set(clusterVariable, label);
    return true;
  }

  private resetKubeconfig(): void {
    const value = this.variables.get('KUBECONFIG') ?? '';
    this.shell?.variables.set('KUBECONFIG', { value, isExported: true, isReadOnly: false });
  }

  /** They would keep their ports, and use the wrong namespace. Jobs from before the lesson go on. */
  private endJobsOfLesson(shell: Shell, next: ShellPlace): void {
    const { processes } = this.system;
    const { lesson, closedLesson } = this.place;
    if (lesson === undefined)
      this.ownGroups = new Set(processes.map(({ group }) => group).filter((group) => !this.lessonGroups.has(group)));
    const ended = processes.filter((other) => other !== shell.process && !this.ownGroups.has(other.group));
    this.lessonGroups = new Set(ended.map(({ group }) => group));
    if (next.closedLesson !== undefined || (closedLesson !== undefined && closedLesson.id === next.lesson?.id)) return;
    shell.jobs = shell.jobs.filter(({ process }) => !ended.includes(process));
    for (const other of ended) other.signal('KILL');
  }

  private mount(place: ShellPlace): TerminalFolders {
    const folders = mountFolders(place, this.ownFolder);
    for (const at of this.folders?.mounts.keys() ?? []) this.mounts.delete(at);
    for (const [at, mount] of folders.mounts) this.mounts.set(at, mount);
    this.variables.set('KUBECONFIG', folders.kubeconfig);
    [this.place, this.folders] = [place, folders];
    return folders;
  }

  private async start(program: Program, args: readonly string[], files: readonly OpenFile[]): Promise<number> {
    const workingFolder = this.folders?.workingFolder ?? learner.home;
    const environment = new Map(this.variables);
    this.standardOutput = files[1];
    this.standardError = files[2];
    this.main = this.system.createProcess({ args: ['bash', ...args], environment, workingFolder, files });
    this.main.umask = computerUmask();
    this.terminal.foregroundGroup = this.main.group;
    this.main.start(program);
    const exitCode = await this.main.exited;
    this.recorder.endLine(exitCode);
    await this.recorder.flush();
    return exitCode;
  }
}

/** Cyan, because dim text would be hard to read in a high-contrast theme. */
const asHint = (text: string): string => `\x1b[36m${withoutControls(text)}\x1b[0m`;

function firstVariables(hasWindow: boolean): Map<string, string> {
  const ofComputer = Object.entries(process.env).filter(([name]) => inherited.test(name)) as [string, string][];
  return new Map([
    ...ofComputer.map(([name, value]) => [name, maskProxyPassword(value)] as const),
    ['HOME', learner.home],
    ['USER', learner.name],
    ['SHELL', '/bin/bash'],
    ['PATH', searchPath],
    ['TERM', 'xterm-256color'],
    ['TERM_PROGRAM', hasWindow ? 'vscode' : 'drydock'],
    ['LANG', 'C.UTF-8'],
    ['EDITOR', hasWindow ? 'code --wait' : 'vi'],
  ]);
}

/** A mistake or a Ctrl-C in ~/.bashrc must not keep the learner from the prompt, so it can't end the shell. */
async function runProfile(shell: Shell): Promise<void> {
  shell.becomeInteractive();
  await shell
    .runText('if [ -f ~/.bashrc ]; then . ~/.bashrc; fi')
    .catch((error: unknown) => shell.report(error))
    .catch(() => undefined); // exit or Ctrl-C
}
