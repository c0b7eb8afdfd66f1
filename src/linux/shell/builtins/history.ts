import { flag } from '../../lib/command/index.ts';
import { printText } from '../../lib/output.ts';
import { defineBuiltin } from './define-builtin.ts';

export const history = defineBuiltin({
  summary: 'List the last N commands, or all',
  usage: '[N]',
  syntax: 'operands',
  flags: { clears: flag.boolean('-c', 'Forget them, also in $HISTFILE') },
  async run(shell, { clears }, [argument]) {
    if (clears) {
      shell.history?.clear();
      return 0;
    }
    if (argument !== undefined && !/^\d+$/.test(argument)) return shell.complain('history: usage: history [-c] [n]', 2);
    const { entries = [], firstNumber = 1 } = shell.history ?? {};
    const lines = entries.map((entry, index) => `${String(firstNumber + index).padStart(5)}  ${entry}\n`);
    await printText(shell.process, lines.slice(Math.max(0, lines.length - Number(argument ?? lines.length))).join(''));
    return 0;
  },
});
