import type { Pod } from '../../../kubernetes/api/index.ts';
import type { ContainerRun } from './pod-facts.ts';

/** Something that happened to a pod. The worker has no other input. */
export type PodInput =
  /** The pod as it is now in the API server. byOthers: more changed than the status that this kubelet wrote. */
  | { readonly type: 'updated'; readonly pod: Pod; readonly byOthers: boolean }
  /** The pod was deleted from the API server, but not by this kubelet. */
  | { readonly type: 'removed' }
  | { readonly type: 'volumesMounted' }
  /** Try again after retryMs. */
  | { readonly type: 'volumesFailed'; readonly retryMs: number }
  | { readonly type: 'sandboxReady'; readonly ip: string }
  | { readonly type: 'sandboxFailed'; readonly message: string }
  | { readonly type: 'sandboxStopped' }
  /** Somebody else has stopped the sandbox, as crictl does. */
  | { readonly type: 'sandboxLost' }
  | { readonly type: 'started'; readonly container: string; readonly run: ContainerRun }
  /**
   * The container could not start. retryAtMs: the earliest time for the next start. Undefined: the crash back-off
   * decides.
   */
  | {
      readonly type: 'startFailed';
      readonly container: string;
      readonly reason: string;
      readonly message: string;
      readonly retryAtMs: number | undefined;
      readonly run?: ContainerRun;
    }
  | { readonly type: 'exited'; readonly container: string; readonly run: ContainerRun }
  /** The container waits until the user trusts the lab. */
  | { readonly type: 'heldBack'; readonly container: string; readonly message: string }
  /** Programs that had to wait may run now. */
  | { readonly type: 'trustChanged' }
  /** The user has loaded an image into the node. */
  | { readonly type: 'imageLoaded' }
  /** A stop failed, or the container had already ended. */
  | { readonly type: 'stopped'; readonly container: string }
  /** Its PID 1 has no handler for the stop signal. */
  | { readonly type: 'ignoredStop'; readonly container: string }
  | { readonly type: 'probed'; readonly container: string; readonly probe: ProbeKind; readonly success: boolean }
  /** The node ends the pod, e.g. with reason Evicted. graceMs: instead of the pod's own. */
  | {
      readonly type: 'evict';
      readonly reason: string;
      readonly message: string;
      readonly graceMs?: number;
      readonly isDisruption?: boolean;
    }
  /** The node's answer to the pod's present requests. deferral: why it has no room for them now. */
  | { readonly type: 'resize'; readonly deferral: string | undefined }
  /** The time that a wake effect requested has come. */
  | { readonly type: 'woken' };

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** Something that the driver must do. It reports each result as an input. */
export type PodEffect =
  | { readonly type: 'mountVolumes' }
  | { readonly type: 'startSandbox' }
  | { readonly type: 'start'; readonly container: string; readonly attempt: number }
  /** Runs preStop, and stops the container within graceMs. */
  | { readonly type: 'stop'; readonly container: string; readonly graceMs: number; readonly message: string }
  /** Says that the stop which follows is for a failed probe. */
  | { readonly type: 'probeFailed'; readonly container: string }
  /** Gives a running container the limits that the node has allocated. */
  | { readonly type: 'setLimits'; readonly container: string }
  | { readonly type: 'startProbes'; readonly container: string }
  | { readonly type: 'stopProbes'; readonly container: string }
  | { readonly type: 'stopSandbox' }
  | {
      readonly type: 'event';
      readonly eventType: 'Normal' | 'Warning';
      readonly reason: string;
      readonly message: string;
      readonly container?: string;
    }
  /** The pod's status changed and should be written. */
  | { readonly type: 'status' }
  /** Everything has stopped. When the status is written, the object may be deleted. */
  | { readonly type: 'finished' }
  /** Wake the worker at this time, which replaces the earlier one. Undefined: not needed. */
  | { readonly type: 'wake'; readonly atMs: number | undefined };

/** The effects of one input, in order. */
export class Effects {
  private list: PodEffect[] = [];

  push(effect: PodEffect): void {
    this.list.push(effect);
  }

  tell(eventType: 'Normal' | 'Warning', reason: string, message: string, container?: string): void {
    this.list.push({ type: 'event', eventType, reason, message, ...(container === undefined ? {} : { container }) });
  }

  tellStatus(): void {
    if (!this.list.some((effect) => effect.type === 'status')) this.list.push({ type: 'status' });
  }

  /** Returns the effects so far, and starts a new list. */
  take(): readonly PodEffect[] {
    const { list } = this;
    this.list = [];
    return list;
  }
}
