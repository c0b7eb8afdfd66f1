import {
  type LabelSelector,
  type Node,
  type NodeSelectorTerm,
  type Pod,
  type PodAffinityTerm,
  quantityMilliValue,
  type Taint,
  type TopologySpreadConstraint,
} from '../../../../src/kubernetes/api/index.ts';

/*
 * The scheduler as the Kubernetes documentation describes it, as slow and plain as possible: for each node it looks at
 * all pods again. It shares no code with the real one but the parser of quantities.
 */

type Labels = Readonly<Record<string, string>>;

/** Everything that a decision depends on. */
export interface NaiveCluster {
  readonly nodes: readonly Node[];
  /** Those whose node does not exist don't count. */
  readonly pods: readonly Pod[];
  readonly namespaces: Readonly<Record<string, Labels>>;
  /** The selector of the new pod's workload. */
  readonly group: LabelSelector | undefined;
  readonly packs: boolean;
}

const host = 'kubernetes.io/hostname';
const mebibyte = 1024 ** 2;
const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);
const label = (node: Node, key: string) => node.metadata.labels?.[key];
const podsOn = (cluster: NaiveCluster, node: Node) =>
  cluster.pods.filter(({ spec }) => spec.nodeName === node.metadata.name);
/** The pods on all nodes that have the same value of a label as this one. */
const podsBeside = (cluster: NaiveCluster, node: Node, key: string, among = cluster.nodes) =>
  among
    .filter((other) => label(node, key) !== undefined && label(other, key) === label(node, key))
    .flatMap((other) => podsOn(cluster, other));

function meets(
  labels: Labels,
  { key, operator, values = [] }: { key: string; operator: string; values?: readonly string[] },
) {
  const value = labels[key];
  if (operator === 'In') return value !== undefined && values.includes(value);
  if (operator === 'NotIn') return value === undefined || !values.includes(value);
  if (operator === 'Gt') return Number(value) > Number(values[0]);
  return (value !== undefined) === (operator === 'Exists');
}

const selects = (selector: LabelSelector | undefined, labels: Labels = {}) =>
  selector !== undefined &&
  Object.entries(selector.matchLabels ?? {}).every(([key, value]) => labels[key] === value) &&
  (selector.matchExpressions ?? []).every((expression) => meets(labels, expression));

const meetsTerm = ({ metadata }: Node, { matchExpressions = [], matchFields = [] }: NodeSelectorTerm) =>
  matchExpressions.length + matchFields.length > 0 &&
  matchExpressions.every((one) => meets(metadata.labels ?? {}, one)) &&
  matchFields.every((one) => meets({ 'metadata.name': metadata.name }, one));

const isWanted = ({ spec }: Pod, node: Node) =>
  selects({ matchLabels: spec.nodeSelector ?? {} }, node.metadata.labels) &&
  spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms.some((term) =>
    meetsTerm(node, term),
  ) !== false;

const isTolerated = (pod: Pod, taint: Taint) =>
  (pod.spec.tolerations ?? []).some(
    ({ key = taint.key, effect = taint.effect, operator, value }) =>
      key === taint.key && effect === taint.effect && (operator === 'Exists' || value === taint.value),
  );
const untolerated = (pod: Pod, node: Node, isSoft: boolean) =>
  (node.spec.taints ?? []).filter(
    (taint) => (taint.effect === 'PreferNoSchedule') === isSoft && !isTolerated(pod, taint),
  );

const amount = (text: string | undefined, name: string) =>
  text === undefined ? undefined : quantityMilliValue(text) / (name === 'cpu' ? 1 : 1000);
const has = (node: Node, name: string) => amount(node.status?.allocatable?.[name], name) ?? 0;
function requested(pods: readonly Pod[], name: string, unless = 0): number {
  const each = (containers: Pod['spec']['containers'] = []) =>
    containers.map(({ resources }) => amount(resources?.requests?.[name], name) ?? unless);
  return sum(pods.map(({ spec }) => Math.max(sum(each(spec.containers)), ...each(spec.initContainers))));
}

const portsOf = (pod: Pod) => pod.spec.containers.flatMap(({ ports }) => ports ?? []);

function isAbout(cluster: NaiveCluster, owner: Pod, term: PodAffinityTerm, { metadata }: Pod): boolean {
  const namespace = metadata.namespace ?? '';
  const isThere =
    term.namespaces === undefined && term.namespaceSelector === undefined
      ? namespace === owner.metadata.namespace
      : term.namespaces?.includes(namespace) || selects(term.namespaceSelector, cluster.namespaces[namespace]);
  return isThere && selects(term.labelSelector, metadata.labels);
}

const required = (pod: Pod, side: 'podAffinity' | 'podAntiAffinity') =>
  pod.spec.affinity?.[side]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

/** The nodes whose pods count for a constraint. */
const countedNodes = (cluster: NaiveCluster, pod: Pod, one: TopologySpreadConstraint, keys: readonly string[]) =>
  cluster.nodes.filter(
    (node) =>
      keys.every((key) => label(node, key) !== undefined) &&
      (one.nodeAffinityPolicy === 'Ignore' || isWanted(pod, node)) &&
      (one.nodeTaintsPolicy !== 'Honor' || untolerated(pod, node, false).length === 0),
  );
const peersAmong = (pods: readonly Pod[], pod: Pod, { labelSelector }: TopologySpreadConstraint) =>
  pods.filter(
    ({ metadata }) =>
      metadata.namespace === pod.metadata.namespace &&
      metadata.deletionTimestamp === undefined &&
      Object.keys(labelSelector ?? {}).length > 0 &&
      selects(labelSelector, metadata.labels),
  ).length;
const constraintsOf = (pod: Pod, when: string) =>
  (pod.spec.topologySpreadConstraints ?? []).filter(({ whenUnsatisfiable }) => whenUnsatisfiable === when);

const filters: Readonly<Record<string, (cluster: NaiveCluster, pod: Pod, node: Node) => boolean>> = {
  NodeUnschedulable: (_cluster, pod, node) =>
    node.spec.unschedulable !== true ||
    isTolerated(pod, { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }),
  TaintToleration: (_cluster, pod, node) => untolerated(pod, node, false).length === 0,
  NodeAffinity: (_cluster, pod, node) => isWanted(pod, node),
  NodePorts: (cluster, pod, node) =>
    podsOn(cluster, node)
      .flatMap(portsOf)
      .every((a) =>
        portsOf(pod).every(
          (b) =>
            a.hostPort !== b.hostPort || a.protocol !== b.protocol || (a.hostIP && b.hostIP && a.hostIP !== b.hostIP),
        ),
      ),
  NodeResourcesFit: (cluster, pod, node) =>
    podsOn(cluster, node).length < has(node, 'pods') &&
    ['cpu', 'memory', 'example.com/gpu'].every(
      (name) => requested([pod], name) === 0 || requested([pod, ...podsOn(cluster, node)], name) <= has(node, name),
    ),
  PodTopologySpread: (cluster, pod, node) =>
    constraintsOf(pod, 'DoNotSchedule').every((one, _index, all) => {
      const counted = countedNodes(
        cluster,
        pod,
        one,
        all.map(({ topologyKey }) => topologyKey),
      );
      const peers = (at: Node) => peersAmong(podsBeside(cluster, at, one.topologyKey, counted), pod, one);
      const domains = new Set(counted.map((at) => label(at, one.topologyKey))).size;
      const least = domains < (one.minDomains ?? 1) ? 0 : Math.min(...counted.map(peers));
      const self = Number(selects(one.labelSelector, pod.metadata.labels));
      return label(node, one.topologyKey) !== undefined && peers(node) + self - least <= one.maxSkew;
    }),
  InterPodAffinity(cluster, pod, node) {
    const near = required(pod, 'podAffinity');
    const isFriend = (other: Pod) => near.every((term) => isAbout(cluster, pod, term, other));
    const hasFriend = (at: Node, { topologyKey }: PodAffinityTerm) =>
      podsBeside(cluster, at, topologyKey).some(isFriend);
    const isFirst = isFriend(pod) && !cluster.nodes.some((at) => near.some((term) => hasFriend(at, term)));
    const repels = (owner: Pod, other: Pod, key: string) =>
      required(owner, 'podAntiAffinity').some(
        (term) => term.topologyKey === key && isAbout(cluster, owner, term, other),
      );
    return (
      near.every((term) => label(node, term.topologyKey) !== undefined && (isFirst || hasFriend(node, term))) &&
      Object.keys(node.metadata.labels ?? {}).every((key) =>
        podsBeside(cluster, node, key).every((other) => !repels(pod, other, key) && !repels(other, pod, key)),
      )
    );
  },
};

/** The first plugin that refuses the node, or undefined if the pod fits. */
export const naiveRefusal = (cluster: NaiveCluster, pod: Pod, node: Node): string | undefined =>
  Object.keys(filters).find((plugin) => filters[plugin]?.(cluster, pod, node) === false);

const ofHighest = (raw: readonly number[]) => raw.map((one) => Math.floor((100 * one) / Math.max(1, ...raw)));

function spreadScores(cluster: NaiveCluster, pod: Pod, nodes: readonly Node[]): readonly number[] {
  const byDefault = [
    { topologyKey: host, maxSkew: 3 },
    { topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5 },
  ].flatMap((one) =>
    cluster.group === undefined || cluster.packs ? [] : { ...one, labelSelector: cluster.group, whenUnsatisfiable: '' },
  );
  const hasOwn = pod.spec.topologySpreadConstraints !== undefined;
  const all = hasOwn ? constraintsOf(pod, 'ScheduleAnyway') : byDefault;
  if (all.length === 0) return nodes.map(() => 0);
  const keys = hasOwn ? all.map(({ topologyKey }) => topologyKey) : [];
  const scored = nodes.filter((node) => keys.every((key) => label(node, key) !== undefined));
  const points = (node: Node, one: TopologySpreadConstraint) => {
    const key = one.topologyKey;
    if (label(node, key) === undefined) return 0;
    const size = key === host ? scored.length : new Set(scored.map((at) => label(at, key))).size;
    const pods =
      key === host ? podsOn(cluster, node) : podsBeside(cluster, node, key, countedNodes(cluster, pod, one, keys));
    return peersAmong(pods, pod, one) * Math.log(size + 2) + (one.maxSkew - 1);
  };
  const raw = (node: Node) => Math.round(sum(all.map((one) => points(node, one))));
  const [min, max] = [Math.min(...scored.map(raw)), Math.max(...scored.map(raw))];
  return nodes.map((node) =>
    !scored.includes(node) ? 0 : max === 0 ? 100 : Math.floor((100 * (max + min - raw(node))) / max),
  );
}

function affinityScores(cluster: NaiveCluster, pod: Pod, nodes: readonly Node[]): readonly number[] {
  const preferred = ({ spec }: Pod) =>
    (['podAffinity', 'podAntiAffinity'] as const).flatMap((side) =>
      (spec.affinity?.[side]?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        ({ weight, podAffinityTerm }) => [podAffinityTerm, side === 'podAffinity' ? weight : -weight] as const,
      ),
    );
  const liking = (owner: Pod, other: Pod, key: string) =>
    [...preferred(owner), ...(owner === pod ? [] : required(owner, 'podAffinity').map((term) => [term, 1] as const))]
      .filter(([term]) => term.topologyKey === key && isAbout(cluster, owner, term, other))
      .map(([, weight]) => weight);
  const raw = nodes.map((node) =>
    sum(
      Object.keys(node.metadata.labels ?? {}).flatMap((key) =>
        podsBeside(cluster, node, key).flatMap((other) => [...liking(pod, other, key), ...liking(other, pod, key)]),
      ),
    ),
  );
  const [min, max] = [Math.min(...raw), Math.max(...raw)];
  return raw.map((one) => (max === min ? 0 : Math.floor(100 * ((one - min) / (max - min)))));
}

function fitScore(cluster: NaiveCluster, pod: Pod, node: Node): number {
  const scores = Object.entries({ cpu: 100, memory: 200 * mebibyte })
    .filter(([name]) => has(node, name) > 0)
    .map(([name, unless]) => {
      const taken = Math.min(has(node, name), requested([pod, ...podsOn(cluster, node)], name, unless));
      return Math.floor((100 * (cluster.packs ? taken : has(node, name) - taken)) / has(node, name));
    });
  return Math.floor(sum(scores) / Math.max(1, scores.length));
}

function balanceScore(cluster: NaiveCluster, pod: Pod, node: Node): number {
  if (cluster.packs || requested([pod], 'cpu') + requested([pod], 'memory') === 0) return 0;
  const [a = 0, b = a] = ['cpu', 'memory']
    .filter((name) => has(node, name) > 0)
    .map((name) => Math.min(1, requested([pod, ...podsOn(cluster, node)], name) / has(node, name)));
  return Math.floor((1 - Math.abs(a - b) / 2) * 100);
}

function imageScore(cluster: NaiveCluster, { spec }: Pod, node: Node): number {
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const size = (at: Node, image = '') => at.status?.images?.find(({ names }) => names?.includes(image))?.sizeBytes ?? 0;
  const share = (image?: string) => cluster.nodes.filter((at) => size(at, image) > 0).length / cluster.nodes.length;
  const bytes = sum(containers.map(({ image }) => Math.floor(size(node, image) * share(image))));
  const [min, max] = [23 * mebibyte, 1000 * mebibyte * containers.length];
  return Math.floor((100 * (Math.min(max, Math.max(min, bytes)) - min)) / (max - min));
}

/** The weighted scores of the nodes on which the pod fits, by plugin. */
export function naiveScores(
  cluster: NaiveCluster,
  pod: Pod,
  nodes: readonly Node[],
): Record<string, readonly number[]> {
  const wishes = pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const granted = (node: Node) =>
    sum(wishes.map(({ weight, preference }) => (meetsTerm(node, preference) ? weight : 0)));
  return {
    TaintToleration: ofHighest(nodes.map((node) => untolerated(pod, node, true).length)).map((one) => 3 * (100 - one)),
    NodeAffinity: ofHighest(nodes.map(granted)).map((one) => 2 * one),
    NodeResourcesFit: nodes.map((node) => fitScore(cluster, pod, node)),
    PodTopologySpread: spreadScores(cluster, pod, nodes).map((one) => 2 * one),
    InterPodAffinity: affinityScores(cluster, pod, nodes).map((one) => 2 * one),
    NodeResourcesBalancedAllocation: nodes.map((node) => balanceScore(cluster, pod, node)),
    ImageLocality: nodes.map((node) => imageScore(cluster, pod, node)),
  };
}
