import type { OpenFile } from '../../process/open-file.ts';
import { openPath } from '../../process/open-path.ts';
import type { Program } from '../../process/process.ts';
import { forEachOperand } from '../file-operands.ts';
import { chunksOf } from '../input.ts';
import { optionsOf } from '../parse-options.ts';

export const tee: Program = async (process) => {
  const options = optionsOf(process, 'ai', { append: 'a', 'ignore-interrupts': 'i' });
  const files: OpenFile[] = [];
  const open = (path: string) => void files.push(openPath(process, path, options.has('a') ? 'append' : 'write'));
  const status = options.operands.length === 0 ? 0 : await forEachOperand(process, options.operands, open);
  for await (const chunk of chunksOf(process, '-')) {
    await process.write(1, chunk);
    for (const file of files) await file.write(chunk);
  }
  for (const file of files) file.release();
  return status;
};
