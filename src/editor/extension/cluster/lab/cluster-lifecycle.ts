import { writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import {
  type Disposable,
  DisposableStore,
  Emitter,
  type Listen,
  messageOf,
  toDisposable,
} from '../../../../base/index.ts';
import type { ClusterState } from '../../../protocol/index.ts';
import { isAlive, realClock } from '../../../../platform/real/index.ts';
import { removeFileSync, rm } from '../../../../platform/real/systems/index.ts';
import { createBackoff } from '../connection/backoff.ts';
import type { LabSession } from '../connection/session.ts';
import { t } from '../../ui/l10n.ts';
import type { ClusterProcess } from '../../runtime/cluster-process.ts';
import { recordFailedStop, showFailedStop, showRecordedFailedStop } from './failed-stop.ts';
import { endJoinedLab, joinLab, type OpenLab } from './open-lab.ts';
import { openWindowLab, type WindowPlaces } from './window-lab.ts';

export interface ClusterChange {
  readonly state: ClusterState;
  /** A text for the user, in the user's language. */
  readonly message?: string | undefined;
}

/** The lab's process, and the connection to it while it is running. */
export interface Cluster extends Disposable {
  readonly state: ClusterState;
  readonly session: LabSession | undefined;
  /** The process id of the cluster host, which this window or another one has started. */
  readonly pid: number | undefined;
  /** The cluster host while it is running, unless another window has started it. */
  readonly ownProcess?: ClusterProcess | undefined;
  readonly onDidChange: Listen<ClusterChange>;
  /** Starts the cluster if it is not running. Rejects with the cluster host's error. */
  start(): Promise<LabSession>;
  stop(): Promise<void>;
  restart(): Promise<LabSession>;
  /** Stops the cluster, deletes every object, and starts it again. */
  reset(): Promise<LabSession>;
  /** Resolves with the session when the cluster is running. Does not start it. */
  whenReady(): Promise<LabSession>;
  /** Ends this window's process quickly, because VS Code waits only a short time for extensions. */
  shutDown(): Promise<void>;
}

const restartMsInitial = 200;
const restartMsMax = 30_000;
const restartForgetMs = 60_000;
/** How often a window checks what the other windows do. */
const lookMs = 500;

/** What this window does with the cluster now. `own` has the phase's timers and connection, and ends with it. */
type Phase = { readonly own: DisposableStore } & (
  | { readonly name: 'stopped' }
  | { readonly name: 'starting'; readonly session: Promise<LabSession>; process?: ClusterProcess }
  /** This window runs the cluster host. */
  | { readonly name: 'owned'; readonly lab: OpenLab; readonly process: ClusterProcess }
  /** Another window runs the cluster host. */
  | { readonly name: 'joined'; readonly lab: OpenLab }
  /** The cluster host has crashed, and starts again soon. */
  | { readonly name: 'lost' }
  | { readonly name: 'stopping'; readonly ended: Promise<void> }
);

/**
 * Manages the lab in a folder. If another window runs the cluster host already, this window uses it too.
 */
export function createCluster(places: () => WindowPlaces, log: vscode.LogOutputChannel): Cluster {
  const changes = new Emitter<ClusterChange>();
  const backoff = createBackoff(restartMsInitial, restartMsMax, restartForgetMs);
  const isStopWanted = () => existsSync(places().stopMark);
  let phase: Phase = { name: 'stopped', own: new DisposableStore() };

  const enter = (next: Phase, message?: string) => {
    phase.own.dispose();
    phase = next;
    changes.fire({ state: stateOf(next), message });
  };

  const start = async (): Promise<LabSession> => {
    if (phase.name === 'stopping') await phase.ended;
    if (phase.name === 'starting') return phase.session;
    return sessionOf(phase) ?? open();
  };

  /** Joins the cluster of another window, or starts one. */
  const open = (): Promise<LabSession> => {
    const own = new DisposableStore();
    const opening = openWindowLab(places(), (process) => {
      starting.process = process;
      if (own.isDisposed) void process.stop();
    });
    const session = opening
      .then((lab) => {
        if (!own.isDisposed) return lab.owned === undefined ? join(lab) : run(lab, lab.owned);
        lab.session.dispose();
        throw new vscode.CancellationError();
      })
      .catch(async (error: unknown) => {
        await starting.process?.stop();
        if (own.isDisposed) throw new vscode.CancellationError(); // the user has stopped the cluster meanwhile
        rest(messageOf(error));
        throw error;
      });
    const starting: Phase & { readonly name: 'starting' } = { name: 'starting', own, session };
    enter(starting);
    return session;
  };
  const openQuietly = () => void open().catch((error: unknown) => log.error(messageOf(error)));

  /** Uses the cluster host that this window has started. */
  const run = (lab: OpenLab, process: ClusterProcess): LabSession => {
    removeFileSync(places().stopMark); // now other windows can use it too
    const own = new DisposableStore();
    const startMs = Date.now();
    own.add(lab.session);
    own.add(
      every(lookMs, () => {
        if (isStopWanted()) void process.stop(); // another window has asked for it
      }),
    );
    void process.exited.then((reason) => own.isDisposed || goOn({ reason, ranMs: Date.now() - startMs }));
    void process.exited.then(() => process.stopProblem && showFailedStop(process.stopProblem));
    showRecordedFailedStop(places().dataDir);
    log.info(`the cluster answers at ${lab.session.credentials.server} (${lab.session.version})`);
    enter({ name: 'owned', own, lab, process });
    return lab.session;
  };

  /** Uses the cluster host of another window. */
  const join = (lab: OpenLab): LabSession => {
    const own = new DisposableStore();
    own.add(lab.session);
    own.add(
      every(lookMs, () => {
        if (!isAlive(lab.pid)) lab.session.transport.get('/livez').catch(() => own.isDisposed || goOn());
      }),
    );
    log.info(`sharing the cluster at ${lab.session.credentials.server} (${lab.session.version})`);
    enter({ name: 'joined', own, lab });
    return lab.session;
  };

  /** Decides what to do when the cluster host has ended. It has crashed if this window ran it. */
  const goOn = (crash?: { readonly reason: string; readonly ranMs: number }): void => {
    if (isStopWanted()) {
      log.info('another window stopped the cluster');
      return rest();
    }
    if (crash === undefined) {
      log.info('the window that ran the cluster was closed'); // this window runs it now, and the user need not know
      return openQuietly();
    }
    const delayMs = backoff.next(crash.ranMs);
    log.error(`the cluster host ended unexpectedly (${crash.reason}) and starts again in ${delayMs} ms`);
    const own = new DisposableStore();
    const text = t(
      'The cluster stopped unexpectedly ({0}). It is being restarted; its objects are kept.',
      crash.reason,
    );
    enter({ name: 'lost', own }, text);
    own.add(realClock.schedule(delayMs, openQuietly));
  };

  /** Ends the cluster for all windows. */
  const stop = (): Promise<void> => {
    const last = phase;
    if (last.name === 'stopping') return last.ended;
    const own = new DisposableStore();
    const end = async () => {
      await writeFile(places().stopMark, '').catch((error: unknown) => log.error(messageOf(error)));
      if ('process' in last) await last.process?.stop();
      if (last.name !== 'owned') {
        const other = last.name === 'joined' ? last.lab : await joinLab(places());
        other?.session.dispose();
        if (other !== undefined) await endJoinedLab(places(), other.pid);
      }
    };
    const ended = end().finally(() => own.isDisposed || rest());
    enter({ name: 'stopping', own, ended });
    return ended;
  };

  /** Waits until the user starts the cluster in this window or another one. Then all windows use it again. */
  const rest = (message?: string): void => {
    const own = new DisposableStore();
    enter({ name: 'stopped', own }, message);
    const look = () => {
      if (!isStopWanted()) openQuietly();
    };
    if (isStopWanted()) own.add(every(lookMs, look));
  };

  return {
    get state() {
      return stateOf(phase);
    },
    get session() {
      return sessionOf(phase);
    },
    get pid() {
      return 'lab' in phase ? phase.lab.pid : undefined;
    },
    get ownProcess() {
      return phase.name === 'owned' ? phase.process : undefined;
    },
    onDidChange: changes.event,
    start,
    stop,
    async restart() {
      await stop();
      return start();
    },
    async reset() {
      await stop();
      await rm(places().dataDir, { recursive: true, force: true });
      return start();
    },
    whenReady: () =>
      new Promise((resolve) => {
        const look = () => {
          const session = sessionOf(phase);
          if (session === undefined) return;
          listener.dispose();
          resolve(session);
        };
        const listener = changes.event(look);
        look();
      }),
    async shutDown() {
      const last = phase;
      phase = { name: 'stopped', own: new DisposableStore() };
      last.own.dispose();
      if (!('process' in last)) return;
      await last.process?.stop();
      if (last.process?.stopProblem !== undefined) await recordFailedStop(places().dataDir);
    },
    dispose() {
      changes.dispose();
    },
  };
}

function stateOf({ name }: Phase): ClusterState {
  return name === 'owned' || name === 'joined' ? 'running' : name;
}

function sessionOf(phase: Phase): LabSession | undefined {
  return 'lab' in phase ? phase.lab.session : undefined;
}

function every(periodMs: number, run: () => void): Disposable {
  const timer = setInterval(run, periodMs);
  return toDisposable(() => clearInterval(timer));
}
