import type { CustomResourceDefinition, KubernetesObject, ResourceRef } from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { EventHandler } from '../../../../kubernetes/client/index.ts';
import { findDefinitions } from './discovery.ts';
import type { ClusterSession } from './session.ts';

/** Gives a handler the objects of a custom kind. Their watch starts only when the cluster has the kind. */
export function followCustomKind(
  { discovery, objects }: Pick<ClusterSession, 'discovery' | 'objects'>,
  ref: ResourceRef<KubernetesObject>,
  handler: EventHandler<KubernetesObject>,
): Disposable {
  const disposables = new DisposableStore();
  let isWatching = false;
  const watch = () => {
    if (!isWatching) disposables.add(objects.informer(ref).addEventHandler(handler));
    isWatching = true;
  };
  const see = ({ metadata, status }: CustomResourceDefinition) => {
    const isServed = status?.conditions?.some((each) => each.type === 'Established' && each.status === 'True');
    if (isServed && metadata.name === `${ref.resource}.${ref.group}`) watch();
  };
  const definitions = findDefinitions(discovery);
  if (discovery.ofGroupKind(ref.group, ref.kind) !== undefined) watch();
  else if (definitions !== undefined)
    disposables.add(objects.informer(definitions).addEventHandler({ onAdd: see, onUpdate: (_, next) => see(next) }));
  return disposables;
}
