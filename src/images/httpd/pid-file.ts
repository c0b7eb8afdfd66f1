import { encodeText } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { errnoOf, fileErrorOf, StartFailure } from '../../linux/lib/index.ts';

/** Throws StartFailure with Apache's message if the file can't be written. */
export function writePidFile(process: Process, program: string, path: string): void {
  const error = fileErrorOf(() => process.system.files.writeFile(path, encodeText(`${process.pid}\n`)));
  if (error === undefined) return;
  throw new StartFailure(
    `[core:error] (${errnoOf(error)})${error.message}: AH00099: could not create ${path}\n[core:error] AH00100: ${program}: could not log pid to file ${path}`,
  );
}
