import { fieldsOf, type Message, message } from '../../../base/index.ts';
import type { AppliedObject, ScenarioRecord, Weakness } from '../../../formats/messages/index.ts';
import { type Node, type Pod, requiredNodeAffinity, resourceRefs } from '../../../kubernetes/api/index.ts';
import { describeSeconds } from '../../../why/index.ts';
import { drainNode, isServing, setCordon, wantedPodsOf } from '../disruptions/index.ts';
import { judgeLosses } from './judge-losses.ts';
import { timeOf } from './pod-history.ts';
import { describeExpectedGap, describePlaceholder, judgeTroubles } from './rollout.ts';
import type { ScenarioOutcome, ScenarioRun } from './scenario.ts';
import { isUnschedulable, type TrialApp } from './trial-app.ts';
import { type Trouble, TroubleFinder } from './trouble-finder.ts';

/** What the drains of one scenario have found so far. */
interface Drains {
  readonly run: ScenarioRun;
  readonly nodes: readonly Node[];
  /** The workloads that a budget holds. Later nodes leave them alone. */
  readonly blocked: Weakness[];
  /** The workloads whose pods have met on one node by chance. */
  readonly met: Set<AppliedObject>;
  /** Once there are any, no further node is drained. */
  troubles: readonly Trouble[];
  /** True if the cluster has to stay as it is, to show why a drain is blocked. */
  isHalted: boolean;
}

/**
 * Drains each node of these workloads' pods. Those of `withGap` and the placeholders move in a second round, so that
 * their expected losses hide no others.
 */
export async function drainNodes(
  run: ScenarioRun,
  chosen: readonly AppliedObject[],
  withGap: readonly AppliedObject[],
): Promise<ScenarioOutcome> {
  const { app } = run;
  const running = chosen.filter((workload) => app.podsOf(workload).length > 0);
  const movable = running.filter(({ kind }) => kind !== 'DaemonSet' && kind !== 'Pod');
  const placeholders = movable.filter((workload) => app.habitsOf(workload).placeholder !== undefined);
  const late = movable.filter((workload) => withGap.includes(workload) || placeholders.includes(workload));
  const early = movable.filter((workload) => !late.includes(workload));

  const { items: nodes } = await run.client.resource(resourceRefs.Node).list();
  const drains: Drains = { run, nodes, blocked: [], met: new Set(), troubles: [], isHalted: false };
  await drainRound(drains, early, () => run.awaitCalm());
  const lateMs = isOver(drains) || late.length === 0 ? Number.POSITIVE_INFINITY : run.nowMs;
  if (Number.isFinite(lateMs)) run.expectedSinceMs = lateMs;
  await drainRound(drains, late, () => run.awaitRest(late));
  const record = await run.finish();

  const requests = record.requests.filter(({ atMs, durationMs }) => atMs + durationMs < lateMs);
  const losses = judgeLosses({ ...record, requests }, run.targets, (each) => app.habitsOf(each).standIns.length > 0);
  const ends = judgeTroubles(app, drains.troubles, movable);
  const gapped = Number.isFinite(lateMs) ? late.filter((workload) => !placeholders.includes(workload)) : [];
  const weaknesses = [...losses.weaknesses, ...drains.blocked, ...ends.weaknesses];
  const doubts = [...losses.doubts, ...ends.doubts];
  const hasPassed = (each: AppliedObject): boolean =>
    ![...weaknesses, ...doubts].some(({ workload }) => workload === each);
  const singles = early.filter((workload) => wantedPodsOf(app.viewOf(workload).live) === 1 && hasPassed(workload));
  return {
    weaknesses,
    doubts,
    isUntried: movable.length === placeholders.length,
    notes: [
      ...losses.notes,
      ...singles.flatMap((workload) => describeCoveredGap(record, workload)),
      ...describeExpectedGap(record, gapped, lateMs),
      ...placeholders.map((workload) => describePlaceholder(workload, app.habitsOf(workload).placeholder ?? '')),
      ...Array.from(drains.met, describeMeeting),
      ...running.filter((workload) => !movable.includes(workload)).map(describeStaying),
      ...(running.length === 0 ? [message('There is no pod to evict.')] : []),
    ],
  };
}

const isOver = ({ troubles, isHalted }: Drains): boolean => isHalted || troubles.length > 0;

/** Drains each node that has pods of these workloads now, and lets them settle before the next. */
async function drainRound(
  drains: Drains,
  workloads: readonly AppliedObject[],
  settle: () => Promise<readonly Trouble[]>,
): Promise<void> {
  const { run } = drains;
  const names = new Set(workloads.flatMap((each) => run.podsOf(each)).flatMap(({ spec }) => spec.nodeName ?? []));
  for (const node of [...names].sort()) {
    const leaving = workloads.filter(
      (workload) =>
        run.podsOf(workload).some(({ spec }) => spec.nodeName === node) &&
        !drains.blocked.some((weakness) => weakness.workload === workload),
    );
    if (isOver(drains) || leaving.length === 0) continue;

    run.act(message('Drain {0}', node));
    await setCordon(run.client, node, true);
    await evictFrom(drains, node, leaving);
    if (drains.isHalted) return run.onCleanUp(() => setCordon(run.client, node, false));
    await awaitReplacements(run, leaving);

    run.act(message('Uncordon {0}', node));
    await setCordon(run.client, node, false);
    drains.troubles = await settle();
  }
}

async function evictFrom(drains: Drains, node: string, workloads: readonly AppliedObject[]): Promise<void> {
  const { run } = drains;
  const { app } = run;
  // A replacement that tolerates the cordon may come back at once, and stays.
  const owners = new Map(
    workloads.flatMap((each) => app.podsOf(each).map(({ metadata }) => [metadata.uid, each] as const)),
  );
  const finder = new TroubleFinder(app);
  const findOpen = (): readonly AppliedObject[] => app.workloads.filter((workload) => !app.isAtRest(workload));
  let isHopeless = false;
  const { blocked } = await drainNode(run.client, node, {
    isChosen: ({ metadata }) => owners.has(metadata.uid),
    mayEvict(pod, pods) {
      const workload = owners.get(pod.metadata.uid) as AppliedObject;
      const isHeld = !isHopeless && isLastByChance(drains, workload, pod, pods);
      if (isHeld) drains.met.add(workload);
      return !isHeld;
    },
    isAtRest: () => isHopeless || findOpen().length === 0,
    waitUntil: (holds) =>
      run.waitUntil(
        async () => {
          const open = findOpen();
          isHopeless = open.length > 0 && (await finder.find(open)).length > 0;
          return holds();
        },
        message('The drain of {0} has not ended.', node),
      ),
  });

  for (const workload of workloads) {
    const pods = blocked.map(({ metadata }) => metadata.uid).filter((uid) => owners.get(uid) === workload);
    if (pods.length > 0) drains.blocked.push({ type: 'stuck', workload, pods, node });
  }
  drains.isHalted = blocked.length > 0 && isHopeless;
}

/**
 * True for the last pod in service of several replicas, unless their manifest brings them together. The scheduler breaks
 * ties by chance, and the verdict must not depend on that. So this pod waits for the replacement of another.
 */
function isLastByChance(
  { run: { app }, nodes }: Drains,
  workload: AppliedObject,
  pod: Pod,
  staying: readonly Pod[],
): boolean {
  const { live, pods } = app.viewOf(workload);
  const { podAffinity, nodeAffinity } = pod.spec.affinity ?? {};
  const isAllowed = requiredNodeAffinity(pod) ?? (() => true);
  const mustMeet =
    podAffinity !== undefined ||
    nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution !== undefined ||
    pod.spec.nodeName === fixedNodeOf(live) ||
    nodes.filter(isAllowed).length <= 2; // the drain of one node fills the other
  if (wantedPodsOf(live) < 2 || mustMeet || pods.some(isUnschedulable)) return false;

  const isOther = (other: Pod): boolean =>
    other.metadata.uid !== pod.metadata.uid && staying.some(({ metadata }) => metadata.uid === other.metadata.uid);
  return !pods.some((other) => isOther(other) && isServing(other) && app.isInService(workload, other));
}

const fixedNodeOf = (live: unknown): unknown => fieldsOf(live, 'spec', 'template', 'spec')['nodeName'];

/** Waits until the evicted pods are gone, and the new ones are in service or need the drained node. */
async function awaitReplacements(run: ScenarioRun, workloads: readonly AppliedObject[]): Promise<void> {
  const { app } = run;
  const finder = new TroubleFinder(app);
  await run.waitUntil(async () => {
    const open = workloads.filter((workload) => !app.isAtRest(workload));
    return open.every((workload) => awaitsNode(app, workload)) || (await finder.find(open)).length > 0;
  }, message('The evicted pods have not been replaced.'));
}

const awaitsNode = (app: TrialApp, workload: AppliedObject): boolean =>
  !app.hasOldPods(workload) && app.podsOf(workload).some(isUnschedulable);

/** For a workload with one replica. Empty unless its evicted pod has answered while the new one was not ready. */
function describeCoveredGap({ pods, requests }: ScenarioRecord, workload: AppliedObject): readonly Message[] {
  const own = pods.filter((pod) => pod.workload === workload);
  const evicted = own.find((pod) => Number.isFinite(timeOf(pod, 'deleting')));
  if (evicted === undefined) return [];
  const startMs = timeOf(evicted, 'deleting');
  const endMs = Math.min(...own.filter((pod) => pod !== evicted).map((pod) => timeOf(pod, 'ready')));
  const answers = requests.filter(({ pod, atMs }) => pod === evicted.uid && atMs >= startMs && atMs < endMs);
  if (!Number.isFinite(endMs) || answers.length === 0 || answers.some(({ isLost }) => isLost)) return [];
  return [
    message(
      'With one replica, {0} had no ready pod for {1}. Only the stopping pod answered, so a slower start would lose requests.',
      workload.name,
      describeSeconds(endMs - startMs),
    ),
  ];
}

const describeMeeting = ({ name }: AppliedObject): Message =>
  message(
    'All pods of {0} had met on one node by chance. The trial evicted the last one after the others were replaced.',
    name,
  );

const describeStaying = ({ kind, name }: AppliedObject): Message =>
  kind === 'Pod'
    ? message('The pod {0} was not evicted. It has no controller, so a drain would delete it for good.', name)
    : message('A drain leaves the pods of the DaemonSet {0} alone.', name);
