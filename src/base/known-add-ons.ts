import { serverText } from './server-text.ts';

// The well-known add-ons that the lab cannot run. src/add-ons has those that it can.

/** A well-known add-on of Kubernetes. */
export interface AddOn {
  readonly name: string;
  /** Matches its main image without the tag. It names the publisher, because a learner's app may have the same name. */
  readonly main: RegExp;
  /** Matches its other images. */
  readonly parts?: RegExp;
  /** The API groups of the kinds that it brings. */
  readonly groups?: readonly string[];
  /** How the reader of a book goes on without it. */
  readonly advice: string;
}

/** What to do instead, by the add-on's purpose. The server sends these, and clients pass them to `t` too. */
export const addOnAdvice = {
  ingress: serverText('Use an Ingress of the class nginx instead. It needs no installation.'),
  network: serverText(
    'If the nodes are not ready, install Flannel or Calico instead. Otherwise the pod network works already.',
  ),
  logs: serverText('Read logs with kubectl logs instead.'),
  certificates: serverText('Make a certificate with openssl instead, and store it in a Secret of type TLS.'),
  mesh: serverText('To split requests by weight, use an HTTPRoute instead.'),
  dashboard: serverText('Use the graph and the Cluster tree of Drydock instead.'),
  storage: serverText('Use the default StorageClass instead. It creates volumes, also for ReadWriteMany.'),
  scaling: serverText('Use a HorizontalPodAutoscaler instead.'),
  gitOps: serverText('Install Argo CD instead.'),
} as const;

const knownAddOns: readonly AddOn[] = [
  {
    name: 'Traefik',
    main: /^(?:docker\.io\/(?:library\/)?)?traefik$/,
    groups: ['traefik.io', 'traefik.containo.us'],
    advice: addOnAdvice.ingress,
  },
  {
    name: 'NGINX Ingress Controller (F5)',
    main: /\bnginx\/nginx-ingress$/,
    groups: ['k8s.nginx.org'],
    advice: addOnAdvice.ingress,
  },
  {
    name: 'HAProxy Ingress',
    main: /\b(?:haproxytech\/kubernetes-ingress|jcmoraisjr\/haproxy-ingress)$/,
    advice: addOnAdvice.ingress,
  },
  { name: 'Kong', main: /\bkong\/kubernetes-ingress-controller$/, advice: addOnAdvice.ingress },
  {
    name: 'Contour',
    main: /\b(?:projectcontour|bitnami\w*)\/contour$/,
    groups: ['projectcontour.io'],
    advice: addOnAdvice.ingress,
  },
  {
    name: 'Cilium',
    main: /\bcilium\/cilium$/,
    parts: /\bcilium\//,
    groups: ['cilium.io'],
    advice: addOnAdvice.network,
  },
  { name: 'Weave Net', main: /\bweaveworks\/weave-kube$/, parts: /\bweaveworks\/weave-/, advice: addOnAdvice.network },
  {
    name: 'Loki',
    main: /\b(?:grafana\/|bitnami\w*\/grafana-)loki$/,
    parts: /\bgrafana\/(?:loki-|promtail)/,
    advice: addOnAdvice.logs,
  },
  {
    name: 'cert-manager',
    main: /\bjetstack\/cert-manager-controller$/,
    parts: /\bjetstack\/cert-manager-/,
    groups: ['cert-manager.io'],
    advice: addOnAdvice.certificates,
  },
  {
    name: 'Istio',
    main: /\bistio(?:-release)?\/pilot$/,
    parts: /\bistio(?:-release)?\/(?:proxyv2|install-cni|ztunnel)/,
    groups: ['networking.istio.io', 'security.istio.io'],
    advice: addOnAdvice.mesh,
  },
  {
    name: 'Kubernetes Dashboard',
    main: /\bkubernetesui\/dashboard(?:-web)?$|\/kubernetes-dashboard-amd64$/,
    parts: /\bkubernetesui\//,
    advice: addOnAdvice.dashboard,
  },
  { name: 'Local Path Provisioner', main: /\brancher\/local-path-provisioner$/, advice: addOnAdvice.storage },
  {
    name: 'NFS Subdir External Provisioner',
    main: /\b(?:sig-storage\/nfs-subdir-external|external_storage\/nfs-client)-provisioner$/,
    advice: addOnAdvice.storage,
  },
  {
    name: 'Longhorn',
    main: /\blonghornio\/longhorn-ui$/,
    parts: /\blonghornio\//,
    groups: ['longhorn.io'],
    advice: addOnAdvice.storage,
  },
  {
    name: 'KEDA',
    main: /\bkedacore\/keda$/,
    parts: /\bkedacore\/keda-/,
    groups: ['keda.sh'],
    advice: addOnAdvice.scaling,
  },
  {
    name: 'Flux',
    main: /\bfluxcd\/source-controller$/,
    parts: /\bfluxcd\//,
    groups: ['source.toolkit.fluxcd.io', 'kustomize.toolkit.fluxcd.io'],
    advice: addOnAdvice.gitOps,
  },
];

const withoutTag = (image: string): string =>
  image
    .slice(0, 1024)
    .replace(/@.*/s, '')
    .replace(/:[^/:]*$/, '');

/** The add-on that an image belongs to. */
export function addOnOfImage(image: string): AddOn | undefined {
  const repository = withoutTag(image);
  return knownAddOns.find(({ main, parts }) => main.test(repository) || parts?.test(repository));
}

/** The add-on that brings the kinds of an apiVersion. */
export function addOnOfApiVersion(apiVersion: string): AddOn | undefined {
  return knownAddOns.find(({ groups }) => groups?.some((group) => apiVersion.startsWith(`${group}/`)));
}

/** The warning for a pod with these images. Only the main image counts, so that an installation gets one warning. */
export function addOnWarning(images: readonly string[]): string | undefined {
  const repositories = images.map(withoutTag);
  const addOn = knownAddOns.find(({ main }) => repositories.some((repository) => main.test(repository)));
  return (
    addOn &&
    serverText(
      'This lab cannot run {0}. Remove it with helm uninstall, or with kubectl delete -f and the same file. {1}',
      addOn.name,
      addOn.advice,
    )
  );
}
