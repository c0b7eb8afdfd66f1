import { connectFailure } from '../../../base/index.ts';
import type { Node, Pod } from '../../../kubernetes/api/index.ts';
import { StatusError } from '../../../kubernetes/api/index.ts';
import type { ApiRequest, KubeletConnection, PodName } from '../../../kubernetes/client/index.ts';
import { newBadRequest } from '../errors.ts';
import { loopbackUser } from '../well-known-users.ts';
import type { HttpDeps } from './deps.ts';
import { internalError } from './http-errors.ts';
import { type QueryParameters, textParameter } from './query.ts';

/** Reads with the server's own rights. Default: a GET in the core group. Rejects with 404 if nothing is there. */
export async function readAsServer<T>(deps: HttpDeps, request: Partial<ApiRequest> & { resource: string }): Promise<T> {
  const { object } = await deps.apiServer.request(loopbackUser, { verb: 'get', group: '', version: 'v1', ...request });
  return object as T;
}

/** Reads a pod. Rejects with 404 if it does not exist. */
export function readPod(deps: HttpDeps, namespace: string, name: string): Promise<Pod> {
  return readAsServer(deps, { resource: 'pods', namespace, name });
}

/** The names by which a kubelet finds the pod. */
export function podNameOf(pod: Pod): PodName {
  const { namespace, name, uid } = pod.metadata;
  return { namespace: namespace ?? 'default', name, ...(uid === undefined ? {} : { uid }) };
}

/** The named container, or the only one. Throws 400 otherwise. Kubernetes: registry/core/pod, validateContainer. */
export function chooseContainer(pod: Pod, parameters: QueryParameters): string {
  const wanted = textParameter(parameters, 'container') ?? '';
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
export async function connectKubelet(deps: HttpDeps, pod: Pod): Promise<KubeletConnection> {
  const nodeName = pod.spec?.nodeName;
  if (nodeName === undefined || nodeName === '')
    throw newBadRequest(`pod ${pod.metadata.name} does not have a host assigned`);
  return kubeletOf(deps, nodeName, () => 'error dialing backend');
}

/** Connects to a node's kubelet. Rejects with 500 if it does not answer; describe makes the start of the message. */
export async function kubeletOf(
  deps: HttpDeps,
  nodeName: string,
  describe: (address: string) => string,
): Promise<KubeletConnection> {
  const kubelet = deps.kubelets.connect(nodeName);
  if (kubelet !== undefined) return kubelet;
  const address = await kubeletAddress(deps, nodeName);
  throw internalError(`${describe(address)}: ${connectFailure('ECONNREFUSED', address)}`);
}

/** The address of a node's kubelet, for the message of a dial error. */
async function kubeletAddress(deps: HttpDeps, nodeName: string): Promise<string> {
  try {
    const node = await readAsServer<Node>(deps, { resource: 'nodes', name: nodeName });
    const ip = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? nodeName;
    return `${ip}:${node.status?.daemonEndpoints?.kubeletEndpoint?.Port ?? 10250}`;
  } catch (error) {
    if (error instanceof StatusError) return `${nodeName}:10250`;
    throw error;
  }
}
