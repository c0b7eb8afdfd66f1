import { addOnWarning, argoCdLabel, argoCdNamespace, serverText } from '../../base/index.ts';
import type { PortabilityRule, PortabilityRules } from '../../control-plane/apiserver/index.ts';
import {
  type Application,
  type CronJob,
  type HorizontalPodAutoscaler,
  isLabProvisioner,
  labStorageClass,
  type NetworkPolicy,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type PersistentVolumeClaimSpec,
  type PodSpec,
  type RuntimeClass,
  type Service,
  type StatefulSet,
  type StorageClass,
} from '../../kubernetes/api/index.ts';
import { controlPlaneLabel } from './mark-control-plane.ts';
import { networkSettingsWarnings } from './network-addon.ts';

const noDevices = serverText(
  'The lab allocates no devices. On a real cluster this would keep pods Pending until a driver offers one.',
);
const noMountOptions = serverText(
  'mountOptions: the lab ignores them. On a real cluster this would fail the mount if one is wrong.',
);
/** The platform also knows abbreviations such as JST and PST, and aliases in lower case. Go does not. */
const nonIanaZone = /^(?!CET|EET|EST|GMT|HST|MET|MST|PRC|ROC|ROK|UCT|UTC|WET)[A-Z]{3}$|(^|\/)[a-z]/;

const claimSpec: PortabilityRule<PersistentVolumeClaimSpec | undefined> = (spec, lookup) => {
  const mode = spec?.accessModes?.find((each) => each.endsWith('Many'));
  if (mode === undefined || spec?.volumeName) return [];
  const storageClass = lookup('storage.k8s.io', 'storageclasses', spec?.storageClassName ?? labStorageClass);
  return [
    isLabProvisioner((storageClass as StorageClass | undefined)?.provisioner) &&
      serverText(
        "accessModes: the lab's disks support {0}. On a real cluster this would often stay Pending: it needs a class with shared storage, such as NFS.",
        mode,
      ),
  ];
};

const podSpec: PortabilityRule<PodSpec> = ({
  nodeName,
  nodeSelector,
  tolerations = [],
  resourceClaims = [],
  containers = [],
}) => [
  addOnWarning(containers.map(({ image = '' }) => image)),
  !nodeName &&
    nodeSelector?.[controlPlaneLabel] !== undefined &&
    !tolerations.some(
      ({ key, effect }) => (!key || key === controlPlaneLabel) && (!effect || effect === 'NoSchedule'),
    ) &&
    serverText(
      "nodeSelector: the lab's control plane has no taint. On a real cluster this would need a toleration for {0}:NoSchedule.",
      controlPlaneLabel,
    ),
  resourceClaims.length > 0 && noDevices,
];

const hasMetalLb = (lookup: Parameters<PortabilityRule<Service>>[1]): boolean =>
  lookup('apiextensions.k8s.io', 'customresourcedefinitions', 'ipaddresspools.metallb.io') !== undefined;

const service: PortabilityRule<Service> = ({ metadata, spec }, lookup) => [
  spec?.loadBalancerIP &&
    !hasMetalLb(lookup) &&
    serverText(
      'spec.loadBalancerIP: the lab ignores it until you install MetalLB. On a real cluster this would have to be an address that the load balancer owns.',
    ),
  Object.keys(metadata.annotations ?? {}).some(
    (key) =>
      /^(service\.beta\.kubernetes\.io|networking\.gke\.io)\//.test(key) ||
      (key.startsWith('metallb.') && !hasMetalLb(lookup)),
  ) &&
    serverText(
      "metadata.annotations: the lab ignores those of clouds, and MetalLB's until you install it. On a real cluster this would configure that provider's load balancer.",
    ),
  spec?.ports?.some(({ protocol }) => protocol === 'SCTP') &&
    serverText('spec.ports: the lab carries no SCTP. On a real cluster this would depend on the network plugin.'),
];

const networkPolicy: PortabilityRule<NetworkPolicy> = ({ spec }) =>
  [
    ...(spec?.ingress ?? []).flatMap(({ from }) => from ?? []),
    ...(spec?.egress ?? []).flatMap(({ to }) => to ?? []),
  ].map(
    ({ ipBlock }) =>
      ipBlock?.cidr.startsWith('10.244.') &&
      serverText(
        'ipBlock {0}: these are addresses of pods. On a real cluster this would match no pod with some network plugins, such as Cilium. Use a podSelector.',
        ipBlock.cidr,
      ),
  );

const autoscaler: PortabilityRule<HorizontalPodAutoscaler> = ({ spec }) => [
  spec?.metrics?.some(
    ({ pods, object, external }) => (pods ?? object ?? external)?.metric.name === 'connections_per_second',
  ) &&
    serverText(
      'spec.metrics: only the lab has connections_per_second built in. On a real cluster this would need a metrics adapter that serves it.',
    ),
];

// The user may have defined this kind with any schema.
const application: PortabilityRule<Application> = ({ metadata: { namespace = '' }, spec }, lookup) => [
  namespace !== argoCdNamespace &&
    lookup('', 'namespaces', namespace)?.metadata.labels?.[argoCdLabel] !== 'on' &&
    lookup('', 'configmaps', 'argocd-cm', namespace) === undefined &&
    serverText(
      'metadata.namespace: the lab serves Applications everywhere. On a real cluster this would be ignored: by default, Argo CD reads only the namespace {0}.',
      argoCdNamespace,
    ),
  /\$\{?ARGOCD_/.test(JSON.stringify(spec?.source ?? '')) &&
    serverText(
      'spec.source: the lab leaves $ARGOCD_ variables as they are. On a real cluster this would use their values.',
    ),
];

/** The API's warnings about what the lab stores but ignores, or accepts although a real cluster would not. */
export const portabilityRules: PortabilityRules = {
  podSpec,
  resources: {
    persistentvolumeclaims: ({ spec }: PersistentVolumeClaim, lookup) => claimSpec(spec, lookup),
    'statefulsets.apps': ({ spec }: StatefulSet, lookup) =>
      (spec.volumeClaimTemplates ?? []).flatMap((claim) => claimSpec(claim.spec, lookup)),
    persistentvolumes: ({ spec }: PersistentVolume) => [Boolean(spec?.mountOptions?.length) && noMountOptions],
    'storageclasses.storage.k8s.io': ({ provisioner, parameters = {}, mountOptions = [] }: StorageClass) =>
      isLabProvisioner(provisioner)
        ? [
            Object.keys(parameters).length > 0 &&
              serverText(
                "parameters: the lab's driver ignores them. On a real cluster this would go to the driver, which may refuse a wrong one.",
              ),
            mountOptions.length > 0 && noMountOptions,
          ]
        : [],
    'volumeattributesclasses.storage.k8s.io': () => [
      serverText(
        "parameters: the lab's driver ignores them. On a real cluster this would change the volumes of this class.",
      ),
    ],
    services: service,
    'networkpolicies.networking.k8s.io': networkPolicy,
    configmaps: networkSettingsWarnings,
    'horizontalpodautoscalers.autoscaling': autoscaler,
    'applications.argoproj.io': application,
    'applicationsets.argoproj.io': () => [
      serverText('The lab ignores ApplicationSets. On a real cluster this would create Applications.'),
    ],
    'appprojects.argoproj.io': () => [
      serverText(
        'The lab ignores AppProjects, and has only the project default, which allows everything. On a real cluster this would limit its Applications.',
      ),
    ],
    'cronjobs.batch': ({ spec: { timeZone = '' } }: CronJob) => [
      nonIanaZone.test(timeZone) &&
        serverText(
          'spec.timeZone: On a real cluster this would be refused: unknown time zone {0}. Use a name such as Asia/Seoul.',
          timeZone,
        ),
    ],
    'runtimeclasses.node.k8s.io': ({ handler }: RuntimeClass) => [
      handler !== 'runc' &&
        serverText(
          'handler: the lab runs all pods alike. On a real cluster this would start no pod unless the node has the runtime {0}.',
          handler,
        ),
    ],
    'resourceclaims.resource.k8s.io': () => [noDevices],
    'resourceclaimtemplates.resource.k8s.io': () => [noDevices],
  },
};
