import {
  apiVersionOf,
  applications,
  type CustomResourceDefinition,
  type KubernetesObject,
} from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore, toDisposable } from '../../../../base/index.ts';
import type { EventHandler } from '../../../../kubernetes/client/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { findDefinitions } from '../../cluster/connection/discovery.ts';
import { followCustomKind } from '../../cluster/connection/follow-custom-kind.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { addUnseenSlices, withoutUnseenClass } from './graph-endpoints.ts';
import { addUnseenNodes, withoutWrongLoad } from './graph-nodes.ts';
import type { GraphFeed } from './graph-feed.ts';
import {
  BoxResources,
  coreResourcesIn,
  drawnResourcesIn,
  isCoreResource,
  kindKeyOf,
  type Resource,
  resourceOfDefinition,
} from './graph-resources.ts';

/** A list that takes longer does not hold up the boxes. */
const listWaitMsMax = 3000;

/** Gives a feed all objects of the core kinds, and then their changes. */
export function watchCoreKinds(session: ClusterSession, feed: GraphFeed): Disposable {
  const disposables = new DisposableStore();
  // Applications are followed below, because their kind can come later.
  const resources = coreResourcesIn(session.discovery).filter(({ group }) => group !== applications.group);
  for (const resource of resources)
    disposables.add(session.objects.informer(resource).addEventHandler(handlerOf(resource, session, feed)));
  disposables.add(addUnseenNodes(session, (node) => feed.upsert(node, 'v1', 'Node')));
  disposables.add(addUnseenSlices(session, feed));
  disposables.add(followCustomKind(session, applications, handlerOf(applications, session, feed)));
  const lists = resources.map((resource) => session.objects.informer(resource).waitForSync());
  void Promise.all(lists).then(() => feed.endList());
  return disposables;
}

/** Adds the other kinds that have a box to a feed of the core kinds. When it is disposed, it takes them out again. */
export function watchOtherKinds(
  session: ClusterSession,
  feed: GraphFeed,
  { clock, onError }: { readonly clock: Clock; onError(error: unknown): void },
): Disposable {
  const { discovery, objects } = session;
  const disposables = new DisposableStore();
  const resources = new BoxResources();
  const lists: Promise<unknown>[] = coreResourcesIn(discovery).map((each) => objects.informer(each).waitForSync());
  const lateKinds = new Set<string>();
  let isComplete = false;
  const sendListing = (): void => {
    if (isComplete && !disposables.isDisposed) feed.setListing(resources.listingIn(session), [...lateKinds]);
  };
  const complete = (): void => {
    isComplete = true;
    sendListing();
  };
  const add = (resource: Resource | undefined): void => {
    if (resource === undefined || !resources.add(resource)) return;
    const kind = kindKeyOf(resource);
    const noteEnd = (): void => {
      lateKinds.delete(kind);
      sendListing();
    };
    lateKinds.add(kind);
    const list = watchResource(resource, session, feed, disposables);
    lists.push(list.then(() => resources.markListed(resource), onError).then(noteEnd));
  };

  feed.setDrawsBoxes(true);
  disposables.add(toDisposable(() => feed.setDrawsBoxes(false)));
  for (const resource of drawnResourcesIn(discovery)) add(resource);
  const definitions = findDefinitions(discovery);
  if (definitions !== undefined) {
    const see = (definition: CustomResourceDefinition): void => add(resourceOfDefinition(definition));
    disposables.add(objects.informer(definitions).addEventHandler({ onAdd: see, onUpdate: (_, next) => see(next) }));
  }
  disposables.add(clock.schedule(listWaitMsMax, complete));
  void Promise.all(lists).then(complete);
  return disposables;
}

/** Resolves when the feed has all objects of the resource. */
async function watchResource(
  resource: Resource,
  session: ClusterSession,
  feed: GraphFeed,
  until: DisposableStore,
): Promise<void> {
  // Outside the lab, a kind that the discovery does not have yet would seem to have no objects.
  await session.resourceOf({ apiVersion: apiVersionOf(resource), kind: resource.kind });
  if (until.isDisposed) return;
  const informer = session.objects.borrow(resource, until);
  if (!isCoreResource(resource)) {
    const given = new Set<string>();
    until.add(informer.addEventHandler(handlerOf(resource, session, feed, given)));
    until.add(
      toDisposable(() => {
        for (const uid of given) feed.delete(uid, kindKeyOf(resource));
      }),
    );
  }
  await informer.waitForSync();
}

/** given: gets the uids of the objects that the feed has from this handler. */
function handlerOf(
  resource: Resource,
  session: ClusterSession,
  feed: GraphFeed,
  given?: Set<string>,
): EventHandler<KubernetesObject> {
  const apiVersion = apiVersionOf(resource);
  const add = (object: KubernetesObject): void => {
    given?.add(object.metadata.uid);
    feed.upsert(withoutUnseenClass(session, withoutWrongLoad(session, object)), apiVersion, resource.kind);
  };
  return {
    onAdd: add,
    onUpdate: (_, object) => add(object),
    onDelete: ({ metadata: { uid } }) => {
      given?.delete(uid);
      feed.delete(uid);
    },
  };
}
