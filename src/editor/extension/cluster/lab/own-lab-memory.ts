import { existsSync } from 'node:fs';
import type * as vscode from 'vscode';
import { messageOf } from '../../../../base/index.ts';
import { readSettings } from '../../settings.ts';
import type { Cluster } from './cluster-lifecycle.ts';
import { findPlaces } from './window-lab.ts';

/** True while the user's lab runs, and the window shows another one. */
const runsBesideKey = 'drydock.ownLabRunsBeside';

/** The user's lab in a window. */
interface OwnLab {
  readonly own: Cluster;
  isShown(): boolean;
  /** True once the window is closing. */
  isOver(): boolean;
}

/** Remembers across a reload, which ends the user's lab, whether it ran beside another one. */
export interface OwnLabMemory {
  /**
   * Call it when the shown lab has changed. Starts the user's lab if it is shown or was cut off, unless the user has
   * stopped it. Resolves when a lab that was cut off has started or failed.
   */
  resume(): Promise<unknown>;
}

/** Keeps its one value in the workspace's state, until the lab is disposed. */
export function createOwnLabMemory(
  context: vscode.ExtensionContext,
  log: vscode.LogOutputChannel,
  { own, isShown, isOver }: OwnLab,
): OwnLabMemory {
  let restarted: Promise<unknown> = Promise.resolve();
  const mayStart = (): boolean =>
    !isOver() && readSettings().mayAutoStart && !existsSync(findPlaces(context, log).stopMark);
  const start = (): Promise<unknown> => own.start().catch((error: unknown) => log.error(messageOf(error)));
  const save = (): void => {
    const runs = own.state === 'starting' || own.state === 'running';
    if (!isOver()) void context.workspaceState.update(runsBesideKey, (runs && !isShown()) || undefined);
  };
  own.onDidChange(save);

  return {
    resume() {
      const wasCutOff = own.state === 'stopped' && context.workspaceState.get(runsBesideKey) === true;
      if (wasCutOff && mayStart()) restarted = start();
      else if (isShown() && mayStart()) void start();
      save();
      return restarted;
    },
  };
}
