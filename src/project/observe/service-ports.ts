import { fieldsOf, type Message, message } from '../../base/index.ts';
import { formatDuration } from '../../formats/index.ts';
import {
  isPodReady,
  type Labels,
  type ObjectRef,
  type Pod,
  resourceRefs,
  selectorOfMap,
  type Service,
} from '../../kubernetes/api/index.ts';
import { placeholdersOf, portNumberIn } from '../../why/index.ts';
import { titleOfRef } from '../apply/index.ts';
import { podTemplateOf } from '../apply/send/index.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { Run } from '../run/run.ts';
import type { AppWatch } from './app-watch.ts';
import { timeoutOf } from './await-app.ts';
import type { Diagnosis } from './diagnosis.ts';
import { containerStatusesOf, wantedPodsOf, type WorkloadState } from './workload-state.ts';

/** A TCP Service of the project with a selector. */
interface Entry {
  readonly ref: ObjectRef;
  readonly selects: (labels: unknown) => boolean;
  readonly targets: readonly (number | string)[];
}

interface Workload {
  readonly ref: ObjectRef;
  readonly body: unknown;
}

/** From its start, a program gets so long to open a port, or a fifth of a longer timeout. */
const silentMsMin = 60_000;
/** The same for one that has opened only other ports. */
const elsewhereMsMax = 10_000;
/** An operator gets so long to create a pod for a Service. */
const podlessMsMax = 5000;

/** Finds out whether each Service leads to a pod that accepts a connection. A pod without a probe is ready before that. */
export class ServicePorts {
  /** When a port that was closed has last been found open, by the run's clock. */
  openedAtMs = Number.NEGATIVE_INFINITY;
  private readonly run: Run;
  private readonly plan: RunPlan;
  private readonly watch: AppWatch;
  private readonly diagnosis: Diagnosis;
  private readonly entries: readonly Entry[];
  /** By Service: the run of a pod that needs no further look, and what was not seen there. */
  private readonly checked = new Map<Entry, { readonly key: string; readonly gap: Message | undefined }>();
  private readonly awaited = new Set<Entry>();
  private podlessSinceMs: number | undefined;

  constructor(run: Run, plan: RunPlan, watch: AppWatch, diagnosis: Diagnosis) {
    this.run = run;
    this.plan = plan;
    this.watch = watch;
    this.diagnosis = diagnosis;
    this.entries = plan.items.flatMap(({ ref, role, body }) => {
      const { selector = {}, ports = [], type } = (body as unknown as Partial<Service>).spec ?? {};
      const hasPods = ref.kind === 'Service' && role === 'manifest' && type !== 'ExternalName';
      if (!hasPods || Object.keys(selector ?? {}).length === 0) return [];
      const overTcp = (ports ?? []).filter(({ protocol }) => (protocol ?? 'TCP') === 'TCP');
      const selects = (labels: unknown): boolean => selectorOfMap(selector).matches(labels as Labels);
      return { ref, selects, targets: overTcp.map(({ port, targetPort }) => targetPort || port) };
    });
  }

  /** What was not seen to accept connections, although that is no failure. A Job may share its labels by chance. */
  findGaps(states: readonly WorkloadState[]): readonly Message[] {
    const stopped = this.podlessOf(this.stoppedWorkloads(states), states);
    const ofJobs = this.idleServices(states).filter((ref) => !stopped.includes(ref));
    return [...[...this.checked.values()].flatMap(({ gap }) => gap ?? []), ...ofJobs.map(describeUnseen)];
  }

  /** The Services that may have no pod on purpose: their workload is at 0, has ended, or was left out. */
  idleServices(states: readonly WorkloadState[]): readonly ObjectRef[] {
    const jobs = this.plan.items.filter(({ ref }) => ref.kind === 'CronJob' || ref.kind === 'Job');
    return this.podlessOf([...this.stoppedWorkloads(states), ...jobs], states);
  }

  /** False while a port may still open. Ends the run when its time is over. It passes over a Service without pods. */
  async areOpen(states: readonly WorkloadState[], hasTimedOut: boolean): Promise<boolean> {
    const results = await Promise.all(this.entries.map((entry) => this.check(entry, states, hasTimedOut)));
    return this.watch.hasSynced && results.every(Boolean);
  }

  /** False while a Service may still get a pod. Ends the run if it does not. Ask *Why?* first, which knows more. */
  async haveAllPods(states: readonly WorkloadState[], hasTimedOut: boolean): Promise<boolean> {
    const idle = this.idleServices(states);
    const entry = this.entries.find((each) => !idle.includes(each.ref) && !this.podOf(each, states));
    if (entry === undefined) return true;

    const { ref, selects } = entry;
    const nowMs = this.run.cluster.clock.elapsedMs();
    const isComing = this.watch.list(resourceRefs.Pod, ref.namespace).some(({ metadata }) => selects(metadata.labels));
    this.podlessSinceMs = isComing ? nowMs : (this.podlessSinceMs ?? nowMs);
    if (hasTimedOut || nowMs - this.podlessSinceMs >= podlessMsMax)
      await this.diagnosis.endAt(ref, message('{0} selects no ready pod.', titleOfRef(ref)), ['spec', 'selector']);
    return false;
  }

  private stoppedWorkloads(states: readonly WorkloadState[]): readonly Workload[] {
    const atZero = states.flatMap(({ ref, live }) =>
      live && ref.kind !== 'Job' && wantedPodsOf(live) === 0 ? { ref, body: { ...live, kind: ref.kind } } : [],
    );
    return [...this.plan.skipped, ...atZero];
  }

  /** The Services without a pod that select the template of one of these workloads. */
  private podlessOf(workloads: readonly Workload[], states: readonly WorkloadState[]): readonly ObjectRef[] {
    const selectsOne = ({ ref: { namespace }, selects }: Entry): boolean =>
      workloads.some(
        ({ ref, body }) => ref.namespace === namespace && selects(fieldsOf(podTemplateOf(body), 'metadata', 'labels')),
      );
    return this.entries.filter((entry) => selectsOne(entry) && !this.podOf(entry, states)).map(({ ref }) => ref);
  }

  private async check(entry: Entry, states: readonly WorkloadState[], hasTimedOut: boolean): Promise<boolean> {
    const { cluster, onEvent } = this.run;
    const pod = this.podOf(entry, states);
    if (pod === undefined || placeholdersOf(pod).length > 0) return true;
    const key = JSON.stringify([pod.metadata.uid, containerStatusesOf(pod).map(({ restartCount }) => restartCount)]);
    const ports = numbersIn(pod, entry.targets);
    if (ports.length === 0 || this.checked.get(entry)?.key === key) return true;

    const open = await cluster.readOpenPorts(pod, ports);
    const closed = ports.filter((port) => !open?.includes(port)).join(', ');
    const service = titleOfRef(entry.ref);
    if (open === undefined || ports.some((port) => open.includes(port))) {
      const gap =
        open === undefined
          ? describeUnseen(entry.ref)
          : message('{0} also sends requests to port {1}, where its pod does not listen.', service, closed);
      this.checked.set(entry, { key, gap: closed === '' ? undefined : gap });
      if (this.awaited.has(entry)) this.openedAtMs = cluster.clock.elapsedMs();
      return true;
    }

    const waitMs = open.length > 0 ? elsewhereMsMax : Math.max(silentMsMin, (timeoutOf(this.run) || Infinity) / 5);
    const ageMs = cluster.kubectl.api.nowMs() - startMsOf(pod);
    if (hasTimedOut || ageMs >= waitMs)
      await this.diagnosis.endAt(entry.ref, describeClosed(service, closed, open, ageMs), [
        'spec',
        'ports',
        0,
        'targetPort',
      ]);
    if (!this.awaited.has(entry))
      onEvent({ type: 'step', title: message('Waiting until the pod of {0} listens on port {1}', service, closed) });
    this.awaited.add(entry);
    return false;
  }

  /** One of the project's present pods, or else one of another workload. */
  private podOf({ ref, selects }: Entry, states: readonly WorkloadState[]): Pod | undefined {
    const serves = (pod: Pod): boolean =>
      pod.metadata.namespace === ref.namespace &&
      selects(pod.metadata.labels) &&
      isPodReady(pod) &&
      !pod.metadata.deletionTimestamp;
    const all = this.watch.list(resourceRefs.Pod, ref.namespace);
    return states.flatMap(({ pods }) => pods).find(serves) ?? all.find(serves);
  }
}

const numbersIn = ({ spec }: Pod, targets: Entry['targets']): readonly number[] => [
  ...new Set(
    [...spec.containers, ...(spec.initContainers ?? [])].flatMap((container) =>
      targets.flatMap((target) => portNumberIn(container, target) ?? []),
    ),
  ),
];

const startMsOf = (pod: Pod): number =>
  Math.max(0, ...containerStatusesOf(pod).map(({ state }) => Date.parse(state?.running?.startedAt ?? '') || 0));

const describeUnseen = (service: ObjectRef): Message =>
  message('Whether {0} accepts connections could not be seen.', titleOfRef(service));

const describeClosed = (service: string, closed: string, open: readonly number[], ageMs: number): Message =>
  open.length > 0
    ? message('{0} sends requests to port {1}, but its pod listens only on {2}.', service, closed, open.join(', '))
    : message(
        '{0} sends requests to port {1}, where its pod does not listen after {2}. Check the targetPort, and that the program listens on 0.0.0.0. If it needs longer, give it a readinessProbe.',
        service,
        closed,
        formatDuration(Math.round(ageMs / 1000) * 1000),
      );
