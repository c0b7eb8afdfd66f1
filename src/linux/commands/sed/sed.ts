import type { Process } from '../../kernel/process/process.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { forEachInput, inputsOf, scriptLinesOf } from '../../lib/input.ts';
import { printText } from '../../lib/output.ts';
import { defineCommand, flag, UsageError } from '../../lib/command/index.ts';
import { editInPlace } from './in-place.ts';
import { runScript } from './interpreter.ts';
import { ScriptReader } from './script.ts';
import { createOutput, LineInput, type LineOutput } from './streams.ts';

export const sed = defineCommand({
  summary: 'Edit lines with a script',
  usage: 'SCRIPT [FILE]...',
  details: `Examples of scripts:
  s/old/new/g  Replace each old by new
  /word/d      Delete the lines that match
  2,5p         Print lines 2 to 5 (use it with -n)
Commands: s d D p P q Q a i c r y = n N G H g h x b t T, labels and { blocks }`,
  rewrite: withoutEmptySuffix,
  flags: {
    scripts: flag.inOrder({
      expression: flag.text('-e --expression SCRIPT', 'Run SCRIPT; may be repeated'),
      file: flag.text('-f --file FILE', 'Run the script in FILE'),
    }),
    isQuiet: flag.boolean('-n --quiet --silent', 'Print only what the script asks for'),
    isExtended: flag.boolean('-E -r --regexp-extended', 'Let patterns use + ? | ( ) without backslashes'),
    inPlaceSuffix: flag.text('-i --in-place [SUFFIX]', 'Change the files; with SUFFIX, keep a copy of each'),
    followsLinks: flag.boolean('--follow-symlinks', 'With -i, change the target of a link'),
    isSeparate: flag.boolean('-s --separate', 'Count the lines of each file from 1'),
    isUnbuffered: flag.boolean('-u --unbuffered', 'Read no further than needed'),
    endsWithNul: flag.boolean('-z --null-data', 'Lines end with a NUL byte'),
  },
  async run(
    process,
    { scripts, isQuiet, isExtended, inPlaceSuffix, followsLinks, isSeparate, isUnbuffered, endsWithNul },
    args,
  ) {
    const operands = [...args];
    const lines = scripts.length > 0 ? [] : operands.splice(0, 1);
    if (scripts.length === 0 && lines.length === 0) throw new UsageError('no script given');
    const fatal = hasBusybox(process) ? 1 : 4;
    const readFile = async (path: string): Promise<void> => {
      for await (const line of scriptLinesOf(process, path)) lines.push(line);
    };
    for (const { name, value } of scripts) {
      if (name === 'expression') lines.push(value);
      else if ((await forEachInput(process, [value], readFile)) !== 0) return fatal;
    }
    const source = lines.join('\n');
    const steps = await new ScriptReader(process, source, isExtended).read();
    if (inPlaceSuffix !== undefined && operands.length === 0) return process.complain('sed: no input files', fatal);
    const end = endsWithNul ? '\0' : '\n';
    const script = { steps, end, isQuiet: isQuiet || source.startsWith('#n\n') };
    let quitCode: number | undefined;
    const edit = async (paths: readonly string[], output: LineOutput): Promise<number> => {
      const input = new LineInput(process, paths, { end, isUnbuffered });
      quitCode = await runScript(process, script, input, output);
      return input.status;
    };
    const stdout = createOutput(end, (text) => printText(process, text));
    if (inPlaceSuffix === undefined && !isSeparate) return (await edit(inputsOf(operands), stdout)) || (quitCode ?? 0);
    const inPlace = { suffix: inPlaceSuffix ?? '', followsLinks };
    let status = 0;
    for (const path of inputsOf(operands)) {
      const code =
        inPlaceSuffix !== undefined
          ? await editInPlace(process, path, inPlace, (file, write) => edit([file], createOutput(end, write)))
          : await edit([path], stdout);
      status = Math.max(status, code);
      if (quitCode !== undefined) break;
    }
    return status || (quitCode ?? 0);
  },
});

/** The lab's terminal also takes macOS's `-i ''`. On Linux, the empty word would be the script or a file. */
function withoutEmptySuffix(args: readonly string[], { system }: Process): readonly string[] {
  const isSuffix = (arg: string, index: number) => arg === '' && /^-[nEr]*i$/.test(args[index - 1] ?? '');
  const isAccepted = system.spec.profile.syntax === 'permissive';
  return isAccepted ? args.filter((arg, index) => !isSuffix(arg, index)) : args;
}
