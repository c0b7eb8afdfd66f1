import { clientSideManager, hasReason, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import { asNew, type FieldChange, needsNewObject, withChanges } from '../../../../why/index.ts';
import { asAppliedChange } from '../../../../tools/kubectl/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { recreate, type Recreation } from '../../../../project/apply/send/index.ts';

/** Finalizers are not written by people, but added by programs. */
export const isWritten = (changes: readonly FieldChange[]): boolean =>
  changes.every(({ path }) => path[0] !== 'metadata' || path[1] !== 'finalizers');

/** How often a change is tried if somebody else changes the object at the same time. */
const triesMax = 5;

/** Changes the object in the cluster. With isOfFile, the next apply treats the change as an earlier version of the file. */
export async function changeLive(
  session: ClusterSession,
  ref: ObjectRef,
  changes: readonly FieldChange[],
  isOfFile: boolean = isWritten(changes),
  recreateObject: (session: ClusterSession, recreation: Recreation) => Promise<void> = recreate,
): Promise<void> {
  const client = session.client.resource(await session.resourceOf(ref));
  for (let tries = 1; ; tries++)
    try {
      const live = await session.get(ref);
      const edited = withChanges(live, changes);
      const changed = isOfFile ? asAppliedChange(live, edited) : edited;
      if (needsNewObject(ref, changes))
        // Not awaited here, because a conflict after the delete must not start it again.
        return recreateObject(session, {
          ref,
          uid: live.metadata.uid,
          original: asNew(live),
          replacement: asNew(changed),
        });
      await client.update(changed, { fieldManager: changed === edited ? 'drydock' : clientSideManager });
      return;
    } catch (error) {
      if (tries >= triesMax || !hasReason(error, 'Conflict')) throw error;
    }
}
