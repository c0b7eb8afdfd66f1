import { build, type BuildOptions, type Plugin } from 'esbuild';
import { spawn } from 'node:child_process';
import { cp, glob, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { system } from '../src/platform/real/systems/index.ts';
import { openBuildCache, removeAllBut, type StepFiles } from './build-cache.ts';
import { ended } from './command.ts';
import { generateSchema } from './generate-schema.ts';
import { noticeOf } from './notice.ts';
import { pgDumpModule } from './postgres-files.ts';
import { pyodideModules } from './python/python-files.ts';
import { root } from './root.ts';
import { notAtStart } from './split/not-at-start.ts';
import { splitChunks } from './split/split-chunks.ts';
import { refuseUninitializedModules } from './uninitialized-modules.ts';

const common: BuildOptions = {
  absWorkingDir: root,
  bundle: true,
  minify: true,
  sourcemap: false,
  legalComments: 'none',
  logLevel: 'warning',
  metafile: true,
  define: { 'process.env.NODE_ENV': '"production"' },
};

/** Many programs need these large modules, and share one file of each. */
const sharedFiles: Plugin = {
  name: 'shared-files',
  setup({ onResolve }) {
    onResolve({ filter: /^(yaml|re2js)$/ }, ({ path: name }) => ({ path: `./${name}.js`, external: true }));
    onResolve({ filter: /\/korean\.ts$/ }, ({ kind }) =>
      kind === 'dynamic-import' ? { path: './korean.js', external: true } : undefined,
    );
  },
};

/**
 * Turns `import fs from 'node:fs'` into require(). Otherwise each such import copies all properties of the module, which
 * also loads those that Node.js keeps for later. That is a third of the time that the preload takes.
 */
const plainRequire: Plugin = {
  name: 'plain-require',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, async ({ path: file }) => ({
      loader: 'ts',
      contents: (await readFile(file, 'utf8')).replace(
        /^import (\w+)(?:, (\{[^}]*\}))? from ('node:\w+');/gm,
        (_, name, others, from) => `const ${name} = require(${from});${others ? `import ${others} from ${from};` : ''}`,
      ),
    }));
  },
};

const node: BuildOptions = {
  ...common,
  platform: 'node',
  target: 'node20', // the extension and its lab run on VS Code's own Node.js, which is 20.19 in VS Code 1.100
  format: 'cjs',
  plugins: [sharedFiles, splitChunks()],
  supported: { 'dynamic-import': false }, // require() is faster, and these programs are not ES modules
};
/** Few commands of kubectl need the schemas of all kinds. */
const withKubectl: BuildOptions = {
  ...node,
  plugins: [sharedFiles, splitChunks(['src/kubernetes/api/schema/built-in-schemas.ts'])],
};
const browser: BuildOptions = { ...common, platform: 'browser', target: 'chrome120', format: 'iife' };

/** All programs in dist. */
export const bundles: readonly BuildOptions[] = [
  {
    ...node,
    entryPoints: { extension: 'src/editor/extension/extension.ts' },
    external: ['vscode', './extension-main.js'],
    outdir: 'dist',
  },
  {
    ...node,
    entryPoints: {
      'extension-main': 'src/editor/extension/main.ts',
      'extension-terminal': 'src/editor/extension/views/terminal/lab-pseudoterminal.ts',
    },
    external: ['vscode', './extension-terminal.js', './handbook.js'],
    outdir: 'dist',
  },
  { ...node, entryPoints: { 'release-worker': 'src/editor/extension/editing/releases/worker.ts' }, outdir: 'dist' },
  { ...withKubectl, entryPoints: { 'run-worker': 'src/editor/extension/views/run/worker.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { 'language-server': 'src/editor/language/server.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { 'chart-language': 'src/editor/language/chart/main.ts' }, outdir: 'dist' },
  {
    ...withKubectl,
    entryPoints: { 'tool-file-worker': 'src/editor/language/tool-files/node/worker.ts' },
    outdir: 'dist',
  },
  {
    ...node,
    plugins: [sharedFiles, splitChunks(notAtStart)],
    entryPoints: { cli: 'src/lab/cli/launch.ts', drydock: 'src/lab/cli/main.ts' },
    outdir: 'dist',
  },
  { ...withKubectl, entryPoints: { kubectl: 'src/tools/kubectl/main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { library: 'src/lab/library/start-cluster.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { helm: 'src/tools/helm/main.ts' }, outdir: 'dist' },
  { ...withKubectl, entryPoints: { 'container-tools': 'src/tools/in-container/main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { docker: 'src/tools/docker/node/docker-main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { workflow: 'src/tools/workflow/main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { 'repo-server': 'src/add-ons/argo-cd/repo-server/main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { run: 'src/project/run/main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { why: 'src/tools/why/main.ts' }, outdir: 'dist' },
  { ...node, entryPoints: { etcdctl: 'src/tools/etcdctl/main.ts' }, outdir: 'dist' },
  {
    ...node,
    entryPoints: { shell: 'src/lab/terminal/main.ts', 'shell-tools': 'src/lab/terminal/tools/tool-worker.ts' },
    outdir: 'dist',
  },
  { ...node, entryPoints: { doctor: 'src/lab/cli/doctor/main.ts' }, outdir: 'dist' },
  {
    ...node,
    entryPoints: { jq: 'src/lab/jq/jq-worker.ts' },
    // The package's ES module needs import.meta.
    alias: {
      'jq-wasm/jq.wasm': './node_modules/jq-wasm/dist/build/jq.wasm',
      'jq-wasm': './node_modules/jq-wasm/dist/index.cjs',
    },
    loader: { '.wasm': 'binary' },
    outdir: 'dist',
  },
  { ...node, entryPoints: { handbook: 'webview/read/handbook.tsx' }, outdir: 'dist' },
  { ...node, entryPoints: { korean: 'src/base/korean.ts' }, charset: 'utf8', outdir: 'dist' },
  { ...node, entryPoints: { yaml: 'node_modules/yaml/dist/index.js' }, outdir: 'dist' },
  { ...node, entryPoints: { re2js: 'node_modules/re2js/build/index.js' }, outdir: 'dist' },
  { ...node, entryPoints: { edit: 'src/editor/extension/views/terminal/kubectl-editor.ts' }, outdir: 'dist' },
  // It also runs in the older versions of Node.js that images name.
  {
    ...node,
    target: 'node14',
    plugins: [plainRequire],
    lineLimit: 80, // Node.js prints the line that has thrown an error
    entryPoints: { 'pod-preload': 'src/images/nodejs/preload/preload.ts' },
    outdir: 'dist',
  },
  {
    ...node,
    entryPoints: {
      'postgres/postgres-engine': 'src/images/postgres/server/postgres-engine.ts',
      'postgres/dump-engine': 'src/images/postgres/server/dump-engine.ts',
    },
    plugins: [pgDumpModule],
    // PGlite finds its files beside its own. Without ws, it can't open connections.
    define: { 'import.meta.url': 'ownUrl' },
    banner: { js: '"use strict";const ownUrl = require("node:url").pathToFileURL(__filename).href;' },
    external: ['ws'],
    supported: {}, // it has variables called require, which hide the real one from a converted import()
    logOverride: { 'direct-eval': 'silent' },
    outdir: 'dist',
  },
  {
    ...node,
    entryPoints: { 'python/python': 'src/images/python/child/main.ts' },
    plugins: [pyodideModules, plainRequire],
    supported: {}, // as for PGlite
    logOverride: { 'direct-eval': 'silent' },
    outdir: 'dist',
  },
  // The Grafana pod serves it, so it is not in dist/webview, which the npm package leaves out.
  { ...browser, entryPoints: { 'dashboard-site': 'webview/dashboard/site/main.ts' }, outdir: 'dist' },
  {
    ...browser,
    entryPoints: {
      'webview/course': 'webview/course/main.ts',
      'webview/dashboard': 'webview/dashboard/main.ts',
      'webview/graph': 'webview/graph/main.ts',
      'webview/lesson': 'webview/lesson/main.ts',
      'webview/logs': 'webview/logs/main.ts',
      'webview/preview': 'webview/preview/main.ts',
      'webview/read': 'webview/read/main.ts',
      'webview/trial': 'webview/trial/main.ts',
      'webview/welcome': 'webview/welcome/main.ts',
    },
    outdir: 'dist',
  },
];

/** Files of lessons/ that no learner needs. */
const forAuthors = ['coverage.md', 'output.yaml'];

const dist = path.join(root, 'dist');
/** What decides how everything is built. */
const buildSources = [
  ...[
    'package.json',
    'package-lock.json',
    'tsconfig.json',
    'webview/tsconfig.json',
    'src/platform/real/systems/busy-files.ts',
  ],
  ...['build.ts', 'postgres-files.ts', 'runtime-files.ts', 'uninitialized-modules.ts', 'python', 'split'].map(
    (name) => `scripts/${name}`,
  ),
];
const step = openBuildCache(root, buildSources);

/** Brings dist up to date. Only what has changed is built again. */
export async function buildAll(): Promise<void> {
  await mkdir(dist, { recursive: true });
  const [assets, programs] = await Promise.all([makeAssets(), buildBundles()]);
  const inputs = programs.flatMap((files) => files.inputs);
  const notice = await step('notice', async () => {
    await writeFile(path.join(dist, 'NOTICE.txt'), noticeOf(inputs, path.join(dist, 'python')));
    return {
      inputs: ['scripts', ...[...assets, ...programs].flatMap(({ outputs }) => outputs)],
      outputs: ['dist/NOTICE.txt'],
    };
  });
  const outputs = [...assets, ...programs, notice].flatMap((files) => files.outputs);
  removeAllBut(dist, new Set(outputs.map((file) => path.resolve(root, file))));
}

/** Brings only the lessons and the programs for browsers up to date, which the site shares with the desktop. */
export async function buildLessonsAndPages(): Promise<StepFiles[]> {
  await mkdir(dist, { recursive: true });
  await makeCopies();
  return buildBundles(bundles.filter(({ platform }) => platform === 'browser'));
}

/** Deletes dist, and makes all that is not a bundle. */
export async function prepareDist(): Promise<void> {
  await rm(dist, { recursive: true, force: true });
  await mkdir(dist);
  await Promise.all([makeAssets(), generateSchema()]);
}

/** One at a time: esbuild uses all cores for each, and all at once take gigabytes. */
async function buildBundles(chosen = bundles): Promise<StepFiles[]> {
  await step('schema', async () => {
    await generateSchema();
    return { inputs: ['scripts', 'src/kubernetes/api/schema/facts.json'], outputs: ['src/kubernetes/api/generated'] };
  });
  const built: StepFiles[] = [];
  for (const options of chosen) built.push(await step(stepNameOf(options), () => buildBundle(options)));
  return built;
}

const stepNameOf = ({ entryPoints }: BuildOptions): string => JSON.stringify(entryPoints);

/** True if dist has this bundle, built from the sources as they are now. */
export const isBundleCurrent = (options: BuildOptions): boolean => step.isCurrent(stepNameOf(options));

/** Runs esbuild. Resolves with the files that it has read and written. */
export async function buildBundle(options: BuildOptions): Promise<StepFiles> {
  const plugins = [...(options.plugins ?? []), refuseUninitializedModules];
  const { metafile, outputFiles } = await withFewerCollections(() => build({ ...options, plugins }));
  return {
    inputs: Object.keys(metafile?.inputs ?? {}).filter((file) => !file.includes(':')), // plugins make the others
    outputs: outputFiles?.map((file) => file.path) ?? Object.keys(metafile?.outputs ?? {}),
  };
}

/** The first call starts esbuild's process, which then needs less CPU time. No other Go program may inherit this. */
function withFewerCollections<T>(callEsbuild: () => T): T {
  const { env } = process;
  if ('GOGC' in env) return callEsbuild();
  env['GOGC'] = '400';
  try {
    return callEsbuild();
  } finally {
    delete env['GOGC'];
  }
}

function makeAssets(): Promise<StepFiles[]> {
  return Promise.all([
    step('postgres', async () => ({ inputs: ['src/images/postgres/server'], outputs: await copyRuntime('postgres') })),
    // A build that could not download pip is repeated.
    step('python', async () => ({
      inputs: ['src/images/python'],
      outputs: [...(await copyRuntime('python')), 'dist/python/pip.zip'],
    })),
    makeCopies(),
  ]);
}

function makeCopies(): Promise<StepFiles> {
  return step('copies', async () => {
    const types = 'src/lab/library/library.d.ts';
    // The package is an ES module, but VS Code loads extensions with require().
    await writeFile(path.join(dist, 'package.json'), '{"type":"commonjs"}\n');
    await cp(path.join(root, types), path.join(dist, 'library.d.ts'));
    await copyLessons();
    return {
      inputs: [types, 'lessons', 'src/editor/lessons/yaml-12.ts'],
      outputs: ['dist/package.json', 'dist/library.d.ts', 'dist/lessons'],
    };
  });
}

/** Resolves with the files. They are made apart, because a bundle goes into the same folder meanwhile. */
async function copyRuntime(runtime: 'postgres' | 'python'): Promise<string[]> {
  const made = await mkdtemp(path.join(dist, `${runtime}-`));
  try {
    const args = [
      '--disable-warning=ExperimentalWarning',
      path.join(root, 'scripts', 'runtime-files.ts'),
      runtime,
      made,
    ];
    await ended(spawn(process.execPath, args, { stdio: ['ignore', 2, 2] }), `Preparing ${runtime}`);
    await mkdir(path.join(dist, runtime), { recursive: true });
    const names = await readdir(made);
    for (const name of names) {
      await rm(path.join(dist, runtime, name), { recursive: true, force: true });
      await system.replaceFile(path.join(made, name), path.join(dist, runtime, name));
    }
    return names.map((name) => path.join(dist, runtime, name));
  } finally {
    await rm(made, { recursive: true, force: true });
  }
}

/** Replaces the lessons in dist. All are read before the first one opens, so their structure is written as JSON. */
export async function copyLessons(): Promise<void> {
  await rm(path.join(root, 'dist', 'lessons'), { recursive: true, force: true });
  await cp(path.join(root, 'lessons'), path.join(root, 'dist', 'lessons'), {
    recursive: true,
    filter: (file) => !forAuthors.includes(path.basename(file)),
  });
  const { parsePlaces } = await import('../src/editor/lessons/place.ts');
  for await (const file of glob('lessons/*/lesson.yaml', { cwd: root })) {
    const { value } = parsePlaces(await readFile(path.join(root, file), 'utf8'), file);
    await writeFile(path.join(dist, file), JSON.stringify(value));
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await buildAll();
