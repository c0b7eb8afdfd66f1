import { type AppliedObject, isSameObject, type PodRecord } from '../../../formats/messages/index.ts';
import {
  type AccessReport,
  type ContainerAccess,
  controllerOf,
  type Pod,
  resourceRefs,
  type TrafficEnd,
  type TrafficFlow,
} from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import { databaseOf, placeholdersOf, serverOf } from '../../../why/index.ts';

/** A database, or a workload with a claim that other pods call. */
export interface BackingService {
  readonly workload: AppliedObject;
  /** Absent if it is known by its claim, or is a placeholder. */
  readonly database?: (NonNullable<ContainerAccess['database']> & { readonly container: string }) | undefined;
  /** The program for which it has only a placeholder. */
  readonly placeholder?: string | undefined;
  /** True for a placeholder of a database too. */
  readonly isDatabase: boolean;
  /** The workloads that had connected to it when all was calm. */
  readonly callers: readonly AppliedObject[];
}

/** The lab counts calls from the first look at them on. Call this before the project starts: a pool connects only once. */
export async function startCountingCalls(client: Client): Promise<void> {
  await client.resource(resourceRefs.TrafficFlow).list();
}

/** Finds the backing services among the workloads of these pods, while all is calm. */
export async function findBackingServices(client: Client, records: readonly PodRecord[]): Promise<BackingService[]> {
  const [pods, reports, flows] = await Promise.all([
    client.resource(resourceRefs.Pod).list(),
    client.resource(resourceRefs.AccessReport).list(),
    client.resource(resourceRefs.TrafficFlow).list(),
  ]);
  const found = new Map<AppliedObject, BackingService>();
  for (const { uid, workload } of records) {
    const pod = pods.items.find(({ metadata }) => metadata.uid === uid);
    if (pod === undefined || isTask(workload) || found.has(workload)) continue;
    const report = reports.items.find(({ metadata }) => metadata.name === (controllerOf(pod) ?? pod.metadata).uid);
    const database = databaseIn(pod, report);
    const placeholder = placeholdersOf(pod).find(({ container }) => container === pod.spec.containers[0]);
    const isDatabase = (database ?? (placeholder && databaseOf(placeholder.container))) !== undefined;
    const hasClaim = pod.spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined);
    const callers = callersIn(flows.items, records, workload);
    // A cache beside an app does not excuse that app's gaps.
    if (database?.role === 'cache' && database.container !== pod.spec.containers[0]?.name && !hasClaim) continue;
    const program = database ? undefined : placeholder?.program;
    if (isDatabase || (hasClaim && callers.length > 0))
      found.set(workload, { workload, database, isDatabase, callers, placeholder: program });
  }
  return [...found.values()];
}

/** The workloads of these pods that have connected to a backing service, if given only since this time of the API. */
export async function findCallers(
  client: Client,
  records: readonly PodRecord[],
  service: AppliedObject,
  since = '',
): Promise<readonly AppliedObject[]> {
  const { items } = await client.resource(resourceRefs.TrafficFlow).list();
  return callersIn(
    items.filter(({ metadata }) => metadata.creationTimestamp >= since),
    records,
    service,
  );
}

function callersIn(
  flows: readonly TrafficFlow[],
  records: readonly PodRecord[],
  service: AppliedObject,
): AppliedObject[] {
  const workloadAt = (end: TrafficEnd | undefined): AppliedObject | undefined =>
    records.find(({ name, workload }) => name === end?.name && workload.namespace === end.namespace)?.workload;
  const callers = flows.flatMap(({ spec, status }) => {
    const callee = workloadAt(spec.destination);
    return status.connections > 0 && callee && isSameObject(callee, service) ? (workloadAt(spec.source) ?? []) : [];
  });
  return [...new Set(callers)].filter((caller) => !isTask(caller) && !isSameObject(caller, service));
}

/** True for a workload whose pods are meant to end. */
export const isTask = ({ kind }: AppliedObject): boolean => kind === 'Job' || kind === 'CronJob';

/** A server tells its own folder, also in an image that is built on it. A pod without a report runs its image as it is. */
function databaseIn(pod: Pod, report: AccessReport | undefined): BackingService['database'] {
  const told = report?.spec.containers.find(({ database }) => database !== undefined);
  if (told?.database !== undefined) return { ...told.database, container: told.name };

  const [container] = pod.spec.containers;
  const folder = container && serverOf(container)?.data;
  if (report !== undefined || container === undefined || folder === undefined) return undefined;
  if (databaseOf(container) !== 'redis') return undefined; // the others need a password
  return { engine: 'redis', folder, role: 'cache', container: container.name };
}
