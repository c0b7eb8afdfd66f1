import { type Disposable, DisposableStore, isArgoCdController, workloadsHolding } from '../../../base/index.ts';
import {
  type Container,
  controllerOf,
  type Deployment,
  deployments,
  type KubernetesObject,
  type Namespace,
  namespaces,
  type Pod,
  pods,
  type ResourceRef,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { type InformerFactory, onEveryChange } from '../../../kubernetes/client/index.ts';
import { onHoldChange } from '../../../control-plane/controllers/shared/index.ts';

const byInstallation = 'argo-cd-installation';

/** Knows the namespaces in which Argo CD's controller is installed, even if it is scaled to zero. */
export interface ArgoCdNamespaces extends Disposable {
  has(namespace: string): Promise<boolean>;
}

/** onChange is called when an installation may have come or gone. */
export function watchArgoCdNamespaces(factory: InformerFactory, onChange: () => void): ArgoCdNamespaces {
  const disposables = new DisposableStore();
  const informers = [statefulSets, deployments, pods].map((kind) => {
    const informer = factory.informer(kind as ResourceRef<KubernetesObject>);
    informer.addIndex(byInstallation, (object) => (findController(object) ? object.metadata.namespace : undefined));
    disposables.add(onEveryChange(informer, (object) => findController(object) && onChange()));
    return informer;
  });
  const namespaceInformer = factory.informer(namespaces);
  disposables.add(namespaceInformer.addEventHandler(onHoldChange(onChange)));
  return {
    async has(namespace) {
      await Promise.all([...informers, namespaceInformer].map((informer) => informer.waitForSync()));
      const stored = namespaceInformer.lister.getByKey(namespace);
      return informers.some(({ lister }) =>
        lister.byIndex(byInstallation, namespace).some((each) => !isHeld(each, stored)),
      );
    },
    dispose: () => disposables.dispose(),
  };
}

function findController(object: KubernetesObject): Container | undefined {
  const { spec } = (object as Deployment).spec?.template ?? (object as Pod);
  return spec?.containers.find(isArgoCdController);
}

/** Where its image is held, a pod with a controller does not count: its workload decides. */
function isHeld(object: KubernetesObject, namespace: Namespace | undefined): boolean {
  const uids = workloadsHolding(namespace, findController(object)?.image);
  return controllerOf(object) === undefined ? uids.includes(object.metadata.uid) : uids.length > 0;
}
