import { parseDuration } from '../../../formats/index.ts';
import {
  type ClusterAutoscaler,
  daemonSets,
  isNodeReady,
  isPodTerminal,
  type Machine,
  machines,
  type Node,
  nodes,
  type ObjectReference,
  oldestFirst,
  type OwnerReference,
  parseOptionalTime,
  type Pod,
  podDisruptionBudgets,
  pods,
  taintNotReady,
} from '../../../kubernetes/api/index.ts';
import {
  type Client,
  type EventRecorder,
  type InformerFactory,
  objectReference,
} from '../../../kubernetes/client/index.ts';
import type { Simulator } from '../../../control-plane/scheduler/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { continueDrain, type DrainContext, drainTaintOf, startDrain } from './drain.ts';
import { findUnneeded, mayBeDrained, podsToMove, type UsedNode } from './scale-down.ts';
import { planScaleUp, wantsNode } from './scale-up.ts';
import { groupName, statusMap, statusText, writeStatus } from './status.ts';

/** The autoscaler owns the Machines with this label. */
const groupLabel = 'lab.drydock.dev/node-group';
/** One scan looks at so many waiting pods, the oldest first. */
const pendingMax = 1000;
/** For so long, a Machine whose node is not ready yet counts as coming. */
const provisionMsMax = 60_000;
const defaultDelay = '10m';

/** The nodes that the lab can make. */
export interface NodeSource {
  /** How many zones the nodes take turns in. */
  readonly zoneCount: number;
  /** The next so many nodes whose names are not taken, as their kubelets would register them. */
  next(count: number, taken: ReadonlySet<string>): readonly Node[];
}

export interface ScanContext {
  readonly client: Client;
  readonly clock: Clock;
  readonly informers: InformerFactory;
  readonly recorder: EventRecorder;
  readonly simulator: Simulator;
  readonly source: NodeSource;
}

/** The cluster at the start of a scan. */
interface View {
  readonly spec: ClusterAutoscaler['spec'];
  /** What the autoscaler makes goes when the ClusterAutoscaler goes. */
  readonly owners: readonly OwnerReference[];
  readonly nodes: readonly Node[];
  /** The pods that have not ended. */
  readonly pods: readonly Pod[];
  readonly machines: readonly Machine[];
  readonly own: readonly Machine[];
  readonly ownNodes: readonly UsedNode[];
}

/** Looks at the cluster again and again, and adds or removes nodes. Kubernetes: StaticAutoscaler, RunOnce. */
export class Scanner {
  private readonly context: ScanContext;
  /** Since when each node is not needed. */
  private unneeded: ReadonlyMap<string, number> = new Map();
  /** What each waiting pod was told last, by its uid. */
  private told: ReadonlyMap<string, string> = new Map();
  private addedMs = Number.NEGATIVE_INFINITY;
  private written = '';
  private status: ObjectReference = statusMap;

  constructor(context: ScanContext) {
    this.context = context;
  }

  async scan(autoscaler: ClusterAutoscaler): Promise<void> {
    const view = await this.look(autoscaler);
    await this.report(view);
    const draining = view.ownNodes.filter(({ node }) => drainTaintOf(node) !== undefined);
    for (const used of draining) await continueDrain(this.drainContext, used);
    if (view.own.some((machine) => this.isComing(machine, view)) || (await this.scaleUp(view))) return;
    if (draining.length === 0) await this.scaleDown(view);
    else
      this.unneeded = new Map(
        [...this.unneeded].filter(([name]) => !draining.some((used) => nameOf(used.node) === name)),
      );
  }

  private get drainContext(): DrainContext {
    return { ...this.context, status: this.status };
  }

  private async look({ apiVersion = '', kind = '', metadata, spec }: ClusterAutoscaler): Promise<View> {
    const { informers } = this.context;
    for (const each of [nodes, pods, machines, daemonSets, podDisruptionBudgets])
      informers.informer(each as typeof nodes);
    await informers.waitForSync();
    const allPods = informers.informer(pods).lister.list((pod) => !isPodTerminal(pod));
    const allMachines = informers.informer(machines).lister.list();
    const own = allMachines.filter(({ metadata }) => metadata.labels?.[groupLabel] === groupName);
    const { lister } = informers.informer(nodes);
    const podsByNode = new Map(own.map((machine) => [nameOf(machine), [] as Pod[]]));
    for (const pod of allPods) podsByNode.get(pod.spec.nodeName ?? '')?.push(pod);
    const ownNodes = [...podsByNode].flatMap(([name, pods]) => {
      const node = lister.getByKey(name);
      return node === undefined ? [] : { node, pods };
    });
    const owners = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid }];
    return { spec, owners, nodes: lister.list(), pods: allPods, machines: allMachines, own, ownNodes };
  }

  /** Nothing is decided while a node is coming: it may be all that the waiting pods need. */
  private isComing(machine: Machine, { ownNodes }: View): boolean {
    const ageMs = this.context.clock.nowMs() - (parseOptionalTime(machine.metadata.creationTimestamp) ?? 0);
    return ageMs < provisionMsMax && !ownNodes.some(({ node }) => nameOf(node) === nameOf(machine) && isReady(node));
  }

  /** Returns true if it has added nodes. */
  private async scaleUp(view: View): Promise<boolean> {
    const { client, clock, informers, recorder, simulator, source } = this.context;
    const { minSize = 0, maxSize = 0 } = view.spec;
    const size = view.own.length;
    const pending = view.pods.filter(wantsNode).sort(oldestFirst).slice(0, pendingMax);
    if (pending.length === 0 && size >= minSize) return false;
    const nodeNames = view.nodes.map(nameOf);
    const room = Math.max(0, maxSize - size);
    const candidates = source.next(room + source.zoneCount, new Set([...nodeNames, ...view.machines.map(nameOf)]));
    const supply = { nodeNames, room, candidates, daemonSets: informers.informer(daemonSets).lister.list() };
    const plan = planScaleUp(await simulator.simulate(view.nodes, view.pods), pending, supply, source.zoneCount);
    for (const [pod, why] of plan.refused)
      if (this.told.get(pod.metadata.uid) !== why)
        recorder.event(
          objectReference(pods, pod),
          'Normal',
          'NotTriggerScaleUp',
          `pod didn't trigger scale-up: 1 ${why}`,
        );
    this.told = new Map(Array.from(plan.refused, ([pod, why]) => [pod.metadata.uid, why]));
    const names =
      plan.nodeNames.length > 0 ? plan.nodeNames : candidates.slice(0, Math.max(0, minSize - size)).map(nameOf);
    if (names.length === 0) return false;

    this.addedMs = clock.nowMs();
    const next = size + names.length;
    const text = `Scale-up: setting group ${groupName} size to ${next} instead of ${size} (max: ${maxSize})`;
    recorder.event(this.status, 'Normal', 'ScaledUpGroup', text);
    const triggered = `pod triggered scale-up: [{${groupName} ${size}->${next} (max: ${maxSize})}]`;
    for (const pod of plan.helped) recorder.event(objectReference(pods, pod), 'Normal', 'TriggeredScaleUp', triggered);
    for (const name of names) {
      const metadata = { name, labels: { [groupLabel]: groupName }, ownerReferences: view.owners };
      await client.resource(machines).create({ apiVersion: 'lab.drydock.dev/v1alpha1', kind: machines.kind, metadata });
    }
    return true;
  }

  /** Starts to drain all empty nodes whose time has come, or else one node with pods. */
  private async scaleDown(view: View): Promise<void> {
    const { clock, informers, simulator } = this.context;
    const { minSize = 0, scaleDownUnneededTime = defaultDelay, scaleDownDelayAfterAdd = defaultDelay } = view.spec;
    const budgets = informers.informer(podDisruptionBudgets).lister.list();
    const spare = Math.max(0, view.own.length - minSize);
    const candidates = spare === 0 ? [] : view.ownNodes.filter((used) => mayBeDrained(used, budgets));
    const others = view.nodes.filter((node) => !candidates.some((used) => used.node === node)).map(nameOf);
    const found =
      candidates.length === 0 ? [] : findUnneeded(await simulator.simulate(view.nodes, view.pods), candidates, others);
    const nowMs = clock.nowMs();
    const sinceMs = ({ node }: UsedNode) => this.unneeded.get(nameOf(node)) ?? nowMs;
    this.unneeded = new Map(found.map((used) => [nameOf(used.node), sinceMs(used)]));
    if (nowMs - this.addedMs < parseDuration(scaleDownDelayAfterAdd)) return;
    const due = found.filter((used) => nowMs - sinceMs(used) >= parseDuration(scaleDownUnneededTime));
    const empty = due.filter((used) => podsToMove(used.pods).length === 0);
    for (const used of empty.length > 0 ? empty.slice(0, spare) : due.slice(0, 1))
      await startDrain(this.drainContext, used);
  }

  private async report(view: View): Promise<void> {
    const counts = (all: readonly Node[]) => ({ total: all.length, ready: all.filter(isReady).length });
    const group = counts(view.ownNodes.map(({ node }) => node));
    const { spec, own } = view;
    const text = statusText({
      spec,
      cluster: counts(view.nodes),
      group,
      target: own.length,
      unneeded: this.unneeded.size,
    });
    if (text === this.written) return;
    this.status = await writeStatus(this.context.client, view.owners, text, this.context.clock.nowMs());
    this.written = text;
  }
}

const nameOf = ({ metadata }: Node | Machine) => metadata.name;

function isReady(node: Node): boolean {
  return isNodeReady(node) && node.spec.taints?.some(({ key }) => key === taintNotReady) !== true;
}
