import type { AppliedObject, PodRecord } from '../../../../formats/messages/index.ts';
import { type Pod, resourceRefs, type TrafficEnd } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { type Database, databaseOf, placeholdersOf } from '../../../../why/index.ts';

/** A database, or a workload with a claim that other pods call. */
export interface BackingService {
  readonly workload: AppliedObject;
  /** Absent if it is known by its claim. */
  readonly database?: (Database & { readonly container: string }) | undefined;
  /** The program for which it has only a placeholder. */
  readonly placeholder?: string | undefined;
}

/** The lab counts calls from the first look at them on. Call this before the project starts: a pool connects only once. */
export async function startCountingCalls(client: Client): Promise<void> {
  await client.resource(resourceRefs.TrafficFlow).list();
}

/** Finds the backing services among the workloads of these pods, while all is calm. */
export async function findBackingServices(client: Client, records: readonly PodRecord[]): Promise<BackingService[]> {
  const [pods, flows] = await Promise.all([
    client.resource(resourceRefs.Pod).list(),
    client.resource(resourceRefs.TrafficFlow).list(),
  ]);
  const lasting = records.filter(({ workload }) => workload.kind !== 'Job' && workload.kind !== 'CronJob');
  const workloadAt = (end: TrafficEnd | undefined): AppliedObject | undefined =>
    lasting.find(({ name, workload }) => name === end?.name && workload.namespace === end.namespace)?.workload;
  const isCalled = (workload: AppliedObject): boolean =>
    flows.items.some(
      ({ spec }) => workloadAt(spec.destination) === workload && (workloadAt(spec.source) ?? workload) !== workload,
    );

  const found = new Map<AppliedObject, BackingService>();
  for (const { uid, workload } of lasting) {
    const pod = pods.items.find(({ metadata }) => metadata.uid === uid);
    if (pod === undefined || found.has(workload)) continue;
    const database = databaseIn(pod);
    const hasClaim = pod.spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined);
    if (database === undefined && !(hasClaim && isCalled(workload))) continue;
    const main = database?.container ?? pod.spec.containers[0]?.name;
    const placeholder = placeholdersOf(pod).find(({ container }) => container.name === main)?.program;
    found.set(workload, { workload, database, placeholder });
  }
  return [...found.values()];
}

function databaseIn({ spec }: Pod): BackingService['database'] {
  for (const container of spec.containers) {
    const database = databaseOf(container);
    if (database !== undefined) return { ...database, container: container.name };
  }
  return undefined;
}
