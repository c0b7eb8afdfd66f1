import type { Program } from '../../../process/process.ts';
import { decodeShortText } from '../../../shell/escapes.ts';
import { linesOf } from '../../input.ts';
import { optionsOf } from '../../parse-options.ts';
import { PatternError } from '../../regex/posix.ts';
import { AwkRun } from './interpreter.ts';
import { parseAwk } from './parser.ts';
import { AwkError } from './syntax-tree.ts';

/** awk with patterns, actions, fields, arrays and functions, but without getline. POSIX: awk. */
export const awk: Program = async (process) => {
  const options = optionsOf(process, '+F:v:f:');
  const operands = [...options.operands];
  let source = '';
  for (const path of options.values('f')) for await (const line of linesOf(process, path)) source += `${line}\n`;
  if (options.values('f').length === 0) source = operands.shift() ?? '';
  try {
    const run = new AwkRun(process, parseAwk(source));
    for (const assignment of options.values('v')) run.assign(assignment);
    const separator = options.value('F');
    if (separator !== undefined) run.set('FS', separator === 't' ? '\t' : decodeShortText(separator));
    return await run.main(operands);
  } catch (error) {
    if (error instanceof AwkError) return process.complain(`awk: cmd. line:${error.line}: ${error.message}`);
    if (error instanceof PatternError) return process.complain(`awk: bad regex: ${error.message}`);
    throw error;
  }
};
