import type { ShellFlavor } from '../shell/errors.ts';
import { decodeEscapes } from '../shell/escapes.ts';
import { printText } from '../lib/output.ts';
import { type Work, doWork } from '../lib/cpu-and-memory.ts';
import { literalArguments } from '../lib/literal-arguments.ts';
import { defineCommand } from '../lib/command/index.ts';

/** Makes the text that echo prints. dash always decodes escapes, but ash and bash only with -e. */
export function* echoText(args: readonly string[], flavor: ShellFlavor): Work<string> {
  let endsLine = true;
  let readsEscapes = flavor === 'dash';
  let index = 0;
  for (; index < args.length; index++) {
    const arg = args[index] as string;
    if (flavor === 'dash' ? arg !== '-n' : !/^-[neE]+$/.test(arg)) break;
    if (arg.includes('n')) endsLine = false;
    if (arg.includes('e')) readsEscapes = true;
    if (arg.includes('E')) readsEscapes = false;
  }
  let text = args.slice(index).join(' ');
  if (readsEscapes) {
    const stop = /(?:^|[^\\])(?:\\\\)*\\c/.exec(text); // \c: print nothing after it, not even the line end
    if (stop !== null) return yield* decodeEscapes(text.slice(0, stop.index + stop[0].length - 2));
    text = yield* decodeEscapes(text);
  }
  return endsLine ? `${text}\n` : text;
}

export const echo = defineCommand({
  summary: 'Print words',
  usage: '[-neE] [WORD]...',
  details: `Before the first word:
  -n  Don't end the line
  -e  Decode escapes such as \\n and \\t
  -E  Leave escapes as they are (default)`,
  ...literalArguments,
  async run(process) {
    await printText(process, await doWork(process, echoText(process.args.slice(1), 'ash')));
    return 0;
  },
});
