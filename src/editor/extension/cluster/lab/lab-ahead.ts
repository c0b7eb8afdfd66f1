import * as vscode from 'vscode';
import { type Disposable, Emitter, type Listen } from '../../../../base/index.ts';
import type { Cluster } from './cluster-lifecycle.ts';
import { deleteUnusedLab, reserveUnusedLab } from './unused-mark.ts';

interface Started {
  readonly id: string;
  readonly dataDir: string;
  readonly lab: Cluster;
  readonly watch: Disposable;
}

/** The one new lab that a window runs before its lesson is opened. */
export class LabAhead implements Disposable {
  private readonly changed = new Emitter<boolean>();
  /** Fires with true when a lab is started, and with false when it is discarded. */
  readonly onDidChange: Listen<boolean> = this.changed.event;
  private readonly onError: (error: unknown) => void;
  private started: Started | undefined;
  /** Resolves when all labs that were discarded so far are deleted. Never rejects. */
  discarded: Promise<unknown> = Promise.resolve();

  constructor(onError: (error: unknown) => void) {
    this.onError = onError;
  }

  get id(): string | undefined {
    return this.started?.id;
  }

  /** Replaces the lab that was started before. Does nothing if this one has ever existed. */
  start(id: string, dataDir: string, create: () => Cluster): void {
    if (!reserveUnusedLab(dataDir)) return;
    void this.discard();
    const lab = create();
    lab.start().catch((error: unknown) => error instanceof vscode.CancellationError || this.onError(error));
    // After a crash, the lab would restart by itself.
    const watch = lab.onDidChange(({ state }) => state === 'running' || void this.discard());
    this.started = { id, dataDir, lab, watch };
    this.changed.fire(true);
  }

  /** Hands the lab over to the caller. */
  take(): Cluster | undefined {
    const { started } = this;
    started?.watch.dispose();
    this.started = undefined;
    return started?.lab;
  }

  /** Stops the lab, and deletes it unless another window has shown it. Returns `discarded`. */
  discard(): Promise<unknown> {
    if (this.started === undefined) return this.discarded;
    const { lab, dataDir } = this.started;
    this.take();
    this.changed.fire(false);
    const stopped = lab.shutDown().finally(lab.dispose);
    this.discarded = Promise.all([this.discarded, stopped.then(() => deleteUnusedLab(dataDir)).catch(this.onError)]);
    return this.discarded;
  }

  dispose(): void {
    this.changed.dispose();
  }
}
