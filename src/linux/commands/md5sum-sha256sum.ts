import { type Digest, createMd5, createSha256 } from '../../platform/index.ts';
import type { Process } from '../kernel/process/process.ts';
import { complainAbout, hasBusybox, programName } from '../lib/error-messages.ts';
import { chunksOf, forEachInput, linesOf } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { type DescribedProgram, defineCommand, flag, UsageError } from '../lib/command/index.ts';

export const md5sum = digestProgram('MD5', createMd5);

export const sha256sum = digestProgram('SHA-256', createSha256);

function digestProgram(algorithm: string, create: () => Digest): DescribedProgram {
  return defineCommand({
    summary: `Print or check the ${algorithm} checksums of files`,
    usage: '[FILE]...',
    flags: {
      checks: flag.boolean('-c --check', 'Check the files that FILE lists with their sums'),
      isSilent: flag.boolean('-s --status', 'With -c, answer only with the exit code'),
      hidesOk: flag.boolean('--quiet', 'With -c, name only the files that fail'),
      warns: flag.boolean('-w', 'With -c, report lines that hold no checksum'),
      mode: flag.lastOf({
        binary: flag.boolean('-b', 'Put * before each name (not in BusyBox)'),
        text: flag.boolean('-t', 'Put a space before each name (default)'),
      }),
    },
    run(process, { checks, isSilent, hidesOk, warns, mode }, operands) {
      if (checks) return checkSums(process, operands, create, { isSilent, hidesOk, warns });
      const mark = mode === 'binary' && !hasBusybox(process) ? '*' : ' ';
      return forEachInput(process, operands, async (path) =>
        printText(process, `${await digestOf(process, path, create())} ${mark}${path}\n`),
      );
    },
  });
}

async function checkSums(
  process: Process,
  operands: readonly string[],
  create: () => Digest,
  { isSilent, hidesOk, warns }: Readonly<Record<'isSilent' | 'hidesOk' | 'warns', boolean>>,
): Promise<number> {
  const name = programName(process);
  let failed = 0;
  const status = await forEachInput(process, operands, async (list) => {
    let checked = 0;
    let number = 0;
    for await (const line of linesOf(process, list)) {
      const [, sum, path] = /^([0-9a-fA-F]{32,64}) [ *]?(.+)$/.exec(line) ?? [];
      number++;
      if (sum === undefined && warns)
        await process.complain(`${name}: ${list}: ${number}: improperly formatted checksum line`);
      if (sum === undefined || path === undefined) continue;
      checked++;
      const found = await digestOf(process, path, create()).catch((error: unknown) =>
        complainAbout(process, path, error),
      );
      const isSame = found === sum.toLowerCase();
      if (!isSame) failed++;
      if (isSilent || (isSame && hidesOk)) continue;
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

/** Hashes a file, or standard input for `-`. */
export async function digestOf(process: Process, path: string, digest: Digest): Promise<string> {
  for await (const chunk of chunksOf(process, path)) digest.add(chunk);
  return digest.end();
}
