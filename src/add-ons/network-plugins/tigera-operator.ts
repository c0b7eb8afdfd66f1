import { jsonEqual, messageOf } from '../../base/index.ts';
import { ControlLoop } from '../../control-plane/controllers/shared/index.ts';
import {
  configMaps,
  customResourceDefinitions,
  daemonSets,
  deployments,
  formatTime,
  type KubernetesObject,
  namespaces,
  type NewObject,
  type ResourceRef,
} from '../../kubernetes/api/index.ts';
import {
  type Client,
  type RateLimits,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../kubernetes/client/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { controllerContext } from '../shared/controller-context.ts';
import { defineAddOn } from '../shared/define-add-on.ts';
import { connectInCluster } from '../shared/in-cluster.ts';
import {
  calicoControllers,
  calicoDaemonSet,
  calicoNamespace,
  operatorDefinitions,
  operatorGroup,
} from './calico-objects.ts';
import { containsRange } from './ranges.ts';

interface Installation extends KubernetesObject {
  readonly spec?: { readonly calicoNetwork?: { readonly ipPools?: readonly { readonly cidr?: string }[] } };
}

interface TigeraStatus extends KubernetesObject {
  readonly status?: { readonly conditions?: readonly { readonly lastTransitionTime: string }[] };
}

const states = ['Available', 'Progressing', 'Degraded'] as const;
type Outcome = readonly [state: (typeof states)[number], message: string];

const ofOperator = { group: operatorGroup, version: 'v1', namespaced: false };
const installations: ResourceRef<Installation> = { ...ofOperator, kind: 'Installation', resource: 'installations' };
const statuses: ResourceRef<TigeraStatus> = { ...ofOperator, kind: 'TigeraStatus', resource: 'tigerastatuses' };
const retryMs = 5000;
const retryLimits: RateLimits = { baseDelayMs: retryMs, maxDelayMs: retryMs, tokensPerSecond: 10, burst: 100 };

/** Calico's operator. The Installation `default` owns all that it creates, so deleting that removes Calico. */
export const tigeraOperator: Program = defineAddOn({
  name: 'the Tigera operator',
  flags: { 'manage-crds': 'false' },
  withoutEffect: /^(?:zap-.*|enable-leader-election|variant)$/,
  async start(context) {
    const { log, disposables, flags } = context;
    const { clock } = context.process.system;
    const cluster = connectInCluster(context);
    const { client, informers } = cluster;
    log('It runs calico-node and calico-kube-controllers, but no Typha, CSI driver, APIServer, Goldmane or Whisker.');
    log("An Installation's ipPools are only checked against kubeadm's pod network. Its other fields have no effect.");
    if (flags['manage-crds'] === 'true')
      for (const definition of operatorDefinitions())
        await ensure<KubernetesObject>(client, customResourceDefinitions, definition);

    const wanted = informers.informer(installations);
    const reconcile = async (): Promise<ReconcileResult> => {
      const installation = wanted.lister.get(undefined, 'default');
      if (installation === undefined || installation.metadata.deletionTimestamp !== undefined) return reconciled;
      const outcome = await install(client, installation);
      if (await report(client, installation, outcome, clock.nowMs())) log(outcome.join(': '));
      return outcome[0] === 'Degraded' ? { requeueAfterMs: retryMs } : reconciled;
    };

    const loop = disposables.add(new ControlLoop(controllerContext(context, cluster, 'tigera-operator'), retryLimits));
    const own = { namespace: calicoNamespace };
    for (const informer of [wanted, informers.informer(daemonSets, own), informers.informer(deployments, own)])
      loop.on<KubernetesObject>(informer, { onBatchEnd: () => loop.queue.add('') });
    loop.run(reconcile, { concurrency: 1, onError: (_key, error) => log(`Reconciler error: ${messageOf(error)}`) });
    return undefined;
  },
});

async function install(client: Client, installation: Installation): Promise<Outcome> {
  const kubeadm = await unlessGone(
    client.resource(configMaps).get({ namespace: 'kube-system', name: 'kubeadm-config' }),
  );
  if (kubeadm !== undefined) {
    const podSubnet = /podSubnet: (\S+)/.exec(kubeadm.data?.['ClusterConfiguration'] ?? '')?.[1];
    if (podSubnet === undefined) return ['Degraded', 'kubeadm configuration is missing required podSubnet field'];
    const outside = installation.spec?.calicoNetwork?.ipPools?.find(({ cidr = '' }) => !containsRange(podSubnet, cidr));
    if (outside !== undefined)
      return [
        'Degraded',
        `IPPool ${outside.cidr} is not within the platform's configured pod network CIDR(s) [${podSubnet}]`,
      ];
  }
  const labels = { 'pod-security.kubernetes.io/enforce': 'privileged' };
  await ensure(client, namespaces, { metadata: { name: calicoNamespace, labels, ...ownedBy(installation) }, spec: {} });
  const { status } = await ensure(client, daemonSets, calicoDaemonSet());
  await ensure(client, deployments, calicoControllers());
  return status?.numberReady && status.numberReady === status.desiredNumberScheduled
    ? ['Available', 'All objects available']
    : ['Progressing', `DaemonSet "${calicoNamespace}/calico-node" is not available`];
}

/** Writes the TigeraStatus `calico`. Resolves with true if it has changed. */
async function report(client: Client, owner: Installation, [state, message]: Outcome, nowMs: number): Promise<boolean> {
  const stored = await ensure(client, statuses, { metadata: { name: 'calico', ...ownedBy(owner) } });
  const conditionsAt = (lastTransitionTime = '') =>
    states.map((type) => ({
      type,
      lastTransitionTime,
      ...(type === state ? { status: 'True', message } : { status: 'False' }),
    }));
  const old = stored.status?.conditions;
  if (jsonEqual(old, conditionsAt(old?.[0]?.lastTransitionTime))) return false;
  await client.resource(statuses).updateStatus({ ...stored, status: { conditions: conditionsAt(formatTime(nowMs)) } });
  return true;
}

const ownedBy = ({ metadata: { name, uid } }: Installation) => ({
  ownerReferences: [{ apiVersion: `${operatorGroup}/v1`, kind: installations.kind, name, uid, controller: true }],
});

/** Reads an object, or creates it. */
async function ensure<T extends KubernetesObject>(
  client: Client,
  ref: ResourceRef<T>,
  object: NewObject<T>,
): Promise<T> {
  const { name = '', namespace } = object.metadata;
  const resource = client.resource(ref);
  return (await unlessGone(resource.get({ name, ...(namespace && { namespace }) }))) ?? resource.create(object);
}
