import { concatBytes, decodeEscaped } from '../../base/index.ts';
import { cleanText } from '../../formats/index.ts';
import { type List, ShellSyntaxError } from '../../formats/shell/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { defineCommand, UsageError } from '../lib/command/index.ts';
import { builtins } from './builtins/builtins.ts';
import type { ShellFlavor } from './errors.ts';
import { importFunctions } from './exported-functions.ts';
import { runScript } from './external-commands.ts';
import { endsWithContinuation, InteractiveShell } from './interactive-shell.ts';
import { commandLengthMax } from './line-editor.ts';
import { parseScript } from './parser.ts';
import { readScript } from './read-script.ts';
import { applySetFlags, setOptionsHelp } from './set-options.ts';
import { Shell } from './shell.ts';

/** Long options without effect: this program reads no startup file, and has no separate POSIX mode. */
const noEffectWords = ['--login', '--norc', '--noprofile', '--posix'];
/** The same for -l. With or without -i, it shows a prompt exactly if it reads from a terminal. */
const noEffectLetters = 'li';

/** The program of a shell: sh, ash, dash or bash. */
export function shellProgram(flavor: ShellFlavor): Program {
  return defineCommand({
    summary: 'Run commands from a string, a script or standard input',
    usage: '[OPTION]... [-c COMMAND | SCRIPT | -s] [ARGUMENT]...',
    details: setOptionsHelp,
    syntax: 'operands',
    async run(process) {
      const { args } = process;
      process.unattended ??= 'script';
      const shell = new Shell(process, flavor, args[0] ?? 'sh', builtins);
      if (process.isInit) shell.setTrap('INT', undefined);
      importFunctions(shell);
      let index = 1;
      while (noEffectWords.includes(args[index] ?? '') && !shell.lacks('long options')) index++;
      if (args[index] === '--version' && flavor === 'bash') {
        await process.print('GNU bash, as the lab has it: its own interpreter\n');
        return 0;
      }
      let flags: ReturnType<typeof applySetFlags>;
      try {
        flags = applySetFlags(shell, args.slice(index), `cs${noEffectLetters}`);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        return process.complain(`${shell.name}: ${error.message}`, 2);
      }
      index += flags.index;
      if (args[index] === '--' || args[index] === '-') index++;
      if (flags.own.includes('s')) shell.options.add('s');
      if (flags.own.includes('c')) {
        const text = args[index];
        if (text === undefined) return process.complain(`${shell.name}: -c requires an argument`, 2);
        shell.name = args[index + 1] ?? shell.name;
        shell.positional = args.slice(index + 2);
        lineObserverOf(process)?.startLine(text);
        // With ash and bash, the last program becomes PID 1 and gets the stop signal. Debian's dash stays in front of it.
        const execsLast = process.isInit && process.system.spec.isBuildStep !== true && shell.flavor !== 'dash';
        // The command of `drydock shell -c` counts as typed.
        return shell.runToEnd(() => shell.runText(text, { isTyped: process.parent === undefined, execsLast }));
      }
      shell.positional = args.slice(index);
      const path = shell.options.has('s') ? undefined : args[index];
      if (path !== undefined) return shell.runToEnd(() => runFile(shell, path, args.slice(index + 1)));
      const terminal = process.file(0)?.terminal;
      if (terminal !== undefined) return new InteractiveShell(shell, terminal).run();
      return shell.runToEnd(() => runInput(shell));
    },
  });
}

/** Only the first shell's lines count. What another shell runs belongs to the line that has started it. */
const lineObserverOf = ({ parent, system }: Process) => (parent === undefined ? system.spec.outputObserver : undefined);

async function runFile(shell: Shell, path: string, args: readonly string[]): Promise<void> {
  let text: string;
  try {
    text = await readScript(shell.process, path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const [what, status] = shell.flavor === 'bash' ? [path, 127] : [`can't open '${path}'`, 2];
    shell.status = await shell.process.complain(`${shell.name}: ${what}: ${error.message}`, status);
    return;
  }
  await runScript(shell, path, text, args);
}

/** Runs a script from standard input. Reads it line by line, because its commands may read from standard input too. */
async function runInput(shell: Shell): Promise<void> {
  const observer = lineObserverOf(shell.process);
  let text = '';
  while (true) {
    const line = await readInputLine(shell.process);
    if (line !== undefined) text += shell.process.system.spec.profile.encoding === 'portable' ? cleanText(line) : line;
    if (text.length > commandLengthMax) throw new ShellSyntaxError('command too long', 1);
    let list: List;
    try {
      list = parseScript(text, shell.findAlias, shell.lacks);
    } catch (error) {
      if (error instanceof ShellSyntaxError && error.incomplete && line !== undefined) continue;
      observer?.startLine(text);
      throw error;
    }
    if (line !== undefined && endsWithContinuation(text)) continue;
    await shell.echoInput(text);
    observer?.startLine(text);
    text = '';
    if (!shell.options.has('n')) await shell.runList(list);
    observer?.endLine(shell.status);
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
  return decodeEscaped(concatBytes(chunks));
}
