import type { BuildOptions, Metafile, OutputFile, Plugin } from 'esbuild';
import { hash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { buildChunk } from './build-chunk.ts';
import { mainChunk, planLinks } from './plan.ts';

const name = 'split-chunks';

/**
 * Splits each CommonJS program of a build into NAME.js and chunks NAME.FOLDER.js, which are loaded when they are needed.
 * Every module is in one file only, so classes and module state stay unique. esbuild's own splitting needs ES modules,
 * and makes a file for each combination of importers.
 *
 * A module leaves NAME.js if only import() leads to it, or if its path begins with one of `deferred`. A static import
 * of such a module works like `import defer`: the first use of a name loads it, synchronously.
 */
export function splitChunks(deferred: readonly string[] = []): Plugin {
  return {
    name,
    setup({ initialOptions, onEnd }) {
      const options = withoutSplitting(initialOptions);
      Object.assign(initialOptions, { write: false, metafile: true });
      onEnd(async (result) => {
        // This is the caller's own object, which may be built again.
        Object.assign(initialOptions, { write: options.write, metafile: options.metafile });
        const { metafile, outputFiles = [], errors } = result;
        if (metafile === undefined || errors.length > 0) return;
        const programs = await Promise.all(outputFiles.map((file) => split(file, metafile, options, deferred)));
        result.outputFiles = programs.flat();
        if (options.write !== false) await Promise.all(result.outputFiles.map(write));
      });
    },
  };
}

/** The same build, with one file for each program. */
export function withoutSplitting(options: BuildOptions): BuildOptions {
  return { ...options, plugins: (options.plugins ?? []).filter((plugin) => plugin.name !== name) };
}

async function split(
  whole: OutputFile,
  { inputs, outputs }: Metafile,
  options: BuildOptions,
  deferred: readonly string[],
): Promise<OutputFile[]> {
  const root = options.absWorkingDir ?? process.cwd();
  const [key = '', built] = Object.entries(outputs).find(([file]) => path.resolve(root, file) === whole.path) ?? [];
  if (built?.entryPoint === undefined) return [whole];
  const entry = built.entryPoint;
  const links = planLinks({ root, entry, inputs, live: built.inputs }, deferred);
  const chunks = new Set([mainChunk, ...links.flatMap(({ to }) => to ?? [])]);
  if (chunks.size === 1 && !links.some(({ isDead }) => isDead)) return [whole];
  delete outputs[key]; // the chunks replace this file, so later plugins must not judge it
  const buildId = hash('sha256', whole.hash + JSON.stringify(links)).slice(0, 16);
  const program = { options, root, entry, output: whole.path.replace(/\.js$/, ''), buildId, links };
  return (await Promise.all([...chunks].map((chunk) => buildChunk(program, chunk)))).flat();
}

async function write(file: OutputFile): Promise<void> {
  await mkdir(path.dirname(file.path), { recursive: true });
  await writeFile(file.path, file.contents, { mode: file.text.startsWith('#!') ? 0o777 : 0o666 });
}
