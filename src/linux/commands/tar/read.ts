import { createTarParser, TarError, type TarMember } from '../../../base/index.ts';
import { withoutEndSlashes } from '../../kernel/files/path.ts';
import { giveWay } from '../../lib/cpu-and-memory.ts';
import { chunksOf } from '../../lib/input.ts';
import { unzipped } from '../../lib/zlib.ts';
import { Extraction } from './extract.ts';
import type { TarRun } from './run.ts';

/** `tar x` and `tar t`. Throws FileError, TarError and GzipError for the archive itself. */
export async function readArchive(run: TarRun): Promise<void> {
  const { process, settings, operands } = run;
  const missing = new Set(operands);
  const extraction = new Extraction(run);
  try {
    for await (const member of membersOf(run)) {
      await giveWay(process);
      const matches = operands.filter(({ name }) => `${member.name}/`.startsWith(`${withoutEndSlashes(name)}/`));
      for (const operand of matches) missing.delete(operand);
      if ((operands.length > 0 && matches.length === 0) || (await run.isExcluded(member.name))) continue;
      if (settings.mode === 'list') await run.list(member);
      else await extraction.add(member, (matches[0] ?? run).folder);
    }
  } finally {
    await extraction.finish();
  }
  for (const { name } of missing) await run.fail(`${name}: Not found in archive`);
}

/** Reads to the end of the source, because the sender would fail otherwise. */
async function* membersOf({ process, settings, archive }: TarRun): AsyncGenerator<TarMember> {
  const parser = createTarParser();
  let sizeBytes = 0;
  for await (const chunk of unzipped(process, chunksOf(process, archive), settings.isZipped ? 'refuse' : 'copy')) {
    sizeBytes += chunk.length;
    yield* parser.write(chunk);
  }
  if (sizeBytes === 0) throw new TarError('archive/tar: invalid tar header');
  parser.end();
}
