import { restartsAfter } from './restart-policy.ts';
import { formatDuration } from '../../../formats/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import { backoffEndMs, nextBackoff, relistMs } from './crash-and-pull-backoff.ts';
import type { Effects, PodInput, ProbeKind } from './effects.ts';
import {
  type ContainerFacts,
  type ContainerRun,
  containersOf,
  containerSpec,
  graceSecondsOf,
  newContainer,
  terminatedState,
} from './pod-facts.ts';

/** The reason of a container that waits until the user trusts the lab. */
const waitingForTrust = 'WaitingForTrust';

interface PodState {
  readonly pod: Pod;
  readonly isTerminating: boolean;
}

/** The pod worker's part for single containers: starts, exits, probes and back-offs. It has no promise, timer or IO. */
export class ContainerWorker {
  /** In the order in which they start. */
  all: readonly ContainerFacts[] = [];
  wasResized = false;
  private readonly worker: PodState;
  private readonly effects: Effects;

  constructor(worker: PodState, effects: Effects) {
    this.worker = worker;
    this.effects = effects;
    this.addNew();
  }

  find(name: string): ContainerFacts | undefined {
    return this.all.find((container) => container.name === name);
  }

  addNew(): void {
    for (const { spec, kind } of containersOf(this.worker.pod)) {
      if (this.all.some((container) => container.name === spec.name)) continue;
      this.all = this.all.concat(newContainer(spec, kind)); // push would reserve room for 16 more
    }
  }

  apply(input: Extract<PodInput, { container: string }>): void {
    const container = this.find(input.container);
    if (container === undefined) return;
    switch (input.type) {
      case 'started':
        container.operation = 'none';
        this.leaveRun(container);
        container.phase = { type: 'running', run: input.run };
        container.newestRun = input.run;
        container.restartCount = container.attempt;
        container.hasRun = true;
        container.isReplaced = false;
        container.retryAtMs = undefined;
        this.resetProbes(container);
        // A resize may have come during the start.
        if (this.wasResized) this.effects.push({ type: 'setLimits', container: container.name });
        this.effects.push({ type: 'startProbes', container: container.name });
        return this.effects.tellStatus();
      case 'startFailed':
        container.operation = 'none';
        this.leaveRun(container);
        container.retryAtMs = input.retryAtMs;
        if (input.run !== undefined) {
          // the container was created but ended at once
          container.newestRun = input.run;
          container.hasRun = true;
          container.restartCount = container.attempt;
          if (!this.shouldRestart(container, input.run)) {
            container.phase = { type: 'exited', run: input.run };
            return this.effects.tellStatus();
          }
          container.last = terminatedState(input.run);
        }
        container.phase = { type: 'waiting', reason: input.reason, message: input.message };
        return this.effects.tellStatus();
      case 'exited':
        if (container.phase.type !== 'running' || container.phase.run.containerId !== input.run.containerId) return;
        container.operation = 'none';
        container.stopGraceMs = undefined;
        container.phase = { type: 'exited', run: input.run };
        container.newestRun = input.run;
        this.effects.push({ type: 'stopProbes', container: container.name });
        return this.effects.tellStatus();
      case 'heldBack':
        return this.holdBack(container, input.message);
      case 'stopped':
        if (container.operation === 'stopping') container.operation = 'none';
        return;
      case 'ignoredStop':
        if (container.phase.type !== 'running') return;
        container.phase = { ...container.phase, ignoresStop: true };
        return this.effects.tellStatus();
      case 'probed':
        return this.applyProbe(container, input.probe, input.success);
    }
  }

  /** Starts a container if it should run but does not. */
  want(
    container: ContainerFacts,
    nowMs: number,
  ): { readonly state: 'done' | 'failed' | 'open'; readonly atMs?: number } {
    const { phase } = container;
    if (container.operation !== 'none' || container.isHeldBack) return { state: 'open' };
    if (container.image !== undefined && container.image !== containerSpec(this.worker.pod, container.name)?.image)
      this.replaceImage(container);
    if (phase.type === 'running') return { state: 'open' };
    const diedAtStart =
      phase.type === 'waiting' && (phase.reason === 'RunContainerError' || phase.reason === 'PostStartHookError');
    const run = phase.type === 'exited' ? phase.run : diedAtStart ? container.newestRun : undefined;
    if (run !== undefined) {
      const succeeded = run.exitCode === 0;
      if (!this.shouldRestart(container, run))
        return { state: succeeded || container.kind === 'ephemeral' ? 'done' : 'failed' };
      const retryAtMs = this.crashRetryAtMs(container, run, nowMs);
      if (retryAtMs !== undefined && nowMs < retryAtMs)
        return { state: 'open', atMs: this.announceBackoff(container, run, retryAtMs, nowMs) };
    } else if (container.retryAtMs !== undefined && nowMs < container.retryAtMs)
      return { state: 'open', atMs: container.retryAtMs };
    if (this.all.some((other) => other.operation === 'starting')) return { state: 'open' }; // one at a time, in order
    this.start(container, nowMs);
    return { state: 'open' };
  }

  replace(container: ContainerFacts, why: string): void {
    container.isReplaced = true;
    this.effects.push({ type: 'stopProbes', container: container.name });
    this.stop(container, graceSecondsOf(this.worker.pod) * 1_000, `Container ${container.name} ${why}`);
  }

  stop(container: ContainerFacts, graceMs: number, message: string): void {
    container.operation = 'stopping';
    container.stopGraceMs = graceMs;
    this.effects.push({ type: 'stop', container: container.name, graceMs, message });
  }

  /** True if all main containers have ended and none will start again. */
  isOver(): boolean {
    return this.all.every(
      (container) =>
        container.kind !== 'main' ||
        (container.phase.type === 'exited' &&
          container.operation === 'none' &&
          !this.shouldRestart(container, container.phase.run)),
    );
  }

  mainHasRun(): boolean {
    return this.all.some((container) => container.kind === 'main' && container.hasRun);
  }

  /** Lets the container wait as if it had never started. */
  private holdBack(container: ContainerFacts, message: string): void {
    if (container.phase.type === 'running') {
      // A script had already started when it came to a program that must wait. This start does not count.
      container.restartCount = Math.max(0, container.attempt - 1);
      container.hasRun = container.attempt > 0;
      container.newestRun = undefined;
      this.effects.push({ type: 'stopProbes', container: container.name });
    }
    container.operation = 'none';
    container.stopGraceMs = undefined;
    container.isHeldBack = true;
    if (container.phase.type === 'waiting' && container.phase.message === message) return;
    container.phase = { type: 'waiting', reason: waitingForTrust, message };
    this.effects.tell('Normal', waitingForTrust, message, container.name);
    this.effects.tellStatus();
  }

  private applyProbe(container: ContainerFacts, probe: ProbeKind, success: boolean): void {
    if (container.phase.type !== 'running') return;
    if (probe === 'readiness') {
      if (container.ready === success) return;
      container.ready = success;
      return this.effects.tellStatus();
    }
    if (success) {
      if (probe === 'startup' && !container.started) {
        container.started = true;
        this.effects.tellStatus();
      }
      return;
    }
    if (container.operation !== 'none' || this.worker.isTerminating) return;
    const spec = containerSpec(this.worker.pod, container.name);
    const graceSeconds =
      (probe === 'liveness' ? spec?.livenessProbe : spec?.startupProbe)?.terminationGracePeriodSeconds ??
      graceSecondsOf(this.worker.pod);
    this.effects.push({ type: 'stopProbes', container: container.name });
    this.effects.push({ type: 'probeFailed', container: container.name });
    this.stop(container, graceSeconds * 1_000, `Container ${container.name} failed ${probe} probe, will be restarted`);
  }

  /** Restarts a running container with its new image, or lets one that waits start without its back-off. */
  private replaceImage(container: ContainerFacts): void {
    container.backoff = undefined;
    container.retryAtMs = undefined;
    if (container.phase.type !== 'running' || (container.kind !== 'main' && container.kind !== 'sidecar')) return;
    this.replace(container, 'definition changed, will be restarted');
  }

  private start(container: ContainerFacts, nowMs: number): void {
    container.attempt = container.restartCount;
    if (container.hasRun) {
      container.attempt++;
      container.backoff = nextBackoff(container.backoff, container.newestRun?.finishedAtMs ?? nowMs, nowMs);
    }
    container.retryAtMs = undefined;
    container.operation = 'starting';
    container.image = containerSpec(this.worker.pod, container.name)?.image;
    this.effects.push({ type: 'start', container: container.name, attempt: container.attempt });
  }

  /** Keeps the newest run as the last state, if it has ended. */
  private leaveRun(container: ContainerFacts): void {
    if (container.phase.type === 'exited') container.last = terminatedState(container.phase.run);
  }

  /** When a container that ended may start again. Undefined: now. Kubernetes: kuberuntime_manager.go, doBackOff. */
  private crashRetryAtMs(container: ContainerFacts, run: ContainerRun, nowMs: number): number | undefined {
    const endMs = backoffEndMs(container.backoff, run.finishedAtMs ?? nowMs);
    return endMs === undefined || endMs <= nowMs ? undefined : endMs;
  }

  /** Shows for a moment how the run ended, then CrashLoopBackOff. Returns the time of the next look. */
  private announceBackoff(container: ContainerFacts, run: ContainerRun, retryAtMs: number, nowMs: number): number {
    const showAtMs = Math.min((run.finishedAtMs ?? nowMs) + relistMs, retryAtMs);
    if (nowMs < showAtMs) return showAtMs;
    const { namespace, name, uid } = this.worker.pod.metadata;
    const pod = `${name}_${namespace}(${uid})`;
    container.last = terminatedState(run);
    container.phase = {
      type: 'waiting',
      reason: 'CrashLoopBackOff',
      message: `back-off ${formatDuration(container.backoff?.delayMs ?? 0)} restarting failed container=${container.name} pod=${pod}`,
    };
    container.retryAtMs = retryAtMs;
    this.effects.tell(
      'Warning',
      'BackOff',
      `Back-off restarting failed container ${container.name} in pod ${pod}`,
      container.name,
    );
    this.effects.tellStatus();
    return retryAtMs;
  }

  private shouldRestart(container: ContainerFacts, { exitCode = 1 }: { readonly exitCode?: number }): boolean {
    if (container.kind === 'ephemeral') return false;
    if (container.kind === 'sidecar' || container.isReplaced) return true;
    return restartsAfter(this.worker.pod, container, exitCode);
  }

  private resetProbes(container: ContainerFacts): void {
    const spec = containerSpec(this.worker.pod, container.name);
    container.ready = spec?.readinessProbe === undefined;
    container.started = spec?.startupProbe === undefined;
  }
}
