import { argoCdLabel, argoCdNamespace, handovers, objectDifferences as differences } from '../../base/index.ts';
import {
  type Application,
  type HorizontalPodAutoscaler,
  builtInIngressClass,
  type Ingress,
  type IngressClass,
  ingressClassNameOf,
  isBuiltInIngressClass,
  isLabProvisioner,
  labStorageClass,
  type NetworkPolicy,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type PodSpec,
  type RuntimeClass,
  type Service,
  type StatefulSet,
  type StorageClass,
  volumeAnnotations,
} from '../api/index.ts';
import { findLackingAnnotations, ingressRefusal } from './ingress-webhook.ts';
import { type ClusterLookup, hasAddOn, type PortabilityRule, type PortabilityRules } from './portability-rule.ts';

const controlPlaneTaint = 'node-role.kubernetes.io/control-plane';

const claim: PortabilityRule<Partial<PersistentVolumeClaim>> = ({ metadata, spec }, cluster) => {
  const mode = spec?.accessModes?.find((each) => each.endsWith('Many'));
  const hasOwnVolume = spec?.volumeName && metadata?.annotations?.[volumeAnnotations.provisioner] === undefined;
  if (mode === undefined || hasOwnVolume) return [];
  const storageClass = cluster.get('StorageClass', undefined, spec?.storageClassName ?? labStorageClass);
  return [
    isLabProvisioner((storageClass as StorageClass | undefined)?.provisioner) && differences.sharedAccessMode(mode),
  ];
};

const podSpec: PortabilityRule<PodSpec> = (spec) => {
  const { nodeName, nodeSelector, tolerations = [], resourceClaims = [], containers = [], initContainers = [] } = spec;
  const isTolerated = tolerations.some(
    ({ key, effect }) => (!key || key === controlPlaneTaint) && (!effect || effect === 'NoSchedule'),
  );
  const wantsControlPlane = !nodeName && nodeSelector?.[controlPlaneTaint] !== undefined;
  const restartRules = [...containers, ...initContainers].flatMap(({ restartPolicyRules = [] }) => restartPolicyRules);
  return [
    wantsControlPlane && !isTolerated && differences.controlPlaneTaint(controlPlaneTaint),
    resourceClaims.length > 0 && differences.devices(),
    restartRules.some(({ action }) => action === 'RestartAllContainers') && differences.restartAllContainers(),
  ];
};

const service: PortabilityRule<Service> = ({ metadata, spec }, cluster) => [
  Boolean(spec?.loadBalancerIP) && !hasAddOn(handovers.metalLb, cluster) && differences.loadBalancerIp(),
  Object.keys(metadata.annotations ?? {}).some(
    (key) =>
      /^(service\.beta\.kubernetes\.io|networking\.gke\.io)\//.test(key) ||
      (key.startsWith('metallb.') && !hasAddOn(handovers.metalLb, cluster)),
  ) && differences.cloudAnnotations(),
  spec?.ports?.some(({ protocol }) => protocol === 'SCTP') && differences.sctp(),
];

/** The lab's own controller refuses what today's ingress-nginx refuses. An installed one has its own webhook. */
const ingress: PortabilityRule<Ingress> = (object, cluster) => {
  if (!hasBuiltInClass(object, cluster)) return [];
  const lacking = findLackingAnnotations(object).map(differences.ingressAnnotation);
  if (hasAddOn(handovers.ingressNginx, cluster)) return lacking;

  const served = ([...(cluster.list('Ingress') ?? [])] as Ingress[]).filter((other) => hasBuiltInClass(other, cluster));
  const refusal = ingressRefusal(object, served, { allowsPatternsInAnyPath: false, allowsSnippets: false });
  return [
    refusal !== undefined && differences.ingressWebhook(refusal),
    ...lacking,
    ingressClassNameOf(object) === undefined && differences.ingressWithoutClass(),
    object.metadata.annotations?.['nginx.ingress.kubernetes.io/ssl-passthrough'] === 'true' &&
      differences.sslPassthrough(),
  ];
};

const networkPolicy: PortabilityRule<NetworkPolicy> = ({ spec }) =>
  [
    ...(spec?.ingress ?? []).flatMap(({ from }) => from ?? []),
    ...(spec?.egress ?? []).flatMap(({ to }) => to ?? []),
  ].map(({ ipBlock }) => ipBlock?.cidr.startsWith('10.244.') && differences.podIpBlock(ipBlock.cidr));

const autoscaler: PortabilityRule<HorizontalPodAutoscaler> = ({ spec }) => [
  spec?.metrics?.some(
    ({ pods, object, external }) => (pods ?? object ?? external)?.metric.name === 'connections_per_second',
  ) && differences.builtInMetric(),
];

// The user may have defined this kind with any schema.
const application: PortabilityRule<Application> = ({ metadata: { namespace = '' }, spec }, cluster) => [
  namespace !== argoCdNamespace &&
    cluster.get('Namespace', undefined, namespace)?.metadata.labels?.[argoCdLabel] !== 'on' &&
    cluster.get('ConfigMap', namespace, 'argocd-cm') === undefined &&
    differences.applicationNamespace(argoCdNamespace),
  /\$\{?ARGOCD_/.test(JSON.stringify(spec?.source ?? '')) && differences.argoCdVariables(),
];

/** The rules that need only the cluster's objects, so that the API server and *Why?* can both run them. */
export const objectPortabilityRules: PortabilityRules = {
  podSpec,
  resources: {
    persistentvolumeclaims: claim,
    'statefulsets.apps': ({ spec }: StatefulSet, cluster) =>
      (spec.volumeClaimTemplates ?? []).flatMap((template) => claim(template, cluster)),
    persistentvolumes: ({ spec }: PersistentVolume) => [
      Boolean(spec?.mountOptions?.length) && differences.mountOptions(),
    ],
    'storageclasses.storage.k8s.io': ({ provisioner, parameters = {}, mountOptions = [] }: StorageClass) =>
      isLabProvisioner(provisioner)
        ? [
            Object.keys(parameters).length > 0 && differences.storageParameters(),
            mountOptions.length > 0 && differences.mountOptions(),
          ]
        : [],
    'volumeattributesclasses.storage.k8s.io': () => [differences.volumeAttributes()],
    services: service,
    'ingresses.networking.k8s.io': ingress,
    'networkpolicies.networking.k8s.io': networkPolicy,
    'horizontalpodautoscalers.autoscaling': autoscaler,
    'applications.argoproj.io': application,
    'applicationsets.argoproj.io': () => [differences.applicationSet()],
    'appprojects.argoproj.io': () => [differences.appProject()],
    'runtimeclasses.node.k8s.io': ({ handler }: RuntimeClass) => [
      handler !== 'runc' && differences.runtimeHandler(handler),
    ],
    'resourceclaims.resource.k8s.io': () => [differences.devices()],
    'resourceclaimtemplates.resource.k8s.io': () => [differences.devices()],
  },
};

function hasBuiltInClass(object: Ingress, cluster: ClusterLookup): boolean {
  const name = ingressClassNameOf(object) ?? builtInIngressClass;
  const ingressClass = cluster.get('IngressClass', undefined, name) as IngressClass | undefined;
  return isBuiltInIngressClass(name, ingressClass?.spec?.controller);
}
