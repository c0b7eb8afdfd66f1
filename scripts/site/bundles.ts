import type { BuildOptions, Plugin } from 'esbuild';
import path from 'node:path';
import { root } from '../root.ts';
import { browserOptions, type Swaps } from './browser-build.ts';
import { joinStartChunks } from './start-chunks.ts';

/** The site's programs, by the name of their file. */
const siteEntries = {
  /** These share their chunks with each other. */
  extension: { main: 'src/editor/web/main.ts', handbook: 'webview/read/handbook.tsx' },
  /** Each of these is a Worker. A chunk that it shared with the extension would bring it code that it does not need. */
  language: { 'language-server': 'src/editor/web/language/server.ts' },
  node: { 'node-worker': 'src/editor/web/node-worker/main.ts' },
  release: { 'release-worker': 'src/editor/extension/editing/releases/worker.ts' },
  jq: { jq: 'src/lab/jq/jq-worker.ts' },
  /** The page loads this in a browser that it refuses. */
  export: { 'stored-export': 'src/editor/web/stored-export.ts' },
  /** These run without the replacements of Node.js' modules. */
  plain: {
    loader: 'src/editor/web/loader.ts',
    page: 'src/editor/web/page/main.ts',
    'offline-worker': 'src/editor/web/offline/worker.ts',
    'page-worker': 'src/editor/web/lab-pages/worker.ts',
    'page-links': 'src/editor/web/lab-pages/links.ts',
  },
} as const;

const extensionSwaps: Swaps = {
  'vscode-languageclient': './src/editor/web/language/client-state.ts',
  'vscode-languageclient/node': './src/editor/web/language/client-state.ts', // only the desktop's runtime asks for it
  './src/platform/real/running-labs.ts': './src/editor/web/lab/running-labs.ts',
  './src/project/trial/lab/node/lab-process.ts': './src/editor/web/lab/trial-lab.ts',
  './src/editor/extension/course/book/save-handbook.ts': './src/editor/web/save-handbook.ts',
};

const languageSwaps: Swaps = {
  'vscode-languageserver/node': './src/editor/web/language/server-host.ts',
  './src/editor/language/tool-files/node/tool-runner.ts': './src/editor/web/language/server-host.ts',
};

/** VS Code gives its API only to a CommonJS file. src/editor/web/loader.ts hands it on. */
const vscodeApi: Plugin = {
  name: 'vscode-api',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^vscode$/ }, ({ path: name }) => ({ path: name, namespace: 'vscode' }));
    onLoad({ filter: /./, namespace: 'vscode' }, () => ({ contents: 'module.exports = globalThis.drydockVsCode;' }));
  },
};

/** Such a chunk has only a default export, so each name that `import()` takes from it would be undefined. */
const refuseCommonJsChunks: Plugin = {
  name: 'refuse-commonjs-chunks',
  setup({ onEnd }) {
    onEnd(({ metafile }) => ({
      errors: Object.values(metafile?.outputs ?? {})
        .filter(({ entryPoint = '' }) => metafile?.inputs[entryPoint]?.format === 'cjs')
        .map(({ entryPoint }) => ({ text: `import() of ${entryPoint} needs an ES module in its place` })),
    }));
  },
};

/** Every visit loads these: the extension, and then the lab. */
const startEntries = [siteEntries.extension.main, 'src/editor/web/lab/start-host.ts'];

/** The bundles that `registerBundle` provides. */
const registered = ['./extension-main.js', './extension-terminal.js', './handbook.js', './chart-language.js'];

/** esbuild's options for each of the site's builds, by a name. Each writes into a folder of that name below `folder`. */
export function listSiteBuilds(folder: string): Readonly<Record<keyof typeof siteEntries, BuildOptions>> {
  const optionsOf = (name: keyof typeof siteEntries, swaps: Swaps = {}): BuildOptions => ({
    ...browserOptions({
      entryPoints: siteEntries[name],
      outdir: path.join(folder, name),
      swaps,
      plugins: [vscodeApi, refuseCommonJsChunks, ...(name === 'extension' ? [joinStartChunks(startEntries)] : [])],
    }),
    chunkNames: `${name}-[hash]`,
    external: registered,
  });
  return {
    extension: optionsOf('extension', extensionSwaps),
    language: optionsOf('language', languageSwaps),
    node: optionsOf('node'),
    release: { ...optionsOf('release'), splitting: false },
    jq: optionsOf('jq'),
    export: { ...optionsOf('export', extensionSwaps), splitting: false, target: 'es2020' },
    plain: {
      absWorkingDir: root,
      entryPoints: siteEntries.plain,
      outdir: path.join(folder, 'plain'),
      bundle: true,
      minify: true,
      metafile: true,
      format: 'cjs',
      target: 'es2017', // an old browser must get far enough to say that it is too old
      supported: { 'dynamic-import': true },
      external: ['vscode'],
      logLevel: 'warning',
    },
  };
}
