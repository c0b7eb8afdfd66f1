import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { buildBundle } from '../../../scripts/build.ts';
import { root } from '../../../scripts/root.ts';
import { browserOptions, type Swaps } from '../../../scripts/site/browser-build.ts';

const here = './test/support/site';

/** Only modules that start programs, or that ask Node.js or the user. No check of a lesson is among them. */
const swaps: Swaps = {
  'node:assert/strict': `${here}/assert.ts`,
  'node:async_hooks': `${here}/computer.ts`,
  './scripts/root.ts': `${here}/computer.ts`,
  './scripts/lesson/runtimes.ts': `${here}/computer.ts`,
  './src/editor/extension/runtime/shell-process.ts': `${here}/computer.ts`,
  './src/editor/extension/runtime/language-process.ts': `${here}/computer.ts`,
  './src/editor/web/lab/crash-guard.ts': `${here}/computer.ts`,
  './test/support/program.ts': `${here}/computer.ts`,
  './test/support/spawned-lab.ts': `${here}/computer.ts`,
  './test/support/type-keys.ts': `${here}/computer.ts`,
  './scripts/lesson/child-activity.ts': `${here}/activity.ts`,
  './scripts/lesson/idle.ts': `${here}/activity.ts`,
  './scripts/lesson/cluster-in-process.ts': `${here}/cluster.ts`,
};

/** The lessons, and the sources in which the player looks up the tools' messages. */
const readFiles = ['lessons/**/{*,.*}', 'src/tools/**/*.ts', 'src/lab/terminal/**/*.ts'];

/** Writes the scripted learner for a browser into a folder: player.js, its Workers, and files.json. */
export async function buildPlayer(outdir: string): Promise<void> {
  const entryPoints = {
    player: `${here}/player.ts`,
    'node-worker': 'src/editor/web/node-worker/main.ts',
    jq: 'src/lab/jq/jq-worker.ts',
  };
  // The clock can't see that a chunk is loading, and would run on meanwhile. Names make a stack readable.
  await buildBundle({ ...browserOptions({ entryPoints, outdir, swaps }), splitting: false, minify: false });

  const files = globSync(readFiles, { cwd: root })
    .filter((file) => statSync(path.join(root, file)).isFile())
    .map((file) => [file.replaceAll(path.sep, '/'), readFileSync(path.join(root, file), 'base64')]);
  writeFileSync(path.join(outdir, 'files.json'), JSON.stringify(files));
}
