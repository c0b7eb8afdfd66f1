import { openPath } from '../../process/open-path.ts';
import type { Process, Program } from '../../process/process.ts';
import { chunksOf, inputsOf } from '../input.ts';
import { complainAbout, hasBusybox } from '../error-messages.ts';
import { writeTo } from '../output.ts';
import { optionsOf, programName } from '../parse-options.ts';
import { GzipError, recoded } from '../zlib.ts';

/** gzip, gunzip and zcat. */
export const gzip: Program = async (process) => {
  const name = programName(process);
  const options = optionsOf(process, 'cdfkqtv123456789', {
    stdout: 'c',
    decompress: 'd',
    force: 'f',
    keep: 'k',
    test: 't',
  });
  const mode = name !== 'gzip' || options.has('d', 't') ? 'decompress' : 'compress';
  const toStdout = name === 'zcat' || options.has('c', 't');
  let status = 0;
  for (const path of inputsOf(options.operands)) {
    if (path !== '-' && !toStdout && mode === 'decompress' && !/\.t?gz$/.test(path)) {
      status = await process.complain(`${name}: ${path}: unknown suffix`);
      continue;
    }
    const target = mode === 'compress' ? `${path}.gz` : unzippedName(path);
    if (path !== '-' && !toStdout && !options.has('f') && process.system.files.find(process.path(target), false)) {
      const [text, code] = hasBusybox(process)
        ? [`can't open '${target}': File exists`, 1]
        : [`${target} already exists; not overwritten`, 2];
      status = await process.complain(`${name}: ${text}`, code);
      continue;
    }
    try {
      const chunks = recoded(process, chunksOf(process, path), mode);
      if (options.has('t')) for await (const _ of chunks);
      else if (path === '-' || toStdout) for await (const chunk of chunks) await process.write(1, chunk);
      else await writeFile(process, target, chunks);
      if (path !== '-' && !toStdout && !options.has('k')) process.system.files.remove(process.path(path));
    } catch (error) {
      if (error instanceof GzipError) status = await process.complain(`${name}: invalid magic`);
      else status = await complainAbout(process, path, error);
    }
  }
  return status;
};

const unzippedName = (path: string): string => path.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar');

async function writeFile(process: Process, path: string, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  const file = openPath(process, path, 'write');
  try {
    for await (const chunk of chunks) await writeTo(process, file, chunk);
  } catch (error) {
    process.system.files.remove(process.path(path)); // or it would keep the next try from running
    throw error;
  } finally {
    file.release();
  }
}
