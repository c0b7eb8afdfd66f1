import { words } from '../../../../linux/lib/index.ts';

/** Each is NAME-controller in the flag. After the colon is its older name, if that differs from NAME. */
const controllers = words(`bootstrap-signer:bootstrapsigner certificatesigningrequest-approving:csrapproving
  certificatesigningrequest-cleaner:csrcleaner certificatesigningrequest-signing:csrsigning cloud-node-lifecycle
  clusterrole-aggregation cronjob daemonset deployment device-taint-eviction disruption endpoints:endpoint endpointslice
  endpointslice-mirroring:endpointslicemirroring ephemeral-volume garbage-collector:garbagecollector
  horizontal-pod-autoscaler:horizontalpodautoscaling job kube-apiserver-serving-clustertrustbundle-publisher
  legacy-serviceaccount-token-cleaner:legacy-service-account-token-cleaner namespace node-ipam:nodeipam
  node-lifecycle:nodelifecycle node-route:route persistentvolume-attach-detach:attachdetach persistentvolume-binder
  persistentvolume-expander persistentvolume-protection:pv-protection persistentvolumeclaim-protection:pvc-protection
  pod-garbage-collector:podgc podcertificaterequest-cleaner replicaset replicationcontroller
  resourceclaim:resource-claim-controller resourcequota root-ca-certificate-publisher:root-ca-cert-publisher
  selinux-warning service-cidr service-lb:service serviceaccount serviceaccount-token statefulset
  storage-version-migrator storageversion-garbage-collector:storage-version-gc taint-eviction token-cleaner:tokencleaner
  ttl-after-finished ttl validatingadmissionpolicy-status volumeattributesclass-protection`).map((each) =>
  each.split(':'),
);
const offByDefault = words('bootstrap-signer selinux-warning token-cleaner');

const canonicalNames = new Map(
  controllers.flatMap(([name = '', older = name]) =>
    [`${name}-controller`, older].map((each) => [each, name] as const),
  ),
);

/** Reads --controllers. The lab's add-ons, such as Ingress, always run. Kubernetes: IsControllerEnabled. */
export function controllerSwitches(items: readonly string[]): (controller: string) => boolean {
  const switches = new Map<string, boolean>();
  for (const item of items.filter((each) => each !== '*')) {
    const typed = item.replace(/^-/, '');
    const name = canonicalNames.get(typed);
    if (name === undefined) throw new Error(`${JSON.stringify(typed)} is not in the list of known controllers`);
    if (!switches.has(name)) switches.set(name, typed === item);
  }
  return (controller) => {
    const name = canonicalNames.get(`${controller}-controller`) ?? canonicalNames.get(controller);
    return name === undefined || (switches.get(name) ?? (items.includes('*') && !offByDefault.includes(name)));
  };
}
