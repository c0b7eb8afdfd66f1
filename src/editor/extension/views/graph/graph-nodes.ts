import { type KubernetesObject, type Node, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { onEveryChange } from '../../../../kubernetes/client/index.ts';
import { type ClusterSession, isWhole } from '../../cluster/connection/session.ts';

/** The graph's columns are nodes. For a user who may not list them, this gives one for each name that a pod has. */
export function addUnseenNodes({ other, objects }: ClusterSession, add: (node: KubernetesObject) => void): Disposable {
  const disposables = new DisposableStore();
  const metadata = { resourceVersion: '', creationTimestamp: '' };
  const status = { conditions: [{ type: 'Ready', status: 'True' }] }; // a node that is well has only its name
  const follow = () => {
    if (disposables.isDisposed || other?.gapOf(resourceRefs.Node) !== 'forbidden') return;
    disposables.add(
      onEveryChange(objects.informer(resourceRefs.Pod), ({ spec: { nodeName: name } }) => {
        if (name) add({ metadata: { ...metadata, name, uid: `node/${name}` }, status } as KubernetesObject);
      }),
    );
  };
  void objects.informer(resourceRefs.Node).waitForSync().then(follow);
  return disposables;
}

/** A node without its room if not all pods are known, so that the graph does not say how full it is. */
export function withoutWrongLoad(session: ClusterSession, object: KubernetesObject): KubernetesObject {
  if (object.kind !== 'Node' || isWhole(session, resourceRefs.Pod, undefined)) return object;
  return { ...object, status: { ...(object as Node).status, allocatable: {} } } as Node;
}
