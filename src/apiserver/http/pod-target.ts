import type { KubernetesObject, Node, Pod } from '../../api/index.ts';
import { StatusError } from '../../api/index.ts';
import type { KubeletConnection, PodName } from '../../client/index.ts';
import { newBadRequest } from '../errors.ts';
import { loopbackUser } from '../well-known.ts';
import type { HttpDeps } from './deps.ts';
import { internalError } from './errors.ts';

/** Reads an object of the core group. Rejects with 404 if it does not exist. */
export async function readObject<T extends KubernetesObject>(
  deps: HttpDeps,
  resource: string,
  namespace: string | undefined,
  name: string,
): Promise<T> {
  const { object } = await deps.apiServer.request(loopbackUser, {
    verb: 'get',
    group: '',
    version: 'v1',
    resource,
    name,
    ...(namespace === undefined ? {} : { namespace }),
  });
  return object as T;
}

/** Reads a pod. Rejects with 404 if it does not exist. */
export function readPod(deps: HttpDeps, namespace: string, name: string): Promise<Pod> {
  return readObject<Pod>(deps, 'pods', namespace, name);
}

/** The names by which a kubelet finds the pod. */
export function podNameOf(pod: Pod): PodName {
  const { namespace, name, uid } = pod.metadata;
  return { namespace: namespace ?? 'default', name, ...(uid === undefined ? {} : { uid }) };
}

/** The named container, or the only one. Throws 400 otherwise. Kubernetes: registry/core/pod, validateContainer. */
export function chooseContainer(pod: Pod, wanted: string): string {
  const names = (list: readonly { readonly name: string }[] | undefined) => (list ?? []).map(({ name }) => name);
  const containers = names(pod.spec?.containers);
  const initContainers = names(pod.spec?.initContainers);
  const ephemeral = names(pod.spec?.ephemeralContainers);
  const podName = pod.metadata.name;
  if (wanted !== '') {
    if (containers.includes(wanted) || initContainers.includes(wanted) || ephemeral.includes(wanted)) return wanted;
    throw newBadRequest(`container ${wanted} is not valid for pod ${podName}`);
  }
  const [only] = containers;
  if (containers.length === 1 && only !== undefined) return only;
  if (containers.length === 0) throw newBadRequest(`a container name must be specified for pod ${podName}`);
  const others = initContainers.length === 0 ? '' : ` or one of the init containers: [${initContainers.join(' ')}]`;
  throw newBadRequest(
    `a container name must be specified for pod ${podName}, choose one of: [${containers.join(' ')}]${others}`,
  );
}

/** Connects to the pod's kubelet. Rejects with 400 if the pod has no node, and with 500 if there is no answer. */
export async function connectKubelet(
  deps: HttpDeps,
  pod: Pod,
  describe: (address: string) => string,
): Promise<KubeletConnection> {
  const nodeName = pod.spec?.nodeName;
  if (nodeName === undefined || nodeName === '')
    throw newBadRequest(`pod ${pod.metadata.name} does not have a host assigned`);
  return kubeletOf(deps, nodeName, describe);
}

/** Connects to a node's kubelet. Rejects with 500 if it does not answer; describe makes the message. */
export async function kubeletOf(
  deps: HttpDeps,
  nodeName: string,
  describe: (address: string) => string,
): Promise<KubeletConnection> {
  const kubelet = deps.kubelets.connect(nodeName);
  if (kubelet !== undefined) return kubelet;
  throw internalError(describe(await kubeletAddress(deps, nodeName)));
}

/** The address of a node's kubelet, for the message of a dial error. */
async function kubeletAddress(deps: HttpDeps, nodeName: string): Promise<string> {
  try {
    const node = await readObject<Node>(deps, 'nodes', undefined, nodeName);
    const ip = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? nodeName;
    return `${ip}:${node.status?.daemonEndpoints?.kubeletEndpoint?.Port ?? 10250}`;
  } catch (error) {
    if (error instanceof StatusError) return `${nodeName}:10250`;
    throw error;
  }
}

/** A dial error as Go prints it. */
export function dialError(address: string): string {
  return `dial tcp ${address}: connect: connection refused`;
}
