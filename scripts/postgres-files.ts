import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import type { Plugin } from 'esbuild';
import { packEvent, postgresExtensions } from '../src/images/postgres/server/engine-events.ts';
import { type MemoryFiles, emitDataFiles, readDataFiles } from '../src/images/postgres/server/engine-files.ts';
import { pgliteVersion } from '../src/images/postgres/server/pglite-addresses.ts';
import { root } from './root.ts';

const pglite = path.join(root, 'node_modules', '@electric-sql', 'pglite');
const tools = path.join(root, 'node_modules', '@electric-sql', 'pglite-tools');

/**
 * The package's own function works only on a PGlite in the same process, and sets the user and the format. The lab
 * needs the Emscripten module below it. The package does not export that, but its source map has the whole file.
 */
export const pgDumpModule: Plugin = {
  name: 'pg-dump-module',
  setup({ onLoad }) {
    onLoad({ filter: /pglite-tools.dist.pg_dump\.js$/ }, async () => {
      const map = await readFile(path.join(tools, 'dist', 'pg_dump.cjs.map'), 'utf8');
      const { sources, sourcesContent } = JSON.parse(map) as { sources: string[]; sourcesContent: string[] };
      const source = sourcesContent[sources.indexOf('../release/pg_dump.js')];
      if (source === undefined) throw new Error('the source map of pglite-tools has no release/pg_dump.js');
      return { contents: `${source}\nexport { Module as createModule };` };
    });
  },
};

/** Puts what the two engines read into their folder. initdb takes seconds, so its result is kept for the next build. */
export async function copyPostgresFiles(folder: string): Promise<void> {
  const { version } = JSON.parse(await readFile(path.join(pglite, 'package.json'), 'utf8')) as { version: string };
  if (version !== pgliteVersion) throw new Error(`pglite-addresses.ts is for PGlite ${pgliteVersion}, not ${version}`);
  const kept = path.join(root, 'node_modules', '.cache', `drydock-empty-data-${version}.br`);
  if (!existsSync(kept)) {
    await mkdir(path.dirname(kept), { recursive: true });
    await writeFile(`${kept}.${process.pid}`, await emptyData());
    await rename(`${kept}.${process.pid}`, kept);
  }
  await mkdir(folder, { recursive: true });
  await copyFile(kept, path.join(folder, 'empty-data.br'));
  await copyFile(path.join(tools, 'dist', 'pg_dump.wasm'), path.join(folder, 'pg_dump.wasm'));
  for (const name of ['pglite.wasm', 'pglite.data', 'initdb.wasm', ...postgresExtensions.map((one) => `${one}.tar.gz`)])
    await copyFile(path.join(pglite, 'dist', name), path.join(folder, name));
}

async function emptyData(): Promise<Uint8Array> {
  const { PGlite } = await import('@electric-sql/pglite');
  const database = await PGlite.create({ initDbStartParams: ['--wal-segsize=1'] });
  const memory = database.Module.FS as MemoryFiles;
  await database.close();
  const events: Uint8Array[] = [];
  emitDataFiles(readDataFiles(memory), (event, bytes) => events.push(packEvent(event, bytes)));
  // The three databases are nearly the same, which a large window finds.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 5, [constants.BROTLI_PARAM_LGWIN]: 24 };
  return brotliCompressSync(Buffer.concat(events), { params });
}
