// The add-ons for which the lab's ingress controller and load balancer step aside.

/** The repositories of ingress-nginx's controller. */
export const ingressNginxRepositories: readonly string[] = [
  'registry.k8s.io/ingress-nginx/controller',
  'registry.k8s.io/ingress-nginx/controller-chroot',
  'bitnami/nginx-ingress-controller',
  'bitnamilegacy/nginx-ingress-controller',
];

/** The repositories of MetalLB's controller. */
export const metalLbRepositories: readonly string[] = ['quay.io/metallb/controller'];

/** The lab's load balancer puts this on the Services that it serves. */
export const loadBalancerFinalizer: string = 'service.kubernetes.io/load-balancer-cleanup';

/** True if an image, with any tag or digest, is from one of the repositories. */
export function isImageOf(repositories: readonly string[], image = ''): boolean {
  const [name = ''] = image.split(/[:@]/, 1);
  return repositories.includes(
    name.replace(/^(?:[\w-]+\.)?docker\.io\//, '').replace(/^k8s\.gcr\.io/, 'registry.k8s.io'),
  );
}

/** True for an object that the lab has made to serve Ingresses or a Gateway. */
export function isOfLabNginx(object: {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
}): boolean {
  return object.metadata.labels?.['app.kubernetes.io/managed-by'] === 'lab-ingress';
}
