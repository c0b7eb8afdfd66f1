import { type BuildOptions, build, type OutputFile } from 'esbuild';
import { copyFile, mkdir, readdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { bundles, isBundleCurrent } from '../../scripts/build.ts';
import { root } from '../../scripts/root.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** As XDG_CACHE_HOME, it lets all programs that tests start share their compiled code. */
export const sharedCacheFolder = path.join(root, '.vscode-test', 'cache');

/** The program as it is shipped, built into a folder of its own so that dist is nobody's but the build's. */
export interface Program {
  readonly cliPath: string;
  /** A stand-in for Electron that runs it. Default: this Node.js. */
  readonly executable?: string;
  /** True for an earlier release, which may lack today's flags. */
  readonly isRelease?: boolean;
}

/** The bundles of buildProgram. */
export const programParts: readonly string[] = [
  'cli',
  'kubectl',
  'helm',
  'container-tools',
  'docker',
  'workflow',
  'repo-server',
  'etcdctl',
  'shell',
  'why',
  'run',
  'korean',
  'yaml',
  're2js',
  'edit',
  'pod-preload',
];

/** Bundles `drydock` and what the pods' own processes load, into a temporary folder. */
export async function buildProgram(): Promise<Program> {
  const folder = temporaryFolder();
  await buildParts(programParts, folder);
  return { cliPath: path.join(folder, 'cli.js') };
}

/** Test files that share a process bundle each program only once. */
const built = new Map<BuildOptions, readonly OutputFile[]>();

/** Puts the programs of these names into a folder. They are copied if npm test names its build, or if dist is current. */
export async function buildParts(names: readonly string[], folder: string): Promise<void> {
  const parts = bundles.filter(({ entryPoints }) => names.some((name) => name in (entryPoints as object)));
  await mkdir(folder, { recursive: true });
  for (const options of parts) {
    const dist = process.env['DRYDOCK_TEST_DIST'] ?? (isBundleCurrent(options) ? path.join(root, 'dist') : undefined);
    if (dist !== undefined) {
      for (const name of Object.keys(options.entryPoints as object)) {
        const { dir, base } = path.parse(path.join(dist, name));
        for (const file of await readdir(dir))
          if (file.startsWith(`${base}.`) && file.endsWith('.js'))
            await copyFile(path.join(dir, file), path.join(folder, file));
      }
      continue;
    }
    const files = built.get(options) ?? (await build({ ...options, write: false })).outputFiles;
    built.set(options, files);
    for (const file of files) await writeFile(path.join(folder, path.basename(file.path)), file.contents);
  }
  await writeFile(path.join(folder, 'package.json'), '{"type":"commonjs"}');
}
