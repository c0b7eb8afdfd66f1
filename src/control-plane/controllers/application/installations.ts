import { type Disposable, DisposableStore } from '../../../base/index.ts';
import {
  type Deployment,
  deployments,
  type KubernetesObject,
  type Pod,
  pods,
  type ResourceRef,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { type InformerFactory, onEveryChange } from '../../../kubernetes/client/index.ts';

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
    informer.addIndex(byInstallation, (object) => (runsController(object) ? object.metadata.namespace : undefined));
    disposables.add(onEveryChange(informer, (object) => runsController(object) && onChange()));
    return informer;
  });
  return {
    async has(namespace) {
      await Promise.all(informers.map((informer) => informer.waitForSync()));
      return informers.some(({ lister }) => lister.byIndex(byInstallation, namespace).length > 0);
    },
    dispose: () => disposables.dispose(),
  };
}

function runsController(object: KubernetesObject): boolean {
  const { spec } = (object as Deployment).spec?.template ?? (object as Pod);
  return (spec?.containers ?? []).some(({ command = [], args = [] }) =>
    [...command, ...args].some((word) => /^(?:\/usr\/local\/bin\/)?argocd-application-controller(?: |$)/.test(word)),
  );
}
