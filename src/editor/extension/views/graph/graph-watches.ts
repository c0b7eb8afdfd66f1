import {
  apiVersionOf,
  applications,
  type KubernetesObject,
  type ResourceRef,
} from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { EventHandler } from '../../../../kubernetes/client/index.ts';
import { followCustomKind } from '../../cluster/connection/follow-custom-kind.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { addUnseenSlices, withoutUnseenClass } from './graph-endpoints.ts';
import { addUnseenNodes, withoutWrongLoad } from './graph-nodes.ts';
import type { GraphFeed } from './graph-feed.ts';
import { resourcesInGraph } from './graph-objects.ts';

/** Gives a feed all objects that the graph shows, and then their changes. */
export function feedFromWatches(session: ClusterSession, feed: GraphFeed): Disposable {
  const disposables = new DisposableStore();
  const handlerOf = (resource: ResourceRef<KubernetesObject>): EventHandler<KubernetesObject> => {
    const apiVersion = apiVersionOf(resource);
    const add = (object: KubernetesObject) =>
      feed.upsert(withoutUnseenClass(session, withoutWrongLoad(session, object)), apiVersion, resource.kind);
    return {
      onAdd: add,
      onUpdate: (_, object) => add(object),
      onDelete: (object) => feed.delete(object.metadata.uid),
    };
  };
  const resources = resourcesInGraph(session.discovery);
  for (const resource of resources)
    disposables.add(session.objects.informer(resource).addEventHandler(handlerOf(resource)));
  disposables.add(addUnseenNodes(session, (node) => feed.upsert(node, 'v1', 'Node')));
  disposables.add(addUnseenSlices(session, feed));
  disposables.add(followCustomKind(session, applications, handlerOf(applications)));
  const lists = resources.map((resource) => session.objects.informer(resource).waitForSync());
  void Promise.all(lists).then(() => feed.endList());
  return disposables;
}
