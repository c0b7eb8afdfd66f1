import { type Application, applications, isResourcesFinalizer } from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { Tracked } from './live-objects.ts';
import { optionsOf } from './desired-objects.ts';
import { type Tools, waitForCaches } from './pass-tools.ts';

/** Deletes the objects of an Application that is being deleted, if its finalizer asks for that, and then lets it go. */
export async function finalize({ context, live, memory }: Tools, application: Application): Promise<ReconcileResult> {
  const { metadata, status } = application;
  const finalizer = metadata.finalizers?.find(isResourcesFinalizer);
  if (finalizer === undefined) return reconciled;
  if (!memory.follow(live, status?.resources ?? [])) return waitForCaches;
  const left = live.leftOver(application, []).filter((each) => goesWith(application, each));
  memory.follow(
    live,
    left.map(({ key }) => key),
  );
  const propagationPolicy = finalizer.endsWith('/background') ? 'Background' : 'Foreground';
  for (const each of left) await live.delete(each, { propagationPolicy });
  if (left.length > 0) return reconciled;
  const finalizers = metadata.finalizers?.filter((name) => !isResourcesFinalizer(name)) ?? [];
  await unlessGone(
    context.client.resource(applications).update({ ...application, metadata: { ...metadata, finalizers } }),
  );
  return reconciled;
}

function goesWith({ metadata }: Application, { key, object }: Tracked): boolean {
  // The Application itself and its namespace can't end before it, so it must not wait for them.
  if (object.metadata.uid === metadata.uid || (key.kind === 'Namespace' && key.name === metadata.namespace))
    return false;
  return key.kind !== 'CustomResourceDefinition' && !optionsOf(object).includes('Delete=false');
}
