import {
  type ControllerRevision,
  hasReason,
  persistentVolumeClaims,
  type Pod,
  pods,
  sameValue,
  type StatefulSet,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { objectReference, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { claimName, identityLabels, newClaim, newStatefulPod, ordinalOf } from './pod-and-claim-identity.ts';
import { claimOwners, isClaimStale } from './claim-retention.ts';

/** Writes the pods and claims of one set, and records events on it. Kubernetes: StatefulPodControl. */
export interface StatefulPodControl {
  /** False while a claim of an earlier pod with this ordinal waits for the garbage collector. */
  mayCreate(ordinal: number): boolean;
  /** Creates the claims that are missing, then the pod. */
  create(revision: ControllerRevision, ordinal: number): Promise<void>;
  delete(pod: Pod): Promise<void>;
  /** Gives the pod its labels again, and its claims the owners that the retention policy asks for. */
  mend(pod: Pod): Promise<void>;
}

/** Returns the pod control of one set for one pass. */
export function createStatefulPodControl(context: ControllerContext, set: StatefulSet): StatefulPodControl {
  const { client, recorder } = context;
  const { lister } = context.informers.informer(persistentVolumeClaims);
  const templates = set.spec.volumeClaimTemplates ?? [];
  const claimsOf = (podName: string) =>
    templates.flatMap((template) => lister.get(set.metadata.namespace, claimName(template, podName)) ?? []);
  const owner = objectReference(statefulSets, set);
  const inSet = (podName: string) => `Pod ${podName} in StatefulSet ${set.metadata.name}`;

  /** Awaits a write and records how it went. */
  async function record(verb: string, write: Promise<unknown>, what: string, success = `${what} successful`) {
    try {
      await write;
      recorder.event(owner, 'Normal', `Successful${verb}`, `${verb} ${success}`);
    } catch (error) {
      if (!hasReason(error, 'AlreadyExists') && (verb === 'Create' || !hasReason(error, 'NotFound')))
        recorder.event(owner, 'Warning', `Failed${verb}`, `${verb} ${what} failed error: ${messageOf(error)}`);
      throw error;
    }
  }

  async function createClaims(podName: string): Promise<void> {
    for (const template of templates) {
      const name = claimName(template, podName);
      const claim = lister.get(set.metadata.namespace, name);
      if (claim?.metadata.deletionTimestamp !== undefined) throw new Error(`pvc ${name} is being deleted`);
      if (claim !== undefined) continue;
      await record(
        'Create',
        client.resource(persistentVolumeClaims).create(newClaim(set, template, podName)),
        `Claim ${name} for ${inSet(podName)}`,
        `Claim ${name} ${inSet(podName)} success`,
      ).catch((error: unknown) => {
        if (!hasReason(error, 'AlreadyExists')) throw new Error(`failed to create PVC ${name}: ${messageOf(error)}`);
      });
    }
  }

  async function keepRetention(pod: Pod): Promise<void> {
    for (const claim of claimsOf(pod.metadata.name)) {
      const { owners, hasConflict } = claimOwners(set, pod, claim);
      if (hasConflict)
        recorder.event(
          owner,
          'Warning',
          'ConflictingController',
          `PersistentVolumeClaim ${claim.metadata.name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`,
        );
      if (sameValue(owners, claim.metadata.ownerReferences)) continue;
      const { ownerReferences: _old, ...rest } = claim.metadata;
      const metadata = owners.length === 0 ? rest : { ...rest, ownerReferences: owners };
      await unlessGone(client.resource(persistentVolumeClaims).update({ ...claim, metadata }));
    }
  }

  return {
    mayCreate(ordinal) {
      const name = `${set.metadata.name}-${ordinal}`;
      return !claimsOf(name).some((claim) => isClaimStale(set, name, claim));
    },
    create(revision, ordinal) {
      const name = `${set.metadata.name}-${ordinal}`;
      const write = createClaims(name).then(() => client.resource(pods).create(newStatefulPod(set, revision, ordinal)));
      return record('Create', write, inSet(name));
    },
    delete: ({ metadata }) => record('Delete', client.resource(pods).delete(metadata), inSet(metadata.name)),
    async mend(pod) {
      const { metadata } = pod;
      await keepRetention(pod);
      if (metadata.deletionTimestamp !== undefined) return;
      // Users delete a claim that can't be bound, to get a new one.
      if (pod.status?.phase === 'Pending' && claimsOf(metadata.name).length < templates.length)
        await createClaims(metadata.name);
      const labels = identityLabels(set, ordinalOf(pod));
      if (Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value)) return;
      await record('Update', client.resource(pods).patch(metadata, { metadata: { labels } }), inSet(metadata.name));
    },
  };
}
