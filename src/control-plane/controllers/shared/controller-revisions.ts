import {
  type ControllerRevision,
  controllerRevisions,
  type DaemonSet,
  hasReason,
  type PodTemplateSpec,
  type ResourceRef,
  sameValue,
  type StatefulSet,
} from '../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../kubernetes/client/index.ts';
import { newControllerReference } from './owners.ts';
import { podTemplateHash, sortedJson } from './pod-template-hash.ts';

/** The kinds that keep the versions of their template as ControllerRevisions. */
export type SetWithHistory = DaemonSet | StatefulSet;

/** The revisions of a set. Kubernetes: controller/history. */
export interface History {
  /** The revision of the set's template. It has the highest number. */
  readonly newest: ControllerRevision;
  /** All other revisions, oldest first. */
  readonly older: readonly ControllerRevision[];
  /** How often the name of a new revision was taken already. It belongs into the set's status. */
  readonly collisionCount: number;
}

/** What differs between the kinds. */
export interface HistoryKind<T extends SetWithHistory> {
  readonly ref: ResourceRef<T>;
  /** The label of a revision that has its hash. */
  readonly hashLabel: string;
}

/** Makes sure that the set's template is its newest revision. A template that was there before gets a new number. */
export async function recordTemplate<T extends SetWithHistory>(
  client: Client,
  kind: HistoryKind<T>,
  set: T,
  revisions: readonly ControllerRevision[],
): Promise<History> {
  const sorted = revisions.toSorted((a, b) => a.revision - b.revision);
  const same = sorted.findLast((revision) => sameValue(templateOf(revision), set.spec.template));
  const older = sorted.filter((revision) => revision !== same);
  const revision = (older.at(-1)?.revision ?? 0) + 1;
  if (same === undefined) return { older, ...(await createRevision(client, kind, set, revision)) };
  const newest =
    same.revision >= revision ? same : await client.resource(controllerRevisions).patch(same.metadata, { revision });
  return { newest, older, collisionCount: set.status?.collisionCount ?? 0 };
}

/** The template in a revision. Users can write revisions too, so it may be empty. */
export function templateOf({ data }: ControllerRevision): PodTemplateSpec {
  const { $patch: _replace, ...template } = (data as Partial<RevisionData> | undefined)?.spec?.template ?? {};
  return template;
}

/** Deletes these revisions. */
export async function deleteRevisions(client: Client, revisions: readonly ControllerRevision[]): Promise<void> {
  for (const { metadata } of revisions) await unlessGone(client.resource(controllerRevisions).delete(metadata));
}

/** A strategic merge patch, which `kubectl rollout undo` sends to the set. */
interface RevisionData {
  readonly spec: { readonly template: PodTemplateSpec & { readonly $patch?: 'replace' } };
}

async function createRevision<T extends SetWithHistory>(
  client: Client,
  kind: HistoryKind<T>,
  set: T,
  revision: number,
): Promise<Omit<History, 'older'>> {
  const resource = client.resource(controllerRevisions);
  const { template } = set.spec;
  const { namespace = '', annotations } = set.metadata;
  // kubectl compares the bytes with its own patch, whose keys are sorted.
  const data: unknown = JSON.parse(sortedJson({ spec: { template: { ...template, $patch: 'replace' } } }));
  for (let collisionCount = set.status?.collisionCount ?? 0; ; collisionCount++) {
    const hash = podTemplateHash(template, collisionCount === 0 ? undefined : collisionCount);
    const metadata = {
      name: `${set.metadata.name.slice(0, 223)}-${hash}`,
      namespace,
      labels: { ...template.metadata?.labels, [kind.hashLabel]: hash },
      ...(annotations === undefined ? {} : { annotations }),
      ownerReferences: [newControllerReference(kind.ref, set)],
    };
    try {
      return {
        newest: await resource.create({ apiVersion: 'apps/v1', kind: 'ControllerRevision', metadata, data, revision }),
        collisionCount,
      };
    } catch (error) {
      if (!hasReason(error, 'AlreadyExists')) throw error;
    }
    const newest = await resource.get(metadata); // the cache may be behind
    if (sameValue(templateOf(newest), template)) return { newest, collisionCount };
  }
}
