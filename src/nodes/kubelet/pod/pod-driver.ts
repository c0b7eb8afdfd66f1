import { type Disposable, jsonEqual, messageOf } from '../../../base/index.ts';
import { type Pod, pods, type PodStatus } from '../../../kubernetes/api/index.ts';
import { objectReference } from '../../../kubernetes/client/index.ts';
import { type Prober, startProber } from '../probes/prober.ts';
import { volumesShowMetadata } from '../volumes/projected-volumes.ts';
import type { PodEffect, PodInput } from './effects.ts';
import type { DrivenPod, NodeContext } from './node-context.ts';
import { PodContainers } from './pod-containers.ts';
import { containerFieldPath, containerSpec } from './pod-facts.ts';
import { PodVolumes } from './pod-volumes.ts';
import { PodWorker } from './pod-worker.ts';
import { limitsIn } from './resize.ts';
import { podSandboxConfig, wantsClusterDns } from './sandbox-config.ts';

/** What all pods of a node share, and how they tell the kubelet their news. */
export interface DriverContext extends NodeContext {
  onStatus(driver: PodDriver): void;
  /** Called when the pod's spec may ask for other resources. */
  onNewSpec(driver: PodDriver): void;
  onContainer(containerId: string, driver: PodDriver | undefined): void;
  /** Called when nothing of the pod runs any more. */
  onFinished(driver: PodDriver): void;
}

/** Carries out the effects of one pod's worker with the runtime, and tells the worker the results. */
export class PodDriver implements DrivenPod {
  pod: Pod;
  context: DriverContext;
  readonly worker: PodWorker;
  readonly volumes = new PodVolumes(this);
  readonly containers = new PodContainers(this, this.volumes);
  sandboxId: string | undefined;
  /** The last sandbox that somebody else has stopped. It is kept for its logs. */
  lostSandboxId: string | undefined;
  podIp = '';
  /** The kubelet sends events of these containers to this pod. */
  containerIds: readonly string[] = [];
  /** By container name. */
  probers: Map<string, Prober> | undefined;
  private timer: Disposable | undefined;
  /** Set while no kubelet drives the pod: the inputs that wait for the next one. */
  private backlog: PodInput[] | undefined;
  /** The last status that was written, to recognise it when it comes back. */
  private sentStatus: PodStatus | undefined;

  constructor(pod: Pod, context: DriverContext) {
    this.pod = pod;
    this.context = context;
    this.worker = new PodWorker({ pod, hostIp: context.hostIp, nowMs: context.clock.nowMs() });
  }

  /** Handles a newer version of the pod. Ignores versions that are not newer. */
  update(pod: Pod): void {
    // Versions are growing numbers: the API server guarantees this for its resourceVersions.
    if (Number(pod.metadata.resourceVersion) <= Number(this.pod.metadata.resourceVersion)) return;
    const metadataChanged =
      pod.metadata.labels !== this.pod.metadata.labels || pod.metadata.annotations !== this.pod.metadata.annotations;
    const hasNewSpec = pod.metadata.generation !== this.pod.metadata.generation;
    const byOthers = this.sentStatus === undefined || !jsonEqual(pod.status, this.sentStatus) || hasNewSpec;
    this.pod = pod;
    this.input({ type: 'updated', pod, byOthers });
    if (this.backlog !== undefined) return; // resume() does the rest
    if (hasNewSpec) this.context.onNewSpec(this);
    if (metadataChanged && volumesShowMetadata(pod)) this.volumes.refresh();
  }

  /** The status to write. Returns undefined if the API server has it already, or a newer one is about to follow. */
  unwrittenStatus(): PodStatus | undefined {
    const status = this.worker.status(this.context.clock.nowMs());
    if (jsonEqual(status, this.pod.status)) return undefined;
    if (this.worker.isReplacingContainer && !changesReadiness(status, this.pod.status)) return undefined;
    this.sentStatus = status;
    return status;
  }

  input(input: PodInput): void {
    if (this.backlog !== undefined) return void this.backlog.push(input);
    if (input.type === 'exited' || input.type === 'woken') this.checkSandbox();
    const effects = this.worker.handle(input, this.context.clock.nowMs());
    for (const effect of effects) this.run(effect);
    if (input.type === 'volumesFailed') this.context.onStatus(this); // the state of a static pod shows it
    if (!this.worker.isTerminating) return;
    this.containers.stopWaiting();
    this.context.storage.attached.stopWaiting(this.pod.metadata.uid);
  }

  tell(type: 'Normal' | 'Warning', reason: string, message: string, container?: string): void {
    const fieldPath = container === undefined ? undefined : containerFieldPath(this.pod, container);
    this.context.recorder.event(objectReference(pods, this.pod, fieldPath), type, reason, message);
  }

  follow(containerId: string, isFollowed: boolean): void {
    this.containerIds = this.containerIds.filter((id) => id !== containerId).concat(isFollowed ? containerId : []);
    this.context.onContainer(containerId, isFollowed ? this : undefined);
  }

  /** Releases everything that the pod holds, except its sandbox. */
  dispose(): void {
    this.timer?.dispose();
    this.backlog = [...(this.backlog ?? [])]; // a new array, which also cancels a resume in progress
    this.volumes.release();
    for (const prober of this.probers?.values() ?? []) prober.dispose();
    this.context.tokens.forget(this.pod.metadata.uid);
    this.context.images.forget(this.pod.metadata.uid);
  }

  /** Continues a disposed pod under a new kubelet. Its containers have kept running. */
  async resume(context: DriverContext): Promise<void> {
    const { backlog = [], worker } = this;
    this.context = context;
    if (!worker.isFinished) await this.volumes.reload();
    if (this.backlog !== backlog) return;
    this.backlog = undefined;
    if (!worker.isFinished) void this.volumes.mount();
    for (const name of [...(this.probers?.keys() ?? [])]) this.startProbes(name);
    for (const input of backlog) this.input(input);
    for (const id of this.containerIds) this.containers.exited(id);
    this.input({ type: 'woken' });
    context.onNewSpec(this);
    context.onStatus(this);
  }

  private run(effect: PodEffect): void {
    switch (effect.type) {
      case 'mountVolumes':
        return void this.volumes.mount();
      case 'startSandbox':
        return void this.startSandbox();
      case 'start':
        return void this.containers.start(effect.container, effect.attempt);
      case 'stop':
        return void this.containers.stop(effect.container, effect.graceMs, effect.message);
      case 'probeFailed':
        return this.context.onContainerChange?.({ ...effect, pod: this.pod });
      case 'setLimits':
        return this.context.runtime.updateContainerResources(
          this.worker.container(effect.container)?.newestRun?.containerId ?? '',
          limitsIn(this.worker.allocated, effect.container),
        );
      case 'startProbes':
        return this.startProbes(effect.container);
      case 'stopProbes':
        return this.stopProbes(effect.container);
      case 'stopSandbox':
        return void this.stopSandbox();
      case 'event':
        return this.tell(effect.eventType, effect.reason, effect.message, effect.container);
      case 'status':
        return this.context.onStatus(this);
      case 'finished':
        this.volumes.release();
        this.context.storage.attached.release(this.pod.metadata.uid);
        return this.context.onFinished(this);
      case 'wake':
        return this.wake(effect.atMs);
    }
  }

  private checkSandbox(): void {
    const { sandboxId, lostSandboxId, worker } = this;
    const { runtime } = this.context;
    if (sandboxId === undefined || sandboxId === lostSandboxId || worker.isTerminating) return;
    if (runtime.isSandboxReady(sandboxId)) return;
    if (lostSandboxId !== undefined) void runtime.removePodSandbox(lostSandboxId);
    this.lostSandboxId = sandboxId;
    this.input({ type: 'sandboxLost' });
  }

  private wake(atMs: number | undefined): void {
    const { clock } = this.context;
    const woken = () => this.input({ type: 'woken' });
    this.timer?.dispose();
    this.timer = atMs === undefined ? undefined : clock.schedule(Math.max(0, atMs - clock.nowMs()), woken);
  }

  private async startSandbox(): Promise<void> {
    if (this.context.dns.clusterDns === '' && wantsClusterDns(this.pod)) {
      const { name, namespace, uid } = this.pod.metadata;
      const message = `pod: "${name}_${namespace}(${uid})". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.`;
      this.tell('Warning', 'MissingClusterDNS', message);
    }
    try {
      const sandbox = await this.context.runtime.runPodSandbox(
        podSandboxConfig(this.pod, this.context.nodeName, this.context.dns),
      );
      this.sandboxId = sandbox.id;
      this.podIp = sandbox.ip;
      this.input({ type: 'sandboxReady', ip: sandbox.ip });
    } catch (error) {
      this.input({ type: 'sandboxFailed', message: messageOf(error) });
    }
  }

  private async stopSandbox(): Promise<void> {
    // It is no error if the sandbox has ended already.
    if (this.sandboxId !== undefined) await this.context.runtime.stopPodSandbox(this.sandboxId).catch(() => undefined);
    this.input({ type: 'sandboxStopped' });
  }

  private stopProbes(name: string): void {
    this.probers?.get(name)?.dispose();
    this.probers?.delete(name);
  }

  private startProbes(name: string): void {
    const spec = containerSpec(this.pod, name);
    const containerId = this.worker.container(name)?.newestRun?.containerId;
    this.stopProbes(name);
    if (spec === undefined || containerId === undefined) return;
    if (spec.startupProbe === undefined && spec.livenessProbe === undefined && spec.readinessProbe === undefined)
      return;
    (this.probers ??= new Map()).set(
      name,
      startProber({
        target: { container: spec, containerId, podIp: this.podIp },
        tools: this.context,
        onResult: (probe, success) => this.input({ type: 'probed', container: name, probe, success }),
        onWarning: (message) => this.tell('Warning', 'ProbeWarning', message, name),
        onUnhealthy: (probe, message) => {
          // A pod that is ending is not judged by its liveness any more.
          if (probe === 'readiness' || !this.worker.isTerminating) this.tell('Warning', 'Unhealthy', message, name);
        },
      }),
    );
  }
}

/** True if a running container has become ready or unready. Upstream reports that even in the middle of a sync. */
function changesReadiness(next: PodStatus, written: PodStatus | undefined): boolean {
  const all = (status?: PodStatus) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const wasReady = new Map(all(written).map(({ name, ready }) => [name, ready]));
  return all(next).some(({ name, ready, state }) => state?.running !== undefined && ready !== wasReady.get(name));
}
