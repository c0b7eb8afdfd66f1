import { ArithmeticError, evaluateArithmetic } from '../shell/arithmetic.ts';
import { printText } from '../lib/output.ts';
import { compileExpression } from '../lib/regex/expression.ts';
import { PatternError } from '../lib/regex/posix.ts';
import { doWork } from '../lib/cpu-and-memory.ts';
import { literalArguments } from '../lib/literal-arguments.ts';
import { defineCommand } from '../lib/command/index.ts';

export const expr = defineCommand({
  summary: 'Print the value of an expression',
  usage: 'EXPRESSION',
  details: `Expressions:
  A + B                  Calculate with integers; also - * / %
  A = B                  Compare, giving 1 or 0; also != < <= > >=
  TEXT : REGEX           The length of the match at the start, or its \\(group\\)
  match TEXT REGEX       The same
  substr TEXT FROM SIZE  A part of TEXT, counting from 1
  length TEXT            The number of characters`,
  ...literalArguments,
  async run(process) {
    const args = process.args.slice(1);
    const answer = async (value: string) => {
      await printText(process, `${value}\n`);
      return value === '' || value === '0' ? 1 : 0;
    };
    if (args[0] === 'length') return answer(String([...(args[1] ?? '')].length));
    if (args[0] === 'substr')
      return answer((args[1] ?? '').slice(Number(args[2]) - 1, Number(args[2]) - 1 + Number(args[3])));
    if (args[1] === ':' || args[0] === 'match') {
      const [text = '', pattern = ''] = args[1] === ':' ? [args[0], args[2]] : [args[1], args[2]];
      try {
        const match = await doWork(
          process,
          (await compileExpression(process, pattern, { syntax: 'basic' })).find(text),
        );
        const [start = -1, end = 0, groupStart, groupEnd] = match ?? [];
        if (groupStart !== undefined && start === 0) return await answer(text.slice(groupStart, groupEnd));
        return await answer(start === 0 ? String(end) : pattern.includes('\\(') ? '' : '0');
      } catch (error) {
        if (!(error instanceof PatternError)) throw error;
        return process.complain(`expr: ${error.message}`, 2);
      }
    }
    if (args.length === 1) return answer(args[0] ?? '');
    if (
      args.length === 3 &&
      /^(?:=|!=|<|>|<=|>=)$/.test(args[1] ?? '') &&
      !(/^-?\d+$/.test(args[0] ?? '') && /^-?\d+$/.test(args[2] ?? ''))
    ) {
      const [left = '', operator, right = ''] = args;
      const result = {
        '=': left === right,
        '!=': left !== right,
        '<': left < right,
        '>': left > right,
        '<=': left <= right,
        '>=': left >= right,
      }[operator as '='];
      return answer(result ? '1' : '0');
    }
    try {
      const text = args.join(' ').replace(/(^|[^=!<>])=(?!=)/g, '$1==');
      return await answer(evaluateArithmetic(text, { get: () => undefined, set: () => undefined }).toString());
    } catch (error) {
      if (!(error instanceof ArithmeticError)) throw error;
      return process.complain(`expr: ${error.message === 'divide by zero' ? 'division by zero' : 'syntax error'}`, 2);
    }
  },
});
