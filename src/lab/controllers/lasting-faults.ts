import { type Fault, resourceRefs, wholeClusterLabel } from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';

/**
 * The faults that outlast a restart: those of a lesson that uses the whole cluster, whose next step builds on them.
 * Faults with a duration or a pod always end. Never rejects, so that an unreadable object can't stop the lab's start.
 */
export async function findLastingFaults(client: Client): Promise<readonly Fault[]> {
  try {
    const active = (await client.resource(resourceRefs.Fault).list()).items.filter(
      ({ metadata, spec, status }) =>
        status?.phase === 'Active' && (spec.duration ?? spec.pod ?? metadata.deletionTimestamp) === undefined,
    );
    if (active.length === 0) return [];
    const lessons = await client.resource(resourceRefs.Namespace).list({ labelSelector: wholeClusterLabel });
    return lessons.items.length > 0 ? active : [];
  } catch {
    return [];
  }
}
