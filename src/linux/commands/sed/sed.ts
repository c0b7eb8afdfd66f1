import type { Process, Program } from '../../kernel/process/process.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { forEachInput, inputsOf, scriptLinesOf } from '../../lib/input.ts';
import { printText } from '../../lib/output.ts';
import { UsageError } from '../../lib/command/index.ts';
import { parseOptions } from '../../lib/parse-options.ts';
import { editInPlace } from './in-place.ts';
import { runScript } from './interpreter.ts';
import { ScriptReader } from './script.ts';
import { createOutput, LineInput, type LineOutput } from './streams.ts';

const longNames = {
  expression: 'e',
  file: 'f',
  quiet: 'n',
  silent: 'n',
  'regexp-extended': 'E',
  'in-place': 'i',
  'follow-symlinks': '',
  separate: 's',
  unbuffered: 'u',
  'null-data': 'z',
};

/** sed with the commands s d D p P q Q a i c r y = n N G H g h x b t T, and with addresses, ranges and blocks. */
export const sed: Program = async (process) => {
  const options = parseOptions(withoutEmptySuffix(process), 'nEre:f:i::suz', longNames);
  const operands = [...options.operands];
  const lines = options.has('e', 'f') ? [] : operands.splice(0, 1);
  if (!options.has('e', 'f') && lines.length === 0) throw new UsageError('no script given');
  const fatal = hasBusybox(process) ? 1 : 4;
  const readFile = async (path: string): Promise<void> => {
    for await (const line of scriptLinesOf(process, path)) lines.push(line);
  };
  for (const { name, value } of options.inOrder('e', 'f')) {
    if (name === 'e') lines.push(value);
    else if ((await forEachInput(process, [value], readFile)) !== 0) return fatal;
  }
  const source = lines.join('\n');
  const steps = await new ScriptReader(process, source, options.has('E', 'r')).read();
  if (options.has('i') && operands.length === 0) return process.complain('sed: no input files', fatal);
  const end = options.has('z') ? '\0' : '\n';
  const script = { steps, end, isQuiet: options.has('n') || source.startsWith('#n\n') };
  let quitCode: number | undefined;
  const edit = async (paths: readonly string[], output: LineOutput): Promise<number> => {
    const input = new LineInput(process, paths, { end, isUnbuffered: options.has('u') });
    quitCode = await runScript(process, script, input, output);
    return input.status;
  };
  const stdout = createOutput(end, (text) => printText(process, text));
  if (!options.has('i', 's')) return (await edit(inputsOf(operands), stdout)) || (quitCode ?? 0);
  const inPlace = { suffix: options.value('i') ?? '', followsLinks: options.has('follow-symlinks') };
  let status = 0;
  for (const path of inputsOf(operands)) {
    const code = options.has('i')
      ? await editInPlace(process, path, inPlace, (file, write) => edit([file], createOutput(end, write)))
      : await edit([path], stdout);
    status = Math.max(status, code);
    if (quitCode !== undefined) break;
  }
  return status || (quitCode ?? 0);
};

/** The lab's terminal also takes macOS's `-i ''`. On Linux, the empty word would be the script or a file. */
function withoutEmptySuffix({ args, system }: Process): readonly string[] {
  const isSuffix = (arg: string, index: number) => arg === '' && /^-[nEr]*i$/.test(args[index - 1] ?? '');
  const isAccepted = system.spec.profile.syntax === 'permissive';
  return (isAccepted ? args.filter((arg, index) => !isSuffix(arg, index)) : args).slice(1);
}
