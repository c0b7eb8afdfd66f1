import type { ShellEvent, ShellPlace } from '../../../../formats/messages/index.ts';
import { LabShell, type LabShellOptions, type ShellRun } from './lab-shell.ts';
import type { Command } from './learner-script.ts';

/** A learner needs a moment between two commands. Scripts count on controllers having worked meanwhile. */
const pauseMs = 150;
/** A program that gets a line has so long to answer it. */
const answerMs = 500;
const lookMs = 5;
const nodeLogin = /^(?:drydock )?ssh /;
/** A node's prompt, or a question such as `[y/N]: `. */
const nodePrompt = /(?:#|\]:) $/;

/** A command with what it has printed. */
export interface PrintedOutput {
  readonly command: Command;
  readonly output: string;
}

/** How a command has answered. */
export interface CommandResult {
  readonly output: string;
  readonly hasFailed: boolean;
  /** Its output with control sequences, which grows while it keeps running. Only the lab's terminals have it. */
  readRaw?(): string;
}

/** The scripted learner's terminals. */
export interface Terminal {
  /** All commands and their output since the last `clear`. */
  readonly transcript: string;
  /** The output alone. */
  readonly output: string;
  /** The output of each command since the last `clear`. Only the lab's terminals keep it apart. */
  readonly printed?: readonly PrintedOutput[];
  /** The command that waits for lines of input, if there is one. */
  readonly program?: string | undefined;
  clear(): void;
  /** Resolves when the command has ended, or has printed something if it keeps running. */
  run(command: Command): Promise<CommandResult>;
  /** Ends what still runs. */
  dispose(): void;
}

/** The scripted learner's lab terminals. As in a window, one stays open when the lesson is opened again. */
export class PlayerTerminals {
  private readonly options: LabShellOptions;
  private readonly stopping: Promise<void>[] = [];
  private main: LabShell | undefined;
  private onCommand: ((event: ShellEvent) => void) | undefined;

  constructor(options: LabShellOptions) {
    this.options = options;
  }

  /** The terminals of one lesson. Dispose of them before the next call. onCommand gets `started` and `ended`. */
  enter(place: ShellPlace, isTrusted: boolean, onCommand: (event: ShellEvent) => void): Terminal {
    this.onCommand = onCommand;
    const { waiter } = this.options;
    const open = () => new LabShell(this.options, place, isTrusted, (event) => this.onCommand?.(event));
    this.main?.enter(place, isTrusted);
    this.main ??= open();
    let shells = [this.main];
    let runs: ShellRun[] = [];
    /** A command that keeps running goes on printing after `clear`. Only the new part counts. */
    let cleared = new Map<ShellRun, number>();
    const textOf = (run: ShellRun) => run.output.slice(cleared.get(run) ?? 0);
    const busy = () => shells.find((shell) => !shell.isAtPrompt && shell.run?.command.takesInput === true);
    return {
      get transcript() {
        return runs.map((run) => `$ ${run.command.run}\n${textOf(run)}`).join('');
      },
      get output() {
        return runs.map(textOf).join('');
      },
      get printed() {
        return runs.map((run) => ({ command: run.command, output: textOf(run) }));
      },
      get program() {
        return busy()?.run?.command.run;
      },
      clear() {
        runs = runs.filter(({ exitCode }) => exitCode === undefined);
        cleared = new Map(runs.map((run) => [run, run.output.length]));
      },
      async run(command) {
        await waiter.sleep(pauseMs);
        const receiver = command.isInput === true ? busy() : undefined;
        if (receiver !== undefined) return sendInput(receiver, command);
        const shell = shells.find(({ run }) => run === undefined || run.exitCode !== undefined) ?? open();
        shells = [...new Set([...shells, shell])];
        await waitAt(shell, 'the terminal shows no prompt', () => shell.isAtPrompt);
        const run = shell.type(command);
        runs.push(run);
        await waitAt(shell, `"${command.run}" does not end`, () => run.exitCode !== undefined || isUnderWay(run));
        return { output: run.output, hasFailed: (run.exitCode ?? 0) !== 0, readRaw: () => run.raw };
      },
      dispose: () => {
        if (shells.length === 0) return;
        this.main = shells.find(({ isAtPrompt }) => isAtPrompt);
        for (const shell of shells.splice(0)) if (shell !== this.main) this.stopping.push(shell.stop());
      },
    };
  }

  /** Resolves when the last terminal has ended. */
  async stop(): Promise<void> {
    await Promise.all([this.main?.stop(), ...this.stopping.splice(0)]);
    this.main = undefined;
  }
}

/** `etcdctl watch` prints nothing until a key changes. */
function isUnderWay({ command, output }: ShellRun): boolean {
  if (command.keepsRunning !== true && command.takesInput !== true) return false;
  if (command.takesInput === true && nodeLogin.test(command.run)) return nodePrompt.test(output);
  return command.run.startsWith('etcdctl ') || output !== '';
}

async function sendInput(shell: LabShell, { run }: Command): ReturnType<Terminal['run']> {
  const before = shell.run?.output.length;
  const rawBefore = shell.run?.raw.length;
  shell.sendLine(run);
  await shell.waiter.sleep(answerMs);
  // A node's commands, such as kubeadm join, may take longer. They end at a prompt, or at a question.
  if (nodeLogin.test(shell.run?.command.run ?? ''))
    await waitAt(
      shell,
      `"${run}" does not end`,
      () => shell.isAtPrompt || nodePrompt.test(shell.run?.output.slice(before) ?? ''),
    );
  const readRaw = () => shell.run?.raw.slice(rawBefore) ?? '';
  return { output: shell.run?.output.slice(before) ?? '', hasFailed: false, readRaw };
}

function waitAt(shell: LabShell, problem: string, holds: () => boolean): Promise<void> {
  const holdsOrThrows = () => {
    if (shell.crash !== undefined) throw new Error(shell.crash);
    return holds();
  };
  return shell.waiter.until(() => problem, holdsOrThrows, lookMs);
}
