import {
  namespaces,
  networkPolicies,
  type Pod,
  type PolicyPod,
  policyPodOf,
  pods,
  uidOnNode,
} from '../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore, toDisposable } from '../../../base/index.ts';
import { createClient, createInformerFactory, type Transport } from '../../../kubernetes/client/index.ts';
import type { World } from '../../../platform/index.ts';
import type { Network } from '../network.ts';
import type { PodIdentity } from '../packet.ts';
import { createPolicyFilter, type PolicyView } from './filter.ts';

export interface PolicyAgentOptions {
  /** With the identity system:network-policy. */
  readonly transport: Transport;
  readonly world: Pick<World, 'clock'>;
  readonly network: Pick<Network, 'setFilter' | 'ownerOf'>;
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
    // A pod that was deleted by force runs on until its kubelet hears of it. Its name may be another pod's by then.
    const deleted = new WeakMap<PodIdentity, Pod>();
    const keep = (pod: Pod) => {
      const owner = network.ownerOf(pod.status?.podIP ?? '')?.pod;
      if (owner !== undefined && isPodOf(owner, pod)) deleted.set(owner, pod);
    };
    const view: PolicyView = {
      policies: (namespace) => policies.lister.listNamespace(namespace),
      pod(owner) {
        const { namespace, name, labels } = owner;
        const namespaceLabels = namespaceInformer.lister.get(undefined, namespace)?.metadata.labels;
        const named = podInformer.lister.get(namespace, name);
        const pod = named !== undefined && isPodOf(owner, named) ? named : deleted.get(owner);
        if (pod !== undefined && (!seen.has(pod) || seen.get(pod)?.namespaceLabels !== namespaceLabels))
          seen.set(pod, policyPodOf(pod, namespaceLabels));
        // A pod that the watch has not brought counts with the labels of its start.
        return (pod && seen.get(pod)) ?? { namespace, labels, namespaceLabels, ports: [] };
      },
    };
    podInformer.addEventHandler({
      onDelete: keep,
      onUpdate: (old, pod) => {
        if (old.metadata.uid !== pod.metadata.uid) keep(old);
      },
    });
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

/** True if the object stands for the pod that has an address. The stand-in for CoreDNS has no uid. */
function isPodOf({ namespace, name, uid }: PodIdentity, { metadata }: Pod): boolean {
  if (metadata.namespace !== namespace || metadata.name !== name) return false;
  return uid === undefined || uid === uidOnNode({ metadata });
}
