import { serverText } from '../../base/index.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const tty = defineCommand({
  summary: 'Name the terminal of standard input',
  usageExitCode: 2,
  flags: {
    isSilent: flag.boolean('-s --silent --quiet', 'Answer only with the exit code'),
  },
  async run(process, { isSilent }) {
    const isTerminal = process.file(0)?.terminal !== undefined;
    if (!isSilent) await printText(process, isTerminal ? '/dev/pts/0\n' : 'not a tty\n');
    return isTerminal ? 0 : 1;
  },
});

export const stty = defineCommand({
  summary: "Show the terminal's size. Its settings can't be changed",
  usage: '[-a | size]',
  syntax: 'operands',
  async run(process, _, operands) {
    const terminal = process.file(0)?.terminal;
    if (terminal === undefined) return process.complain('stty: standard input: Inappropriate ioctl for device');
    if (operands[0] === 'size') await printText(process, `${terminal.rows} ${terminal.columns}\n`);
    else if (operands[0] === undefined || operands[0] === '-a')
      await printText(process, `speed 38400 baud; rows ${terminal.rows}; columns ${terminal.columns};\n`);
    else return process.complain(serverText("stty: {0}: this lab's terminals can't be changed", operands[0]));
    return 0;
  },
});

export const clear = defineCommand({
  summary: 'Clear the screen',
  flags: {
    keepsScrollback: flag.boolean('-x', 'Keep the lines that have scrolled away'),
    lacking: flag.notSimulated('-T TYPE'),
  },
  async run(process, { keepsScrollback }) {
    await printText(process, `\x1b[H\x1b[2J${keepsScrollback ? '' : '\x1b[3J'}`);
    return 0;
  },
});
