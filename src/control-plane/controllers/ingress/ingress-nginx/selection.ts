import { type Ingress, ingressClassNameOf, parseLabelSelector } from '../../../../kubernetes/api/index.ts';

/** The flags of ingress-nginx that its controller reads, with their defaults. */
export const flagDefaults = {
  'controller-class': 'k8s.io/ingress-nginx',
  'ingress-class': 'nginx',
  'ingress-class-by-name': 'false',
  'watch-ingress-without-class': 'false',
  'watch-namespace': '',
  'watch-namespace-selector': '',
  configmap: '',
  'default-backend-service': '',
  'default-ssl-certificate': '',
  'enable-ssl-passthrough': 'false',
  'http-port': '80',
  'https-port': '443',
  'publish-service': '',
  'publish-status-address': '',
  'update-status': 'true',
};

/** The name of such a flag. */
export type Flag = keyof typeof flagDefaults;

/** What decides whether an ingress-nginx serves an Ingress. */
export interface Selection {
  flag(name: Flag): string;
  /** The image's tag. */
  readonly version: string;
  /** Undefined if there is no such IngressClass. */
  controllerOf(className: string): string | undefined;
  labelsOf(namespace: string): Readonly<Record<string, string>> | undefined;
}

/** True if a tag is older than 1.minor. A tag that is no version counts as the newest. */
export function isBeforeMinor(version: string, minor: number): boolean {
  const [, ownMajor, ownMinor] = /^v?(\d+)\.(\d+)/.exec(version) ?? [];
  return ownMajor === '0' || (ownMajor === '1' && Number(ownMinor) < minor);
}

/** True if an ingress-nginx with these flags serves the Ingress. ingress-nginx: store.GetIngressClass. */
export function selectsIngress(ingress: Ingress, selection: Selection): boolean {
  const { flag, version } = selection;
  if (!watchesNamespace(ingress.metadata.namespace ?? '', selection)) return false;
  const name = ingressClassNameOf(ingress);
  if (isBeforeMinor(version, 0)) return (name ?? flagDefaults['ingress-class']) === flag('ingress-class');
  if (name === undefined) return flag('watch-ingress-without-class') === 'true';
  const hasOwnName = name === flag('ingress-class');
  if (ingress.spec?.ingressClassName === undefined) return hasOwnName;
  if (hasOwnName && flag('ingress-class-by-name') === 'true') return true;
  // As with the built-in controller, the usual class needs no IngressClass.
  const controller = selection.controllerOf(name) ?? (hasOwnName ? flagDefaults['controller-class'] : undefined);
  return controller === flag('controller-class');
}

function watchesNamespace(namespace: string, { flag, labelsOf }: Selection): boolean {
  if (flag('watch-namespace') !== '') return namespace === flag('watch-namespace');
  const selector = flag('watch-namespace-selector');
  try {
    return selector === '' || parseLabelSelector(selector).matches(labelsOf(namespace));
  } catch {
    return false; // such a controller does not start
  }
}
