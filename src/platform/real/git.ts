// The one way to start the machine's git. Its guards are the same for the repo server and for workflows.
import { type ChildProcessByStdio, execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Readable, Writable } from 'node:stream';

/** How a git command has ended. */
export interface GitEnd {
  readonly exitCode: number;
  readonly output: Buffer;
  readonly errors: string;
}

/** Runs git in one repository. Rejects only if git can't start, or prints too much. */
export type Git = (...args: readonly string[]) => Promise<GitEnd>;

type Variables = Readonly<Record<string, string | undefined>>;

/** Whatever else is configured, git starts no other program for us. */
const guards = [
  'core.hooksPath=/dev/null',
  'core.fsmonitor=', // an old git would take `false` for the name of a program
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
  /** Starts a git that goes on as long as its input is open. */
  start(...args: readonly string[]): ChildProcessByStdio<Writable, Readable, null>;
}

export interface GitOptions {
  /** The machine's variables. Those that begin with GIT_ are dropped. */
  readonly environment: Variables;
  /** Variables that every command gets. */
  readonly variables: Variables;
  readonly outputBytesMax: number;
}

/** Finds the first git on the PATH that works. Undefined if there is none. */
export async function findGit(options: GitOptions): Promise<GitProgram | undefined> {
  // Only absolute paths, because Windows would look into the working folder first.
  const files = (options.environment['PATH'] ?? '')
    .split(path.delimiter)
    .map((folder) => folder.replace(/^"(.*)"$/, '$1')) // Windows allows quotes
    .filter((folder) => path.isAbsolute(folder))
    .map((folder) => path.join(folder, path.sep === '/' ? 'git' : 'git.exe'));
  for (const file of new Set(files)) {
    const program = programAt(file, options);
    // A folder may be called git too. And on macOS, a git that is not installed exists and fails.
    if (existsSync(file) && (await gitTextIfAny(program.at('.')('--version'))) !== undefined) return program;
  }
  return undefined;
}

function programAt(file: string, { environment, variables: own, outputBytesMax }: GitOptions): GitProgram {
  const inherited = Object.entries(environment).filter(([name]) => !/^GIT_/i.test(name));
  const always = { ...Object.fromEntries(inherited), LC_ALL: 'C', GIT_OPTIONAL_LOCKS: '0', GIT_EDITOR: ':', ...own };
  const at =
    (cwd: string, variables: Variables = {}): Git =>
    (...args) =>
      new Promise((resolve, reject) => {
        const options = { cwd, env: { ...always, ...variables }, maxBuffer: outputBytesMax, windowsHide: true };
        execFile(file, [...guards, ...args], { ...options, encoding: 'buffer' }, (error, output, errors) => {
          if (error !== null && typeof error.code !== 'number') reject(error);
          else resolve({ exitCode: Number(error?.code ?? 0), output, errors: errors.toString() });
        }).stdin?.end();
      });
  const start: GitProgram['start'] = (...args) =>
    spawn(file, [...guards, ...args], { env: always, windowsHide: true, stdio: ['pipe', 'pipe', 'ignore'] });
  return { at, start };
}

/** What a command has printed, without the last line break. Rejects with git's own words if it has failed. */
export async function gitText(ending: Promise<GitEnd>): Promise<string> {
  const { exitCode, output, errors } = await ending;
  if (exitCode !== 0) throw new Error(errors.trim() || `git has ended with ${exitCode}`);
  return output.toString().replace(/\r?\n$/, '');
}

/** Like gitText, but undefined if the command has failed. */
export function gitTextIfAny(ending: Promise<GitEnd>): Promise<string | undefined> {
  return gitText(ending).catch(() => undefined);
}
