import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';

/** How a git command has ended. */
export interface GitEnd {
  readonly exitCode: number;
  readonly output: Buffer;
  readonly errors: string;
}

/** Runs git in one repository. Rejects only if git can't start, or prints too much. */
export type Git = (...args: readonly string[]) => Promise<GitEnd>;

type Variables = Readonly<Record<string, string | undefined>>;

const outputBytesMax = 32 * 1024 * 1024;

/** Whatever else is configured, git starts no other program for us. */
const quiet = [
  'core.hooksPath=/dev/null',
  'core.fsmonitor=false',
  'gc.auto=0',
  'maintenance.auto=false',
  'submodule.recurse=false',
  'fetch.recurseSubmodules=false',
  'protocol.allow=never',
  'protocol.file.allow=always',
].flatMap((setting) => ['-c', setting]);

/** The machine's git. */
export interface GitProgram {
  /** Git in a folder. `variables` are added to the machine's. */
  at(folder: string, variables?: Variables): Git;
}

/** Finds git on the PATH. Rejects with a way out if it is missing. */
export async function findGit(environment: Variables): Promise<GitProgram> {
  // An absolute path, because Windows would look into the working folder first.
  const file = (environment['PATH'] ?? '')
    .split(path.delimiter)
    .filter((folder) => path.isAbsolute(folder))
    .map((folder) => path.join(folder, path.sep === '/' ? 'git' : 'git.exe'))
    .find((candidate) => existsSync(candidate));
  const inherited = Object.entries(environment).filter(([name]) => !/^GIT_(?!CONFIG_GLOBAL$|EXEC_PATH$)/i.test(name));
  const always = { ...Object.fromEntries(inherited), LC_ALL: 'C', GIT_OPTIONAL_LOCKS: '0', GIT_EDITOR: ':' };
  const at =
    (cwd: string, variables: Variables = {}): Git =>
    (...args) =>
      new Promise((resolve, reject) => {
        const options = { cwd, env: { ...always, ...variables }, maxBuffer: outputBytesMax, windowsHide: true };
        execFile(file ?? '', [...quiet, ...args], { ...options, encoding: 'buffer' }, (error, output, errors) => {
          if (error !== null && typeof error.code !== 'number') reject(error);
          else resolve({ exitCode: Number(error?.code ?? 0), output, errors: errors.toString() });
        }).stdin?.end();
      });
  // On macOS, a git that is not installed exists and fails.
  if (file === undefined || (await at('.')('--version').catch(() => undefined))?.exitCode !== 0)
    throw new Error(
      'Git is not installed, or not on the PATH. Install it from https://git-scm.com/downloads, and restart VS Code.',
    );
  return { at };
}

/** What a command has printed, without the last line break. Rejects with git's own words if it has failed. */
export async function textOf(ending: Promise<GitEnd>): Promise<string> {
  const { exitCode, output, errors } = await ending;
  if (exitCode !== 0) throw new Error(errors.trim() || `git has ended with ${exitCode}`);
  return output.toString().replace(/\r?\n$/, '');
}

/** Like textOf, but undefined if the command has failed. */
export function textIfAny(ending: Promise<GitEnd>): Promise<string | undefined> {
  return textOf(ending).catch(() => undefined);
}
