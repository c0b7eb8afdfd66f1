import { encodeText } from '../../../base/index.ts';
import type { TerminalControl } from '../process/open-file.ts';
import { ShellExit, ShellInterrupt, ShellJump } from './errors.ts';
import { kindAt } from './file-names.ts';
import { ShellSyntaxError } from './lexer.ts';
import { LineEditor, lastWord } from './line-editor.ts';
import { parseScript } from './parser.ts';
import type { Shell } from './shell.ts';

/** The maximum length of one command that is read line by line, in characters. */
export const commandLengthMax = 1024 * 1024;

/** Is told what an interactive shell does. */
export interface ShellListener {
  /** The shell waits for a new command. */
  onPrompt(): void;
  /** `command` is the text as it was typed, without its last line break. */
  onStart(command: string): void;
  onEnd(command: string, exitCode: number): void;
}

/** A shell at a terminal. */
export class InteractiveShell {
  private readonly shell: Shell;
  private readonly terminal: TerminalControl;
  private readonly listener: ShellListener | undefined;
  private readonly editor: LineEditor;
  private readonly changes: (() => void)[] = [];
  private isAtPrompt = false;

  constructor(shell: Shell, terminal: TerminalControl, listener?: ShellListener) {
    this.shell = shell;
    this.terminal = terminal;
    this.listener = listener;
    this.editor = new LineEditor(shell.process, (line) => completions(shell, line));
  }

  /** Shows the prompt, reads a command and runs it, until exit or Ctrl-D, or until the terminal closes. */
  run(): Promise<number> {
    const { shell } = this;
    shell.becomeInteractive();
    const defaultPrompt = shell.flavor === 'bash' ? '\\u@\\h:\\w\\$ ' : shell.flavor === 'dash' ? '\\$ ' : '\\w \\$ ';
    if (shell.get('PS1') === undefined) shell.set('PS1', defaultPrompt);
    if (shell.get('PS2') === undefined) shell.set('PS2', '> ');
    return shell.runToEnd(() => this.readCommands());
  }

  /** Changes the shell while no command runs: now, or else before the next prompt. */
  changeAtPrompt(change: () => void): void {
    if (this.isAtPrompt) change();
    else this.changes.push(change);
  }

  /** Puts text at the prompt in place of what stands there, and may run it. It never reaches a running program. */
  typeAtPrompt(text: string, runs: boolean): void {
    this.changeAtPrompt(() => this.terminal.type(encodeText(`\x05\x15${text}${runs ? '\r' : ''}`)));
  }

  private async readCommands(): Promise<void> {
    const { shell, terminal, editor, listener } = this;
    const { process } = shell;
    let text = '';
    while (true) {
      terminal.mode = 'raw';
      this.isAtPrompt = true;
      for (const change of this.changes.splice(0)) change();
      if (text === '') listener?.onPrompt();
      const line = await editor.readLine(promptText(shell, shell.get(text === '' ? 'PS1' : 'PS2') ?? ''));
      this.isAtPrompt = false;
      terminal.mode = 'canonical';
      shell.clearInterrupt();
      if (line === 'interrupted') {
        text = '';
        shell.status = 130;
        continue;
      }
      if (line === undefined) {
        await process.write(2, shell.flavor === 'bash' ? 'exit\n' : '\n');
        throw new ShellExit(shell.status);
      }
      text += `${line}\n`;
      if (endsWithContinuation(text) && text.length < commandLengthMax) continue;
      const command = text.slice(0, -1);
      let hasStarted = false;
      try {
        const list = parseScript(text, shell.findAlias);
        text = '';
        const typedAhead = editor.takePending();
        if (typedAhead !== '') process.file(0)?.unread(encodeText(typedAhead));
        hasStarted = list.items.length > 0;
        if (hasStarted) listener?.onStart(command);
        await shell.runList(list);
      } catch (error) {
        if (error instanceof ShellSyntaxError && error.incomplete && text !== '' && text.length < commandLengthMax)
          continue;
        text = '';
        if (error instanceof ShellInterrupt)
          await process.write(2, '\n').catch(() => undefined); // starts a new line after ^C
        else if (!(error instanceof ShellJump)) await shell.report(error);
      }
      if (hasStarted) listener?.onEnd(command, shell.status);
      await reportFinishedJobs(shell);
    }
  }
}

/** True if the last line ends with a backslash, so that the command goes on. */
export function endsWithContinuation(text: string): boolean {
  return /(?:^|[^\\])(?:\\\\)*\\\n$/.test(text);
}

async function reportFinishedJobs(shell: Shell): Promise<void> {
  for (const job of shell.jobs)
    if (job.process.exitCode !== undefined)
      await shell.process.write(2, `[${job.number}]+  Done                    ${job.process.args.join(' ')}\n`);
  shell.jobs = shell.jobs.filter((job) => job.process.exitCode === undefined);
}

function promptText(shell: Shell, format: string): string {
  const home = shell.get('HOME') ?? '';
  const folder = shell.process.workingFolder;
  const inHome =
    home.length > 1 && (folder === home || folder.startsWith(`${home}/`)) ? `~${folder.slice(home.length)}` : folder;
  const { hostname, spec } = shell.process.system;
  const isRoot = spec.user.uid === 0;
  const escapes: Readonly<Record<string, string>> = {
    u: isRoot ? 'root' : 'user',
    h: hostname.split('.')[0] ?? '',
    H: hostname,
    w: inHome,
    W: inHome.split('/').pop() || '/',
    $: isRoot ? '#' : '$',
    s: shell.name,
    n: '\n',
    '\\': '\\',
  };
  return format.replace(/\\([a-zA-Z$\\])|\$(\w+)/g, (whole, letter: string, variable: string | undefined) =>
    variable === undefined ? (escapes[letter] ?? whole) : (shell.parameter(variable) ?? ''),
  );
}

function completions(shell: Shell, line: string): readonly string[] {
  const word = lastWord(line);
  const { files } = shell.process.system;
  const listed = (folder: string): readonly string[] => {
    try {
      return files.list(shell.process.path(folder));
    } catch {
      return [];
    }
  };
  if (word === line.trimStart() && !word.includes('/')) {
    const commands = (shell.get('PATH') ?? '').split(':').flatMap(listed);
    return [...new Set([...shell.builtins.keys(), ...shell.functions.keys(), ...commands])].sort();
  }
  const slash = word.lastIndexOf('/');
  const folder = word.slice(0, slash + 1);
  return listed(folder === '' ? '.' : folder).map((name) => {
    const path = folder + name;
    return kindAt(shell.process, path) === 'folder' ? `${path}/` : path;
  });
}
