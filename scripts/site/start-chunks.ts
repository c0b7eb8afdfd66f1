import type { Plugin } from 'esbuild';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../root.ts';

/** A file beside the bundles. For each module that every visit loads, it lists the names of its bundles. */
export const startBundlesFile = 'start-bundles.json';

const namespace = 'lazy';

/**
 * Puts the code that every visit loads into few chunks, and lists them. esbuild makes one chunk for each set of lazy
 * modules that share some code, which is 200 requests before the first app. So here each lazy module imports all of
 * `startModules`, which has been loaded before it anyway. The first of them is an entry point.
 */
export function joinStartChunks(startModules: readonly string[]): Plugin {
  const starts = startModules.map((file) => path.join(root, file));
  return {
    name: 'join-start-chunks',
    setup({ onResolve, onLoad, onEnd, initialOptions }) {
      const { outdir = '', logOverride } = initialOptions;
      // esbuild drops these imports, because no file has side effects. It still splits the chunks by them.
      initialOptions.logOverride = { ...logOverride, 'ignored-bare-import': 'silent' };
      onResolve({ filter: /^\..*\.ts$/, namespace: 'file' }, ({ path: given, resolveDir, kind }) => {
        if (kind !== 'dynamic-import') return undefined;
        const file = path.resolve(resolveDir, given);
        return starts.includes(file) ? undefined : { path: path.relative(root, file), namespace };
      });
      onLoad({ filter: /./, namespace }, ({ path: file }) => {
        const specifierOf = (name: string) => JSON.stringify(`./${name.replaceAll(path.sep, '/')}`);
        const imports = startModules.map((name) => `import ${specifierOf(name)};`);
        return { contents: [...imports, `export * from ${specifierOf(file)};`].join('\n'), resolveDir: root };
      });
      onEnd(({ metafile }) => {
        const outputs = new Map(Object.entries(metafile?.outputs ?? {}));
        const lists = startModules.map((entry) => {
          const files = new Set([...outputs.keys()].filter((file) => outputs.get(file)?.entryPoint === entry));
          for (const file of files)
            for (const { path: imported, kind } of outputs.get(file)?.imports ?? [])
              if (kind === 'import-statement') files.add(imported);
          return [...files].map((file) => path.basename(file));
        });
        writeFileSync(path.join(outdir, startBundlesFile), JSON.stringify(lists));
      });
    },
  };
}
