import { type BuildContext, type BuildFailure, type BuildOptions, context, type Message } from 'esbuild';
import { existsSync, watch } from 'node:fs';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import { bundles, copyLessons, prepareDist } from './build.ts';
import { root } from './root.ts';
import { withoutSplitting } from './split/split-chunks.ts';

/*
 * Builds dist with source maps, and builds again what a saved file belongs to. esbuild's own watch mode polls, and
 * needs up to two seconds to notice a change. .vscode/tasks.json reads the lines that this prints.
 */
interface Bundle {
  readonly builder: BuildContext;
  /** Its files, below the root. Undefined after an error, when any file may mend it. */
  inputs: ReadonlySet<string> | undefined;
}

/** An editor saves a file in several steps. */
const settleMs = 30;
const forDebugging: BuildOptions = { minify: false, sourcemap: 'linked', sourcesContent: false, logLevel: 'silent' };
/** The cluster ignores SIGUSR1, with which a debugger would attach. So only this build opens a port, which F5 names. */
const openDebugPort = `"use strict";
if (require.main === module && process.argv[2] === "up" && process.env.DRYDOCK_DEBUG_PORT)
  require("node:inspector").open(Number(process.env.DRYDOCK_DEBUG_PORT), "127.0.0.1");`;
const optionsFor = (options: BuildOptions): BuildOptions => ({
  ...withoutSplitting(options), // a running lab could not load the chunks of a later build
  ...forDebugging,
  ...('cli' in (options.entryPoints as object) && { banner: { js: openDebugPort } }),
});

console.log('building all');
await prepareDist();
// F5 opens this copy, so that trying things out changes no file of the repository.
const workspace = path.join(root, '.vscode-test', 'debug-workspace');
if (!existsSync(workspace)) await cp(path.join(root, 'media', 'sample-workspace'), workspace, { recursive: true });
const all = await Promise.all(
  bundles.map(
    async (options): Promise<Bundle> => ({
      builder: await context(optionsFor(options)),
      inputs: undefined,
    }),
  ),
);

const changed = new Set<string>();
let timer: NodeJS.Timeout | undefined;
let lastBuild = rebuild([]);
for (const folder of ['src', 'webview', 'lessons'])
  watch(path.join(root, folder), { recursive: true }, (_event, name) => {
    changed.add(`${folder}/${name?.replaceAll(path.sep, '/')}`);
    clearTimeout(timer);
    timer = setTimeout(() => {
      lastBuild = lastBuild.then(rebuildChanged);
    }, settleMs);
  });

async function rebuildChanged(): Promise<void> {
  const files = [...changed];
  changed.clear();
  if (files.length === 0) return;
  console.log(`building after a change of ${files[0]}${files.length > 1 ? ` and ${files.length - 1} more` : ''}`);
  await rebuild(files);
}

async function rebuild(files: readonly string[]): Promise<void> {
  const startedMs = performance.now();
  const stale = all.filter(({ inputs }) => inputs === undefined || files.some((file) => inputs.has(file)));
  const errors = new Set((await Promise.all(stale.map(build))).flat().map(errorLine));
  if (files.some((file) => file.startsWith('lessons/')))
    await copyLessons().catch((error: unknown) => console.log(String(error)));
  for (const error of errors) console.log(error);
  console.log(`built in ${Math.round(performance.now() - startedMs)} ms, ${errors.size} errors`);
}

async function build(bundle: Bundle): Promise<readonly Message[]> {
  bundle.inputs = undefined;
  try {
    const { metafile } = await bundle.builder.rebuild();
    bundle.inputs = new Set(Object.keys(metafile?.inputs ?? {}));
    return [];
  } catch (error) {
    return (error as BuildFailure).errors;
  }
}

function errorLine({ location, text }: Message): string {
  return `${location === null ? 'scripts/build.ts:1:1' : `${location.file}:${location.line}:${location.column + 1}`}: error: ${text}`;
}
