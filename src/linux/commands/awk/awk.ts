import type { Program } from '../../kernel/process/process.ts';
import { decodeShortText } from '../../shell/escapes.ts';
import { forEachInput, scriptLinesOf } from '../../lib/input.ts';
import { UsageError } from '../../lib/command/index.ts';
import { optionsOf } from '../../lib/parse-options.ts';
import { PatternError } from '../../lib/regex/posix.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { AwkRun } from './interpreter.ts';
import { parseAwk } from './parser.ts';
import { AwkError } from './syntax-tree.ts';

/** awk with patterns, actions, fields, arrays and functions, but without getline. POSIX: awk. */
export const awk: Program = async (process) => {
  const options = optionsOf(process, '+F:v:f:');
  const operands = [...options.operands];
  let source = '';
  const status =
    options.has('f') &&
    (await forEachInput(process, options.values('f'), async (path) => {
      for await (const line of scriptLinesOf(process, path)) source += `${line}\n`;
    }));
  if (status) return 2;
  if (!options.has('f') && operands.length === 0) throw new UsageError('no program given');
  if (!options.has('f')) source = operands.shift() ?? '';
  const failure = hasBusybox(process) ? 1 : 2;
  try {
    const run = new AwkRun(process, parseAwk(source));
    for (const { name, value } of options.inOrder('v', 'F')) {
      if (name === 'F') run.set('FS', decodeShortText(value));
      else if (/^[A-Za-z_]\w*=/.test(value)) run.assign(value);
      else return await process.complain(`awk: improper assignment: -v ${value}`, failure);
    }
    return await run.main(operands.filter((operand) => operand !== ''));
  } catch (error) {
    if (error instanceof AwkError) return process.complain(`awk: cmd. line:${error.line}: ${error.message}`, failure);
    if (error instanceof PatternError) return process.complain(`awk: bad regex: ${error.message}`, failure);
    throw error;
  }
};
