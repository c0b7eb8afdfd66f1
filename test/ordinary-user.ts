import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buildParts } from './support/program.ts';

/** A user without root's rights, with a scratch folder and a copy of Drydock that it can read. */
export interface OrdinaryUser {
  readonly folder: string;
  readonly nodePath: string;
  /** cli.js, in `folder`/dist. */
  readonly cliPath: string;
  /** For spawn, fork and execFile. The home folder and the lab are in `folder`. */
  readonly spawnOptions: { readonly uid?: number; readonly gid?: number; readonly env: NodeJS.ProcessEnv };
  /** Makes a new folder in `folder` that belongs to the user. */
  makeFolder(prefix?: string): string;
  /** Gives the user a file or a tree that the test has made. */
  own(file: string): void;
  remove(): void;
}

const nobody = 65534;

/** The user who runs the tests, or `nobody` if that is root. `parts` are the bundles that it gets. */
export async function createOrdinaryUser(parts: readonly string[] = ['cli', 'shell']): Promise<OrdinaryUser> {
  const isRoot = process.getuid?.() === 0;
  const ids = isRoot ? { uid: nobody, gid: nobody } : {};
  const mayRun = (program: string, cwd: string): boolean =>
    spawnSync(program, ['--version'], { ...ids, cwd }).error === undefined;
  const parent = !isRoot || spawnSync('test', ['-x', tmpdir()], ids).status === 0 ? tmpdir() : '/tmp';
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(parent, 'drydock-user-')));
  const own = (file: string): void => {
    if (isRoot) spawnSync('chown', ['-hR', `${nobody}:${nobody}`, file]);
  };
  const inside = (name: string): string => path.join(folder, name);
  await buildParts(parts, inside('dist'));
  fs.mkdirSync(inside('home'));
  own(folder);
  const nodePath = mayRun(process.execPath, folder) ? process.execPath : inside('node');
  if (nodePath !== process.execPath) {
    fs.copyFileSync(process.execPath, nodePath);
    own(nodePath);
  }
  const env = {
    PATH: '/usr/bin:/bin',
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    HOME: inside('home'),
    DRYDOCK_LAB: inside('lab'),
    DRYDOCK_KUBECONFIG: inside('lab/kubeconfig'),
  };
  return {
    folder,
    nodePath,
    cliPath: inside('dist/cli.js'),
    spawnOptions: { ...ids, env },
    makeFolder(prefix = 'work-') {
      const made = fs.mkdtempSync(inside(prefix));
      if (isRoot) fs.chownSync(made, nobody, nobody);
      return made;
    },
    own,
    remove() {
      if (!isRoot && process.platform !== 'win32') spawnSync('chmod', ['-R', 'u+rwx', folder]);
      fs.rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}
