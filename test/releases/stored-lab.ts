import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished, vi } from 'vitest';
import { type LabProcess, spawnLab } from '../support/spawned-lab.ts';
import { homeVariables } from '../support/portable.ts';
import { type Program, sharedCacheFolder } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { type Release, recordedFile } from './releases.ts';

/** A folder with a lab's data in `lab`, on which any release can be started. The lab stops when the test ends. */
export class StoredLab {
  readonly home = temporaryFolder();
  /** Whose kubectl, docker, helm and etcdctl are used. */
  tools: Program;
  private running: LabProcess | undefined;

  constructor(tools: Program) {
    this.tools = tools;
    onTestFinished(() => this.stop());
  }

  /** The path of a file in the folder. */
  file(...parts: readonly string[]): string {
    return path.join(this.home, ...parts);
  }

  /** Fills the folder from an archive that was recorded from a release. */
  unpack(release: Release, name: string): this {
    execFileSync('tar', ['-x', '-z', '-f', '-'], { cwd: this.home, input: readFileSync(recordedFile(release, name)) });
    return this;
  }

  /** Stops the release that runs, and starts this one. */
  async start(program: Program, dataFolder = this.file('lab'), emptyMachines = false): Promise<LabProcess> {
    await this.stop();
    const args = ['--data-dir', dataFolder, ...(emptyMachines ? ['--empty-machines'] : [])];
    return (this.running = await spawnLab(program, this.home, args));
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    if (signal === 'SIGTERM') await this.running?.stop();
    else this.running?.process.kill(signal);
    await this.running?.exited;
    this.running = undefined;
  }

  /** The variables that lead `drydock` to this lab. */
  get environment(): NodeJS.ProcessEnv {
    return {
      PATH: process.env['PATH'],
      SystemRoot: process.env['SystemRoot'],
      ...homeVariables(this.home),
      XDG_CACHE_HOME: sharedCacheFolder,
      DRYDOCK_DOWNLOADS: 'off',
      DRYDOCK_LAB: this.file('lab'),
      DRYDOCK_KUBECONFIG: this.file('kubeconfig'),
    };
  }

  /** Runs `drydock` with these words, which are split at spaces, and further ones. Rejects if it fails. */
  run(words: string, ...more: readonly string[]): Promise<string> {
    return this.runIn('.', words, ...more);
  }

  /** Like `run`, in a subfolder. The error of a failure has the exit `code`, `stdout` and `stderr`. */
  async runIn(folder: string, words: string, ...more: readonly string[]): Promise<string> {
    const args = ['--', this.tools.cliPath, ...words.split(' '), ...more];
    const options = { cwd: this.file(folder), env: this.environment, timeout: 90_000 };
    const running = promisify(execFile)(process.execPath, args, options);
    running.child.stdin?.end();
    return (await running).stdout;
  }

  /** Repeats a command until it succeeds. */
  soon(words: string, ...more: readonly string[]): Promise<string> {
    return vi.waitFor(() => this.run(words, ...more), { timeout: 90_000, interval: 500 });
  }

  /** The objects with the label `kept`, by kind and name: each one's uid, and all that the user has written. */
  async keptObjects(): Promise<Record<string, unknown>> {
    const { items } = JSON.parse(await this.run(`kubectl get -A -l kept=yes -o json ${keptKinds}`));
    return Object.fromEntries(
      items.map(({ metadata: { namespace = '', name, uid, labels }, status, ...written }: any) => [
        `${written.kind}/${namespace}/${name}`,
        { uid, labels, ...written },
      ]),
    );
  }
}

const keptKinds =
  'ns,rc,deploy,sts,ds,job,svc,cm,secret,sa,role,rolebinding,clusterrole,quota,limitrange,pvc,ingress,pdb,crd,ships,validatingadmissionpolicy,validatingadmissionpolicybinding';
