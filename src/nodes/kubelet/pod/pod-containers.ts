import { createDeferred, messageOf, trustHoldText } from '../../../base/index.ts';
import type { Container } from '../../../kubernetes/api/index.ts';
import type { ContainerState } from '../../containers/index.ts';
import { runHook } from '../probes/lifecycle-hook.ts';
import { syncBackoffMs } from './crash-and-pull-backoff.ts';
import { ContainerConfigError } from './config-error.ts';
import { containerConfig } from './container-config.ts';
import { endOfLog, runOf } from './container-run.ts';
import type { ContainerChange, DrivenPod } from './node-context.ts';
import { type ContainerRun, containersOf, containerSpec, graceMsMin, graceSecondsOf } from './pod-facts.ts';
import type { PodVolumes } from './pod-volumes.ts';

/** About how long a real kubelet takes to notice that a pod has ended, and to take its address away. */
const lingerMs = 2_000;

/** Starts and stops the containers of one pod, and tells its worker how they end. Kubernetes: kubelet/kuberuntime. */
export class PodContainers {
  private readonly owner: DrivenPod;
  private readonly volumes: PodVolumes;
  /** Resolves when the worker knows of all exits so far. That may wait for the disk. */
  private exitsTold: Promise<void> | undefined;
  /** Ended containers that are kept for their logs, by container name. */
  private previousIds: Map<string, string> | undefined;
  /** For each wait that the end of the pod cuts short, a function that does so. */
  private waits: readonly (() => void)[] = [];

  constructor(owner: DrivenPod, volumes: PodVolumes) {
    this.owner = owner;
    this.volumes = volumes;
  }

  /**
   * Starts a container: image, environment, container, start, postStart. This order matters, because each step fails in
   * its own way. Kubernetes: kuberuntime_container.go, startContainer.
   */
  async start(name: string, attempt: number): Promise<void> {
    const { clock, images, runtime } = this.owner.context;
    // A real start takes a while, and manifests count on it: the container before this one runs its first commands.
    if (attempt === 0 && this.owner.pod.spec.containers.findIndex((each) => each.name === name) > 0)
      await clock.sleep(0);
    const spec = containerSpec(this.owner.pod, name);
    if (spec === undefined || this.owner.sandboxId === undefined) return;
    const fail = (reason: string, message: string, retryAtMs: number | undefined, run?: ContainerRun) =>
      this.owner.input({ type: 'startFailed', container: name, reason, message, retryAtMs, ...(run && { run }) });
    const tell = (type: 'Normal' | 'Warning', reason: string, message: string) =>
      this.owner.tell(type, reason, message, name);

    const loadable = this.owner.context.untilProgramsLoadable?.();
    if (loadable !== undefined) await this.unlessTerminating(loadable);

    const pull = (container: Container) =>
      this.unlessTerminating(
        images.ensure(this.owner.pod, container, (type, reason, message) => {
          if (!this.owner.worker.isTerminating) tell(type, reason, message);
        }),
      );
    let outcome = await pull(spec);
    for (const { name: volume, image } of this.owner.pod.spec.volumes ?? []) {
      if (image === undefined || outcome?.type !== 'present') continue;
      if (!spec.volumeMounts?.some((mount) => mount.name === volume)) continue;
      const pulled = await pull({ name, image: image.reference ?? '', imagePullPolicy: image.pullPolicy ?? 'Always' });
      if (pulled?.type !== 'present') outcome = pulled;
    }
    if (outcome === undefined) return fail('ContainerCreating', 'the pod is terminating', undefined);
    if (outcome.type === 'failed') return fail(outcome.reason, outcome.message, outcome.retryAtMs);

    let containerId: string;
    let reason = 'CreateContainerConfigError';
    try {
      const config = await containerConfig(this.owner, this.volumes, spec, attempt, outcome.image);
      reason = 'CreateContainerError';
      containerId = await runtime.createContainer(this.owner.sandboxId, config);
    } catch (error) {
      if (reason === 'CreateContainerConfigError' && !(error instanceof ContainerConfigError)) throw error;
      tell('Warning', 'Failed', `Error: ${messageOf(error)}`);
      return fail(reason, messageOf(error), clock.nowMs() + syncBackoffMs);
    }
    tell('Normal', 'Created', 'Container created');
    this.rotate(name);
    this.owner.follow(containerId, true);
    try {
      await runtime.startContainer(containerId);
    } catch (error) {
      const message = messageOf(error);
      tell('Warning', 'Failed', `Error: ${message}`);
      const nowMs = clock.nowMs();
      return fail('RunContainerError', message, undefined, {
        ...runOf(runtime.containerStatus(containerId), containerId, spec, outcome.image.id, nowMs),
        finishedAtMs: nowMs,
        exitCode: 128,
        reason: 'StartError',
        message,
      });
    }
    tell('Normal', 'Started', 'Container started');
    if (spec.lifecycle?.postStart !== undefined && !(await this.postStart(spec, containerId, outcome.image.id, fail)))
      return;
    const state = runtime.containerStatus(containerId);
    const run = runOf(state, containerId, spec, outcome.image.id, clock.nowMs());
    this.owner.input({ type: 'started', container: name, run });
    if (state?.state === 'exited') await this.tellExit(state); // it ended before events were sent to this pod
  }

  /** Call this when the pod is terminating: an ending pod does not wait for its images. */
  stopWaiting(): void {
    for (const end of this.waits) end();
  }

  private async unlessTerminating<T>(awaited: Promise<T>): Promise<T | undefined> {
    const { promise, resolve } = createDeferred<undefined>();
    const end = () => resolve(undefined);
    this.waits = [...this.waits, end];
    if (this.owner.worker.isTerminating) end();
    const outcome = await Promise.race([awaited, promise]);
    this.waits = this.waits.filter((other) => other !== end);
    return outcome;
  }

  /** Runs the postStart hook, and kills the container if the hook fails. Returns true if the container still runs. */
  private async postStart(
    spec: Container,
    containerId: string,
    imageId: string,
    fail: (reason: string, message: string, retryAtMs: undefined, run: ContainerRun) => void,
  ): Promise<boolean> {
    try {
      await this.runHook('postStart', spec, containerId);
      return true;
    } catch (error) {
      const { clock, runtime } = this.owner.context;
      if (this.wasHeldBack(runtime.containerStatus(containerId))) return false;
      this.owner.tell('Warning', 'FailedPostStartHook', 'PostStartHook failed', spec.name);
      this.owner.tell('Normal', 'Killing', 'FailedPostStartHook', spec.name);
      await runtime.stopContainer(containerId, graceSecondsOf(this.owner.pod) * 1_000).catch(() => undefined); // it has already ended
      const run = runOf(runtime.containerStatus(containerId), containerId, spec, imageId, clock.nowMs());
      fail('PostStartHookError', messageOf(error), undefined, {
        ...run,
        finishedAtMs: run.finishedAtMs ?? clock.nowMs(),
        exitCode: run.exitCode ?? 137,
      });
      return false;
    }
  }

  /** The newest container of a name becomes the previous one. The one before it is removed with its log. */
  private rotate(name: string): void {
    const newest = this.owner.worker.container(name)?.newestRun?.containerId;
    const previous = this.previousIds?.get(name);
    if (newest === undefined) return;
    (this.previousIds ??= new Map()).set(name, newest);
    if (previous === undefined || previous === newest) return;
    this.owner.follow(previous, false);
    void this.owner.context.runtime.removeContainer(previous).catch(() => undefined); // it has already been removed
  }

  /** Runs preStop, and stops a container. Without a message, it only shortens a stop that has begun. */
  async stop(name: string, graceMs: number, message: string): Promise<void> {
    const { clock, runtime } = this.owner.context;
    const container = this.owner.worker.container(name);
    const spec = containerSpec(this.owner.pod, name);
    const containerId = container?.newestRun?.containerId;
    if (containerId === undefined || spec === undefined) return this.owner.input({ type: 'stopped', container: name });
    const begunMs = clock.elapsedMs(); // as the timers count, which in a trial's lab leave out stalls
    if (message !== '') {
      this.owner.tell('Normal', 'Killing', message, name);
      if (spec.lifecycle?.preStop !== undefined) await this.preStop(spec, containerId, graceMs);
    }
    const usedMs = Math.round(clock.elapsedMs() - begunMs);
    const restMs = usedMs === 0 ? graceMs : Math.max(graceMsMin, graceMs - usedMs);
    await runtime.stopContainer(containerId, restMs).catch(() => undefined); // it has already ended
    await this.exitsTold; // otherwise the worker would ask again and again to stop a container that has ended
    if (message !== '') this.owner.input({ type: 'stopped', container: name });
  }

  private async preStop(spec: Container, containerId: string, graceMs: number): Promise<void> {
    const over = new AbortController();
    const hook = this.runHook('preStop', spec, containerId).catch(() =>
      this.owner.tell('Warning', 'FailedPreStopHook', 'PreStopHook failed', spec.name),
    );
    await Promise.race([hook, this.owner.context.clock.sleep(graceMs, over.signal)]);
    over.abort();
  }

  private runHook(hook: 'postStart' | 'preStop', container: Container, containerId: string): Promise<void> {
    return runHook(
      container.lifecycle?.[hook] ?? {},
      { container, containerId, podIp: this.owner.podIp },
      this.owner.context,
    );
  }

  /** Called when the runtime reports a step in the life of a container of this pod. */
  changed(containerId: string, type: ContainerChange['type']): void {
    const { pod, context } = this.owner;
    const state = context.runtime.containerStatus(containerId);
    if (state !== undefined)
      context.onContainerChange?.({ type, pod, container: state.name, exitCode: state.exitCode });
  }

  /** Called when the runtime reports that a container of this pod ended. */
  exited(containerId: string): void {
    const state = this.owner.context.runtime.containerStatus(containerId);
    if (state === undefined) return this.vanished(containerId);
    if (state.state !== 'exited') return;
    const container = this.owner.worker.container(state.name);
    // start() handles this exit.
    if (container?.phase.type !== 'running' || container.phase.run.containerId !== containerId) return;
    void this.tellExit(state);
  }

  /** Somebody has removed a container before the kubelet saw how it ended. */
  private vanished(containerId: string): void {
    const { pod, worker, context } = this.owner;
    const end = { finishedAtMs: context.clock.nowMs(), exitCode: 137, reason: 'ContainerStatusUnknown' };
    for (const { spec } of containersOf(pod)) {
      const run = worker.container(spec.name)?.newestRun;
      if (run?.containerId === containerId)
        this.owner.input({ type: 'exited', container: spec.name, run: { ...run, ...end } });
    }
  }

  /** Called when a container has come to one of the lab's limits. Upstream has no such event. */
  limited(containerId: string, message: string, reason = 'LabLimit'): void {
    this.owner.tell('Normal', reason, message, this.owner.context.runtime.containerStatus(containerId)?.name);
  }

  /** Called when the PID 1 of a container has no handler for the stop signal that it has got. */
  ignoredStop(containerId: string): void {
    const container = this.owner.context.runtime.containerStatus(containerId)?.name;
    if (container !== undefined) this.owner.input({ type: 'ignoredStop', container });
  }

  /** The id of the container before the newest one of this name, for its log. */
  previousId(name: string): string | undefined {
    return this.previousIds?.get(name);
  }

  /**
   * Returns true if the runtime ended a container because it tried to run a program that must wait. Tells the worker.
   */
  private wasHeldBack(state: ContainerState | undefined): boolean {
    if (state?.reason !== 'Untrusted') return false;
    this.owner.follow(state.id, false);
    void this.owner.context.runtime.removeContainer(state.id).catch(() => undefined); // it has already been removed
    this.owner.input({ type: 'heldBack', container: state.name, message: trustHoldText });
    void this.owner.context.trustHold?.released().then(() => this.owner.input({ type: 'trustChanged' }));
    return true;
  }

  private tellExit(state: ContainerState): Promise<void> {
    const told = this.collectExit(state);
    this.exitsTold = Promise.allSettled([this.exitsTold, told]).then(() => undefined);
    return told;
  }

  private async collectExit(state: ContainerState): Promise<void> {
    if (this.wasHeldBack(state)) return;
    const spec = containerSpec(this.owner.pod, state.name);
    let run = runOf(state, state.id, spec, state.imageId, this.owner.context.clock.nowMs());
    if (spec?.terminationMessagePolicy === 'FallbackToLogsOnError' && run.exitCode !== 0 && (run.message ?? '') === '')
      run = { ...run, message: await endOfLog(this.owner.context.runtime, state.id) };
    // When the API says that a container has ended, its files are on disk.
    await this.volumes.sync();
    if (run.exitCode === 0 && this.hasPeers(state.name)) await this.linger();
    this.owner.input({ type: 'exited', container: state.name, run });
  }

  /** The pods of a Job that find each other by name count on this: the first that is done can be reached a while longer. */
  private hasPeers(container: string): boolean {
    const { subdomain, restartPolicy, containers } = this.owner.pod.spec;
    return Boolean(subdomain) && restartPolicy !== 'Always' && containers.some(({ name }) => name === container);
  }

  private async linger(): Promise<void> {
    const over = new AbortController();
    await this.unlessTerminating(this.owner.context.clock.sleep(lingerMs, over.signal));
    over.abort();
  }
}
