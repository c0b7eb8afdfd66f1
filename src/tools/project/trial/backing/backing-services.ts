import { type AppliedObject, isSameObject, type PodRecord } from '../../../../formats/messages/index.ts';
import {
  type AccessReport,
  type ContainerAccess,
  controllerOf,
  type Pod,
  resourceRefs,
  type TrafficEnd,
} from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { databaseOf, placeholdersOf, serverOf } from '../../../../why/index.ts';

/** A database, or a workload with a claim that other pods call. */
export interface BackingService {
  readonly workload: AppliedObject;
  /** Absent if it is known by its claim, or is a placeholder. */
  readonly database?: (NonNullable<ContainerAccess['database']> & { readonly container: string }) | undefined;
  /** The program for which it has only a placeholder. */
  readonly placeholder?: string | undefined;
  /** True for a placeholder of a database too. */
  readonly isDatabase: boolean;
}

/** The lab counts calls from the first look at them on. Call this before the project starts: a pool connects only once. */
export async function startCountingCalls(client: Client): Promise<void> {
  await client.resource(resourceRefs.TrafficFlow).list();
}

/** Finds the backing services among the workloads of these pods, while all is calm. */
export async function findBackingServices(client: Client, records: readonly PodRecord[]): Promise<BackingService[]> {
  const [pods, reports, calls] = await Promise.all([
    client.resource(resourceRefs.Pod).list(),
    client.resource(resourceRefs.AccessReport).list(),
    readCalls(client, records),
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
    if (isDatabase || (hasClaim && calls.some(({ to }) => to === workload)))
      found.set(workload, { workload, database, isDatabase, placeholder: database ? undefined : placeholder?.program });
  }
  return [...found.values()];
}

/** The workloads of these pods that have connected to a backing service. */
export async function findCallers(
  client: Client,
  records: readonly PodRecord[],
  service: AppliedObject,
): Promise<readonly AppliedObject[]> {
  const calls = await readCalls(client, records);
  return [...new Set(calls.flatMap(({ from, to }) => (isSameObject(to, service) ? from : [])))];
}

/** Which of these pods' workloads have connected to which others. */
async function readCalls(
  client: Client,
  records: readonly PodRecord[],
): Promise<readonly Record<'from' | 'to', AppliedObject>[]> {
  const { items } = await client.resource(resourceRefs.TrafficFlow).list();
  const workloadAt = (end: TrafficEnd | undefined): AppliedObject | undefined =>
    records.find(({ name, workload }) => name === end?.name && workload.namespace === end.namespace)?.workload;
  return items.flatMap(({ spec }) => {
    const from = workloadAt(spec.source);
    const to = workloadAt(spec.destination);
    return from && to && !isTask(from) && !isSameObject(from, to) ? { from, to } : [];
  });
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
