import { type BuildOptions, build, type OutputFile } from 'esbuild';
import { type ChildProcess, type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { bundles } from '../../../scripts/build.ts';
import { root } from '../../../scripts/root.ts';
import { homeVariables, isWindows, tempVariables } from '../../portable.ts';

/** As XDG_CACHE_HOME, it lets all programs that tests start share their compiled code. */
export const sharedCacheFolder = path.join(root, '.vscode-test', 'cache');

/** The program as it is shipped, built into a folder of its own so that dist is nobody's but the build's. */
export interface Program {
  readonly cliPath: string;
  /** A stand-in for Electron that runs it. Default: this Node.js. */
  readonly executable?: string;
  remove(): Promise<void>;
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
  'korean',
  'yaml',
  're2js',
  'edit',
  'pod-preload',
];

/** Bundles `drydock` and what the pods' own processes load. */
export async function buildProgram(): Promise<Program> {
  const folder = await mkdtemp(path.join(tmpdir(), 'drydock-program-'));
  await buildParts(programParts, folder);
  return { cliPath: path.join(folder, 'cli.js'), remove: () => rm(folder, { recursive: true, force: true }) };
}

/** Test files that share a process bundle each program only once. */
const built = new Map<BuildOptions, readonly OutputFile[]>();

/** Bundles the programs of these names into a folder. npm test has just built them, and says where they are. */
export async function buildParts(names: readonly string[], folder: string): Promise<void> {
  const parts = bundles.filter(({ entryPoints }) => names.some((name) => name in (entryPoints as object)));
  await mkdir(folder, { recursive: true });
  const dist = process.env['DRYDOCK_TEST_DIST'];
  for (const options of parts) {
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

/** A cluster that runs as a program of its own. */
export interface RunningCluster {
  readonly process: ChildProcess;
  readonly kubeconfig: string;
  readonly server: string;
  /** The line, parsed, by which it said that it is ready. */
  readonly readyLine: object;
  /** The exit code, once it has ended; null where a signal ended it. */
  readonly exited: Promise<number | null>;
  /** All that the program wrote to stderr so far. */
  log(): string;
  /** SIGTERM, or on Windows the end of the message channel; then the exit code (null where a signal ended it). */
  stop(): Promise<number | null>;
}

/** Starts `drydock up` in a folder and waits for the line that says it is ready. Rejects with its stderr where it ends before. */
export function startCluster(
  program: Program,
  folder: string,
  args: readonly string[] = ['--memory'],
  environment: NodeJS.ProcessEnv = { DRYDOCK_DOWNLOADS: 'off', XDG_CACHE_HOME: sharedCacheFolder },
): Promise<RunningCluster> {
  const kubeconfig = path.join(folder, 'kubeconfig');
  const child = spawn(
    program.executable ?? process.execPath,
    [program.cliPath, 'up', '--kubeconfig', kubeconfig, ...args],
    {
      cwd: folder,
      // The last two are as in the extension.
      env: {
        ...environment,
        PATH: process.env['PATH'] ?? '',
        ...homeVariables(folder),
        ...tempVariables(folder),
        TZ: 'UTC',
        ELECTRON_RUN_AS_NODE: '1',
        MALLOC_MMAP_THRESHOLD_: String(128 * 1024),
      },
      stdio: ['ignore', 'pipe', 'pipe', ...(isWindows ? ['ipc' as const] : [])],
    },
  ) as ChildProcessByStdio<null, Readable, Readable>;
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  // After disconnect(), Node.js never emits the child's 'close'.
  const exited = Promise.all([once(child, 'exit'), once(child.stderr, 'close')]).then(() => child.exitCode);
  return new Promise((resolve, reject) => {
    createInterface(child.stdout).once('line', (line) => {
      const readyLine = JSON.parse(line) as { readonly server: string };
      resolve({
        process: child,
        kubeconfig,
        server: readyLine.server,
        readyLine,
        exited,
        log: () => log,
        stop() {
          if (child.connected) child.disconnect();
          else if (!isWindows) child.kill('SIGTERM');
          return exited;
        },
      });
    });
    void exited.then((code) => reject(new Error(`drydock up ended with ${code}: ${log}`)));
  });
}
