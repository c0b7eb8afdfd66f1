// Kubernetes: cmd/kubeadm/app/discovery/token.
import { messageOf, serverText } from '../../../../base/index.ts';
import {
  type BootstrapToken,
  clusterInfoName,
  detachedSignature,
  signatureKeyPrefix,
} from '../../../../control-plane/controllers/index.ts';
import { configMaps, hasReason } from '../../../../kubernetes/api/index.ts';
import { createClient } from '../../../../kubernetes/client/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { parseKubeconfig } from '../../../../tools/shared/index.ts';
import { anonymousUser, dialError, publicKeyHashes, requestError } from '../credentials/load-kubeconfig.ts';
import { fromBase64 } from '../credentials/read-kubeconfig.ts';
import { installBootstrapObjects } from './bootstrap-objects.ts';
import { KubeadmError, type KubeadmHost, poll, resolveEndpoint, wrapErrors } from './host.ts';

/** The original waits for five minutes, without a word. */
const signatureWaitMs = 5000;
const requestFailure = 'failed to request the cluster-info ConfigMap';

/** How a new node finds its cluster. Without pins, the token alone vouches for the authority. */
export interface Discovery {
  readonly endpoint: string;
  readonly token: BootstrapToken;
  readonly pins: readonly string[];
}

/** Reads cluster-info without credentials, and checks it with the token and the pins. Resolves with the authorities (PEM). */
export async function discover(host: KubeadmHost, process: Process, discovery: Discovery): Promise<string> {
  const { token, pins } = discovery;
  const problem = pins.map(pinProblem).find((each) => each !== undefined);
  if (problem !== undefined) throw new KubeadmError(`invalid discovery token CA certificate hash: ${problem}`);
  const info = await wrapErrors(process, requestFailure, readSignedInfo(host, process, discovery));
  if (info === undefined)
    throw new KubeadmError(
      serverText(
        'could not find a JWS signature in the cluster-info ConfigMap for token ID "{0}"\nhint: the token is unknown or has expired, or kube-controller-manager is down. A real kubeadm tries for 5 minutes.',
        token.id,
      ),
    );
  if (info.signature !== detachedSignature(info.kubeconfig, token))
    throw new KubeadmError(
      "failed to verify JWS signature of received cluster info object, can't trust this API Server",
    );
  const authoritiesPem = authoritiesIn(info.kubeconfig);
  const hashes = publicKeyHashes(authoritiesPem).map((hash) => `sha256:${hash}`);
  if (pins.length > 0 && !pins.some((pin) => hashes.includes(pin.toLowerCase())))
    throw new KubeadmError(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hashes.join(':')}" are pinned`,
    );
  return authoritiesPem;
}

async function readSignedInfo(host: KubeadmHost, process: Process, { endpoint, token }: Discovery) {
  const server = `https://${endpoint}`;
  const message = dialError(host.node, `https://${await resolveEndpoint(process, endpoint)}`);
  if (message !== undefined)
    throw new KubeadmError(
      requestError({ server, message }, 'Get', '/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s'),
    );
  const client = createClient(host.cluster.transportFor(anonymousUser)).resource(configMaps);
  // The token's Secret may have come from kubectl.
  await client
    .get(clusterInfoName)
    .catch((error: unknown) =>
      hasReason(error, 'Forbidden', 'NotFound') ? installBootstrapObjects(host.cluster) : Promise.reject(error),
    );
  return poll(host, process, signatureWaitMs, async () => {
    const { kubeconfig = '', [signatureKeyPrefix + token.id]: signature } =
      (await client.get(clusterInfoName)).data ?? {};
    return signature === undefined ? undefined : { kubeconfig, signature };
  });
}

function authoritiesIn(kubeconfig: string): string {
  try {
    return fromBase64(parseKubeconfig(kubeconfig).clusters[0]?.cluster['certificate-authority-data']);
  } catch (error) {
    throw new KubeadmError(`couldn't parse the kubeconfig file in the cluster-info ConfigMap: ${messageOf(error)}`);
  }
}

function pinProblem(pin: string): string | undefined {
  const [format = '', hex, ...rest] = pin.split(':');
  const known = 'Known format(s) are: sha256';
  if (hex === undefined || rest.length > 0) return `invalid hash, expected "format:hex-value". ${known}`;
  if (format.toLowerCase() !== 'sha256') return `unknown hash format "${format}". ${known}`;
  const bytes = Math.floor(hex.length / 2);
  if (bytes !== 32) return `invalid hash "${pin}", expected a 32 byte SHA-256 hash, found ${bytes} bytes`;
  return /^[\da-f]{64}$/i.test(hex) ? undefined : `invalid hash "${pin}", could not decode SHA-256 from hex`;
}
