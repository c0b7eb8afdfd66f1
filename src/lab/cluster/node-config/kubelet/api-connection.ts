import { messageOf, serverText, toDisposable } from '../../../../base/index.ts';
import { hasReason, newStatusError } from '../../../../kubernetes/api/index.ts';
import type { ApiRequest, Transport } from '../../../../kubernetes/client/index.ts';
import { resolvePath, unlessFileError } from '../../../../linux/kernel/index.ts';
import type { KubeletOptions } from '../../../../nodes/kubelet/index.ts';
import type { BootedMachine } from '../../boot-machine.ts';
import { loadKubeconfig, requestError } from '../credentials/index.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';
import { readText } from './read-text.ts';
import type { KubeletSettings } from './settings.ts';
import { StartError } from './start-error.ts';

/** How a kubelet reaches the API server. */
export interface ApiConnection {
  readonly options: Partial<Pick<KubeletOptions, 'transport' | 'onError'>>;
  /** Why it does not work. */
  problem(): string | undefined;
}

/** Connects as the kubeconfig says. Rejects with StartError. Kubernetes: cmd/kubelet, buildKubeletClientConfig. */
export async function connectKubelet(
  cluster: ClusterAccess,
  node: ConfiguredNode,
  machine: BootedMachine,
  { kubeconfig, bootstrapKubeconfig }: KubeletSettings,
): Promise<ApiConnection> {
  const read = (path: string) => unlessFileError(() => readText(node.files, path));
  const result = await loadKubeconfig(cluster, node, read, resolvePath('/', kubeconfig));
  if (result.kind === 'startError') {
    const fail = (reason: string) => new StartError(`failed to run Kubelet: ${reason}`, kubeconfig);
    if (bootstrapKubeconfig === '') throw fail(`invalid kubeconfig: ${result.message}`);
    if (read(kubeconfig) !== undefined)
      machine.service.log('E', `unable to read existing bootstrap client config from ${kubeconfig}: ${result.message}`);
    throw read(bootstrapKubeconfig) === undefined
      ? fail(`unable to load bootstrap kubeconfig: stat ${bootstrapKubeconfig}: no such file or directory`)
      : fail(serverText('on a simulated node, only kubeadm join can make {0} from a bootstrap token', kubeconfig));
  }
  if (result.kind === 'connectionError') {
    const transport = failingTransport((method, path) => requestError(result, method, path));
    return {
      options: { transport, onError: () => undefined },
      problem: () => requestError(result, 'Post', '/api/v1/nodes'),
    };
  }
  const { user } = result;
  if (user.name === `system:node:${node.name}` && user.groups.includes('system:nodes'))
    return { options: {}, problem: () => undefined };
  let refusal: string | undefined;
  const onError = (error: unknown) => {
    if (hasReason(error, 'Forbidden')) refusal ??= messageOf(error);
  };
  return { options: { transport: machine.overWire(cluster.transportFor(user)), onError }, problem: () => refusal };
}

const methods: Readonly<Record<string, string>> = { create: 'Post', update: 'Put', patch: 'Patch', delete: 'Delete' };

function failingTransport(describe: (method: string, path: string) => string): Transport {
  const errorFor = (verb: string, { group, version, namespace, resource, name }: Omit<ApiRequest, 'verb'>) => {
    const parts = [group ? `/apis/${group}` : '/api', version, namespace && `namespaces/${namespace}`, resource, name];
    return newStatusError(500, 'InternalError', describe(methods[verb] ?? 'Get', parts.filter(Boolean).join('/')));
  };
  return {
    request: (request) => Promise.reject(errorFor(request.verb, request)),
    watch(request, sink) {
      let isOpen = true;
      void Promise.resolve().then(() => isOpen && sink.onClose(errorFor('watch', request)));
      return toDisposable(() => (isOpen = false));
    },
  };
}
