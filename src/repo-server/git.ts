// Runs only commands of git that read. None of them calls a hook, a filter, a pager or a helper.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { createDeferred, type Disposable } from '../base/index.ts';

const outputBytesMax = 64 * 1024 * 1024;

/** A partial clone fetches missing objects with a program that its config names. These settings forbid that. */
const options = () => ({
  env: {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^GIT_/i.test(name))),
    ...{ GIT_NO_LAZY_FETCH: '1', GIT_ALLOW_PROTOCOL: 'none', GIT_TERMINAL_PROMPT: '0', LC_ALL: 'C' },
  },
  windowsHide: true,
});
const argumentsFor = (folder: string, words: readonly string[]) => ['-C', folder, '-c', 'core.fsmonitor=', ...words];

/** Runs git in a folder. Rejects only if git is not installed. */
export function git(folder: string, ...words: readonly string[]): Promise<{ out: string } | { failure: string }> {
  return new Promise((resolve, reject) => {
    execFile('git', argumentsFor(folder, words), { ...options(), maxBuffer: outputBytesMax }, (error, out, errors) => {
      if (error === null) resolve({ out: out.replace(/\r?\n$/, '') });
      // macOS always has a git, which only offers to install the real one.
      else if (error.code === 'ENOENT' || /xcode-select|xcrun/.test(errors)) reject(new Error(missingGit));
      else resolve({ failure: errors.trim().replace(/^fatal: /, '') || error.message });
    });
  });
}

const missingGit =
  'git is not installed, or not on the PATH. Install it from https://git-scm.com/downloads, then start VS Code or the lab again.';

/** Reads objects of a repository by their hashes, through one process. */
export class GitObjects implements Disposable {
  private readonly child: ChildProcess;
  private readonly waiting: ReturnType<typeof createDeferred<Buffer | undefined>>[] = [];
  private received = Buffer.alloc(0);
  private hasEnded = false;

  constructor(folder: string) {
    this.child = spawn('git', argumentsFor(folder, ['cat-file', '--batch']), {
      ...options(),
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    this.child.stdin?.on('error', () => undefined);
    this.child.stdout?.on('data', (chunk: Buffer) => this.take(chunk));
    this.child.on('close', () => {
      this.hasEnded = true;
      for (const each of this.waiting.splice(0)) each.resolve(undefined);
    });
  }

  /** Rejects if the repository lacks the object. */
  async read(hash: string): Promise<Buffer> {
    const answer = createDeferred<Buffer | undefined>();
    this.waiting.push(answer);
    this.child.stdin?.write(`${hash}\n`);
    const bytes = this.hasEnded ? undefined : await answer.promise;
    if (bytes === undefined) throw new Error(`The repository lacks the object ${hash}. The lab fetches nothing.`);
    return bytes;
  }

  dispose(): void {
    this.child.stdin?.end();
  }

  /** Each answer is a line `HASH TYPE SIZE`, the content and a line break, or only the line `HASH missing`. */
  private take(chunk: Buffer): void {
    this.received = Buffer.concat([this.received, chunk]);
    for (let start = this.received.indexOf(10) + 1; start > 0; start = this.received.indexOf(10) + 1) {
      const size = Number(this.received.toString('latin1', 0, start).split(' ')[2]);
      const end = Number.isNaN(size) ? start : start + size + 1;
      if (this.received.length < end) return;
      this.waiting.shift()?.resolve(Number.isNaN(size) ? undefined : this.received.subarray(start, start + size));
      this.received = this.received.subarray(end);
    }
  }
}
