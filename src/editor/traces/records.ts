import {
  controllerOf,
  type EndpointSlice,
  type Event,
  hasReason,
  isPodReady,
  type KubernetesList,
  type KubernetesObject,
  type Pod,
  type RequestTrace,
  resourceRefs,
  type SchedulingDecision,
} from '../../kubernetes/api/index.ts';
import type { RequestQuery, Transport } from '../../kubernetes/client/index.ts';

/** A write, and the object as it was after it. */
export interface Step<T extends KubernetesObject = KubernetesObject> {
  readonly write: RequestTrace;
  readonly object: T;
}

/** What the cluster remembers of a request and of what followed. Absent parts have not happened, or are forgotten. */
export interface Records {
  readonly request: RequestTrace;
  /** The written object after the request, and before it if it existed. */
  readonly object: KubernetesObject | undefined;
  readonly before: KubernetesObject | undefined;
  /** The first write of a ReplicaSet that belongs to the object. */
  readonly replicaSet?: Step | undefined;
  /** The creations and deletions of pods that belong to it. */
  readonly podsMade: readonly RequestTrace[];
  readonly podsEnded: readonly RequestTrace[];
  /** The first of these pods, state by state. */
  readonly pod: readonly Step<Pod>[];
  readonly decision?: SchedulingDecision | undefined;
  readonly events: readonly Event[];
  /** The first EndpointSlice that sends requests to this pod, or that belongs to the Service. */
  readonly endpoints?: Step | undefined;
}

type Reader = Pick<Transport, 'request'>;
type Place = Pick<RequestTrace['spec'], 'group' | 'version' | 'resource' | 'namespace'>;

const podStatesMax = 12;

/** Reads what followed from a write. Returns undefined if the server has forgotten the request. */
export async function gatherRecords(reader: Reader, revision: string): Promise<Records | undefined> {
  const traces = await list<RequestTrace>(reader, resourceRefs.RequestTrace, {
    fieldSelector: 'spec.verb!=get,spec.verb!=list,spec.verb!=watch,spec.resource!=leases,spec.resource!=events',
  });
  const request = traces.find(({ status }) => status.revision === revision);
  if (request === undefined) return undefined;
  const later = writesAfter(traces, request);
  const { namespace = '', name = '', resource } = request.spec;
  const object = await stateAt(reader, request.spec, name, revision);
  const before = await stateAt(reader, request.spec, name, String(Number(revision) - 1));
  const records: Records = { request, object, before, podsMade: [], podsEnded: [], pod: [], events: [] };
  if (object === undefined) return records;

  const writesOf = (of: string, verbs: readonly string[], prefix: string) =>
    later.filter(
      ({ spec }) =>
        spec.resource === of &&
        spec.subresource === undefined &&
        spec.namespace === namespace &&
        !spec.user.startsWith('system:node:') && // a kubelet removes a pod that has ended
        verbs.includes(spec.verb) &&
        (spec.name ?? '').startsWith(prefix),
    );
  const firstOwned = async (writes: readonly RequestTrace[], owner: KubernetesObject): Promise<Step | undefined> => {
    for (const write of writes.slice(0, podStatesMax)) {
      const owned = await stateAfter(reader, write);
      if (owned !== undefined && isOwnedBy(owned, owner)) return { write, object: owned };
    }
    return undefined;
  };
  const slices = writesOf('endpointslices', ['create', 'update'], '');
  if (resource === 'services') return { ...records, endpoints: await firstOwned(slices, object) };

  const replicaSet =
    resource === 'deployments'
      ? await firstOwned(writesOf('replicasets', ['create', 'update', 'patch'], `${name}-`), object)
      : undefined;
  const owner = replicaSet?.object ?? object;
  const isPod = resource === 'pods';
  const controller = isPod && request.spec.verb === 'delete' ? controllerOf(object) : undefined;
  const replacements = controller === undefined ? [] : writesOf('pods', ['create'], `${controller.name}-`).slice(0, 1);
  const podsMade = isPod ? replacements : writesOf('pods', ['create'], `${owner.metadata.name}-`);
  const podsEnded = isPod ? [] : writesOf('pods', ['delete'], `${owner.metadata.name}-`);
  // A pod that was ready before has not become so through this request.
  const isOnItsWay = isPod && request.spec.verb !== 'delete' && (before === undefined || !isPodReady(before as Pod));
  const podName = isOnItsWay ? name : podsMade[0]?.spec.name;
  if (podName === undefined) return { ...records, replicaSet, podsEnded };
  const writes = traces
    .filter(({ spec, status }) => {
      const isLater = Number(status.revision ?? 0) >= Number(podsMade[0]?.status.revision ?? revision);
      return isLater && spec.resource === 'pods' && spec.namespace === namespace && spec.name === podName;
    })
    .sort((a, b) => Number(a.status.revision) - Number(b.status.revision))
    .slice(0, podStatesMax);
  const pod = await Promise.all(
    writes.map(async (write) => ({ write, object: (await stateAfter(reader, write)) as Pod | undefined })),
  );
  const known = pod.filter((step): step is Step<Pod> => step.object !== undefined);
  const uid = known[0]?.object.metadata.uid;
  const [decision] = await list<SchedulingDecision>(
    reader,
    { ...resourceRefs.SchedulingDecision, namespace },
    { fieldSelector: `metadata.name=${podName}` },
  );
  const events = await list<Event>(
    reader,
    { ...resourceRefs.Event, namespace },
    { fieldSelector: `involvedObject.name=${podName}` },
  );
  return {
    ...records,
    replicaSet,
    podsMade,
    podsEnded,
    pod: known,
    decision: decision?.spec.podUID === uid ? decision : undefined,
    events,
    endpoints: await firstWithPod(reader, slices, podName),
  };
}

/** All later writes in order, until a person changes the same object again. */
function writesAfter(traces: readonly RequestTrace[], { spec, status }: RequestTrace): readonly RequestTrace[] {
  const writes = traces
    .filter((trace) => Number(trace.status.revision ?? 0) > Number(status.revision))
    .sort((a, b) => Number(a.status.revision) - Number(b.status.revision));
  const next = writes.findIndex(
    ({ spec: { user, resource, namespace, name } }) =>
      !user.startsWith('system:') && resource === spec.resource && namespace === spec.namespace && name === spec.name,
  );
  return next < 0 ? writes : writes.slice(0, next);
}

async function firstWithPod(
  reader: Reader,
  slices: readonly RequestTrace[],
  podName: string,
): Promise<Step | undefined> {
  for (const write of slices.slice(0, podStatesMax)) {
    const object = (await stateAfter(reader, write)) as EndpointSlice | undefined;
    const isThere = object?.endpoints?.some(
      ({ targetRef, conditions }) => targetRef?.name === podName && conditions?.ready === true,
    );
    if (object !== undefined && isThere === true) return { write, object };
  }
  return undefined;
}

const isOwnedBy = ({ metadata }: KubernetesObject, owner: KubernetesObject): boolean =>
  metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) === true;

const stateAfter = (reader: Reader, { spec, status }: RequestTrace) =>
  stateAt(reader, spec, spec.name ?? '', status.revision ?? '');

/** An object as it was at a revision. Undefined if it did not exist, or if nobody knows any more. */
export async function stateAt(
  reader: Reader,
  place: Place,
  name: string,
  revision: string,
): Promise<KubernetesObject | undefined> {
  try {
    const exact = { resourceVersion: revision, resourceVersionMatch: 'Exact' } as const;
    const [object] = await list(reader, place, { fieldSelector: `metadata.name=${name}`, ...exact });
    return object;
  } catch (error) {
    if (hasReason(error, 'Expired', 'NotFound')) return undefined;
    throw error;
  }
}

async function list<T extends KubernetesObject = KubernetesObject>(
  reader: Reader,
  { group = '', version, resource, namespace }: Place,
  query: RequestQuery,
): Promise<readonly T[]> {
  const place = { group, version, resource, ...(namespace === undefined ? {} : { namespace }) };
  const answer = (await reader.request({ verb: 'list', ...place, query })) as KubernetesList;
  return answer.items as unknown as readonly T[];
}
