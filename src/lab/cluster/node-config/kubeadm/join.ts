// Kubernetes: cmd/kubeadm/app/cmd/phases/join.
import { serverText } from '../../../../base/index.ts';
import { type BootstrapToken, parseBootstrapToken } from '../../../../control-plane/controllers/index.ts';
import { nodes } from '../../../../kubernetes/api/index.ts';
import { type Client, createClient, unlessGone } from '../../../../kubernetes/client/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { type Command, defineSubcommand, flag, printResult } from '../../../../linux/lib/index.ts';
import { kubeletCredentialFiles, kubeletServingFiles } from '../credentials/credential-files.ts';
import { withKeyPairs } from '../credentials/key-pairs.ts';
import { caPath, kubeletConfPath, kubernetesFolder } from '../credentials/layout.ts';
import type { PreflightCheck } from '../os/preflight.ts';
import { discover, type Discovery } from './discovery.ts';
import {
  globalFlags,
  invalidValue,
  KubeadmError,
  type KubeadmHost,
  runtimeFlags,
  splitValues,
  throwProblems,
  wrapErrors,
  writeFiles,
} from './host.ts';
import { startKubelet, waitForNode } from './kubelet-start.ts';
import { fileCheck, portCheck, preflightFlags, runPreflight } from './preflight.ts';
import { requestKubeletCertificate } from './tls-bootstrap.ts';

const joinedText = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
`;

/** `kubeadm join`, for a worker. */
export function joinCommand(host: KubeadmHost): Command {
  return defineSubcommand({
    summary: 'Join this node to the cluster as a worker',
    usage: 'HOST:PORT',
    flags: {
      ...globalFlags,
      ...runtimeFlags,
      token: flag.text('--token --discovery-token TOKEN', "A bootstrap token from 'kubeadm token create'"),
      pins: flag.texts('--discovery-token-ca-cert-hash HASH', "sha256: and the hash of the CA's public key"),
      skipsPins: flag.boolean('--discovery-token-unsafe-skip-ca-verification', 'Join without that hash'),
      ...preflightFlags,
      isControlPlane: flag.boolean('--control-plane', 'Not in the lab'),
    },
    async run(process, { token = '', pins, skipsPins, ignored, name = host.node.name, isControlPlane }, [endpoint]) {
      if (isControlPlane)
        throw new KubeadmError(
          serverText(
            'on a real machine, --control-plane adds an API server and a member of etcd. The lab joins only workers.',
          ),
        );
      if (endpoint === 'phase') throw new KubeadmError(serverText('the lab does not run single phases of join'));
      if (name !== host.node.name)
        throw new KubeadmError(serverText('in the lab, this node can join only as {0}', host.node.name));
      const discovery = checkDiscovery(endpoint, token, splitValues(pins), skipsPins);
      const preflight = 'error execution phase preflight';
      await runPreflight(host.node, process, joinChecks(host), ignored);
      const authoritiesPem = await wrapErrors(
        process,
        `${preflight}: couldn't validate the identity of the API Server`,
        discover(host, process, discovery),
      );
      await wrapErrors(
        process,
        'error execution phase kubelet-start',
        bootstrapKubelet(host, process, token, authoritiesPem),
      );
      return printResult(process, joinedText);
    },
  });
}

function checkDiscovery(
  endpoint: string | undefined,
  text: string,
  pins: readonly string[],
  skipsPins: boolean,
): Discovery {
  if (endpoint === undefined)
    throw new KubeadmError(invalidValue('discovery', '', 'bootstrapToken or file must be set'));
  const field = 'discovery.bootstrapToken';
  const token = parseBootstrapToken(text);
  const tokenProblem = (path: string) =>
    token === undefined && invalidValue(path, text, 'the bootstrap token is invalid');
  const colons = endpoint.split(':').length - 1;
  throwProblems([
    pins.length === 0 &&
      !skipsPins &&
      invalidValue(
        `${field}.caCertHashes`,
        '',
        'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
      ),
    tokenProblem(`${field}.token`),
    colons !== 1 &&
      invalidValue(
        `${field}.apiServerEndpoint`,
        endpoint,
        `address ${endpoint}: ${colons === 0 ? 'missing port' : 'too many colons'} in address`,
      ),
    tokenProblem('discovery.tlsBootstrapToken'),
  ]);
  return { endpoint, pins, token: token as BootstrapToken };
}

const joinChecks = ({ node }: KubeadmHost): readonly PreflightCheck[] => [
  fileCheck(node, kubeletConfPath),
  fileCheck(node, `${kubernetesFolder}/bootstrap-kubelet.conf`),
  portCheck(10_250, node.kubelet.status().state === 'Running'),
  fileCheck(node, caPath),
];

async function bootstrapKubelet(
  host: KubeadmHost,
  process: Process,
  token: string,
  authoritiesPem: string,
): Promise<void> {
  const { cluster, node } = host;
  const verdict = await cluster.planes.apiServer.authenticateToken(token);
  if (!verdict.done) throw new KubeadmError(`cannot get Node "${node.name}": Unauthorized`);
  const client = createClient(cluster.transportFor(verdict.user));
  if (await wrapErrors(process, `cannot get Node "${node.name}"`, isNodeReady(client, node.name)))
    throw new KubeadmError(
      `a Node with name "${node.name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  const pair = await requestKubeletCertificate(host, process, client);
  const serving = await withKeyPairs(cluster, (pairs) => kubeletServingFiles(pairs, node.name));
  writeFiles(host, process, [...kubeletCredentialFiles(node.name, authoritiesPem, pair), ...serving]);
  await startKubelet(host, process);
  await waitForNode(host, process, client);
}

/** Undefined if there is no such Node. */
async function isNodeReady(client: Client, name: string): Promise<boolean | undefined> {
  const found = await unlessGone(client.resource(nodes).get({ name }));
  return found && (found.status?.conditions ?? []).some(({ type, status }) => type === 'Ready' && status === 'True');
}
