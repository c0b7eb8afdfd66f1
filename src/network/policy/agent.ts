import { namespaces, networkPolicies, type Pod, type PolicyPod, policyPodOf, pods } from '../../api/index.ts';
import { type Disposable, DisposableStore, toDisposable } from '../../base/index.ts';
import { createClient, createInformerFactory, type Transport } from '../../client/index.ts';
import type { World } from '../../world/index.ts';
import type { Network } from '../network.ts';
import { createPolicyFilter, type PolicyView } from './filter.ts';

export interface PolicyAgentOptions {
  /** With the identity system:network-policy. */
  readonly transport: Transport;
  readonly world: Pick<World, 'clock'>;
  readonly network: Pick<Network, 'setFilter'>;
  /** Called when verdicts may have changed. */
  readonly onChange?: () => void;
  /** Called when a list or watch failed. The agent tries again by itself. */
  readonly onError?: (error: unknown) => void;
}

/**
 * Enforces NetworkPolicies on all nodes. Pods and namespaces are watched, and packets are filtered, only while there is
 * a policy. Kubernetes: Calico's Felix.
 */
export function startPolicyAgent({ transport, world, network, onChange, onError }: PolicyAgentOptions): Disposable {
  const newInformers = () =>
    createInformerFactory({
      client: createClient(transport),
      clock: world.clock,
      onError: (_ref, error) => onError?.(error),
    });
  const informers = newInformers();
  const policies = informers.informer(networkPolicies);
  let enforcing: Disposable | undefined;

  const enforce = (): Disposable => {
    const store = new DisposableStore();
    const more = store.add(newInformers());
    const podInformer = more.informer(pods);
    const namespaceInformer = more.informer(namespaces);
    const seen = new WeakMap<Pod, PolicyPod | undefined>();
    const view: PolicyView = {
      policies: (namespace) => policies.lister.listNamespace(namespace),
      pod({ namespace, name }) {
        const namespaceLabels = namespaceInformer.lister.get(undefined, namespace)?.metadata.labels;
        const pod = podInformer.lister.get(namespace, name);
        if (pod !== undefined && (!seen.has(pod) || seen.get(pod)?.namespaceLabels !== namespaceLabels))
          seen.set(pod, policyPodOf(pod, namespaceLabels));
        // A pod that was deleted by force may still run for a moment.
        return (pod && seen.get(pod)) ?? { namespace, labels: undefined, namespaceLabels, ports: [] };
      },
    };
    for (const informer of [podInformer, namespaceInformer])
      informer.addEventHandler({ onBatchEnd: () => onChange?.() });
    more.start();
    void more.waitForSync().then(() => {
      if (store.isDisposed) return;
      network.setFilter(createPolicyFilter(view));
      store.add(toDisposable(() => network.setFilter(undefined)));
      onChange?.();
    });
    return store;
  };

  policies.addEventHandler({
    onBatchEnd() {
      if (policies.lister.size > 0) enforcing ??= enforce();
      else {
        enforcing?.dispose();
        enforcing = undefined;
      }
      onChange?.();
    },
  });
  informers.start();
  return toDisposable(() => {
    informers.dispose();
    enforcing?.dispose();
  });
}
