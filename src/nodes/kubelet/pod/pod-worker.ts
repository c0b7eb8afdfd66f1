import { parseOptionalTime, type Pod, type PodSpec, type PodStatus } from '../../../kubernetes/api/index.ts';
import { syncBackoffMs } from './crash-and-pull-backoff.ts';
import { ContainerWorker } from './container-worker.ts';
import { Effects, type PodEffect, type PodInput } from './effects.ts';
import { type ContainerFacts, graceMsMin, graceSecondsOf, type PodFacts, terminatedState } from './pod-facts.ts';
import { buildPodStatus } from './pod-status.ts';
import { recoverContainers } from './recover.ts';
import { describeResize, needsRestart, resizedContainers } from './resize.ts';

const lacksImage: ReadonlySet<string> = new Set(['ErrImagePull', 'ImagePullBackOff', 'ErrImageNeverPull']);

type Stage = 'syncing' | 'terminating' | 'stoppingSandbox' | 'finished';

export interface PodWorkerOptions {
  readonly pod: Pod;
  readonly hostIp: string;
  readonly nowMs: number;
}

/**
 * The life of one pod on its node: it gets inputs and returns effects. It has no promise, timer or IO. After each input
 * it looks at the whole state, so that inputs may arrive in any order. This is the heart of the kubelet.
 * What concerns only one container is in ContainerWorker.
 * Kubernetes: pkg/kubelet, syncPod, computePodActions, SyncTerminatingPod.
 */
export class PodWorker {
  /** The spec whose requests and limits the node has granted. */
  allocated: PodSpec;
  private deferral: string | undefined;
  /** The newest state of the pod. Only the worker changes it. */
  pod: Pod;
  private stage: Stage = 'syncing';
  private readonly hostIp: string;
  private readonly startMs: number;
  private readonly containers: ContainerWorker;
  private volumes: 'none' | 'mounting' | 'mounted' = 'none';
  private sandbox: 'none' | 'starting' | 'ready' | 'gone' = 'none';
  private podIp: string | undefined;
  private setupRetryAtMs: number | undefined;
  private failure: PodFacts['failure'];
  /** How long containers may take to end. Undefined while the pod is not ending. */
  private graceMs: number | undefined;
  /** When the grace period is over. All containers share it. */
  private graceEndMs = Infinity;
  private wakeAtMs: number | undefined;
  /** True if containers ran in a sandbox that ended with an earlier host, or was stopped by somebody else. */
  private lostSandbox = false;
  private readonly effects = new Effects();

  constructor({ pod, hostIp, nowMs }: PodWorkerOptions) {
    this.pod = pod;
    this.allocated = pod.spec;
    this.hostIp = hostIp;
    this.startMs = parseOptionalTime(pod.status?.startTime) ?? nowMs;
    this.containers = new ContainerWorker(this, this.effects);
    this.recover(nowMs);
  }

  /** True when nothing of the pod runs on the node any more. */
  get isFinished(): boolean {
    return this.stage === 'finished';
  }

  /** True when the pod is ending: none of its containers will start again. */
  get isTerminating(): boolean {
    return this.stage !== 'syncing';
  }

  /**
   * True between the end of a replaced container and the start of its successor. Upstream does both in one SyncPod, so
   * no status shows the gap.
   */
  get isReplacingContainer(): boolean {
    const isInGap = ({ isReplaced, phase, operation }: ContainerFacts): boolean =>
      isReplaced && phase.type === 'exited' && operation === 'starting';
    return !this.isTerminating && this.containers.all.some(isInGap);
  }

  /** What is known of one container, for logs and streams. */
  container(name: string): ContainerFacts | undefined {
    return this.containers.find(name);
  }

  status(nowMs: number): PodStatus {
    return buildPodStatus(
      {
        pod: this.pod,
        allocated: this.allocated,
        deferral: this.deferral,
        containers: this.containers.all,
        startMs: this.startMs,
        hostIp: this.hostIp,
        podIp: this.podIp,
        sandboxReady: this.sandbox === 'ready' && this.stage !== 'finished',
        isTerminal: this.stage === 'finished',
        failure: this.failure,
      },
      nowMs,
    );
  }

  handle(input: PodInput, nowMs: number): readonly PodEffect[] {
    if (this.stage !== 'finished') {
      this.apply(input, nowMs);
      this.decide(nowMs);
    } else if (input.type === 'updated') this.pod = input.pod;
    return this.effects.take();
  }

  private apply(input: PodInput, nowMs: number): void {
    switch (input.type) {
      case 'updated': {
        this.pod = input.pod;
        if (input.byOthers) {
          this.containers.addNew();
          // There may be a new generation, a readiness gate, or a condition that this kubelet must correct.
          if (input.pod.metadata.deletionTimestamp === undefined) this.effects.tellStatus();
        }
        return this.noteDeletion();
      }
      case 'removed': {
        const graceSeconds = this.pod.metadata.deletionGracePeriodSeconds ?? graceSecondsOf(this.pod);
        return this.terminate(Math.max(1, graceSeconds) * 1_000);
      }
      case 'volumesMounted':
        this.volumes = 'mounted';
        return;
      case 'volumesFailed':
        this.volumes = 'none';
        this.setupRetryAtMs = nowMs + input.retryMs;
        return;
      case 'sandboxReady':
        this.sandbox = 'ready';
        this.podIp = input.ip; // shown together with the first container, because upstream's worker is busy until then
        return;
      case 'sandboxFailed':
        this.sandbox = 'none';
        this.setupRetryAtMs = nowMs + syncBackoffMs;
        return this.effects.tell('Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${input.message}`);
      case 'sandboxStopped':
        this.sandbox = 'gone';
        return;
      case 'sandboxLost':
        // Such a pod gets no new sandbox. Kubernetes: computePodActions.
        if (this.pod.spec.restartPolicy === 'Never') return this.terminate(undefined);
        return this.loseSandbox();
      case 'evict':
        return this.fail(input, input.graceMs);
      case 'resize':
        return this.resize(input.deferral);
      case 'trustChanged':
        for (const container of this.containers.all) container.isHeldBack = false;
        return;
      case 'imageLoaded':
        for (const container of this.containers.all)
          if (container.phase.type === 'waiting' && lacksImage.has(container.phase.reason ?? ''))
            container.retryAtMs = undefined;
        return;
      case 'woken':
        this.wakeAtMs = undefined;
        return;
      default:
        return this.containers.apply(input);
    }
  }

  /** Looks at the whole state and requests what is missing. */
  private decide(nowMs: number): void {
    const deadlineMs = this.deadlineMs();
    if (this.stage === 'syncing' && deadlineMs !== undefined && nowMs >= deadlineMs) {
      const message = 'Pod was active on the node longer than the specified deadline';
      this.effects.tell('Normal', 'DeadlineExceeded', message);
      this.fail({ reason: 'DeadlineExceeded', message });
    }
    let nextMs = this.stage === 'syncing' ? deadlineMs : undefined;
    if (this.stage === 'syncing') {
      const retryMs = this.sync(nowMs);
      if (retryMs !== undefined) nextMs = Math.min(nextMs ?? retryMs, retryMs);
    }
    if (this.stage !== 'syncing') nextMs = undefined;
    if (nextMs !== this.wakeAtMs) {
      this.wakeAtMs = nextMs;
      this.effects.push({ type: 'wake', atMs: nextMs });
    }
    if (this.stage !== 'syncing') this.wind(nowMs);
  }

  /** Starts what is missing, one step at a time. Returns the time of the next look. */
  private sync(nowMs: number): number | undefined {
    if (this.volumes !== 'mounted' || this.sandbox !== 'ready') return this.setUp(nowMs);
    let nextMs: number | undefined;
    const later = (atMs: number | undefined) => {
      if (atMs !== undefined) nextMs = Math.min(nextMs ?? atMs, atMs);
    };
    let initialized = true;
    for (const container of this.containers.all) {
      if (container.kind !== 'ephemeral' && !initialized) continue; // it waits for an earlier init container
      const outcome = this.containers.want(container, nowMs);
      later(outcome.atMs);
      if (container.kind === 'init' && outcome.state !== 'done') {
        if (outcome.state === 'failed') {
          this.terminate(undefined);
          return undefined;
        }
        initialized = false;
      }
      if (
        container.kind === 'sidecar' &&
        !(container.phase.type === 'running' && container.started) &&
        !this.containers.mainHasRun()
      )
        initialized = false;
    }
    if (initialized && this.containers.isOver()) this.terminate(undefined);
    return nextMs;
  }

  private setUp(nowMs: number): number | undefined {
    if (this.setupRetryAtMs !== undefined) {
      if (nowMs < this.setupRetryAtMs) return this.setupRetryAtMs;
      this.setupRetryAtMs = undefined;
    }
    if (this.volumes === 'none') {
      this.volumes = 'mounting';
      this.effects.push({ type: 'mountVolumes' });
      this.effects.tellStatus();
    } else if (this.volumes === 'mounted' && this.sandbox === 'none') {
      if (this.lostSandbox)
        this.effects.tell('Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
      this.lostSandbox = false;
      this.sandbox = 'starting';
      this.effects.push({ type: 'startSandbox' });
    }
    return undefined;
  }

  /** Changes the limits of running containers, or restarts them for it. Kubernetes: computePodResizeAction. */
  private resize(deferral: string | undefined): void {
    const { spec, metadata } = this.pod;
    const summary = describeResize(spec, metadata.generation, deferral);
    if (deferral !== undefined && deferral !== this.deferral)
      this.effects.tell('Warning', 'ResizeDeferred', `Pod resize Deferred: ${summary}`);
    this.deferral = deferral;
    this.effects.tellStatus();
    const before = this.allocated;
    const changed = resizedContainers(before, spec);
    if (deferral !== undefined || changed.length === 0) return;
    this.allocated = spec;
    this.containers.wasResized = true;
    this.effects.tell('Normal', 'ResizeStarted', `Pod resize started: ${summary}`);
    for (const wanted of changed) {
      const container = this.container(wanted.name);
      if (container?.phase.type !== 'running' || container.operation !== 'none') continue;
      if (needsRestart(wanted, before)) {
        container.backoff = undefined;
        this.containers.replace(container, 'resize requires restart');
      } else this.effects.push({ type: 'setLimits', container: container.name });
    }
    this.effects.tell('Normal', 'ResizeCompleted', `Pod resize completed: ${summary}`);
  }

  private fail(failure: PodFacts['failure'], graceMs?: number): void {
    this.failure = failure;
    this.terminate(graceMs);
    this.effects.tellStatus();
  }

  private noteDeletion(): void {
    const { deletionTimestamp, deletionGracePeriodSeconds } = this.pod.metadata;
    if (deletionTimestamp === undefined) return;
    this.terminate(Math.max(1, deletionGracePeriodSeconds ?? graceSecondsOf(this.pod)) * 1_000);
  }

  /** Starts to end the pod. A second call can only make the grace period shorter. */
  private terminate(graceMs: number | undefined): void {
    const grace = graceMs ?? graceSecondsOf(this.pod) * 1_000;
    this.graceMs = Math.min(this.graceMs ?? grace, grace);
    if (this.stage === 'syncing') this.stage = 'terminating';
  }

  /**
   * Stops the main containers first, then the sidecars from last to first, then the sandbox. A sidecar's wait counts
   * against the grace period, and ends with it. Kubernetes: killContainer, waitForTurn.
   */
  private wind(nowMs: number): void {
    if (this.stage === 'stoppingSandbox') {
      if (this.sandbox === 'gone') this.finish();
      return;
    }
    const graceMs = this.graceMs ?? 30_000;
    this.graceEndMs = Math.min(this.graceEndMs, nowMs + graceMs);
    const restMs = Math.max(this.graceEndMs - nowMs, Math.min(graceMs, graceMsMin));
    const alive = (container: ContainerFacts) => container.phase.type === 'running' || container.operation !== 'none';
    const others = this.containers.all.filter((container) => container.kind !== 'sidecar' && alive(container));
    const sidecars = this.containers.all.filter((container) => container.kind === 'sidecar' && alive(container));
    const dueSidecars = nowMs < this.graceEndMs ? sidecars.slice(-1) : sidecars.toReversed();
    const ending = others.length > 0 ? others : dueSidecars;
    for (const container of ending) {
      if (
        container.phase.type !== 'running' ||
        (container.operation === 'stopping' && (container.stopGraceMs ?? 0) <= graceMs)
      )
        continue;
      this.containers.stop(
        container,
        container.kind === 'sidecar' ? restMs : graceMs,
        container.operation === 'stopping' ? '' : `Stopping container ${container.name}`,
      );
    }
    if (ending.length > 0 || this.sandbox === 'starting' || this.volumes === 'mounting') return;
    this.stage = 'stoppingSandbox';
    if (this.sandbox === 'ready') this.effects.push({ type: 'stopSandbox' });
    else {
      this.sandbox = 'gone';
      this.finish();
    }
  }

  private finish(): void {
    this.stage = 'finished';
    this.effects.tellStatus();
    this.effects.push({ type: 'finished' });
  }

  private deadlineMs(): number | undefined {
    const seconds = this.pod.spec.activeDeadlineSeconds;
    return seconds === undefined ? undefined : this.startMs + seconds * 1_000;
  }

  /** Continues a pod that an earlier kubelet ran. */
  private recover(nowMs: number): void {
    const status = this.pod.status;
    const wasRunning = recoverContainers(this.containers.all, status, nowMs);
    if (status?.phase === 'Succeeded' || status?.phase === 'Failed') {
      if (status.reason !== undefined) this.failure = { reason: status.reason, message: status.message ?? '' };
      this.podIp = status.podIP;
      this.stage = 'terminating';
      return;
    }
    if (wasRunning) this.loseSandbox();
  }

  /** Init containers run again in a new sandbox, even if they had finished in the old one. */
  private loseSandbox(): void {
    this.sandbox = 'none';
    this.lostSandbox = true;
    for (const container of this.containers.all) {
      if (container.kind !== 'init' || container.phase.type !== 'exited') continue;
      container.last = terminatedState(container.phase.run);
      container.phase = { type: 'waiting' };
    }
  }
}
