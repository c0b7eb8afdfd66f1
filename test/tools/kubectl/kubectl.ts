import { execFile, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { findOnPath } from '../../../src/platform/real/systems/index.ts';
import { homeVariables } from '../../support/portable.ts';
import { buildParts, type Program } from '../../support/program.ts';

/** The versions that may stand side by side. */
const versions = ['1.27', '1.28', '1.29', '1.30', '1.31', '1.32', '1.33', '1.34'] as const;

export interface Kubectl {
  /** e.g. 1.33, or `ours` */
  readonly version: string;
  /** A program, or a bundle that Node.js runs. */
  readonly path: string;
}

/** The kubectl that is built in. */
export const ourKubectl = ({ cliPath }: Program): Kubectl => ({
  version: 'ours',
  path: path.join(path.dirname(cliPath), 'kubectl.js'),
});

/** The kubectl binaries of this machine, newest first. Several may stand side by side as kubectl.1.33. */
export function findKubectls(): readonly Kubectl[] {
  const which = findOnPath('kubectl');
  if (which === undefined) return [];
  const folder = path.dirname(realpathSync(which));
  const found = versions
    .map((version) => ({ version, path: path.join(folder, `kubectl.${version}`) }))
    .filter((item) => existsSync(item.path));
  if (found.length > 0) return found.reverse();
  const version = /"minor": "(\d+)/.exec(
    spawnSync(which, ['version', '--client', '-o', 'json'], { encoding: 'utf8' }).stdout,
  )?.[1];
  return version === undefined ? [] : [{ version: `1.${version}`, path: which }];
}

/** The newest kubectl, if it is 1.34 or later. An older one has other messages than ours. */
export const findRecentKubectl = (): Kubectl | undefined => findKubectls().find(({ version }) => version >= '1.34');

/** For suites that are not about kubectl itself: the newest real one; where there is none, the built-in one, built into the folder. */
export async function anyKubectl(folder: string): Promise<Kubectl> {
  const [newest] = findKubectls();
  if (newest !== undefined) return newest;
  await buildParts(['kubectl', 'yaml'], path.join(folder, 'dist'));
  return { version: 'ours', path: path.join(folder, 'dist', 'kubectl.js') };
}

/** The first two arguments of spawn or execFile for that kubectl. They need no shell. */
export function kubectlCall(file: string, args: readonly string[]): [string, string[]] {
  return file.endsWith('.js') ? [process.execPath, [file, ...args]] : [file, [...args]];
}

/** Runs that kubectl without a shell. Resolves with stderr, then stdout, then the exit code unless it is 0. */
export function kubectlOutput(
  kubectl: Kubectl,
  args: readonly string[],
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv; readonly input?: string },
): Promise<string> {
  return new Promise((resolve) => {
    execFile(...kubectlCall(kubectl.path, args), options, (error, stdout, stderr) =>
      resolve(stderr + stdout + (error === null ? '' : `[exit ${error.code}]\n`)),
    ).stdin?.end(options.input);
  });
}

/** A program that is that kubectl; where there is none yet, one is put into the folder. */
function kubectlCommand({ path: file }: Kubectl, folder: string): string {
  if (!file.endsWith('.js')) return file;
  mkdirSync(folder, { recursive: true });
  const command = path.join(folder, 'kubectl');
  writeFileSync(command, `#!/bin/sh\nexec "${process.execPath}" "${file}" "$@"\n`, { mode: 0o755 });
  return command;
}

/** An environment in which `kubectl` is that one, talks to that cluster and touches nothing of the user's. */
export function kubectlEnvironment(kubectl: Kubectl, folder: string, kubeconfig: string): NodeJS.ProcessEnv {
  const bin = path.join(folder, 'bin');
  const command = kubectlCommand(kubectl, bin);
  if (path.dirname(command) !== bin && !existsSync(path.join(bin, 'kubectl'))) {
    mkdirSync(bin, { recursive: true });
    symlinkSync(command, path.join(bin, 'kubectl'));
  }
  return {
    PATH: `${bin}${path.delimiter}${process.env['PATH'] ?? ''}`,
    ...homeVariables(folder),
    KUBECONFIG: kubeconfig,
    KUBECACHEDIR: path.join(folder, 'cache'),
    ...(kubectl.version === 'ours' && { NODE_COMPILE_CACHE: `${kubectl.path}.cache` }), // a test starts ours a thousand times
    LANG: 'C.UTF-8',
    TZ: 'UTC',
  };
}
