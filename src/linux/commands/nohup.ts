import { unlessFileError } from '../kernel/files/inodes.ts';
import { openPath } from '../kernel/process/open-path.ts';
import type { Process } from '../kernel/process/process.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { becomeProgram, findCommand, refuseCommand } from '../lib/other-commands.ts';
import { defineCommand } from '../lib/command/index.ts';

export const nohup = defineCommand({
  summary: 'Run a command that ignores SIGHUP and uses no terminal',
  usage: 'COMMAND [ARG]...',
  flagsFirst: true,
  usageExitCode: { gnu: 125, busybox: 1 },
  details: 'Output for the terminal goes to nohup.out.',
  async run(process, _, operands) {
    const isBusybox = hasBusybox(process);
    if (operands.length === 0)
      return isBusybox
        ? process.complain('Usage: nohup PROG ARGS')
        : process.complain("nohup: missing operand\nTry 'nohup --help' for more information.", 125);
    const [input, output, errors] = [0, 1, 2].map((descriptor) => process.file(descriptor)?.terminal !== undefined);
    const notes = input && !isBusybox ? ['ignoring input'] : [];
    if (input) process.setFile(0, openPath(process, '/dev/null', 'read'));
    if (output) {
      const path = ['nohup.out', `${process.variable('HOME')}/nohup.out`].find((each) => sendOutput(process, each));
      const failure = isBusybox ? "can't open" : 'failed to open';
      if (path === undefined) return process.complain(`nohup: ${failure} 'nohup.out'`, isBusybox ? 127 : 125);
      notes.push(`appending output to ${isBusybox ? path : `'${path}'`}`);
    } else if (errors && !isBusybox) notes.push('redirecting stderr to stdout');
    if (notes.length > 0) await process.complain(`nohup: ${notes.join(' and ')}`);
    const found = findCommand(process, operands);
    if ('error' in found)
      return refuseCommand(process, isBusybox ? "can't execute" : 'failed to run command', operands, found.error);
    if (errors) process.setFile(2, process.file(1)?.retain());
    process.handle('HUP', 'ignore');
    const result = becomeProgram(process, found);
    return result === 'resident' ? process.block(process.exited) : result;
  },
});

/** Returns false if the file can't be opened. */
function sendOutput(process: Process, path: string): boolean {
  const file = unlessFileError(() => openPath(process, path, 'append'));
  if (file !== undefined) process.setFile(1, file);
  return file !== undefined;
}
