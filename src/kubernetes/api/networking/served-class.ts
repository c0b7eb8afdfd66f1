import type { Ingress } from '../types.ts';

/** Most manifests of courses ask for this class, or for none. */
export const builtInIngressClass = 'nginx';
const builtInControllers = ['lab.drydock.dev/ingress', 'k8s.io/ingress-nginx'];

/** The class of an Ingress, from its field or the older annotation. */
export function ingressClassNameOf({ metadata, spec }: Ingress): string | undefined {
  return spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'];
}

/** True for a class of the lab's own controller. `controller` is that of its IngressClass, if there is one. */
export function isBuiltInIngressClass(name: string, controller: string | undefined): boolean {
  return controller === undefined ? name === builtInIngressClass : builtInControllers.includes(controller);
}
