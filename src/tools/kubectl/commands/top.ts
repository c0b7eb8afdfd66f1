import {
  type KubernetesObject,
  type Node,
  type NodeMetrics,
  parseOptionalTime,
  type Pod,
  type PodMetrics,
  podUsage,
  quantityMilliValue,
  quantityValue,
  type ResourceUsage,
  totalUsage,
} from '../../../kubernetes/api/index.ts';
import { byName, command } from '../command-line/command.ts';
import { boolean, noEffect, text } from '../../shared/index.ts';
import { selectorFlag } from '../command-line/object-flags.ts';
import { fail, usageError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { alignRows } from '../../../formats/index.ts';

const common = {
  ...selectorFlag,
  'no-headers': boolean('Print no headers'),
  'sort-by': text('Sort by cpu or memory; the highest use comes first'),
  'use-protocol-buffers': noEffect(boolean('JSON carries the same metrics', { default: true })),
};

const topNode = command({
  name: 'node',
  aliases: ['nodes', 'no'],
  summary: 'Show how much CPU and memory nodes use',
  usage: '[NAME | -l label]',
  completes: 'node',
  examples: [['All nodes', 'kubectl top node']],
  flags: {
    ...common,
    'show-capacity': boolean('Calculate percentages of the whole node, not only of what pods can use'),
  },
  async run(
    { kubectl, args, path },
    { 'sort-by': sortBy, selector, 'show-capacity': showCapacity, 'no-headers': noHeaders },
  ) {
    const [name = ''] = args;
    if (args.length > 1) throw usageError(path, 'node [NAME | -l label]');
    checkOrder(sortBy);
    if (name !== '' && selector !== '') fail('only one of NAME or --selector can be provided');
    const metrics = await readMetrics<NodeMetrics>(kubectl, 'nodes', name, selector);
    if (metrics.length === 0) fail('metrics not available yet');
    const query = { labelSelector: selector || undefined };
    const nodes =
      name === ''
        ? (await kubectl.api.get<{ readonly items: readonly Node[] }>('/api/v1/nodes', { query })).items
        : [await kubectl.api.get<Node>(`/api/v1/nodes/${encodeURIComponent(name)}`)];
    const rest = new Map(
      nodes.map(({ metadata, status }) => [
        metadata.name ?? '',
        (showCapacity ? status?.capacity : status?.allocatable) ?? {},
      ]),
    );
    const rows = sorted(metrics, ({ usage }) => usage, sortBy).map(({ metadata, usage }) => {
      const available = rest.get(metadata.name) ?? {};
      rest.delete(metadata.name);
      const cells = cellsOf(usage);
      const part = (resource: string) =>
        available[resource] === undefined
          ? []
          : [
              `${Math.floor((100 * quantityMilliValue(usage[resource] ?? '0')) / (quantityMilliValue(available[resource]) || Number.POSITIVE_INFINITY))}%`,
            ];
      return [metadata.name, cells[0], ...part('cpu'), cells[1], ...part('memory')];
    });
    const unknown = [...rest.keys()].map((node) => [node, ...Array<string>(4).fill('<unknown>')]);
    const headers = ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'];
    await printRows(kubectl, [...(noHeaders ? [] : [headers]), ...rows, ...unknown]);
  },
});

const topPod = command({
  name: 'pod',
  aliases: ['pods', 'po'],
  summary: 'Show how much CPU and memory pods use',
  usage: '[NAME | -l label]',
  completes: 'pod',
  examples: [
    ['All pods of the namespace, the highest memory use first', 'kubectl top pod --sort-by=memory'],
    ['Each container', 'kubectl top pod web --containers'],
  ],
  flags: {
    ...common,
    'all-namespaces': boolean('Pods of all namespaces', { short: 'A' }),
    containers: boolean('A line for each container'),
    'field-selector': text('Only pods whose fields have these values, e.g. spec.nodeName=node-1'),
    sum: boolean('Show the sum of all pods'),
  },
  async run(
    { kubectl, args, path },
    {
      'sort-by': sortBy,
      selector,
      'field-selector': fieldSelector,
      'all-namespaces': allNamespaces,
      containers,
      'no-headers': noHeaders,
      sum,
    },
  ) {
    const [name = ''] = args;
    if (args.length > 1) throw usageError(path, 'pod [NAME | -l label]');
    checkOrder(sortBy);
    if (name !== '' && (selector !== '' || fieldSelector !== '')) fail('only one of NAME or selector can be provided');
    const scope = allNamespaces ? '' : `namespaces/${encodeURIComponent(kubectl.namespace)}/`;
    let metrics = await readMetrics<PodMetrics>(kubectl, `${scope}pods`, name, selector);
    const readPods = async (): Promise<readonly Pod[]> => {
      if (name !== '') return [await kubectl.api.get<Pod>(`/api/v1/${scope}pods/${encodeURIComponent(name)}`)];
      const query = { labelSelector: selector || undefined, fieldSelector: fieldSelector || undefined };
      return (await kubectl.api.get<{ readonly items: readonly Pod[] }>(`/api/v1/${scope}pods`, { query })).items;
    };
    if (metrics.length > 0 && fieldSelector !== '') {
      const wanted = new Set((await readPods()).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`));
      metrics = metrics.filter(({ metadata }) => wanted.has(`${metadata.namespace}/${metadata.name}`));
    }
    if (metrics.length === 0) {
      const pods = await readPods();
      for (const pod of pods) checkAge(pod, kubectl.api.nowMs());
      if (pods.length > 0) fail('metrics not available yet');
      return kubectl.tell(
        scope === '' ? 'No resources found' : `No resources found in ${kubectl.namespace} namespace.`,
      );
    }
    const lead = ({ metadata }: PodMetrics) => (scope === '' ? [metadata.namespace] : []);
    const rows = sorted(metrics, podUsage, sortBy).flatMap((pod) =>
      containers
        ? sorted(pod.containers, ({ usage }) => usage, sortBy).map((container) => [
            ...lead(pod),
            pod.metadata.name,
            container.name,
            ...cellsOf(container.usage),
          ])
        : [[...lead(pod), pod.metadata.name, ...cellsOf(podUsage(pod))]],
    );
    const before = [...(scope === '' ? ['NAMESPACE'] : []), ...(containers ? ['POD'] : [])];
    if (!noHeaders) rows.unshift([...before, 'NAME', 'CPU(cores)', 'MEMORY(bytes)']);
    if (sum) {
      const gap = (noHeaders ? [] : before).map(() => '');
      rows.push([...gap, '', '________', '________'], [...gap, '', ...cellsOf(totalUsage(metrics.map(podUsage)))]);
    }
    await printRows(kubectl, rows);
  },
});

export const top = command({
  name: 'top',
  meantBy: ['stats'],
  summary: 'Show the CPU and memory that nodes or pods use',
  usage: '[flags]',
  description: 'Show the CPU and memory that nodes or pods use. The cluster needs a metrics server.',
  commands: byName([topNode, topPod]),
});

function checkOrder(value: string): void {
  if (!['', 'cpu', 'memory'].includes(value)) fail('--sort-by accepts only cpu or memory');
}

async function readMetrics<T>(
  { api }: Kubectl,
  path: string,
  name: string,
  labelSelector: string,
): Promise<readonly T[]> {
  const { groups: served = [] } = await api.get<{
    readonly groups?: readonly { readonly name: string; readonly versions: readonly { readonly version: string }[] }[];
  }>('/apis');
  const versions = served.find((group) => group.name === 'metrics.k8s.io')?.versions ?? [];
  const version = versions.find((item) => /^v1(beta1)?$/.test(item.version))?.version;
  if (version === undefined) fail('Metrics API not available');
  const root = `/apis/metrics.k8s.io/${version}/${path}`;
  if (name !== '') return [await api.get<T & KubernetesObject>(`${root}/${encodeURIComponent(name)}`)];
  return (
    await api.get<{ readonly items: readonly T[] }>(root, { query: { labelSelector: labelSelector || undefined } })
  ).items;
}

/** Throws if a pod has no metrics although it is older than two minutes. Younger pods may not have any yet. */
function checkAge({ metadata }: Pod, nowMs: number): void {
  const seconds = (nowMs - (parseOptionalTime(metadata.creationTimestamp) ?? nowMs)) / 1000;
  if (seconds <= 120) return;
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60] as const;
  const age = `${parts[0] > 0 ? `${parts[0]}h` : ''}${parts[1]}m${(seconds % 60).toFixed(3)}s`;
  fail(`Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${age}`);
}

const cellsOf = ({ cpu = '0', memory = '0' }: ResourceUsage) => [
  `${quantityMilliValue(cpu)}m`,
  `${Math.floor(quantityValue(memory) / 1024 ** 2)}Mi`,
];

function sorted<T extends { readonly name?: string; readonly metadata?: KubernetesObject['metadata'] }>(
  items: readonly T[],
  usageOf: (item: T) => ResourceUsage,
  by: string,
): readonly T[] {
  const title = ({ name, metadata }: T) => name ?? `${metadata?.namespace ?? ''}/${metadata?.name}`;
  const rank = (item: T) => (by === '' ? 0 : quantityMilliValue(usageOf(item)[by] ?? '0'));
  return items.toSorted((a, b) => (by === '' ? (title(a) < title(b) ? -1 : 1) : rank(b) - rank(a)));
}

/** Here upstream also pads the last column. */
const printRows = (kubectl: Kubectl, rows: readonly (readonly (string | undefined)[])[]): Promise<void> =>
  kubectl.write(alignRows(rows.map((row) => [...row, ''])));
