import type { CustomResourceDefinition, KubernetesObject, ObjectRef } from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { onEveryChange } from '../../../../kubernetes/client/index.ts';
import { findDefinitions, type ServedResource } from '../connection/discovery.ts';
import type { ClusterSession } from '../connection/session.ts';

/** Status changes do not count, where a kind has a generation. */
export const versionOf = ({ metadata }: KubernetesObject): string =>
  `${metadata.uid}/${metadata.generation ?? metadata.resourceVersion}`;

/** Calls `run` when somebody creates, changes or deletes an object, e.g. with kubectl. Also if its kind comes later. */
export function whenApplied(session: ClusterSession, ref: ObjectRef, run: () => void): Disposable {
  const { discovery, objects } = session;
  const disposables = new DisposableStore();
  let isWatching = false;
  const watch = (resource: ServedResource, isNewKind: boolean) => {
    if (isWatching || disposables.isDisposed || !resource.verbs.has('watch')) return;
    isWatching = true;
    const informer = objects.informer(resource);
    const namespace = resource.namespaced ? ref.namespace : undefined;
    const now = isNewKind ? undefined : informer.lister.get(namespace, ref.name);
    let before = now && versionOf(now);
    let isKnown = isNewKind || informer.hasSynced;
    const see = (object: KubernetesObject, isDeleted = false) => {
      if (object.metadata.name !== ref.name || object.metadata.namespace !== namespace) return;
      const version = isDeleted ? undefined : versionOf(object);
      if (isKnown && version !== before) run();
      before = version;
    };
    void informer.waitForSync().then(() => (isKnown = true));
    disposables.add(
      informer.addEventHandler({
        onAdd: (object) => see(object),
        onUpdate: (_, object) => see(object),
        onDelete: (object) => see(object, true),
      }),
    );
  };
  const resource = discovery.ofKind(ref.apiVersion, ref.kind);
  const definitions = findDefinitions(discovery);
  if (resource !== undefined) watch(resource, false);
  else if (definitions !== undefined) {
    const look = ({ spec }: CustomResourceDefinition) => {
      if (spec.names.kind !== ref.kind) return;
      session.resourceOf(ref).then(
        (found) => watch(found, true),
        () => undefined, // it is not served yet, and its definition will change again
      );
    };
    disposables.add(onEveryChange(objects.informer(definitions), look));
  }
  return disposables;
}
