import { type Message, message, trialEndpointDelayMs } from '../../../base/index.ts';
import {
  type AppliedObject,
  isSameObject,
  type PodEventType,
  type RequestRecord,
  type ScenarioRecord,
} from '../../../formats/messages/index.ts';
import { type Pod, resourceRefs } from '../../../kubernetes/api/index.ts';
import { type Client, ignoring } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { type SentRequest, startTraffic, type Traffic } from '../traffic/index.ts';
import { senderNamespace, type Target } from './choose-targets.ts';
import { isLongKill, isRoutedAt, timeOf } from './pod-history.ts';
import { isStopping, type TrialApp } from './trial-app.ts';
import { recoveryMsMax, type Trouble, TroubleFinder } from './trouble-finder.ts';

/** Requests a second. The total keeps a large project from starving its own pods. */
const rateMax = 20;
const rateMin = 4;
const totalRateMax = 80;
/** A target is calm after so many answers in a row if each pod has given one, and else after so many for each pod. */
const streakMin = 4;
const streakPerPod = 10;
/** The requests of a pod that has lost its route get so much longer than twice the slowest answer. */
const lastRequestsMs = 500;

/** The app under traffic, in a scenario or a calm phase. Its waits reject when the trial is cancelled, and at their deadline. */
export class TrafficRun {
  readonly app: TrialApp;
  readonly client: Client;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly targets: readonly Target[];
  /** The uids of the pods whose grace period the trial has cut short. */
  readonly hurried: Set<string> = new Set();
  private readonly startMs: number;
  private readonly requests: RequestRecord[] = [];
  private readonly actions: ScenarioRecord['actions'][number][] = [];
  private traffic: Traffic | undefined;

  constructor(app: TrialApp, targets: readonly Target[]) {
    this.app = app;
    this.client = app.lab.client;
    this.clock = app.lab.clock;
    this.signal = app.lab.signal;
    this.targets = targets;
    this.startMs = this.clock.nowMs() - 1; // the time 0 is for what was there before
  }

  /** Milliseconds since the start. */
  get nowMs(): number {
    return this.clock.nowMs() - this.startMs;
  }

  /** For limits: it stands still while the computer sleeps or stalls. */
  get awakeMs(): number {
    return this.app.awakeMs;
  }

  /** Starts the traffic. The caller then owes `stop`. */
  async start(): Promise<void> {
    const { targets } = this;
    await this.app.look();
    if (targets.length === 0) return;
    this.traffic = await startTraffic(this.client, {
      namespace: senderNamespace,
      urls: targets.map(({ url, via }) => ({ url, via })),
      perSecond: Math.max(rateMin, Math.min(rateMax, Math.floor(totalRateMax / targets.length))),
      onRequest: (request) => this.add(request),
    });
    this.traffic.ended.catch(() => undefined); // `complete` reports it
  }

  /** As of the last look: with those that are stopping, and without those that have ended. */
  podsOf(workload: AppliedObject): readonly Pod[] {
    return this.app.podsOf(workload);
  }

  /** Adds what the trial does now to the record, and returns its time there. */
  act(title: Message): number {
    const atMs = this.nowMs;
    this.actions.push({ atMs, title });
    this.app.isUndisturbed = false;
    return atMs;
  }

  /** `awaited` says what has not happened, should the deadline pass. */
  waitUntil(holds: () => boolean | Promise<boolean>, awaited: Message): Promise<void> {
    return this.app.waitUntil(() => this.hurryPods().then(holds), awaited);
  }

  /** Like `awaitCalm`, for some workloads and whatever becomes of the requests. */
  awaitRest(workloads: readonly AppliedObject[]): Promise<readonly Trouble[]> {
    return this.settle(workloads, []);
  }

  /**
   * Waits until no pod is stopping, all are ready and listen, and requests are answered. Resolves with nothing then, or
   * else with the workloads that will not get there by themselves. `onLook` is called after each look.
   */
  async awaitCalm(onLook?: () => Promise<void>): Promise<readonly Trouble[]> {
    const troubles = await this.settle(this.app.workloads, this.targets, onLook);
    this.app.isUndisturbed = troubles.length === 0;
    return troubles;
  }

  /** The record so far. */
  read(): Omit<ScenarioRecord, 'key'> {
    return {
      durationMs: this.nowMs,
      requests: this.requests.toSorted((one, other) => one.atMs - other.atMs),
      pods: this.app.recorder.read(this.startMs),
      actions: [...this.actions],
    };
  }

  /** Ends the traffic, and resolves when the record is whole. */
  async complete(): Promise<void> {
    await this.traffic?.stop();
    await this.app.recorder.sync();
  }

  /** Ends the traffic, if `complete` has not. After a cancellation it does not wait for requests. Never rejects. */
  async stop(): Promise<void> {
    const stopping = this.traffic?.stop().catch(() => undefined);
    if (!this.signal.aborted) await stopping;
  }

  private add({ target, atMs, durationMs, result, pod, isDenied }: SentRequest): void {
    if (isDenied) return;
    const isLost = typeof result !== 'number' || (result >= 500 && result !== this.targets[target]?.steadyError);
    if (isLost) this.app.isUndisturbed = false;
    this.requests.push({ target, atMs: Math.max(0, atMs - this.startMs), durationMs, result, isLost, pod });
  }

  private async settle(
    workloads: readonly AppliedObject[],
    targets: readonly Target[],
    onLook?: () => Promise<void>,
  ): Promise<readonly Trouble[]> {
    const { app } = this;
    const finder = new TroubleFinder(app);
    let troubles: readonly Trouble[] = [];
    let rest: { readonly atMs: number; readonly awakeMs: number } | undefined;
    const isOver = async (): Promise<boolean> => {
      await onLook?.();
      const open = workloads.filter((workload) => !app.isAtRest(workload));
      if (open.length > 0) {
        rest = undefined;
        troubles = await finder.find(open);
        return troubles.length > 0;
      }

      const { atMs, awakeMs } = (rest ??= { atMs: this.nowMs, awakeMs: app.awakeMs });
      const failing = targets.filter((target) => !this.hasStreak(target, atMs));
      if (failing.length === 0) return true;
      if (app.awakeMs - awakeMs < recoveryMsMax) return false;
      troubles = [...new Set(failing.flatMap((target) => target.workloads))].map((workload) => ({
        workload,
        pods: app.podsOf(workload).map(({ metadata }) => metadata.uid),
      }));
      return troubles.length > 0;
    };
    await this.waitUntil(isOver, message('The app has not come to rest.'));
    return troubles;
  }

  /** True if the latest requests since this time show that all pods of a target answer. */
  private hasStreak(target: Target, sinceMs: number): boolean {
    const index = this.targets.indexOf(target);
    const requests = this.requests.filter((request) => request.target === index && request.atMs >= sinceMs);
    const streak = requests.slice(requests.findLastIndex(({ isLost }) => isLost) + 1);
    const pods = target.workloads.flatMap((workload) => this.podsOf(workload));
    const hasAnswered = ({ metadata }: Pod): boolean => streak.some(({ pod }) => pod === metadata.uid);
    // A Service may prefer one pod.
    return streak.length >= streakMin && (pods.every(hasAnswered) || streak.length >= streakPerPod * pods.length);
  }

  /** Ends the grace period of pods that only wait to be killed, if the trial has seen that before or would not judge it. */
  private async hurryPods(): Promise<void> {
    const { app } = this;
    for (const workload of app.workloads)
      for (const pod of app.podsOf(workload).filter(isStopping)) {
        if (this.hurried.has(pod.metadata.uid) || !this.awaitsOnlyItsKill(workload, pod)) continue;
        this.hurried.add(pod.metadata.uid);
        this.act(message('Shorten the grace period of {0}', pod.metadata.name));
        await deleteQuickly(this.client, pod);
      }
  }

  private awaitsOnlyItsKill(workload: AppliedObject, { metadata, spec }: Pod): boolean {
    const { app } = this;
    const pod = app.recorder.read(this.startMs).find(({ uid }) => uid === metadata.uid);
    if (pod === undefined || isRoutedAt(pod)) return false;
    const stateOf = (name: string): PodEventType | undefined =>
      pod.events.findLast(({ container }) => container === name)?.type;
    const isStubborn = (name: string): boolean =>
      app.habitsOf(workload).standIns.includes(name) ||
      app.history.some((other) => isSameObject(other.workload, workload) && isLongKill(other, name));
    const names = [...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name);
    const signalled = names.filter((name) => stateOf(name) === 'signalled');
    const isInHook = spec.containers.some(({ name }) => stateOf(name) === 'started');
    if (isInHook || signalled.length === 0 || !signalled.every(isStubborn)) return false;

    // A headless Service has no route, and its name leads to the pod just as long.
    const unroutedMs = pod.events.findLast(({ type }) => type === 'unrouted')?.atMs ?? 0;
    const lastSentMs = Math.max(unroutedMs, timeOf(pod, 'deleting') + trialEndpointDelayMs);
    const slowestMs = this.requests.reduce((most, each) => (each.isLost ? most : Math.max(most, each.durationMs)), 0);
    return this.nowMs >= Math.max(lastSentMs + 2 * slowestMs, timeOf(pod, 'signalled')) + lastRequestsMs;
  }
}

/** Deletes a pod with the shortest grace period in which the kubelet still stops it before it is gone. */
export async function deleteQuickly(client: Client, { metadata }: Pod): Promise<void> {
  const options = { gracePeriodSeconds: 1, preconditions: { uid: metadata.uid } };
  await ignoring(['NotFound', 'Conflict'], client.resource(resourceRefs.Pod).delete(metadata, options));
}
