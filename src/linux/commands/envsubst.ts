import { giveWay } from '../lib/cpu-and-memory.ts';
import { linesOf } from '../lib/input.ts';
import { printLines, printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

const reference = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

export const envsubst = defineCommand({
  summary: 'Fill in environment variables in standard input',
  usage: "['$NAME...']",
  details: `It replaces $NAME and \${NAME}. With an operand, only the variables named there.`,
  flags: {
    listsNames: flag.boolean('-v --variables', 'Only list the names in the operand'),
  },
  async run(process, { listsNames }, operands) {
    const [format, extra] = operands;
    if (extra !== undefined) return process.complain('envsubst: too many arguments');
    const names = [...(format ?? '').matchAll(reference)].map(([, plain, braced]) => plain ?? braced ?? '');
    if (listsNames) {
      if (format === undefined) return process.complain('envsubst: missing arguments');
      await printLines(process, names);
      return 0;
    }
    const chosen = new Set(names);
    let end = '\n';
    for await (const line of linesOf(process, '-', '\n', () => (end = ''))) {
      let from = 0;
      for (const { 0: whole, 1: plain, 2: braced, index } of line.matchAll(reference)) {
        const name = plain ?? braced ?? '';
        const value = format === undefined || chosen.has(name) ? (process.variable(name) ?? '') : whole;
        await printText(process, line.slice(from, index) + value);
        await giveWay(process);
        from = index + whole.length;
      }
      await printText(process, line.slice(from) + end);
    }
    return 0;
  },
});
