import * as vscode from 'vscode';
import { createMutex, type Disposable, Emitter, type Listen, messageOf } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import type { LabSession } from '../connection/session.ts';
import { t } from '../../ui/l10n.ts';
import { type Cluster, type ClusterChange, createCluster } from './cluster-lifecycle.ts';
import { deleteIdleLab, isLocked } from './lab-folder.ts';
import { freeMachinesId, isLessonLab, isMachinesLab, projectLabId } from './lab-ids.ts';
import { labNameOf } from './lab-name.ts';
import { lingerUnseen } from './linger.ts';
import { createOwnLabMemory } from './own-lab-memory.ts';
import { markShown } from './shown-marks.ts';
import { findPlaces } from './window-lab.ts';
import { markUsed } from './unused-mark.ts';
import { LabAhead } from './lab-ahead.ts';

/**
 * The lab that a window works with: the user's own, empty machines, or the lab of a lesson or an exercise. The own one
 * runs on meanwhile. Of the others, a window runs one at most, and one ahead. Each keeps its data until it is removed.
 */
export interface WindowLabs extends Cluster {
  readonly own: Cluster;
  /** Undefined: the user's own lab. */
  readonly exerciseId: string | undefined;
  /**
   * Switches at once. The caller starts a throw-away lab. isFresh: what an interrupted set-up has left is deleted. title:
   * of the lesson, by which other labs name this one.
   */
  use(exerciseId: string | undefined, isFresh?: boolean, title?: string): void;
  /**
   * Switches to the user's lab, and lets the other one run for ten more minutes, so that a wrong click restarts nothing.
   * It has no ports of the computer meanwhile, unless another window shows it.
   */
  linger(): void;
  /**
   * Starts a lesson's lab ahead, if it has never existed. Being empty, it has no ports of the computer. It is deleted
   * if the window goes anywhere else first.
   */
  prepare(labId: string, title: string): void;
  /** Fires with true when a lab is started ahead, and with false when that lab is given up. */
  readonly onDidPrepare: Listen<boolean>;
  /** A lab's data folder. */
  folderOf(labId: string | undefined): string;
  /** Stops any lab, in all windows. */
  stopLab(labId: string | undefined): Promise<void>;
  /** Stops a lab in all windows, and deletes it. If `whileStopped` rejects, its data stays. */
  remove(labId: string, whileStopped?: () => Promise<unknown>): Promise<void>;
  /** Resolves with false if a window uses the lab. */
  removeIfIdle(labId: string): Promise<boolean>;
  /** Fires with the folder of a lab that was removed. */
  readonly onDidRemove: Listen<string>;
  /** True if any window runs this exercise's lab. Waits for the labs that this window has left. */
  isInUse(exerciseId: string): Promise<boolean>;
}

const machinesKey = 'drydock.usesEmptyMachines';

/** Begins with the user's own lab, or with the empty machines if the window was closed on them. Starts nothing. */
export function createWindowLabs(
  context: vscode.ExtensionContext,
  log: vscode.LogOutputChannel,
  clock: Clock = realClock,
): WindowLabs {
  const removals = new Emitter<string>();
  const changes = new Emitter<ClusterChange>();
  /** A throw-away lab starts only when the one before it has ended, and its folder is ready. */
  const inOrder = createMutex();
  const mutex = <T>(work: () => Promise<T>): Promise<T> => inOrder(() => ahead.discarded.then(work));
  const logError = (error: unknown): void => log.error(messageOf(error));
  const announce = (change: ClusterChange): void => {
    state = change.state;
    if (isLessonLab(exerciseId)) markUsed(folderOf(exerciseId), logError);
    setContextKeys(change, exerciseId);
    changes.fire(change);
  };
  const create = (id?: string, title?: string): Cluster => {
    const lab = createCluster(() => ({ ...findPlaces(context, log, id), name: fullNameOf(id, title) }), log);
    lab.onDidChange((change) => lab === current && announce(change));
    return lab;
  };
  const own = create();
  let exerciseId = context.workspaceState.get(machinesKey) === true ? freeMachinesId : undefined;
  let current = exerciseId === undefined ? own : create(exerciseId);
  let state = own.state;
  let isOver = false;
  let lingering: { readonly id: string; readonly lab: Cluster; readonly watch: Disposable } | undefined;
  const ahead = new LabAhead(logError);
  let mark: Disposable | undefined;
  const folderOf = (id: string | undefined): string => findPlaces(context, log, id).dataDir;
  const deleteIfIdle = async (id: string): Promise<boolean> => {
    const isDeleted = await deleteIdleLab(folderOf(id));
    if (isDeleted) removals.fire(folderOf(id));
    return isDeleted;
  };
  const retire = (lab: Cluster | undefined): void => {
    if (lab === undefined || lab === own) return;
    // A start holds the mutex, and the next lab would wait for all of it.
    const cancelled = lab.state === 'starting' ? lab.shutDown().catch(logError) : undefined;
    mutex(() => Promise.all([cancelled, lab.shutDown()]).finally(lab.dispose)).catch(logError);
  };
  const takeLingering = (): Cluster | undefined => {
    const taken = lingering;
    taken?.watch.dispose();
    lingering = undefined;
    return taken?.lab;
  };
  const ownMemory = createOwnLabMemory(context, log, { own, isShown: () => current === own, isOver: () => isOver });
  const show = (id: string | undefined, lab: Cluster): void => {
    exerciseId = id;
    current = lab;
    mark?.dispose();
    mark = isLessonLab(id) ? markShown(folderOf(id), logError) : undefined;
    void context.workspaceState.update(machinesKey, id === freeMachinesId || undefined);
    announce({ state: lab === own || lab.state !== 'stopped' ? lab.state : 'starting' });
    void ownMemory.resume();
  };
  /** Nothing in this window can start the lab until `next` has ended. */
  const stopAnd = (id: string, next?: () => Promise<void>): Promise<void> => {
    if (lingering?.id === id) retire(takeLingering());
    if (ahead.id === id || id === exerciseId) void ahead.discard();
    return mutex(async () => {
      if (id === exerciseId) await current.stop();
      else if (await isLocked(folderOf(id))) {
        const other = create(id);
        await other.stop().finally(() => other.shutDown().finally(other.dispose));
      }
      await next?.();
    });
  };
  const launch = (how: 'start' | 'restart' | 'reset'): Promise<LabSession> => {
    const lab = current;
    if (lab === own) return own[how]();
    void mutex(ownMemory.resume); // the user's lab gets its ports back first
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
    use(id, isFresh = false, title = undefined) {
      if (ahead.id !== id) void ahead.discard();
      if (id === exerciseId || isOver) return;
      retire(current);
      if (id === undefined) return show(id, own);
      const resumed = lingering?.id === id ? takeLingering() : undefined;
      retire(takeLingering());
      if (isFresh) mutex(() => deleteIdleLab(folderOf(id))).catch(logError);
      resumed?.ownProcess?.setPortsReleased(false);
      show(id, resumed ?? ahead.take() ?? create(id, title));
    },
    linger() {
      void ahead.discard();
      if (exerciseId === undefined || isOver) return;
      if (current.ownProcess === undefined) retire(current);
      else {
        const onOver = (): void => retire(takeLingering());
        const watch = lingerUnseen(current, folderOf(exerciseId), { clock, onOver, onError: logError });
        lingering = { id: exerciseId, lab: current, watch };
      }
      show(undefined, own);
    },
    prepare(id, title) {
      if (!isOver && id !== exerciseId) ahead.start(id, folderOf(id), () => create(id, title));
    },
    onDidPrepare: ahead.onDidChange,
    folderOf,
    isInUse: (id) => mutex(async () => id === exerciseId || isLocked(folderOf(id))),
    stopLab: (id) => (id === undefined ? own.stop() : stopAnd(id)),
    remove: (id, whileStopped) =>
      stopAnd(id, async () => {
        await whileStopped?.();
        if (!(await deleteIfIdle(id)))
          throw new Error(t('Another window uses this lab. Close the lesson there, and try again.'));
      }),
    removeIfIdle: (id) => mutex(async () => id !== exerciseId && deleteIfIdle(id)),
    onDidRemove: removals.event,
    onDidChange: changes.event,
    start: () => launch('start'),
    restart: () => launch('restart'),
    reset: () => launch('reset'),
    stop() {
      retire(takeLingering());
      void ahead.discard();
      return current.stop();
    },
    whenReady: () => current.whenReady(),
    async shutDown() {
      isOver = true;
      mark?.dispose();
      await Promise.all([own.shutDown(), current.shutDown(), takeLingering()?.shutDown(), ahead.discard()]);
    },
    dispose() {
      isOver = true;
      for (const part of new Set([own, current, changes, removals, ahead])) part.dispose();
    },
  };
}

/** An exercise's title may be a clue, and the project's lab belongs to many lessons. */
function fullNameOf(id: string | undefined, title: string | undefined): string {
  return title !== undefined && isLessonLab(id) && id !== projectLabId ? `${labNameOf(id)} (${title})` : labNameOf(id);
}

function setContextKeys(change: ClusterChange, exerciseId: string | undefined): void {
  void vscode.commands.executeCommand('setContext', 'drydock.clusterState', change.state);
  void vscode.commands.executeCommand('setContext', 'drydock.emptyMachines', isMachinesLab(exerciseId));
}
