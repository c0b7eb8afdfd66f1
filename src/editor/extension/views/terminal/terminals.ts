import path from 'node:path';
import * as vscode from 'vscode';
import {
  createMutex,
  type Disposable,
  DisposableStore,
  Emitter,
  type Listen,
  messageOf,
} from '../../../../base/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import { readSettings } from '../../settings.ts';
import { t } from '../../ui/l10n.ts';
import type { QueuedCommand } from './command-queue.ts';
import { createLabTerminals, type LabTerminals } from './lab-terminals.ts';
import { createPanelMemory, type PanelMemory } from './panel-memory.ts';
import { quoteCommand, syntaxOf } from '../../../../formats/index.ts';
import { ShellCommands } from './shell-commands.ts';
import {
  closeTerminal,
  dockTerminal,
  hasLostTab,
  isDocked,
  revealTerminal,
  showPrompt,
  showTerminal,
} from './terminal-dock.ts';
import { type CommandEvent, type TerminalPlace, type TerminalTab, workspacePlace } from './terminal-tab.ts';
import { warnOfUnsavedFiles } from './unsaved-documents.ts';
import { createUserTerminal, type UserTerminal } from './user-terminal.ts';
import { showInformation, showWarning } from '../../ui/notifications.ts';
import type { RequestOffers } from '../why/request-offers.ts';
import { isAvailable } from '../../runtime/runtime.ts';
import { sayDesktopOnly } from '../../ui/desktop-only.ts';

/** A button's command waits so long for the one before it. Then the user is offered another terminal. */
const patienceMs = 5000;
/** A line that uses a lab, such as `cat a.yaml | kubectl apply -f -`. */
const labTool = /(?:^|[\s;|&(])(?:kubectl|k|docker|helm)\s/;

/** The Drydock terminals of a window. It chooses the terminal for a command, and never types into a running program. */
export class Terminals implements Disposable {
  private readonly disposables = new DisposableStore();
  private readonly commands = this.disposables.add(new Emitter<CommandEvent>());
  /** The commands of the shown lab's terminals. Those of a system shell need VS Code's shell integration. */
  readonly onCommand: Listen<CommandEvent> = this.commands.event;
  private readonly ownCommands = this.disposables.add(new Emitter<string>());
  /** Fires when a command starts in a Drydock terminal, whose tools use the lab. */
  readonly onOwnCommand: Listen<string> = this.ownCommands.event;
  private readonly toolsInOtherLab = this.disposables.add(new Emitter<void>());
  /** Fires when kubectl, docker or helm starts in a Drydock shell of another lab than the window shows. */
  readonly onToolInOtherLab: Listen<void> = this.toolsInOtherLab.event;
  /** Fires when another terminal has come to the front. */
  readonly onDidChangeFront: Listen<unknown> = (listener) => vscode.window.onDidChangeActiveTerminal(listener);
  private readonly cluster: WindowLabs;
  private readonly lab: LabTerminals;
  private readonly system: UserTerminal;
  private readonly panel: PanelMemory;
  private readonly log: vscode.LogOutputChannel;
  /** Two quick clicks must not open two terminals. */
  private readonly mutex = createMutex();
  /** The options that profiles have handed to VS Code. */
  private readonly profileOptions = new WeakSet<object>();
  /** The newest comes first. */
  private tabs: readonly TerminalTab[] = [];
  /** The lab's terminal that goes along from lesson to lesson. */
  private companion: TerminalTab | undefined;

  constructor(
    context: vscode.ExtensionContext,
    cluster: WindowLabs,
    log: vscode.LogOutputChannel,
    offers?: RequestOffers,
  ) {
    const { window } = vscode;
    const tabOf = (terminal: vscode.Terminal) => this.tabs.find((tab) => tab.terminal === terminal);
    this.system = this.disposables.add(createUserTerminal(context, cluster, log, offers));
    this.lab = this.disposables.add(
      createLabTerminals({
        context,
        cluster,
        log,
        offers,
        onCommand: (event) => {
          this.commands.fire(event);
          if (event.type === 'started') this.ownCommands.fire(event.command);
        },
        openConsole: (args, folder, kubeconfig) => this.openConsole(args, folder, kubeconfig),
      }),
    );
    this.log = log;
    this.cluster = cluster;
    this.panel = this.disposables.add(
      createPanelMemory(context.workspaceState, (terminal) => {
        if (!this.profileOptions.has(terminal.creationOptions)) return tabOf(terminal)?.kind;
        return 'pty' in terminal.creationOptions ? 'lab' : 'system';
      }),
    );
    const shellCommands = new ShellCommands((event) => this.commands.fire(event));
    for (const listener of [
      // VS Code does not wait for a profile's terminal, and so gives the focus to the one before it.
      window.onDidOpenTerminal((terminal) => this.profileOptions.has(terminal.creationOptions) && terminal.show()),
      window.onDidChangeActiveTerminal(reportActiveTerminal),
      cluster.onDidRemove((folder) => {
        for (const terminal of window.terminals) if (labFolderOf(terminal) === folder) this.close({ terminal });
      }),
      window.onDidCloseTerminal((terminal) => {
        shellCommands.end(terminal, undefined);
        this.forget(terminal);
      }),
      window.onDidStartTerminalShellExecution(({ terminal, execution }) => {
        if ('pty' in terminal.creationOptions) return;
        tabOf(terminal)?.queue.onStart(execution.commandLine.value);
        if (tabOf(terminal) !== undefined || this.profileOptions.has(terminal.creationOptions)) {
          this.ownCommands.fire(execution.commandLine.value);
          void warnOfUnsavedFiles(execution);
        }
        if (this.usesShownLab(terminal)) shellCommands.start(terminal, execution.commandLine.value);
        else if (labFolderOf(terminal) !== undefined && labTool.test(execution.commandLine.value))
          this.toolsInOtherLab.fire();
      }),
      window.onDidEndTerminalShellExecution(({ terminal, execution, exitCode }) => {
        if ('pty' in terminal.creationOptions) return;
        shellCommands.end(terminal, exitCode, this.usesShownLab(terminal) ? execution.commandLine.value : undefined);
        tabOf(terminal)?.queue.onPrompt();
      }),
    ])
      this.disposables.add(listener);
  }

  /** Shows a terminal at a place. Opens a new one if there is none, or if the user runs a program in it. */
  async open(place: TerminalPlace = workspacePlace): Promise<vscode.Terminal> {
    return (await this.acquireForTyping(place)).terminal;
  }

  /** Brings back the terminal that was in the panel before a reload. Never rejects. */
  restore(): Promise<void> {
    const open = (kind: TerminalTab['kind']) =>
      this.mutex(async () => (this.tabs[0] ?? this.add(await this[kind].open(workspacePlace))).terminal);
    return this.panel.restore(open).catch((error: unknown) => this.log.error(messageOf(error)));
  }

  /** Shows a terminal in place of one that a lesson has borrowed and lost. The focus stays. Never rejects. */
  reopenInPanel(): Promise<void> {
    return this.acquire(workspacePlace, () => true, false).then(
      ({ terminal }) => terminal.show(true),
      (error: unknown) => this.log.error(messageOf(error)),
    );
  }

  /** Like `open`, but warns if kubectl there may use another cluster. */
  async openChecked(place: TerminalPlace): Promise<void> {
    await this.ensureOurs(await this.acquireForTyping(place));
  }

  /** Queues a command for a prompt, behind the commands of earlier buttons. It avoids the user's own programs. */
  async run(text: string, place: TerminalPlace): Promise<void> {
    const isProgram = place.role === 'program';
    const tab = await this.ensureOurs(
      await this.acquire(place, ({ queue }) =>
        isProgram ? [undefined, text].includes(queue.running) : !queue.isTaken,
      ),
    );
    if (tab === undefined) return;
    if (isProgram && tab.queue.running === text) return;
    const command = { text, runs: true };
    tab.queue.add(command);
    if (tab.queue.has(command))
      void this.offerOtherTerminal(tab, command).catch((error: unknown) => this.log.error(messageOf(error)));
  }

  /** Sends a line to a program of a lesson, if `isFor` accepts the command that runs. Returns false if there is none. */
  sendInput(line: string, lessonId: string, isFor: (running: string) => boolean): boolean {
    const tab = this.tabs.find(({ place, lastCommand }) => {
      const running = lastCommand();
      return place.lesson?.id === lessonId && running !== undefined && isFor(running);
    });
    if (tab === undefined) return false;
    revealTerminal(tab.terminal);
    tab.sendInput(line);
    return true;
  }

  /** Brings a lesson's terminal that is at its prompt to the front, and leaves the focus where it is. */
  revealIdle(lessonId: string): void {
    const idle = this.tabs.findLast(({ place, queue }) => place.lesson?.id === lessonId && queue.running === undefined);
    if (idle !== undefined) revealTerminal(idle.terminal, true);
  }

  /** Closes the terminals of all lessons but this one, if any. A command there would go to the wrong namespace. */
  leaveOtherLessons(lessonId: string | undefined): void {
    for (const tab of this.tabs) {
      if (tab.place.lesson === undefined || tab.place.lesson.id === lessonId) continue;
      if (tab !== this.companion) this.close(tab);
      else if (lessonId === undefined) tab.moveTo?.(workspacePlace);
    }
  }

  /**
   * Takes the terminals of a closed lesson back to the user's folder and namespace, and ends no command. A busy one
   * moves after its command, if `isClosed` still holds. A system shell can't move: it closes if it is certainly idle.
   * Closing waits for `undocked`, because the layout moves each terminal to the panel first.
   */
  leaveClosedLesson(isClosed: () => boolean, undocked: Promise<void>): void {
    for (const tab of this.tabs) {
      const { place, queue } = tab;
      if (place.lesson === undefined) continue;
      const isIdle = (): boolean => reportsCommands(tab) && tab.lastCommand() === undefined && !queue.mayHaveJobs;
      if (isIdle() && tab !== this.companion) void undocked.then(() => isClosed() && isIdle() && this.close(tab));
      else queue.whenIdle(() => isClosed() && tab.moveTo?.({ ...workspacePlace, closedLesson: place.lesson }));
    }
  }

  /** Ends all that runs in a lesson's terminals. Only the main one stays open. */
  endPrograms(lessonId: string): void {
    for (const tab of this.tabs.filter(({ place }) => place.lesson?.id === lessonId))
      if (tab === this.companion) tab.suspend?.();
      else this.close(tab);
  }

  /** False if `onCommand` may miss the commands of buttons, as in a system shell without shell integration. */
  get reportsAllCommands(): boolean {
    return chosenKind() === 'lab';
  }

  /** The place of the open lesson's main terminal, or else the user's folder. */
  get currentPlace(): TerminalPlace {
    return (
      this.tabs.find(({ place }) => place.lesson !== undefined && place.role === undefined)?.place ?? workspacePlace
    );
  }

  /** The working folder of a lesson's terminal, or of one outside of lessons. The active terminal comes first. */
  workingFolderIn(lessonId: string | undefined): string | undefined {
    return this.frontTabIn(lessonId)?.workingFolder?.();
  }

  /** The command that runs in a lesson's terminal. The active terminal comes first. */
  frontCommandIn(lessonId: string): string | undefined {
    const tab = this.frontTabIn(lessonId);
    return tab !== undefined && reportsCommands(tab) ? tab.queue.running : undefined;
  }

  /** True if there is a terminal that `follow` would move. */
  get canFollow(): boolean {
    return this.follower !== undefined;
  }

  /** Moves the terminal of earlier lessons, or else an idle one, to a lesson's place. It does not show it. */
  follow(place: TerminalPlace): void {
    this.companion = this.follower;
    this.companion?.moveTo?.(place);
  }

  /** Puts a terminal for a lesson below the graph, and leaves the focus where it is. */
  async prepare(place: TerminalPlace): Promise<void> {
    const { terminal } = await this.acquire(place, () => true, false);
    const front = vscode.window.activeTerminal;
    // The lesson's commands would fail in a terminal that has another folder and namespace.
    const isLessons = this.tabs.some((tab) => tab.terminal === front && isSameLesson(tab.place, place));
    if (front !== undefined && isDocked(front) && !isLessons) revealTerminal(terminal, true);
  }

  /** For VS Code's list of profiles. Default: the kind of terminal that the settings choose. */
  async profile(kind: TerminalTab['kind'] = chosenKind()): Promise<vscode.TerminalProfile> {
    if (kind === 'system' && !isAvailable('programs')) throw new Error(sayDesktopOnly());
    const profile = await this[kind].profile();
    this.profileOptions.add(profile.options);
    return profile;
  }

  dispose(): void {
    this.disposables.dispose();
  }

  /** The lab's terminal follows the window. An ordinary terminal counts as one of the user's lab. */
  private usesShownLab(terminal: vscode.Terminal): boolean {
    const { exerciseId, folderOf } = this.cluster;
    return 'pty' in terminal.creationOptions || (labFolderOf(terminal) ?? folderOf(undefined)) === folderOf(exerciseId);
  }

  private frontTabIn(lessonId: string | undefined): TerminalTab | undefined {
    const tabs = this.tabs.filter(({ place }) => place.lesson?.id === lessonId);
    return tabs.find(({ terminal }) => terminal === vscode.window.activeTerminal) ?? tabs[0];
  }

  private get follower(): TerminalTab | undefined {
    const isIdle = ({ kind, place, queue }: TerminalTab) =>
      kind === 'lab' && place.lesson === undefined && place.role === undefined && queue.running === undefined;
    const { companion } = this;
    // Outside of a lesson, its program is the user's own.
    const mayMove = companion !== undefined && (companion.place.lesson !== undefined || isIdle(companion));
    return mayMove ? companion : this.tabs.find(isIdle);
  }

  /** The request may wait for the layout. A new terminal must not cover a program that the user starts meanwhile. */
  private acquireForTyping(place: TerminalPlace): Promise<TerminalTab> {
    const takenAtRequest = new Set(this.tabs.filter(({ queue }) => queue.isTaken));
    return this.acquire(place, (tab) => !(takenAtRequest.has(tab) && tab.queue.isTaken));
  }

  /** Shows a terminal at a place that `isFree` accepts: one that is there, one that can move there, or a new one. */
  private acquire(place: TerminalPlace, isFree: (tab: TerminalTab) => boolean, shows = true): Promise<TerminalTab> {
    return this.mutex(async () => {
      for (const { terminal } of this.tabs) if (hasLostTab(terminal)) this.forget(terminal);
      const kind = chosenKind();
      const free = this.tabs.filter((tab) => tab.kind === kind && tab.terminal.exitStatus === undefined && isFree(tab));
      const here = free.filter((tab) => isSameLesson(tab.place, place) && this.usesShownLab(tab.terminal));
      const isMain = place.role === undefined;
      const isMovable = (tab: TerminalTab) =>
        tab.moveTo !== undefined && tab.queue.running === undefined && (tab === this.companion || !tab.place.lesson);
      const known =
        here.find(
          (tab) => tab.place.role === place.role && (place.role !== 'program' || tab.place.name === place.name),
        ) ??
        (isMain ? here.find((tab) => tab.place.role === 'second') : undefined) ??
        (isMain && place.lesson !== undefined ? free.find(isMovable) : undefined);
      if (known !== undefined) known.moveTo?.(known.place.role === place.role ? place : known.place);
      const tab = known ?? this.add(await this[kind].open(place));
      if (tab.kind === 'lab' && tab.place.role === undefined && place.lesson !== undefined) this.companion = tab;
      if (known !== undefined) await dockTerminal(tab.terminal);
      if (shows) await showTerminal(tab.terminal);
      else if (known !== undefined) showPrompt(tab.terminal);
      return tab;
    });
  }

  /** Returns the terminal if its kubectl is certainly the lab's. Otherwise offers a plain shell in its place. */
  private async ensureOurs(tab: TerminalTab): Promise<TerminalTab | undefined> {
    if (await tab.isOurs) return tab;
    const plain = t('Use a Plain Shell');
    const choice = await showWarning(
      t('Not run: the settings of your shell may send kubectl to another cluster. A plain shell does not read them.'),
      plain,
    );
    if (choice !== plain) return undefined;
    this.close(tab);
    const other = this.add(await this.system.open(tab.place, true));
    other.terminal.show();
    if (!(await other.isOurs)) throw new Error(t('The terminal does not answer.'));
    return other;
  }

  private async offerOtherTerminal({ queue, place }: TerminalTab, command: QueuedCommand): Promise<void> {
    await realClock.sleep(patienceMs);
    if (!queue.has(command) || queue.running === undefined) return;
    const choice = await showInformation(
      t('“{0}” runs when “{1}” has ended.', command.text, queue.running.slice(0, 200)),
      t('Run in Another Terminal'),
    );
    if (choice === undefined || !queue.withdraw(command)) return;
    const other = await this.ensureOurs(await this.acquire(place, (tab) => tab.queue.running === undefined));
    other?.queue.add(command);
  }

  /** Types a command that needs a console into a new terminal on the system's shell. The user presses Enter. */
  private async openConsole(args: readonly string[], folder: string, kubeconfig: string): Promise<void> {
    const place: TerminalPlace = { name: path.basename(args[0] ?? ''), folder, kubeconfig, role: 'program' };
    const opened = this.add(await this.system.open(place));
    opened.terminal.show();
    const tab = await this.ensureOurs(opened);
    if (tab === undefined) return;
    const { shellPath = vscode.env.shell } = tab.terminal.creationOptions as vscode.TerminalOptions;
    const text = quoteCommand(args, syntaxOf(shellPath));
    if (text === undefined)
      throw new Error(t('The command has characters that can’t be typed for you. Type it there.'));
    tab.queue.add({ text, runs: false });
  }

  private add(tab: TerminalTab): TerminalTab {
    this.tabs = [tab, ...this.tabs];
    return tab;
  }

  private close({ terminal }: Pick<TerminalTab, 'terminal'>): void {
    void closeTerminal(terminal);
    this.forget(terminal);
  }

  private forget(terminal: vscode.Terminal): void {
    this.tabs.find((tab) => tab.terminal === terminal)?.queue.reset();
    this.tabs = this.tabs.filter((tab) => tab.terminal !== terminal);
    if (this.companion?.terminal === terminal) this.companion = undefined;
  }
}

/** A system shell tells the end of a command only with VS Code's shell integration. */
const reportsCommands = ({ kind, terminal }: TerminalTab): boolean =>
  kind === 'lab' || terminal.shellIntegration !== undefined;

/** The lab that a Drydock system shell was opened for. */
const labFolderOf = ({ creationOptions }: vscode.Terminal): string | undefined =>
  (creationOptions as vscode.TerminalOptions).env?.['DRYDOCK_LAB'] ?? undefined;

/** A visible notification would take Escape from vi. A key binding in package.json prevents that in our terminals. */
function reportActiveTerminal(terminal: vscode.Terminal | undefined): void {
  const isOurs = terminal !== undefined && ('pty' in terminal.creationOptions || labFolderOf(terminal) !== undefined);
  void vscode.commands.executeCommand('setContext', 'drydock.inTerminal', isOurs);
}

/** The lab's terminal has only the built-in tools, so who has asked for their own gets the system's shell. */
function chosenKind(): TerminalTab['kind'] {
  if (!isAvailable('programs') || !vscode.workspace.isTrusted) return 'lab';
  const { terminal, kubectl, docker } = readSettings();
  if (terminal !== 'auto') return terminal;
  return kubectl === 'path' || docker === 'installed' ? 'system' : 'lab';
}

/** The lab's terminal can take another kubeconfig, but a shell of the system keeps its first one. */
const isSameLesson = (a: TerminalPlace, b: TerminalPlace): boolean =>
  a.lesson?.id === b.lesson?.id && a.kubeconfig === b.kubeconfig;
