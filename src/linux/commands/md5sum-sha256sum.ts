import { type Digest, createMd5, createSha256 } from '../../platform/index.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { complainAbout, hasBusybox, programName } from '../lib/error-messages.ts';
import { chunksOf, forEachInput, linesOf } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { UsageError } from '../lib/command/index.ts';
import { type Options, optionsOf } from '../lib/parse-options.ts';

export const md5sum = digestProgram(createMd5);

export const sha256sum = digestProgram(createSha256);

function digestProgram(create: () => Digest): Program {
  return (process) => {
    const options = optionsOf(process, 'csbtw', { check: 'c', status: 's', quiet: '' });
    if (options.has('c')) return checkSums(process, options, create);
    const mark = options.last('b', 't') === 'b' && !hasBusybox(process) ? '*' : ' ';
    return forEachInput(process, options.operands, async (path) =>
      printText(process, `${await digestOf(process, path, create())} ${mark}${path}\n`),
    );
  };
}

async function checkSums(process: Process, options: Options, create: () => Digest): Promise<number> {
  const name = programName(process);
  const isSilent = options.has('s');
  let failed = 0;
  const status = await forEachInput(process, options.operands, async (list) => {
    let checked = 0;
    let number = 0;
    for await (const line of linesOf(process, list)) {
      const [, sum, path] = /^([0-9a-fA-F]{32,64}) [ *]?(.+)$/.exec(line) ?? [];
      number++;
      if (sum === undefined && options.has('w'))
        await process.complain(`${name}: ${list}: ${number}: improperly formatted checksum line`);
      if (sum === undefined || path === undefined) continue;
      checked++;
      const found = await digestOf(process, path, create()).catch((error: unknown) =>
        complainAbout(process, path, error),
      );
      const isSame = found === sum.toLowerCase();
      if (!isSame) failed++;
      if (isSilent || (isSame && options.has('quiet'))) continue;
      await printText(
        process,
        `${path}: ${isSame ? 'OK' : typeof found === 'string' ? 'FAILED' : 'FAILED open or read'}\n`,
      );
    }
    if (checked === 0)
      throw new UsageError(`${list === '-' ? "'standard input'" : list}: no properly formatted checksum lines found`);
  });
  if (failed === 0) return status;
  return isSilent ? 1 : process.complain(`${name}: WARNING: ${failed} of the computed checksums did NOT match`);
}

async function digestOf(process: Process, path: string, digest: Digest): Promise<string> {
  for await (const chunk of chunksOf(process, path)) digest.add(chunk);
  return digest.end();
}
