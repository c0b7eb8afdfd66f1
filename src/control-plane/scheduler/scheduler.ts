// Differences from the original, beyond those in the manual:
// - Only the lab has the plugin VolumeLocality. It brings pods that share a ReadWriteOnce claim of the default class to
//   one node, as the default classes of kind and minikube do.
import { type Disposable, DisposableStore, messageOf, MetricsRegistry } from '../../base/index.ts';
import { hasReason, namespaces, podDisruptionBudgets, pods, type ScoringStrategy } from '../../kubernetes/api/index.ts';
import {
  type Candidate,
  createClient,
  createInformerFactory,
  runLeaderElection,
  type Transport,
} from '../../kubernetes/client/index.ts';
import type { World } from '../../platform/index.ts';
import { NodeTable } from './cache/node-table.ts';
import type { PodInfo } from './cache/pod-info.ts';
import { VolumeCache } from './cache/volume-cache.ts';
import { decide } from './filter-and-score.ts';
import { Decisions } from './decision-history.ts';
import { createDefaultSelector } from './default-selector.ts';
import { type Diagnosis, failureMessage, rowsByPlugin } from './framework/failed-scheduling-message.ts';
import type { NominatedPod } from './framework/filters.ts';
import type { Profile, Reservation } from './framework/interface.ts';
import { createProfiles } from './framework/plugins-and-weights.ts';
import { countScheduling } from './metrics.ts';
import { findPreemption, type PreemptionVerdict } from './plugins/default-preemption/default-preemption.ts';
import { type QueuedPod, SchedulingQueue } from './queue/scheduling-queue.ts';
import { Reports, schedulerNameOf } from './events-and-conditions.ts';
import { type SchedulerState, watchCluster } from './event-handlers.ts';

export interface SchedulerOptions {
  /** With the identity system:kube-scheduler. */
  readonly transport: Transport;
  readonly world: Pick<World, 'clock' | 'random'>;
  /** How the default scheduler scores the free room of nodes. Default: LeastAllocated. */
  readonly strategy?: ScoringStrategy;
  /** With a candidate, the scheduler works only while it holds the Lease kube-system/kube-scheduler. */
  readonly candidate?: Candidate;
  /** Where it remembers its decisions. The replicas of a scheduler can share this. Default: it has its own. */
  readonly decisions?: Decisions;
  /** Where the scheduler counts what it does. */
  readonly metrics?: MetricsRegistry;
  /** Called after each failed request. The scheduler continues by itself. */
  readonly onError?: (error: unknown) => void;
}

/** How much the scheduler does before it lets other work run: 500 pods in a small cluster, fewer in a large one. */
const looksPerTurnMax = 100_000;
/** The rest of the work for a pod costs about as much as a look at so many nodes. */
const looksPerPod = 200;
/** A failure costs more: it looks for victims, and writes the pod's status. */
const looksPerFailure = 800;

/** A running scheduler. */
export interface Scheduler extends Disposable {
  /** Its latest decisions, for whoever asks. */
  readonly decisions: Pick<Decisions, 'get' | 'list'>;
}

/** Gives each pod a node, until dispose() is called. Kubernetes: kube-scheduler. */
export function startScheduler(options: SchedulerOptions): Scheduler {
  const { candidate, decisions = new Decisions() } = options;
  if (candidate === undefined) return withDecisions(runScheduler(options, decisions), decisions);
  const election = runLeaderElection({
    client: createClient(options.transport),
    clock: options.world.clock,
    random: options.world.random,
    namespace: 'kube-system',
    name: 'kube-scheduler',
    ...candidate,
    lead: () => runScheduler(options, decisions),
  });
  return withDecisions(election, decisions);
}

const withDecisions = (running: Disposable, decisions: Decisions): Scheduler => ({
  dispose: () => running.dispose(),
  decisions,
});

function runScheduler(options: SchedulerOptions, decisions: Decisions): Disposable {
  const { clock, random } = options.world;
  const onError = options.onError ?? (() => undefined);
  const client = createClient(options.transport);
  const podClient = client.resource(pods);
  const disposables = new DisposableStore();
  const informers = disposables.add(createInformerFactory({ client, clock, onError: (_ref, error) => onError(error) }));
  const reports = disposables.add(new Reports(client, clock, onError));
  const table = new NodeTable();
  const namespaceLister = informers.informer(namespaces).lister;
  const budgetLister = informers.informer(podDisruptionBudgets).lister;
  const volumes = disposables.add(new VolumeCache(informers, client, clock));
  const namespaceLabels = (namespace: string) => namespaceLister.getByKey(namespace)?.metadata.labels;
  const sources = { volumes, defaultSelector: createDefaultSelector(informers), namespaceLabels };
  const profiles = createProfiles(sources, options.strategy ?? 'LeastAllocated');
  const profileOf = ({ pod }: PodInfo) => profiles.get(schedulerNameOf(pod)) as Profile;
  const decisionState = { nextStart: 0 };
  const nominated = new Map<string, NominatedPod>();
  let isSynced = false;
  let turn: Disposable | undefined;
  const queue = disposables.add(
    new SchedulingQueue(clock, {
      isGated,
      mayHelp: (plugin, info, change) => plugin.mayHelp?.(info, table, change) ?? true,
      onActive: planTurn,
      onEnter: (name, cause) => counts.entered(name, cause),
    }),
  );
  const state: SchedulerState = { table, queue, nominated };
  const counts = countScheduling(options.metrics ?? new MetricsRegistry(), state, disposables);
  disposables.add(watchCluster(informers, state, (pod) => profiles.has(schedulerNameOf(pod))));
  disposables.add(volumes.changes.event(() => queue.move('Storage')));
  disposables.add({ dispose: () => turn?.dispose() });
  informers.start();
  void informers.waitForSync().then(() => {
    isSynced = true;
    planTurn();
  });
  return disposables;

  function isGated(info: PodInfo): boolean {
    for (const { plugin } of profileOf(info)) {
      const remedy = plugin.preEnqueue?.(info);
      if (remedy === undefined) continue;
      decisions.noteGated(table, info, plugin, remedy, clock.nowMs());
      return true;
    }
    return false;
  }

  // The main loop decides on one pod after another. It does not wait for the requests.

  function planTurn(): void {
    if (!isSynced || turn !== undefined || disposables.isDisposed) return;
    turn = clock.schedule(0, () => {
      turn = undefined;
      for (let looks = 0; looks < looksPerTurnMax;) {
        const queued = queue.pop();
        if (queued === undefined) return;
        looks += looksPerPod + scheduleOne(queued);
      }
      planTurn();
    });
  }

  /** Returns the work that it has done, as a number of looks at nodes. */
  function scheduleOne(queued: QueuedPod): number {
    const { info } = queued;
    if (info.pod.metadata.deletionTimestamp !== undefined) {
      queue.delete(info.key);
      return 0;
    }
    const loading = info.hasStorage ? volumes.loadFor(info.pod) : undefined;
    if (loading !== undefined) {
      void loading.then(() => queue.get(info.key) === queued && scheduleOne(queued));
      return 0;
    }
    const startedMs = clock.elapsedMs();
    const decision = decide(table, info, profileOf(info), decisionState, random, [...nominated.values()]);
    counts.decided(clock.elapsedMs() - startedMs);
    const { feasible, diagnosis } = decision.evidence;
    decisions.note(table, info, decision, queued.attempts, clock.nowMs());
    if (decision.row === undefined) fail(queued, diagnosis, startedMs);
    else void bind(queued, decision.row, startedMs);
    return feasible.length + diagnosis.rows.length + (decision.row === undefined ? looksPerFailure : 0);
  }

  /** Lets a pod wait, and evicts others for it if that helps. */
  function fail(queued: QueuedPod, diagnosis: Diagnosis, startedMs: number): void {
    const { info } = queued;
    const profile = profileOf(info);
    const refused = rowsByPlugin(diagnosis);
    const rejectedBy = profile.map(({ plugin }) => plugin).filter(({ name }) => refused.has(name));
    queue.fail(queued, rejectedBy);
    counts.attempted(info.pod, 'unschedulable', clock.elapsedMs() - startedMs);
    const message = failureMessage(diagnosis);
    if (diagnosis.nodeCount === 0) return reports.failed(info.pod, 'Unschedulable', message);
    const budgets = (namespace: string) => budgetLister.listNamespace(namespace);
    const verdict = findPreemption(table, info, profile, diagnosis, budgets, [...nominated.values()]);
    counts.triedPreemption('victims' in verdict ? verdict.victims.length : 0);
    carryOutPreemption(state, reports, info, message, verdict);
  }

  /** The pod counts on its node at once. The rest happens beside the main loop. Kubernetes: bindingCycle. */
  async function bind(queued: QueuedPod, row: number, startedMs: number): Promise<void> {
    const { info } = queued;
    const { namespace = '', name, uid } = info.pod.metadata;
    const nodeName = table.names[row] as string;
    const reserved = reserve(profileOf(info), info, table, row);
    table.addPod(info, nodeName);
    queued.state = 'assumed';
    nominated.delete(info.key);
    // A turn first decides on all its pods, and then binds them. Each kind of work then stays in the processor's caches.
    await Promise.resolve();
    let step = '';
    try {
      for (const [plugin, reservation] of reserved) {
        step = `running PreBind plugin "${plugin}"`;
        await reservation.preBind();
      }
      step = 'running Bind plugin "DefaultBinder"';
      await podClient.createSubresource({ namespace, name }, 'binding', {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { namespace, name, uid },
        target: { kind: 'Node', name: nodeName },
      });
      counts.attempted(info.pod, 'scheduled', clock.elapsedMs() - startedMs);
      counts.bound(queued.attempts, clock.elapsedMs() - queued.enteredMs);
      if (!disposables.isDisposed) reports.scheduled(info.pod, nodeName);
    } catch (error) {
      if (disposables.isDisposed) return;
      for (const [, reservation] of reserved) reservation.unreserve();
      // Meanwhile the pod may have been deleted, and another one may have its name.
      if (queue.get(info.key) !== queued) return;
      table.removePod(info.key);
      queue.move('AssignedPodDelete', { pod: info.pod });
      queue.retry(queued);
      if (hasReason(error, 'NotFound')) return;
      onError(error);
      counts.attempted(info.pod, 'error', clock.elapsedMs() - startedMs);
      reports.failed(info.pod, 'SchedulerError', `${step}: ${messageOf(error)}`);
    }
  }
}

/** Lets the plugins set aside what the pod needs on its node. Kubernetes: RunReservePluginsReserve. */
function reserve(profile: Profile, info: PodInfo, table: NodeTable, row: number) {
  const reserved: (readonly [plugin: string, Reservation])[] = [];
  for (const { plugin, isForStorage } of profile) {
    if (isForStorage && !info.hasStorage) continue;
    const reservation = plugin.reserve?.(info, table, row);
    if (reservation !== undefined) reserved.push([plugin.name, reservation]);
  }
  return reserved;
}

/** Nominates a node for the pod and evicts the victims there, or reports why there are none. */
function carryOutPreemption(
  { queue, nominated }: SchedulerState,
  reports: Reports,
  info: PodInfo,
  message: string,
  verdict: PreemptionVerdict,
): void {
  if ('message' in verdict) {
    if (!verdict.keepsNomination && nominated.delete(info.key)) queue.move('AssignedPodDelete');
    const nomination = verdict.keepsNomination ? undefined : '';
    return reports.failed(info.pod, 'Unschedulable', `${message} ${verdict.message}`, nomination);
  }
  const { nodeName, victims } = verdict;
  // Less important pods that waited for this node must look for another one.
  for (const other of nominated.values()) {
    if (other.nodeName !== nodeName || other.info.priority >= info.priority) continue;
    nominated.delete(other.info.key);
    reports.denominate(other.info.pod);
  }
  nominated.set(info.key, { info, nodeName });
  reports.failed(info.pod, 'Unschedulable', message, nodeName);
  for (const victim of victims) void reports.evict(victim, info.pod, nodeName);
}
