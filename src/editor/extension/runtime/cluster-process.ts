import { execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { Emitter, type Listen, messageOf } from '../../../base/index.ts';
import {
  openPortsRequest,
  parseClusterHostMessage,
  releasePortsRequest,
  stopRequest,
} from '../../../formats/messages/index.ts';
import { startDeadline } from '../../../platform/index.ts';
import { realClock } from '../../../platform/real/index.ts';

/** The options for starting the cluster host. */
export interface ClusterProcessOptions {
  readonly cliPath: string;
  readonly dataDir: string;
  readonly kubeconfigPath: string;
  readonly nodes: number;
  readonly unknownImages: 'error' | 'placeholder';
  readonly emptyMachines?: boolean;
  readonly binPacking?: boolean;
  readonly strictInit?: boolean;
  /** If false, the host fetches nothing from the npm registry. */
  readonly downloads?: boolean;
  /** Added to the host's environment. */
  readonly variables?: Readonly<Record<string, string>>;
  /** If the cluster's data is damaged, start with everything that can be read. */
  readonly salvage?: boolean;
  /** Called for each line that the host writes to stderr. */
  onLog(line: string): void;
}

/** The cluster host, which runs as a child process of the extension host. */
export interface ClusterProcess {
  readonly pid: number;
  /**
   * Resolves with the path of the kubeconfig when the cluster is ready. Rejects if the host can't start, and with a
   * DamagedLabError if the cluster's data is damaged.
   */
  readonly ready: Promise<string>;
  /** Called if another process uses the lab's folder, again if that changes. This host starts when the folder is free. */
  readonly onWaiting: Listen<number>;
  /** Resolves when the process has ended and all its messages were delivered, with how: `SIGKILL`, `code 1`. */
  readonly exited: Promise<string>;
  /** Once the process has ended: why it could not save all of its state while it stopped. */
  readonly stopProblem: string | undefined;
  /** Asks the process to give the computer its ports back, or to open them again. */
  setPortsReleased(isReleased: boolean): void;
  /** Asks the process to end, and kills it if it is still running after stopMsMax. Resolves when it has ended. */
  stop(): Promise<void>;
}

/** A newer Drydock has made the cluster's data. */
export class NewerLabError extends Error {}

/** The cluster's data is damaged. */
export class DamagedLabError extends Error {
  /** Says which file is damaged, where, and what is lost. */
  readonly report: string;
  constructor(report: string) {
    super(`The cluster's data is damaged: ${report}`);
    this.report = report;
  }

  /** The objects that the report names, e.g. `pods/default/web`. Empty if none could be read. */
  get lost(): string {
    return [...this.report.matchAll(/ lost \(([^)]+)\)/g)].map(([, names]) => names).join(', ');
  }
}

/**
 * A cluster host that is still running after this time is killed. This loses no data, because its log on disk can
 * recover.
 */
const stopMsMax = 20_000; // longer than the host's own limit, in wait-for-stop.ts
const readyMsMax = 60_000;

/**
 * Starts the cluster host. In desktop VS Code, process.execPath is Electron. With ELECTRON_RUN_AS_NODE it runs as
 * Node.js.
 */
export function startClusterProcess(options: ClusterProcessOptions): ClusterProcess {
  const args = [
    options.cliPath,
    'up',
    '--data-dir',
    options.dataDir,
    '--kubeconfig',
    options.kubeconfigPath,
    '--nodes',
    String(options.nodes),
    '--unknown-images',
    options.unknownImages,
    '--wait',
    ...(options.downloads === false ? ['--no-downloads'] : []),
    ...(options.emptyMachines === true ? ['--empty-machines'] : []),
    ...(options.binPacking === true ? ['--bin-packing'] : []),
    ...(options.strictInit === false ? ['--no-strict-init'] : []),
    ...(options.salvage === true ? ['--salvage'] : []),
  ];
  // The cluster host ends when the message channel closes. This also works if this process crashes, and on Windows,
  // which has no signals.
  const child = spawn(process.execPath, args, {
    env: { ...childEnvironment(), ...options.variables },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    windowsHide: true,
  });
  createInterface(child.stderr as Readable).on('line', options.onLog);

  let isOver = false;
  let stopProblem: string | undefined;
  const silent = new Promise<void>((resolve) => child.once('disconnect', resolve));
  const exited = new Promise<string>((resolve) => {
    child.once('exit', (code, signal) => {
      isOver = true;
      void silent.then(() => resolve(signal ?? `code ${code ?? '?'}`));
    });
    child.once('error', (error) => {
      isOver = true;
      options.onLog(error.message);
      resolve('code ?');
    });
  });
  const waiting = new Emitter<number>();
  const ready = new Promise<string>((resolve, reject) => {
    child.on('message', (value) => {
      try {
        const message = parseClusterHostMessage(value);
        if (message.type === 'waiting') waiting.fire(message.holderPid);
        else if (message.type === 'ready') resolve(message.kubeconfig);
        else if (message.type === 'stopFailed') stopProblem = message.message;
        else if (message.type === 'newer') reject(new NewerLabError(message.message));
        else reject(message.type === 'damaged' ? new DamagedLabError(message.report) : new Error(message.message));
      } catch (error) {
        options.onLog(messageOf(error));
      }
    });
    const deadline = startDeadline(realClock, readyMsMax, () =>
      reject(new Error(`the cluster host was not ready within ${readyMsMax / 1000} s`)),
    );
    void exited.then((how) => {
      deadline.dispose();
      reject(new Error(`the cluster host ended with ${how}`));
    });
  });
  ready.catch(() => undefined); // nobody may be waiting for it
  return {
    pid: child.pid ?? 0,
    ready,
    onWaiting: waiting.event,
    exited,
    get stopProblem() {
      return stopProblem;
    },
    setPortsReleased(isReleased) {
      if (child.connected) child.send(isReleased ? releasePortsRequest : openPortsRequest, () => undefined);
    },
    async stop() {
      if (isOver) return;
      if (child.connected) child.send(stopRequest, () => undefined); // an error means that it is ending
      const deadline = startDeadline(realClock, stopMsMax, () => {
        stopProblem ??= `it was still busy after ${stopMsMax / 1000} s`;
        child.kill('SIGKILL');
      });
      await exited;
      deadline.dispose();
    },
  };
}

/** The lab of a tool, and where it runs. `kubeconfigPath` may be a list, as in KUBECONFIG. */
interface ToolPlace extends Pick<ClusterProcessOptions, 'cliPath' | 'dataDir' | 'kubeconfigPath'> {
  readonly workingFolder?: string | undefined;
}

/** Runs `drydock …` for a lab, as a terminal would. Resolves with its output, and rejects with its last error line. */
export function runDrydock(
  { cliPath, dataDir, kubeconfigPath, workingFolder }: ToolPlace,
  args: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): Promise<string> {
  const env = { ...childEnvironment(), ...variables, DRYDOCK_LAB: dataDir, DRYDOCK_KUBECONFIG: kubeconfigPath };
  const cwd = workingFolder === undefined || existsSync(workingFolder) ? workingFolder : homedir();
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [cliPath, ...args],
      { env, cwd, windowsHide: true, maxBuffer: Infinity },
      (error, output, errors) => {
        if (error === null) resolve(output);
        else reject(new Error(errors.trim().split('\n').at(-1) || error.message));
      },
    );
  });
}

/**
 * The extension host's environment, without the variables that VS Code has added. On Linux, MALLOC_MMAP_THRESHOLD_ gives
 * the memory of large buffers back to the system as soon as they are free. Other systems ignore it.
 */
export function childEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(
    ([name]) => !name.startsWith('VSCODE_') && name !== 'NODE_OPTIONS' && name !== 'ELECTRON_NO_ATTACH_CONSOLE',
  );
  return { MALLOC_MMAP_THRESHOLD_: String(128 * 1024), ...Object.fromEntries(kept), ELECTRON_RUN_AS_NODE: '1' };
}
