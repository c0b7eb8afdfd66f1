import { FileError } from '../kernel/files/inodes.ts';
import { openPath } from '../kernel/process/open-path.ts';
import { forEachOperand } from '../lib/file-operands.ts';
import { chunksOf } from '../lib/input.ts';
import { writeTo } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const tee = defineCommand({
  summary: 'Print standard input, and also write it to files',
  usage: '[FILE]...',
  flags: {
    appends: flag.boolean('-a --append', 'Add to the end of the files'),
    ignoresInterrupts: flag.boolean('-i --ignore-interrupts', 'Go on after Ctrl+C'),
  },
  async run(process, { appends, ignoresInterrupts }, operands) {
    if (ignoresInterrupts) process.handle('INT', 'ignore');
    const outputs = new Map([[(chunk: Uint8Array) => process.write(1, chunk), 'standard output']]);
    const open = (path: string) => {
      const file = openPath(process, path, appends ? 'append' : 'write');
      process.onExit(() => file.release());
      outputs.set((chunk) => writeTo(process, file, chunk), path);
    };
    let status = operands.length === 0 ? 0 : await forEachOperand(process, operands, open);
    for await (const chunk of chunksOf(process, '-')) {
      for (const [write, name] of outputs) {
        try {
          await write(chunk);
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
          outputs.delete(write);
          status = await process.complain(`tee: ${name}: ${error.message}`);
        }
      }
      if (outputs.size === 0) break;
    }
    return status;
  },
});
