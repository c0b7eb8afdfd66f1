import type { BuildOptions, Plugin } from 'esbuild';
import path from 'node:path';
import { bundlesFolder } from '../../src/platform/browser/bundles.ts';
import { root } from '../root.ts';
import { checkMembers } from './check-members.ts';
import { nodeModules } from './node-modules.ts';

/** From a package's name or a file to what takes its place. A file is written from the root, as `./src/a.ts`. */
export type Swaps = Readonly<Record<string, string>>;

/** The whole modules that every browser bundle swaps. A substitute may import the file that it replaces. */
const swaps: Swaps = {
  './src/platform/real/systems/linux.ts': './src/platform/browser/files/tab-system.ts',
  ws: './node_modules/ws/wrapper.mjs', // the package's file for browsers only throws
  tsyringe: './src/platform/browser/tsyringe.ts',
  'vscode-languageserver/node': 'vscode-languageserver/browser',
  './src/lab/jq/thread.ts': './src/editor/web/jq-thread.ts',
  'jq-wasm/jq.wasm': './node_modules/jq-wasm/dist/build/jq.wasm',
};

/** What one build adds to the common options. */
export interface BrowserBuild {
  /** From a bundle's name to its file. Entries of one build share their chunks. */
  readonly entryPoints: Readonly<Record<string, string>>;
  readonly outdir: string;
  /** Swaps of this build only. They win over the common ones. */
  readonly swaps?: Swaps;
  /** They run before the common plugins. */
  readonly plugins?: readonly Plugin[];
}

/**
 * The options of esbuild for running our source in a browser. The output is ES modules, all directly in `outdir`,
 * where src/platform/browser/bundles.ts looks for them. No text of the source is changed.
 */
export function browserOptions({ entryPoints, outdir, swaps: ownSwaps, plugins = [] }: BrowserBuild): BuildOptions {
  return {
    absWorkingDir: root,
    entryPoints,
    outdir,
    bundle: true,
    platform: 'browser',
    target: ['safari17', 'firefox122', 'chrome120'],
    format: 'esm',
    splitting: true,
    chunkNames: 'chunk-[hash]',
    charset: 'utf8',
    minify: true,
    legalComments: 'none',
    logLevel: 'warning',
    logOverride: { 'import-is-undefined': 'error' },
    metafile: true,
    loader: { '.wasm': 'binary' },
    inject: ['src/platform/browser/polyfills.ts', 'src/platform/browser/globals.ts'].map((file) =>
      path.join(root, file),
    ),
    define: {
      global: 'globalThis',
      __dirname: JSON.stringify(bundlesFolder),
      'process.env.NODE_ENV': '"production"',
      // So esbuild follows the call, and a bundle holds only the modules that it asks for.
      'process.getBuiltinModule': 'require',
    },
    plugins: [...plugins, keepPolyfills, swapModules({ ...swaps, ...ownSwaps }), nodeModules, checkMembers],
  };
}

/** package.json says that no file of ours has side effects. This one has. */
const keepPolyfills: Plugin = {
  name: 'keep-polyfills',
  setup({ onResolve }) {
    onResolve({ filter: /platform.browser.polyfills\.ts$/ }, ({ path: file }) => ({ path: file, sideEffects: true }));
  },
};

function swapModules(table: Swaps): Plugin {
  const isFile = (name: string) => name.startsWith('./');
  const locate = (name: string) => (isFile(name) ? path.join(root, name) : name);
  const substitutes = new Map(Object.entries(table).map(([from, to]) => [locate(from), to]));
  // esbuild calls a plugin only for what its filter matches, and each call is slow.
  const patterns = Object.keys(table).map((from) =>
    isFile(from) ? `/${escapePattern(path.basename(from))}$` : `^${escapePattern(from)}$`,
  );
  return {
    name: 'swap-modules',
    setup(build) {
      build.onResolve({ filter: new RegExp(patterns.join('|')) }, ({ path: given, resolveDir, importer, kind }) => {
        const to = substitutes.get(given.startsWith('.') ? path.resolve(resolveDir, given) : given);
        if (to === undefined || locate(to) === importer) return undefined;
        return isFile(to) ? { path: locate(to) } : build.resolve(to, { resolveDir: root, kind });
      });
    },
  };
}

const escapePattern = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
