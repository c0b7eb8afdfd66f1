import { concatBytes, decodeText, encodeText, ownValue } from '../../../base/index.ts';
import { FileError } from '../files/inodes.ts';
import type { Process, Program } from '../process/process.ts';
import type { TerminalControl } from '../process/open-file.ts';
import type { List } from './ast.ts';
import { builtins } from './builtins/builtins.ts';
import { ShellExit, type ShellFlavor, ShellInterrupt, ShellJump } from './errors.ts';
import { runScriptFile } from './external-commands.ts';
import { kindAt } from './file-names.ts';
import { ShellSyntaxError } from './lexer.ts';
import { LineEditor, lastWord } from './line-editor.ts';
import { parseScript } from './parser.ts';
import { Shell } from './shell.ts';

/** The maximum length of one command that is read line by line, in characters. */
const commandLengthMax = 1024 * 1024;

/** The program of a shell: sh, ash, dash or bash. */
export function shellProgram(flavor: ShellFlavor): Program {
  return async (process) => {
    const { args } = process;
    const shell = new Shell(process, flavor, args[0] ?? 'sh', builtins);
    let readsCommand = false;
    let index = 1;
    for (; index < args.length; index++) {
      const arg = args[index] as string;
      if (arg === '--' || arg === '-') {
        index++;
        break;
      }
      if (arg === '--login' || arg === '--norc' || arg === '--noprofile' || arg === '--posix') continue;
      if (arg === '--version' && flavor === 'bash') {
        await process.print('GNU bash, as the lab has it: its own interpreter\n');
        return 0;
      }
      if (!/^[-+]./.test(arg)) break;
      for (const letter of arg.slice(1)) {
        if (letter === 'c') readsCommand = true;
        else if (letter === 'o') {
          const name = args[++index] ?? '';
          shell.options.add(ownValue({ errexit: 'e', nounset: 'u', xtrace: 'x', noglob: 'f' }, name) ?? name);
        } else if ('euxfavnsE'.includes(letter)) shell.options.add(letter);
        else if (letter !== 'l' && letter !== 'i')
          return process.complain(`${shell.name}: illegal option ${arg[0]}${letter}`, 2);
      }
    }
    if (readsCommand) {
      const text = args[index];
      if (text === undefined) return process.complain(`${shell.name}: -c requires an argument`, 2);
      shell.name = args[index + 1] ?? shell.name;
      shell.positional = args.slice(index + 2);
      return shell.runToEnd(() => shell.runText(text));
    }
    shell.positional = args.slice(index);
    const path = shell.options.has('s') ? undefined : args[index];
    if (path !== undefined) {
      try {
        process.system.files.readFile(process.path(path));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        if (flavor === 'bash') return process.complain(`${shell.name}: ${path}: ${error.message}`, 127);
        return process.complain(`${shell.name}: can't open '${path}': ${error.message}`, 2);
      }
      return shell.runToEnd(() => runScriptFile(shell, path, args.slice(index + 1)));
    }
    const terminal = process.file(0)?.terminal;
    if (terminal !== undefined) return runInteractive(shell, terminal);
    return shell.runToEnd(() => runInput(shell));
  };
}

/** Runs a script from standard input. Reads it line by line, because its commands may read from standard input too. */
async function runInput(shell: Shell): Promise<void> {
  let text = '';
  while (true) {
    const line = await readInputLine(shell.process);
    if (line !== undefined) text += line;
    if (text.length > commandLengthMax) throw new ShellSyntaxError('command too long', 1);
    let list: List;
    try {
      list = parseScript(text);
    } catch (error) {
      if (error instanceof ShellSyntaxError && error.incomplete && line !== undefined) continue;
      throw error;
    }
    if (line !== undefined && endsWithContinuation(text)) continue;
    text = '';
    if (!shell.options.has('n')) await shell.runList(list);
    if (line === undefined) return;
  }
}

async function readInputLine(process: Process): Promise<string | undefined> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  while (size < commandLengthMax) {
    const chunk = await process.read(0);
    if (chunk === undefined) break;
    const end = chunk.indexOf(10);
    const part = end < 0 ? chunk : chunk.subarray(0, end + 1);
    chunks.push(part);
    size += part.length;
    if (end >= 0) {
      if (end + 1 < chunk.length) process.file(0)?.unread(chunk.subarray(end + 1));
      break;
    }
  }
  if (size === 0) return undefined;
  return decodeText(concatBytes(chunks));
}

function endsWithContinuation(text: string): boolean {
  return /(?:^|[^\\])(?:\\\\)*\\\n$/.test(text);
}

/**
 * Shows the prompt, reads a line and runs it, again and again. Ends with exit, with Ctrl-D, or when the terminal
 * closes.
 */
async function runInteractive(shell: Shell, terminal: TerminalControl): Promise<number> {
  const { process } = shell;
  shell.becomeInteractive();
  const defaultPrompt = shell.flavor === 'bash' ? '\\u@\\h:\\w\\$ ' : shell.flavor === 'dash' ? '\\$ ' : '\\w \\$ ';
  if (shell.get('PS1') === undefined) shell.set('PS1', defaultPrompt);
  if (shell.get('PS2') === undefined) shell.set('PS2', '> ');
  const editor = new LineEditor(process, (line) => completions(shell, line));
  return shell.runToEnd(async () => {
    let text = '';
    while (true) {
      terminal.mode = 'raw';
      const line = await editor.readLine(promptText(shell, shell.get(text === '' ? 'PS1' : 'PS2') ?? ''));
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
      try {
        const list = parseScript(text);
        text = '';
        const typedAhead = editor.takePending();
        if (typedAhead !== '') process.file(0)?.unread(encodeText(typedAhead));
        await shell.runList(list);
      } catch (error) {
        if (error instanceof ShellSyntaxError && error.incomplete && text !== '' && text.length < commandLengthMax)
          continue;
        text = '';
        if (error instanceof ShellInterrupt)
          await process.write(2, '\n').catch(() => undefined); // starts a new line after ^C
        else if (!(error instanceof ShellJump)) await shell.report(error);
      }
      await reportFinishedJobs(shell);
    }
  });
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
    return [...new Set([...builtins.keys(), ...shell.functions.keys(), ...commands])].sort();
  }
  const slash = word.lastIndexOf('/');
  const folder = word.slice(0, slash + 1);
  return listed(folder === '' ? '.' : folder).map((name) => {
    const path = folder + name;
    return kindAt(shell.process, path) === 'folder' ? `${path}/` : path;
  });
}
