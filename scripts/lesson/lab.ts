import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { connectSession, type LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { spawnLab } from '../../test/support/spawned-lab.ts';
import type { Program } from '../../test/support/program.ts';
import { noteProgress, waitMsMax, withProgress } from './until.ts';
import { inVirtualTime } from './virtual-time.ts';

/** Which kind of lab to start. */
export interface LabOptions {
  readonly program: Program;
  /** virtual: the lab runs in this process, which can play nothing else meanwhile. real: it is `drydock up`. */
  readonly time: 'virtual' | 'real';
  /** True if its state has to survive a restart. */
  readonly isOnDisk: boolean;
  readonly emptyMachines?: boolean;
  /** True for a lab like the user's, in which only what is a lesson's has the quick end. */
  readonly strictInit?: boolean;
  /** Starts the process of a lab in real time. */
  readonly start?: typeof spawnLab;
}

/** A lab with a window's connection to it. */
export interface Lab extends Pick<LabOptions, 'time'> {
  /** A temporary folder, which is deleted with the lab. */
  readonly home: string;
  /** The lab's own folder, with its certificates. */
  readonly folder: string;
  session: LabSession;
  killAndRestart(): Promise<void>;
  /** Also replaces the session. */
  restart(): Promise<void>;
}

/** The running cluster of either kind of lab. */
export interface LabCluster {
  readonly kubeconfig: string;
  readonly folder: string;
  stop(): Promise<unknown>;
  kill(): Promise<unknown>;
}

type StartCluster = (home: string, dataFolder: string | undefined) => Promise<LabCluster>;

/** Starts a new lab, lets `play` use it, and deletes it. */
export async function withLab<T>(options: LabOptions, play: (lab: Lab) => Promise<T>): Promise<T> {
  if (options.time === 'real')
    return withProgress(() => runLab((...places) => startProcess(options, ...places), options, play));
  const { startClusterInProcess } = await import('./cluster-in-process.ts'); // it loads most of src
  return inVirtualTime(() =>
    runLab((...places) => startClusterInProcess(options.program, ...places, options), options, play),
  );
}

async function runLab<T>(startIn: StartCluster, options: LabOptions, play: (lab: Lab) => Promise<T>): Promise<T> {
  const home = await mkdtemp(path.join(tmpdir(), 'drydock-learner-'));
  const start = () => startIn(home, options.isOnDisk ? path.join(home, 'lab-data') : undefined);
  let cluster = await start();
  try {
    const lab: Lab = {
      home,
      time: options.time,
      folder: cluster.folder,
      session: await connect(cluster, options),
      async killAndRestart() {
        await cluster.kill();
        cluster = await start(); // it takes its old port again
      },
      async restart() {
        lab.session.dispose();
        await cluster.stop();
        cluster = await start();
        lab.session = await connect(cluster, options);
      },
    };
    return await play(lab).finally(() => lab.session.dispose());
  } finally {
    await cluster.stop();
    await rm(home, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function connect({ kubeconfig }: LabCluster, { time }: LabOptions): Promise<LabSession> {
  const session = await connectSession(kubeconfig, waitMsMax, () => undefined);
  if (time === 'real')
    session.objects
      .informer(resourceRefs.Event)
      .addEventHandler({ onAdd: ({ message = '' }) => noteProgress(message) });
  return session;
}

async function startProcess(
  { program, start = spawnLab, emptyMachines, strictInit }: LabOptions,
  home: string,
  dataFolder: string | undefined,
): Promise<LabCluster> {
  const running = await start(program, home, [
    ...(dataFolder === undefined ? ['--memory'] : ['--data-dir', dataFolder]),
    ...(emptyMachines ? ['--empty-machines'] : []),
    strictInit ? '--strict-init' : '--no-strict-init',
  ]);
  // A cluster in memory keeps its certificates in a temporary folder.
  const temporary = (await readdir(home)).find((name) => name.startsWith('drydock-run-')) ?? '';
  return {
    kubeconfig: running.kubeconfig,
    folder: dataFolder ?? path.join(home, temporary),
    stop: running.stop,
    kill() {
      running.process.kill('SIGKILL');
      return running.exited;
    },
  };
}
