import type { Replay, ReplayFrame } from './replay.ts';

/** Knows which step of a replay is shown. It has no clock: while `isRunning`, the caller calls `advance` in turn. */
export class ReplayPlayer {
  /** The latest replay. It is only offered until it is played. */
  replay: Replay | undefined;
  private stepId: string | undefined;
  /** Stays true at the last step, so that steps which arrive later are played too. */
  private wantsToPlay = false;

  /** Takes a new replay, or more steps of the current one. A new one plays by itself if it has just happened. */
  load(replay: Replay | undefined, isFresh: boolean): void {
    const before = this.frame;
    const isSame = replay?.id === this.replay?.id;
    this.replay = replay;
    if (!isSame) {
      this.close();
      if (isFresh) this.play();
    } else if (before !== undefined && this.frame === undefined) this.show(before.index);
  }

  /** Undefined: no step is shown. */
  get frame(): ReplayFrame | undefined {
    const { replay } = this;
    const index = replay?.steps.findIndex(({ id }) => id === this.stepId) ?? -1;
    return replay === undefined || index < 0 ? undefined : { replay, index };
  }

  get isAtEnd(): boolean {
    return this.frame?.index === (this.replay?.steps.length ?? 0) - 1;
  }

  /** True from the step with the outcome on. Playing ends there, so the picture rests on new pods and not on old ones. */
  get isAtOutcome(): boolean {
    const { frame } = this;
    return frame?.replay.steps.slice(frame.index + 1).every(({ isAftermath }) => isAftermath) === true;
  }

  get isRunning(): boolean {
    return this.wantsToPlay && this.frame !== undefined && !this.isAtOutcome;
  }

  /** Goes on, or starts again if the end is reached. */
  play(): void {
    if (this.frame === undefined || this.isAtOutcome) this.show(0);
    this.wantsToPlay = true;
  }

  pause(): void {
    this.wantsToPlay = false;
  }

  advance(): void {
    this.show((this.frame?.index ?? -1) + 1);
  }

  /** Shows a step that the user has chosen, and stays there. */
  seek(index: number): void {
    this.pause();
    this.show(index);
  }

  /** Shows the cluster without a step. The replay is still offered. */
  close(): void {
    this.pause();
    this.stepId = undefined;
  }

  private show(index: number): void {
    const steps = this.replay?.steps ?? [];
    this.stepId = steps[Math.max(0, Math.min(index, steps.length - 1))]?.id;
  }
}
