import {
  apiPathOf,
  apiVersionOf,
  formatTime,
  type KubernetesObject,
  newStatusError,
  type Node,
  nodeMetrics,
  parseFieldSelector,
  parseLabelSelector,
  type Pod,
  podMetrics,
  type ResourceDefinition,
} from '../../kubernetes/api/index.ts';
import type { HttpRequest } from '../../linux/lib/index.ts';
import type { UsageStore } from './usage-store.ts';

/** What the API is computed from. */
export interface MetricsSources {
  readonly store: UsageStore;
  nodes(): readonly Node[];
  pods(): readonly Pod[];
  nowMs(): number;
}

const apiVersion = apiVersionOf(nodeMetrics);
const root = apiPathOf(nodeMetrics);
const definitions = [nodeMetrics, podMetrics] as unknown as readonly ResourceDefinition[];

/** Answers a request for metrics.k8s.io. Throws StatusError. Kubernetes: metrics-server, pkg/api. */
export function readMetricsApi(request: HttpRequest, sources: MetricsSources): object {
  const path = request.path.replace(/\/$/, '');
  const query = new URLSearchParams(request.query);
  if (request.method !== 'GET' || query.has('watch'))
    throw newStatusError(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource');
  if (path === root) return discovery();

  const [, namespace, resource, name] =
    /^(?:\/namespaces\/([^/]+))?\/(\w+)(?:\/([^/]+))?$/.exec(path.slice(root.length)) ?? [];
  const definition = path.startsWith(root) ? definitions.find((each) => each.resource === resource) : undefined;
  if (definition === undefined)
    throw newStatusError(404, 'NotFound', 'the server could not find the requested resource');

  const objects: readonly KubernetesObject[] = definition.namespaced ? sources.pods() : sources.nodes();
  const items = objects
    .filter(({ metadata }) => (namespace ?? metadata.namespace) === metadata.namespace)
    .filter(name === undefined ? selectionOf(query) : ({ metadata }) => metadata.name === name)
    .sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    .flatMap((object) => measure(definition, object, sources) ?? []);
  const answer = name === undefined ? { kind: `${definition.kind}List`, apiVersion, metadata: {}, items } : items[0];
  if (answer === undefined) {
    const key = namespace === undefined ? name : `${namespace}/${name}`;
    throw newStatusError(404, 'NotFound', `${definition.kind.toLowerCase()}.${definition.group} "${key}" not found`);
  }
  return request.header('accept')?.includes('as=Table') ? tableOf(definition, items, sources.nowMs()) : answer;
}

const sortKey = ({ metadata }: KubernetesObject): string => `${metadata.namespace} ${metadata.name}`;

function discovery(): object {
  const resources = definitions.map(({ resource: name, namespaced, kind, verbs }) => {
    return { name, singularName: '', namespaced, kind, verbs };
  });
  return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: apiVersion, resources };
}

function selectionOf(query: URLSearchParams): (object: KubernetesObject) => boolean {
  const labels = parseLabelSelector(query.get('labelSelector') ?? '');
  const fields = parseFieldSelector(query.get('fieldSelector') ?? '');
  const unknown = fields.requirements.find(({ field }) => !/^metadata\.name(?:space)?$/.test(field));
  if (unknown !== undefined)
    throw newStatusError(
      400,
      'BadRequest',
      `"${unknown.field}" is not a known field selector: only "metadata.name", "metadata.namespace"`,
    );
  return ({ metadata }) =>
    labels.matches(metadata.labels) &&
    fields.matches((field) => (field === 'metadata.name' ? metadata.name : (metadata.namespace ?? '')));
}

function measure(
  { kind, namespaced }: ResourceDefinition,
  object: KubernetesObject,
  { store, nowMs }: MetricsSources,
): KubernetesObject | undefined {
  const { name, namespace, labels } = object.metadata;
  const usage = namespaced ? store.ofPod(object as Pod) : store.ofNode(name);
  // Metrics have no uid and no resourceVersion.
  const metadata = { name, namespace, creationTimestamp: formatTime(nowMs()), labels } as KubernetesObject['metadata'];
  return usage && { kind, apiVersion, metadata, ...usage };
}

function tableOf({ columns }: ResourceDefinition, items: readonly KubernetesObject[], nowMs: number): object {
  const rows = items.map((object) => ({ cells: columns.map((column) => column.cell(object, nowMs)), object }));
  return { kind: 'Table', apiVersion: 'meta.k8s.io/v1', metadata: {}, columnDefinitions: columns, rows };
}
