import { type Application, applications, type CustomResourceDefinition } from '../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../base/index.ts';
import type { EventHandler } from '../../../kubernetes/client/index.ts';
import { findDefinitions } from '../connection/discovery.ts';
import type { ClusterSession } from '../connection/session.ts';

/** Gives a handler the Applications of a cluster. Their watch starts only when the cluster has the kind. */
export function followApplications(
  { discovery, objects }: Pick<ClusterSession, 'discovery' | 'objects'>,
  handler: EventHandler<Application>,
): Disposable {
  const disposables = new DisposableStore();
  let isWatching = false;
  const watch = () => {
    if (!isWatching) disposables.add(objects.informer(applications).addEventHandler(handler));
    isWatching = true;
  };
  const see = ({ metadata, status }: CustomResourceDefinition) => {
    const isServed = status?.conditions?.some((each) => each.type === 'Established' && each.status === 'True');
    if (isServed && metadata.name === `${applications.resource}.${applications.group}`) watch();
  };
  const definitions = findDefinitions(discovery);
  if (discovery.ofGroupKind(applications.group, applications.kind) !== undefined) watch();
  else if (definitions !== undefined)
    disposables.add(objects.informer(definitions).addEventHandler({ onAdd: see, onUpdate: (_, next) => see(next) }));
  return disposables;
}
