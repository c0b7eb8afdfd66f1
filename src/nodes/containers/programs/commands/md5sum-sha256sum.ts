import { type Digest, createMd5, createSha256 } from '../../../../platform/index.ts';
import type { Process, Program } from '../../process/process.ts';
import { chunksOf, forEachInput, inputsOf, linesOf } from '../input.ts';
import { printText } from '../output.ts';
import { optionsOf, programName } from '../parse-options.ts';

export const md5sum = digestProgram(createMd5);

export const sha256sum = digestProgram(createSha256);

function digestProgram(create: () => Digest): Program {
  return (process) => {
    const options = optionsOf(process, 'csbtw', { check: 'c' });
    if (options.has('c')) return checkSums(process, options.operands, create);
    return forEachInput(process, options.operands, async (path) =>
      printText(process, `${await digestOf(process, path, create())}  ${path}\n`),
    );
  };
}

async function checkSums(process: Process, lists: readonly string[], create: () => Digest): Promise<number> {
  let failed = 0;
  for (const list of inputsOf(lists)) {
    for await (const line of linesOf(process, list)) {
      const match = /^([0-9a-f]+) [ *](.+)$/.exec(line);
      if (match === null) continue;
      const isSame = (await digestOf(process, match[2] as string, create())) === match[1];
      if (!isSame) failed++;
      await printText(process, `${match[2]}: ${isSame ? 'OK' : 'FAILED'}\n`);
    }
  }
  return failed === 0
    ? 0
    : process.complain(`${programName(process)}: WARNING: ${failed} of the computed checksums did NOT match`);
}

async function digestOf(process: Process, path: string, digest: Digest): Promise<string> {
  for await (const chunk of chunksOf(process, path)) digest.add(chunk);
  return digest.end();
}
