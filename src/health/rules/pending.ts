import {
  addQuantities,
  deprecatedNodeLabels,
  formatQuantity,
  type Node,
  parseQuantity,
  type Pod,
  podCondition,
  podRequests,
  type Quantity,
  subtractQuantities,
  tolerates,
} from '../../api/index.ts';
import { closestName } from '../../base/index.ts';
import { fieldIn } from '../containers-of.ts';
import { changeField, openManifest } from '../fixes.ts';
import { markWrong } from '../letters.ts';
import { message } from '../message.ts';
import type { Fix, Proof, Reason } from '../reason.ts';
import { refOf, sourceOf } from '../template-of.ts';
import type { HealthView } from '../viewed-objects.ts';
import { placementReason } from './placement.ts';

/** Free CPU and memory is computed for clusters up to this size. Otherwise it would take too long. */
const nodesMax = 20;
const podsMax = 1_000;

/** A pod that the scheduler can't place. Its message counts the nodes that failed for each cause. */
export function pendingReason(pod: Pod, view: HealthView): Reason | undefined {
  const { status, reason, message: said = '' } = podCondition(pod, 'PodScheduled') ?? {};
  if (status !== 'False' || reason !== 'Unschedulable') return undefined;
  const nodes = [...(view.list('Node') ?? [])];
  const asItIs: Proof = { label: message('The scheduler says'), parts: [{ text: said }] };
  const about = { health: 'warning' as const, object: refOf(pod, 'Pod'), proof: asItIs };
  const source = sourceOf(pod, view);
  const open = source === undefined ? [] : [openManifest(source.ref)];
  // These filters run late: the nodes that they refused have passed the checks of taints and labels.
  const placement = placementReason(pod, said, nodes, view);
  if (placement !== undefined) return { ...about, ...placement, fixes: [...placement.fixes, ...open] };
  if (said.includes('untolerated taint')) {
    const taint = taintToTolerate(pod, nodes);
    if (taint !== undefined)
      return {
        ...about,
        id: 'pending-taint',
        sentence: message('No node lets this pod in.'),
        more: message('The taint {0} keeps away all pods that do not tolerate it.', taint.key),
        short: message('no node lets it in'),
        fixes: [
          ...changeField(message('Tolerate it'), source?.ref, source && [...source.path, 'tolerations'], [
            ...(pod.spec.tolerations ?? []).filter(({ key = '' }) => !key.startsWith('node.kubernetes.io/')),
            { key: taint.key, operator: 'Exists', effect: taint.effect },
          ]),
          ...open,
        ],
      };
  }
  const closed = nodes.filter(({ spec }) => spec?.unschedulable === true);
  const [firstClosed] = closed;
  if (said.includes('were unschedulable') && firstClosed !== undefined) {
    const ref = refOf(firstClosed, 'Node');
    return {
      ...about,
      id: 'pending-cordon',
      sentence: message('No node takes this pod.'),
      more:
        closed.length === 1
          ? message('{0} is closed for new pods (cordoned).', ref.name)
          : message('{0} nodes are closed for new pods (cordoned).', closed.length),
      short: message('no open node'),
      fixes: changeField(message('Open {0} again', ref.name), ref, ['spec', 'unschedulable'], undefined),
    };
  }
  if (said.includes('node affinity/selector')) return selectorReason(pod, nodes, { ...about, fixes: open }, view);
  if (said.includes('Insufficient ')) {
    const tooMuch = resourceReason(pod, nodes, view);
    if (tooMuch !== undefined) return { ...about, ...tooMuch, fixes: [...tooMuch.fixes, ...open].slice(0, 2) };
  }
  return {
    ...about,
    id: 'pending',
    sentence: message('No node can take this pod.'),
    short: message('no node'),
    fixes: open,
  };
}

/** A taint that keeps the pod away, if it is one that a person has set. The scheduler's message does not name it. */
function taintToTolerate(pod: Pod, nodes: readonly Node[]) {
  return nodes
    .flatMap(({ spec }) => spec?.taints ?? [])
    .find(
      (taint) =>
        taint.effect !== 'PreferNoSchedule' &&
        !taint.key.startsWith('node.kubernetes.io/') &&
        !tolerates(pod.spec.tolerations, taint),
    );
}

function selectorReason(
  pod: Pod,
  nodes: readonly Node[],
  about: Omit<Reason, 'id' | 'sentence' | 'short'>,
  view: HealthView,
): Reason {
  const base = {
    ...about,
    id: 'pending-selector',
    sentence: message('No node has the labels that this pod asks for.'),
    short: message('no such node'),
  };
  for (const [key, value] of Object.entries(pod.spec.nodeSelector ?? {})) {
    const values = new Set(nodes.map(({ metadata }) => metadata.labels?.[key]).filter((has) => has !== undefined));
    if (values.has(value)) continue;
    const newKey = /use "([^"]+)" instead/.exec(deprecatedNodeLabels.get(key) ?? '')?.[1];
    if (values.size === 0 && newKey !== undefined) return { ...base, ...renamedLabel(pod, key, newKey, about, view) };
    const near = closestName(value, values);
    const source = sourceOf(pod, view);
    return {
      ...base,
      proof: {
        label: message('The pod asks for'),
        parts: [{ text: `${key}=` }, ...(near === undefined ? [{ text: value }] : markWrong(value, near))],
        ...(near === undefined
          ? {}
          : { but: { label: message('but nodes have'), parts: [{ text: `${key}=` }, ...markWrong(near, value)] } }),
      },
      fixes:
        near === undefined
          ? about.fixes
          : [
              ...changeField(
                message('Change to {0}', `${key}=${near}`),
                source?.ref,
                source && [...source.path, 'nodeSelector', key],
                near,
              ),
              ...about.fixes,
            ],
    };
  }
  return base;
}

/** A label that Kubernetes has replaced by another one, such as node-role.kubernetes.io/master. */
function renamedLabel(
  pod: Pod,
  key: string,
  newKey: string,
  about: Pick<Reason, 'fixes'>,
  view: HealthView,
): Pick<Reason, 'more' | 'proof' | 'fixes'> {
  const source = sourceOf(pod, view);
  const value = pod.spec.nodeSelector?.[key];
  const path = source && [...source.path, 'nodeSelector'];
  const [change] = changeField(message('Change to {0}', newKey), source?.ref, path && [...path, newKey], value);
  const rename: readonly Fix[] =
    change?.kind === 'change' && path !== undefined
      ? [{ ...change, changes: [{ path: [...path, key], value: undefined }, ...change.changes] }]
      : [];
  return {
    more: message('Kubernetes has replaced the label {0} by {1}.', key, newKey),
    proof: { label: message('The pod asks for'), parts: [{ text: key, isWrong: true }, { text: `=${value ?? ''}` }] },
    fixes: [...rename, ...about.fixes],
  };
}

interface Free {
  readonly node: string;
  readonly amount: Quantity;
}

/** Finds CPU or memory of which the pod asks more than one node has free. */
function resourceReason(
  pod: Pod,
  nodes: readonly Node[],
  view: HealthView,
): Pick<Reason, 'id' | 'sentence' | 'more' | 'short' | 'proof' | 'fixes'> | undefined {
  const asked = podRequests(pod);
  for (const name of ['cpu', 'memory'] as const) {
    const wanted = asked.get(name);
    const free = wanted === undefined ? undefined : freeOn(nodes, name, view);
    const most = free?.reduce((a, b) => (b.amount.nanos > a.amount.nanos ? b : a));
    if (wanted === undefined || free === undefined || most === undefined || most.amount.nanos >= wanted.nanos) continue;
    const less = name === 'cpu' ? fewerCpus(most.amount) : lessMemory(most.amount);
    const source = sourceOf(pod, view);
    const [container] = pod.spec.containers;
    const path =
      source && container && pod.spec.containers.length === 1
        ? fieldIn(source, { spec: container, path: ['containers', 0] }, 'resources')
        : undefined;
    return {
      id: name === 'cpu' ? 'pending-cpu' : 'pending-memory',
      sentence: message('No node has room for this pod.'),
      more:
        name === 'cpu'
          ? message('It asks for {0} CPUs; the most that is free on one node is {1}.', cpus(wanted), cpus(most.amount))
          : message(
              'It asks for {0} of memory; the most that is free on one node is {1}.',
              bytes(wanted),
              bytes(most.amount),
            ),
      short: name === 'cpu' ? message('needs {0} CPUs', cpus(wanted)) : message('needs {0}', bytes(wanted)),
      proof: {
        label: name === 'cpu' ? message('Free CPUs') : message('Free memory'),
        parts: [
          {
            text: free
              .map(({ node, amount }) => `${node} ${name === 'cpu' ? cpus(amount) : bytes(amount)}`)
              .join(' · '),
          },
        ],
      },
      fixes:
        less === undefined || path === undefined || source === undefined
          ? []
          : [
              {
                kind: 'change',
                title: message('Ask for {0}', name === 'memory' ? less : less === '1' ? '1 CPU' : `${less} CPUs`),
                object: source.ref,
                // A limit may not be below a request, so it stays only if it is another number.
                changes: (container?.resources?.limits?.[name] === container?.resources?.requests?.[name]
                  ? ['requests', 'limits']
                  : ['requests']
                ).map((side) => ({ path: [...path, side, name], value: less })),
              },
            ],
    };
  }
  return undefined;
}

/** What is free on each node that is open. Undefined if the cluster is too large, or not all pods are known. */
function freeOn(nodes: readonly Node[], name: 'cpu' | 'memory', view: HealthView): readonly Free[] | undefined {
  const open = nodes.filter(({ spec }) => spec?.unschedulable !== true);
  if (open.length === 0 || open.length > nodesMax || view.list('Pod') === undefined) return undefined;
  let podCount = 0;
  const free: Free[] = [];
  for (const node of open) {
    let used = parseQuantity('0');
    for (const pod of view.podsOn(node.metadata.name)) {
      if (++podCount > podsMax) return undefined;
      if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') continue;
      const amount = podRequests(pod).get(name);
      if (amount !== undefined) used = addQuantities(used, amount);
    }
    const whole = parseQuantity(node.status?.allocatable?.[name] ?? '0');
    free.push({ node: node.metadata.name, amount: subtractQuantities(whole, used) });
  }
  return free;
}

const nano = 1_000_000_000n;
const cpus = ({ nanos }: Quantity) => String(Math.floor(Number(nanos / 10_000_000n)) / 100);
/** 300Mi, 7.9Gi */
function bytes({ nanos }: Quantity): string {
  const mebis = Number(nanos / nano) / 1024 ** 2;
  return mebis < 1024 ? `${Math.floor(mebis)}Mi` : `${Math.floor(mebis / 102.4) / 10}Gi`;
}

/** About half of what is free, as a number that people write. Undefined if there is hardly anything. */
function fewerCpus(free: Quantity): string | undefined {
  const half = Number(free.nanos / 1_000_000n) / 2_000;
  if (half >= 1) return String(Math.floor(half));
  const milli = Math.floor(half * 10) * 100;
  return milli === 0 ? undefined : formatQuantity(parseQuantity(`${milli}m`));
}

function lessMemory(free: Quantity): string | undefined {
  const half = Number(free.nanos / nano) / 1024 ** 2 / 2;
  const power = 2 ** Math.floor(Math.log2(half));
  return half < 16 ? undefined : power < 1024 ? `${power}Mi` : `${power / 1024}Gi`;
}
