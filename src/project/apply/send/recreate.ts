/** Deletes an object and creates it again, for a change of immutable fields. */
import { messageOf } from '../../../base/index.ts';
import {
  clientSideManager,
  hasReason,
  isQuantity,
  type KubernetesObject,
  type NewObject,
  type ObjectRef,
  quantityMilliValue,
  StatusError,
} from '../../../kubernetes/api/index.ts';
import { ignoring, unlessGone } from '../../../kubernetes/client/index.ts';
import { asNew } from '../../../why/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { withLastApplied, withoutNulls } from '../../../tools/kubectl/index.ts';
import type { ApplyCluster } from './apply-cluster.ts';

/** All that is needed to finish, also in another window. */
export interface Recreation {
  readonly ref: ObjectRef;
  /** That of the object to delete. */
  readonly uid: string;
  readonly replacement: NewObject<KubernetesObject>;
  /** Is created if the replacement is refused. */
  readonly original: NewObject<KubernetesObject>;
}

/** The old object is not gone yet. The recreation goes on, and ends with `done`. */
export class StillDeleting extends Error {
  readonly done: Promise<void>;

  constructor({ kind, name }: ObjectRef, done: Promise<void>) {
    super(`${kind} ${name} is still being deleted, and will be created when it is gone`);
    this.done = done;
  }
}

const slowDeletionMs = 10_000;
const retryMs = 1000;
const triesMax = 10;

/**
 * Deletes nothing unless a dry run accepts the replacement and `beforeDelete` resolves. Rejects with StillDeleting if the
 * deletion is slow.
 */
export async function recreate(
  session: ApplyCluster,
  recreation: Recreation,
  beforeDelete?: () => Promise<void>,
  clock: Clock = session.clock,
): Promise<void> {
  const { ref, uid } = recreation;
  await checkReplacement(session, recreation);
  await beforeDelete?.();
  const resource = await session.resourceOf(ref);
  const options = { gracePeriodSeconds: 1, propagationPolicy: 'Background', preconditions: { uid } } as const;
  await session.client.resource(resource).delete(nameIn(session, resource, ref), options);
  await finishRecreation(session, recreation, clock);
}

/** Replaces a live object with what an apply of its manifest would create. */
export function recreationFrom(ref: ObjectRef, live: KubernetesObject, manifest: KubernetesObject): Recreation {
  const { uid, namespace } = live.metadata;
  const placed = { ...manifest, metadata: { ...manifest.metadata, ...(namespace && { namespace }) } };
  return { ref, uid, original: asNew(live), replacement: withoutNulls(withLastApplied(placed)) as KubernetesObject };
}

/** Rejects if the server would refuse the replacement. It changes nothing. Lessons and the timeline don't see a draft. */
export async function checkReplacement(
  session: ApplyCluster,
  { ref, replacement }: Recreation,
  isDraft = false,
): Promise<void> {
  // The server looks at the name last, after authorization, validation and admission.
  await ignoring(['AlreadyExists'], create(session, ref, replacement, { dryRun: 'All', isDraft })).catch(
    (error: unknown) => {
      if (!isQuotaFull(error)) throw error;
    },
  );
}

/** The steps of `recreate` after the delete request. */
export function finishRecreation(
  session: ApplyCluster,
  recreation: Recreation,
  clock: Clock = session.clock,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const slow = clock.schedule(slowDeletionMs, () => reject(new StillDeleting(recreation.ref, done)));
    const done = waitUntilGone(session, recreation, clock)
      .finally(() => slow.dispose())
      .then(() => createOrRollBack(session, recreation, clock));
    done.then(resolve, reject);
  });
}

async function waitUntilGone(session: ApplyCluster, { ref, uid }: Recreation, clock: Clock): Promise<void> {
  const resource = await session.resourceOf(ref);
  const { name, ...place } = nameIn(session, resource, ref);
  const deleted = new AbortController();
  const watch = session.client.resource(resource).watch(
    { ...place, fieldSelector: `metadata.name=${name}` },
    {
      onEvents: (events) => events.some(({ type }) => type === 'DELETED') && deleted.abort(),
      onClose: () => undefined, // the reads below need no watch
    },
  );
  try {
    while ((await withRetries(clock, () => unlessGone(session.get(ref))))?.metadata.uid === uid)
      await clock.sleep(retryMs, deleted.signal);
  } finally {
    watch.dispose();
  }
}

async function createOrRollBack(
  session: ApplyCluster,
  { ref, replacement, original }: Recreation,
  clock: Clock,
): Promise<void> {
  try {
    await withRetries(clock, () => create(session, ref, replacement));
  } catch (error) {
    // The first error says why the fix has failed.
    await create(session, ref, original).catch(() => undefined);
    throw error;
  }
}

async function create(
  session: ApplyCluster,
  ref: ObjectRef,
  body: NewObject<KubernetesObject>,
  { isDraft, ...options }: { readonly dryRun?: 'All'; readonly isDraft?: boolean } = {},
): Promise<void> {
  const served = await session.resourceOf(ref);
  const { group, version, resource } = served;
  const { name: _, ...place } = nameIn(session, served, ref);
  const query = { fieldManager: clientSideManager, fieldValidation: 'Strict', ...options } as const;
  const named = isDraft ? {} : { command: 'kubectl replace --force' };
  await session.transport.request({ verb: 'create', group, version, resource, ...place, body, query, ...named });
}

const nameIn = ({ credentials }: ApplyCluster, { namespaced }: { readonly namespaced: boolean }, ref: ObjectRef) => ({
  name: ref.name,
  ...(namespaced && { namespace: ref.namespace ?? credentials.namespace }),
});

/** Repeats a request while the server is in trouble, or a quota still counts the deleted object. */
async function withRetries<T>(clock: Clock, request: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries++)
    try {
      return await request();
    } catch (error) {
      const isServerError = error instanceof StatusError && (error.status.code ?? 0) >= 500;
      const mayPass = isServerError || hasReason(error, 'TooManyRequests', 'Conflict') || isQuotaFull(error);
      if (!mayPass || tries === triesMax) throw error;
      await clock.sleep(retryMs);
    }
}

/** True if a quota refuses one more object, but has room for those that exist. So it would take the original back. */
function isQuotaFull(error: unknown): boolean {
  const [, used, limited] = /exceeded quota: .*, used: (\S+), limited: (\S+)$/.exec(messageOf(error)) ?? [];
  if (used === undefined || limited === undefined) return false;
  const amountsOf = (list: string): readonly number[] =>
    list
      .split(/,?[^=,]+=/)
      .filter(isQuantity)
      .map(quantityMilliValue);
  return amountsOf(used).every((amount, index) => amount <= (amountsOf(limited)[index] ?? 0));
}
