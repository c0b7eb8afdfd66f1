import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import * as vscode from 'vscode';
import { createMutex, Emitter, messageOf } from '../../../base/index.ts';
import { lockHolder } from '../../../platform/real/index.ts';
import type { LabSession } from '../connection/session.ts';
import { readSettings } from '../settings.ts';
import { type Cluster, type ClusterChange, createCluster } from './cluster-lifecycle.ts';
import { freeMachinesId, isMachinesLab } from './lab-ids.ts';
import { findPlaces } from './window-lab.ts';

/**
 * The lab that a window works with: the user's own, empty machines, or the throw-away lab of an exercise. The own one
 * runs on meanwhile. A throw-away lab runs only while it is in use, and keeps its data until its exercise is deleted.
 */
export interface WindowLabs extends Cluster {
  readonly own: Cluster;
  /** Undefined: the user's own lab. */
  readonly exerciseId: string | undefined;
  /** Switches at once. The caller starts a throw-away lab. isFresh: what an interrupted set-up has left is deleted. */
  use(exerciseId: string | undefined, isFresh?: boolean): void;
  /** True if any window runs this exercise's lab. Waits for the labs that this window has left. */
  isInUse(exerciseId: string): Promise<boolean>;
}

const machinesKey = 'drydock.usesEmptyMachines';

/** Begins with the user's own lab, or with the empty machines if the window was closed on them. Starts nothing. */
export function createWindowLabs(context: vscode.ExtensionContext, log: vscode.LogOutputChannel): WindowLabs {
  const changes = new Emitter<ClusterChange>();
  /** A throw-away lab starts only when the one before it has ended, and its folder is ready. */
  const mutex = createMutex();
  const logError = (error: unknown): void => log.error(messageOf(error));
  const announce = (change: ClusterChange): void => {
    state = change.state;
    void vscode.commands.executeCommand('setContext', 'drydock.clusterState', change.state);
    void vscode.commands.executeCommand('setContext', 'drydock.emptyMachines', isMachinesLab(exerciseId));
    changes.fire(change);
  };
  const create = (id?: string): Cluster => {
    const lab = createCluster(() => findPlaces(context, log, id), log);
    lab.onDidChange((change) => lab === current && announce(change));
    return lab;
  };
  const own = create();
  let exerciseId = context.workspaceState.get(machinesKey) === true ? freeMachinesId : undefined;
  let current = exerciseId === undefined ? own : create(exerciseId);
  let state = own.state;
  let isOver = false;
  const isRunning = async (id: string): Promise<boolean> =>
    (await lockHolder(findPlaces(context, log, id).dataDir)) !== undefined;
  const wipe = async (id: string): Promise<void> => {
    if (!(await isRunning(id)))
      await rm(findPlaces(context, log, id).dataDir, { recursive: true, force: true, maxRetries: 5 });
  };
  const launch = (how: 'start' | 'restart' | 'reset'): Promise<LabSession> => {
    const lab = current;
    if (lab === own) return own[how]();
    return mutex(() => (lab === current && !isOver ? lab[how]() : Promise.reject(new vscode.CancellationError())));
  };
  return {
    own,
    get exerciseId() {
      return exerciseId;
    },
    get state() {
      return state;
    },
    get session() {
      return current.session;
    },
    get pid() {
      return current.pid;
    },
    use(id, isFresh = false) {
      if (id === exerciseId || isOver) return;
      const left = current;
      exerciseId = id;
      void context.workspaceState.update(machinesKey, id === freeMachinesId || undefined);
      current = id === undefined ? own : create(id);
      if (left !== own) mutex(() => left.shutDown().finally(left.dispose)).catch(logError);
      if (id !== undefined && isFresh) mutex(() => wipe(id)).catch(logError);
      announce({ state: current === own ? own.state : 'starting' });
      // After a reload, only the exercise's lab may have been started.
      if (current === own && readSettings().mayAutoStart && !existsSync(findPlaces(context, log).stopMark))
        own.start().catch(logError);
    },
    isInUse: (id) => mutex(async () => id === exerciseId || isRunning(id)),
    onDidChange: changes.event,
    start: () => launch('start'),
    restart: () => launch('restart'),
    reset: () => launch('reset'),
    stop: () => current.stop(),
    whenReady: () => current.whenReady(),
    async shutDown() {
      isOver = true;
      await Promise.all([own.shutDown(), current.shutDown()]);
    },
    dispose() {
      isOver = true;
      for (const part of new Set([own, current, changes])) part.dispose();
    },
  };
}
