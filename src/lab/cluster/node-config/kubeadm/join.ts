// Kubernetes: cmd/kubeadm/app/cmd/phases/join.
import { encodeText } from '../../../../base/index.ts';
import { type BootstrapToken, parseBootstrapToken } from '../../../../control-plane/controllers/index.ts';
import { nodes } from '../../../../kubernetes/api/index.ts';
import { type Client, createClient, unlessGone } from '../../../../kubernetes/client/index.ts';
import { type Process, unlessFileError } from '../../../../linux/kernel/index.ts';
import { type Command, defineSubcommand, flag, printResult } from '../../../../linux/lib/index.ts';
import { kubeletCredentialFiles, kubeletServingFiles } from '../credentials/credential-files.ts';
import { withKeyPairs } from '../credentials/key-pairs.ts';
import { caPath, kubeletConfPath, kubernetesFolder } from '../credentials/layout.ts';
import { joinFiles } from '../kubelet/default-files.ts';
import { discover, type Discovery } from './discovery.ts';
import {
  globalFlags,
  invalidValue,
  KubeadmError,
  type KubeadmHost,
  poll,
  runtimeFlags,
  splitValues,
  throwProblems,
  wrapErrors,
} from './host.ts';
import { requestKubeletCertificate } from './tls-bootstrap.ts';

const registrationWaitMs = 30_000;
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
      ignored: flag.texts('--ignore-preflight-errors LIST', "Checks that only warn, or 'all'"),
      name: flag.text('--node-name NAME', "In the lab, only the machine's own name"),
      isControlPlane: flag.boolean('--control-plane', 'Not in the lab'),
    },
    async run(process, { token = '', pins, skipsPins, ignored, name = host.node.name, isControlPlane }, [endpoint]) {
      if (isControlPlane)
        throw new KubeadmError(
          'on a real machine, --control-plane adds an API server and a member of etcd. The lab joins only workers.',
        );
      if (endpoint === 'phase') throw new KubeadmError('the lab does not run single phases of join');
      if (name !== host.node.name) throw new KubeadmError(`in the lab, this node can join only as ${host.node.name}`);
      const discovery = checkDiscovery(endpoint, token, splitValues(pins), skipsPins);
      const preflight = 'error execution phase preflight';
      await wrapErrors(process, preflight, runChecks(host, process, splitValues(ignored)));
      const authoritiesPem = await wrapErrors(
        process,
        `${preflight}: couldn't validate the identity of the API Server`,
        discover(host, process, discovery),
      );
      await wrapErrors(
        process,
        'error execution phase kubelet-start',
        startKubelet(host, process, token, authoritiesPem),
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

async function runChecks({ node }: KubeadmHost, process: Process, ignored: readonly string[]): Promise<void> {
  await process.print('[preflight] Running pre-flight checks\n');
  const fileCheck = (path: string) => ({
    name: `FileAvailable-${path.replaceAll('/', '-')}`,
    fails: unlessFileError(() => process.system.files.find(path)) !== undefined,
    message: `${path} already exists`,
  });
  const checks = [
    fileCheck(kubeletConfPath),
    fileCheck(`${kubernetesFolder}/bootstrap-kubelet.conf`),
    { name: 'Port-10250', fails: node.kubelet.status().state === 'Running', message: 'Port 10250 is in use' },
    fileCheck(caPath),
  ];
  let errors = '';
  for (const { name, message } of checks.filter(({ fails }) => fails)) {
    if (ignored.some((each) => ['all', name.toLowerCase()].includes(each.toLowerCase())))
      await process.write(2, `\t[WARNING ${name}]: ${message}\n`);
    else errors += `\t[ERROR ${name}]: ${message}\n`;
  }
  if (errors === '') return;
  const advice = 'If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`';
  await process.write(2, `[preflight] Some fatal errors occurred:\n${errors}[preflight] ${advice}\n`);
  throw new KubeadmError('preflight checks failed');
}

async function startKubelet(host: KubeadmHost, process: Process, token: string, authoritiesPem: string): Promise<void> {
  const { cluster, node } = host;
  const verdict = await cluster.planes.apiServer.authenticateToken(token);
  if (!verdict.done) throw new KubeadmError(`cannot get Node "${node.name}": Unauthorized`);
  const client = createClient(cluster.transportFor(verdict.user));
  if (await wrapErrors(process, `cannot get Node "${node.name}"`, isNodeReady(client, node.name)))
    throw new KubeadmError(
      `a Node with name "${node.name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  const pair = await requestKubeletCertificate(host, process, client);
  const settings = joinFiles(node);
  const serving = await withKeyPairs(cluster, (pairs) => kubeletServingFiles(pairs, node.name));
  const files = [...settings, ...kubeletCredentialFiles(node.name, authoritiesPem, pair), ...serving];
  for (const { path } of settings) {
    const content = path.endsWith('.env') ? 'environment file with flags' : 'configuration';
    await process.print(`[kubelet-start] Writing kubelet ${content} to file "${path}"\n`);
  }
  for (const { path, text, mode } of files) {
    process.system.files.makeFolders(path.slice(0, path.lastIndexOf('/')));
    process.system.files.writeFile(path, encodeText(text), mode);
  }
  node.markDefault(files.map(({ path }) => path));
  await process.print('[kubelet-start] Starting the kubelet\n');
  await node.kubelet.restart();
  const { state, message } = node.kubelet.status();
  const advice = "\nhint: see 'systemctl status kubelet' and 'journalctl -u kubelet'";
  if (state !== 'Running') throw new KubeadmError(`the kubelet is not running: ${message}${advice}`);
  if ((await poll(host, process, registrationWaitMs, () => isNodeReady(client, node.name))) === undefined)
    throw new KubeadmError(`the kubelet has not registered the node${advice}`);
}

/** Undefined if there is no such Node. */
async function isNodeReady(client: Client, name: string): Promise<boolean | undefined> {
  const found = await unlessGone(client.resource(nodes).get({ name }));
  return found && (found.status?.conditions ?? []).some(({ type, status }) => type === 'Ready' && status === 'True');
}
