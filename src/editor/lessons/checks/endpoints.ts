import {
  type EndpointSlice,
  labelServiceName,
  type NewObject,
  type PacketTrace,
  resourceRefs,
  type Service,
} from '../../../kubernetes/api/index.ts';
import { numberAt, workloadAt } from './shared/check-fields.ts';
import type { CheckKind, PollContext, StepContext } from './shared/check-kind.ts';
import { missing, notThere, passed, pending } from './shared/check-result.ts';
import { type ClusterView, nameReader, objectsOf, podsOf } from './shared/cluster-view.ts';
import type { BaseCheck, CheckResult, LessonNumber, LessonResource } from '../lesson-check.ts';
import {
  belongsTo,
  evaluateReplicas,
  evaluateRollout,
  topOwnerName,
  updatedAt,
  workloadKinds,
} from './shared/workload-pods.ts';

/** Exactly this many endpoints of a Service are ready. port: they accept the connections to this port of it. */
export interface EndpointsCheck extends BaseCheck {
  readonly service: string;
  readonly ready: LessonNumber;
  readonly port?: LessonNumber;
  readonly workload?: LessonResource;
  /** The endpoints are all the pods that the workload wants. */
  readonly all?: true;
  /** The workload has no pod of an earlier template. */
  readonly isUpdated?: true;
}

/** Where a Service sends the connections to one of its ports. */
interface Backend {
  readonly address: string;
  readonly node: string;
  /** Undefined: the pod has no port with the name in `targetPort`. */
  readonly port: number | undefined;
}

/** Only so many endpoints of a Service are probed. */
const probesMax = 20;
const serviceKind = { group: '', resource: 'services' } as const;
const sliceKind = { group: 'discovery.k8s.io', resource: 'endpointslices' } as const;

export const endpointsCheck: CheckKind<EndpointsCheck> = {
  fields: ['ready', 'port', 'of', 'all', 'updated'],
  parse: (place) => ({
    service: place.at('endpoints').text(),
    ready: numberAt(place.at('ready')),
    ...(place.has('port') && { port: numberAt(place.at('port')) }),
    ...(place.has('of') && { workload: workloadAt(place.at('of')) }),
    ...(place.at('all').flag() && { all: place.has('of') || place.at('all').fail('all needs of') }),
    ...(place.has('updated') && (place.has('of') ? updatedAt(place) : place.at('updated').fail('updated needs of'))),
  }),
  watch: ({ workload }) => [...workloadKinds(workload), serviceKind, sliceKind],
  target: ({ service }) => serviceNamed(service),
  needs: ({ workload }) => (workload === undefined ? [] : [workload]),
  slotReader: ({ service, namespace }) => nameReader(serviceNamed(service), namespace),
  needsPolling: ({ port }) => port !== undefined,
  poll: probeEndpoints,
  evaluate(check, view, context) {
    const result = evaluateEndpoints(check, view, context);
    return result.passed ? evaluateRollout(check, view) : result;
  },
};

function evaluateEndpoints(check: EndpointsCheck, view: ClusterView, { tellsAnswer }: StepContext): CheckResult {
  const { namespace, service: name, ready, port } = check;
  const [service, backends] = [serviceOf(check, view), backendsOf(check, view)];
  const stranger = findOtherWorkload(check, backends, view);
  if (stranger !== undefined)
    return missing('{0} leads to {1}. If that is an earlier try: {2}', name, stranger, `kubectl delete ${stranger}`);
  const hasCount = backends.length === Number(ready);
  const replicas = hasCount && check.all ? evaluateReplicas(check, view, backends.length) : passed;
  if (!replicas.passed) return replicas;
  if (hasCount && port === undefined) return passed;
  if (service === undefined) return notThere(serviceNamed(name), namespace);
  if (!hasCount || port === undefined)
    return missing(
      'The number of ready pods behind the Service {0} is {1}, but the goal is {2}.',
      name,
      backends.length,
      ready,
    );

  const symptom = missing('{0} does not answer on port {1}.', name, port);
  const servicePort = servicePortOf(check, view);
  if (servicePort === undefined) {
    const ports = (service.spec.ports ?? []).map((one) => `${one.port}/${one.protocol}`).join(', ');
    return tellsAnswer && ports !== '' ? missing('{0} has the port {1}, not {2}/TCP.', name, ports, port) : symptom;
  }
  const verdictOf = (backend: Backend): string | undefined => view.answer(probeKey(check, backend));
  const closed = backends.slice(0, probesMax).find((backend) => verdictOf(backend) !== 'Delivered');
  if (closed === undefined) return passed;
  if (verdictOf(closed) === undefined) return pending;
  const target = closed.port ?? String(servicePort.targetPort);
  return tellsAnswer
    ? missing('{0} forwards to port {1} of its pods, and nothing answers there.', name, target)
    : symptom;
}

/**
 * Asks the network what would become of a connection to each endpoint, from its own node. Nothing is sent, so the app's
 * log and the graph show no traffic.
 */
async function probeEndpoints(check: EndpointsCheck, { view, client, answers }: PollContext): Promise<void> {
  const backends = backendsOf(check, view);
  if (check.port === undefined || backends.length !== Number(check.ready)) return;
  const probe = async ({ node, address, port }: Backend): Promise<string | undefined> => {
    if (port === undefined) return undefined;
    const question: NewObject<PacketTrace> = {
      apiVersion: 'lab.drydock.dev/v1alpha1',
      kind: 'PacketTrace',
      metadata: { name: 'check' },
      spec: { from: { node }, to: { address }, port, protocol: 'TCP' },
    };
    const trace = client.resource(resourceRefs.PacketTrace).create(question, { dryRun: 'All' });
    return (await trace.catch(() => undefined))?.status?.verdict;
  };
  await Promise.all(
    backends
      .slice(0, probesMax)
      .map(async (one) => answers.set(probeKey(check, one), (await probe(one)) ?? 'Unreachable')),
  );
}

/** The owner of a backend that does not belong to the check's workload. */
function findOtherWorkload(
  { workload, namespace }: EndpointsCheck,
  backends: readonly Backend[],
  view: ClusterView,
): string | undefined {
  if (workload === undefined) return undefined;
  const pod = podsOf(view, namespace, '')
    .filter(({ status }) => status?.phase === 'Running' && backends.some(({ address }) => address === status.podIP))
    .find((one) => !belongsTo(one, workload, view));
  return pod && topOwnerName(pod, view);
}

/** It has the address and the port, so that an old verdict does not count for a changed Service. */
const probeKey = ({ id }: EndpointsCheck, { address, port }: Backend): string => `${id} ${address}:${port}`;

const serviceOf = ({ service, namespace }: EndpointsCheck, view: ClusterView): Service | undefined =>
  objectsOf(view, serviceNamed(service), namespace)[0] as Service | undefined;

function servicePortOf(
  check: EndpointsCheck,
  view: ClusterView,
): NonNullable<Service['spec']['ports']>[number] | undefined {
  if (check.port === undefined) return undefined;
  const ports = serviceOf(check, view)?.spec?.ports;
  return ports?.find(({ port, protocol = 'TCP' }) => port === Number(check.port) && protocol === 'TCP');
}

function backendsOf(check: EndpointsCheck, view: ClusterView): readonly Backend[] {
  const servicePort = servicePortOf(check, view);
  const portIn = ({ ports }: EndpointSlice): number | undefined => {
    if (servicePort === undefined) return undefined;
    // The clients of a headless Service connect straight to a pod, so nothing translates the port.
    if (serviceOf(check, view)?.spec.clusterIP === 'None') return servicePort.port;
    return ports?.find(({ name = '' }) => name === (servicePort.name ?? ''))?.port;
  };
  return (view.list(sliceKind, check.namespace) as readonly EndpointSlice[])
    .filter(({ metadata }) => metadata.labels?.[labelServiceName] === check.service)
    .flatMap((slice) =>
      slice.endpoints
        .filter(({ conditions }) => conditions?.ready !== false)
        .map(({ addresses, nodeName = '' }) => ({
          address: addresses?.[0] ?? '',
          node: nodeName,
          port: portIn(slice),
        })),
    );
}

const serviceNamed = (name: string): LessonResource => ({ ...serviceKind, name, labelSelector: undefined });
