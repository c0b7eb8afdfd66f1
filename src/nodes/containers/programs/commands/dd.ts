import { messageOf } from '../../../../base/index.ts';
import { openPath } from '../../process/open-path.ts';
import type { Program } from '../../process/process.ts';
import { writeTo } from '../output.ts';
import { parseSize } from '../units.ts';

export const dd: Program = async (process) => {
  const values = new Map(
    process.args.slice(1).map((arg) => [arg.slice(0, arg.indexOf('=')), arg.slice(arg.indexOf('=') + 1)]),
  );
  const blockBytes = parseSize(values.get('bs') ?? '512');
  const count = Number(values.get('count') ?? Infinity);
  const skip = Number(values.get('skip') ?? '0');
  const input = values.get('if');
  const output = values.get('of');
  if (blockBytes <= 0) return process.complain(`dd: invalid number '${values.get('bs')}'`);
  const source = input === undefined ? process.file(0)?.retain() : openPath(process, input, 'read');
  const target =
    output === undefined
      ? process.file(1)?.retain()
      : openPath(process, output, values.get('conv')?.includes('notrunc') === true ? 'append' : 'write');
  let left = count * blockBytes;
  let toSkip = skip * blockBytes;
  let total = 0;
  let problem: string | undefined;
  while (left > 0 && source !== undefined) {
    const pause = process.step();
    if (pause !== undefined) await pause;
    const pending = source.read();
    let chunk = await process.block(pending.chunk, () => pending.cancel());
    if (chunk === undefined) break;
    if (toSkip > 0) {
      const skipped = Math.min(toSkip, chunk.length);
      toSkip -= skipped;
      chunk = chunk.subarray(skipped);
    }
    chunk = chunk.subarray(0, Math.min(chunk.length, left));
    left -= chunk.length;
    try {
      await writeTo(process, target, chunk);
    } catch (error) {
      problem = messageOf(error);
      break;
    }
    total += chunk.length;
    await process.step(chunk.length);
  }
  source?.release();
  target?.release();
  const blocks = `${Math.floor(total / blockBytes)}+${total % blockBytes === 0 ? 0 : 1}`;
  if (problem !== undefined) await process.complain(`dd: error writing '${output ?? 'standard output'}': ${problem}`);
  if (values.get('status') !== 'none') await process.write(2, `${blocks} records in\n${blocks} records out\n`);
  return problem === undefined ? 0 : 1;
};
