/**
 * Up to 0.4, kube-proxy and CoreDNS were static pods: named after their node, and there only while they ran. Teachers'
 * checks still use those names.
 */
import { isPodReady, type KubernetesObject, type Pod } from '../../../../kubernetes/api/index.ts';

export const systemNamespace = 'kube-system';
const formerDnsName = 'coredns-node-1';
const formerProxyPrefix = 'kube-proxy-';
/** Such as kube-proxy-x7k2p. */
const generatedProxyName = /^kube-proxy-[a-z0-9]{5}$/;
/** Such as coredns-5d78c9869d-x7k2p. */
const generatedDnsName = /^coredns-[a-z0-9]+-[a-z0-9]{5}$/;

/** The former name of a pod in kube-system, if it had another one. */
export function formerPodName(name: string, node: string | undefined): string | undefined {
  if (generatedDnsName.test(name)) return formerDnsName;
  return generatedProxyName.test(name) && node !== undefined ? formerProxyPrefix + node : undefined;
}

/** True for a name such as kube-proxy-node-2. */
export const isFormerPodName = (name: string): boolean =>
  name === formerDnsName || (name.startsWith(formerProxyPrefix) && !generatedProxyName.test(name));

/** The running pods among some objects, by former name. Of several, a ready one counts, and then the first node's. */
export function podsByFormerName(objects: readonly KubernetesObject[]): ReadonlyMap<string, Pod> {
  const running = (objects as readonly Pod[]).filter(
    ({ metadata, status }) =>
      metadata.namespace === systemNamespace &&
      metadata.deletionTimestamp === undefined &&
      status?.containerStatuses?.some(({ state }) => state?.running !== undefined),
  );
  const rankOf = (pod: Pod): string => `${isPodReady(pod) ? 0 : 1} ${pod.spec.nodeName} ${pod.metadata.name}`;
  const pods = new Map<string, Pod>();
  for (const pod of running.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1))) {
    const name = formerPodName(pod.metadata.name, pod.spec.nodeName);
    if (name !== undefined && !pods.has(name)) pods.set(name, pod);
  }
  return pods;
}

/** Gives pods their former names where a check's expression or value has them. */
export function withFormerNames(objects: readonly KubernetesObject[], text: string): readonly KubernetesObject[] {
  const named = [...podsByFormerName(objects)].filter(([name]) => text.includes(name));
  return objects.map((object) => {
    const [name] = named.find(([, pod]) => pod === object) ?? [];
    return name === undefined ? object : { ...object, metadata: { ...object.metadata, name } };
  });
}

/** True if a request for a pod means the one with a former name. A deleted pod's node is unknown, so any counts. */
export function isRequestFor(formerName: string, requested: string, pods: readonly Pod[]): boolean {
  const pod = pods.find(({ metadata }) => metadata.name === requested);
  const node = pod === undefined ? formerName.slice(formerProxyPrefix.length) : pod.spec.nodeName;
  return requested === formerName || formerPodName(requested, node) === formerName;
}
