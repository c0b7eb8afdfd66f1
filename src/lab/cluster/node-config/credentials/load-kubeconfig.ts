import { messageOf, identityErrors } from '../../../../base/index.ts';
import { verifyClientCertificate } from '../../../../control-plane/apiserver/http/index.ts';
import type { UserInfo } from '../../../../control-plane/apiserver/index.ts';
import { certificatePublicKey, readPem } from '../../../../kubernetes/api/index.ts';
import { sha256 } from '../../../../platform/index.ts';
import { authorityIdOf } from '../../authority-id.ts';
import { apiAddress, controlPlaneNode } from '../../node-settings.ts';
import type { ClusterAccess, NodeIdentity } from '../types.ts';
import { nodeCertificateUser } from './node-users.ts';
import { type ClientSettings, readClientSettings, type ReadFile } from './read-kubeconfig.ts';

/** What happens to a program that uses a kubeconfig. Messages are client-go's. */
export type KubeconfigResult =
  | { readonly kind: 'user'; readonly server: string; readonly user: UserInfo }
  /** The program exits. */
  | { readonly kind: 'startError'; readonly message: string }
  /** The program runs, but each request fails. See requestError. */
  | { readonly kind: 'connectionError'; readonly server: string; readonly message: string };

export const anonymousUser: UserInfo = { name: 'system:anonymous', groups: ['system:unauthenticated'] };
const unauthorized = 'Unauthorized';

/**
 * Judges a kubeconfig for a program that runs in the lab's process, as if the API server were up. It connects nowhere.
 * Dates are not checked, so that no component stops in an old lab.
 */
export async function loadKubeconfig(
  cluster: ClusterAccess,
  node: NodeIdentity,
  readFile: ReadFile,
  path: string,
): Promise<KubeconfigResult> {
  let settings: ClientSettings;
  try {
    settings = readClientSettings(readFile, path);
  } catch (error) {
    return { kind: 'startError', message: messageOf(error) };
  }
  const { server } = settings;
  const startError = startErrorOf(cluster, settings);
  if (startError !== undefined) return { kind: 'startError', message: startError };
  const message = dialError(node, server) ?? (await verificationError(cluster, settings));
  const user = message === undefined ? await authenticate(cluster, settings) : undefined;
  return user === undefined
    ? { kind: 'connectionError', server, message: message ?? unauthorized }
    : { kind: 'user', server, user };
}

/** How client-go reports a connectionError for one request, such as `Get` of `/api/v1/nodes`. */
export function requestError(error: { server: string; message: string }, method: string, path: string): string {
  return error.message === unauthorized ? unauthorized : `${method} "${error.server}${path}": ${error.message}`;
}

/** Why a node does not reach the API server at this address, or undefined if it does. */
export function dialError(node: NodeIdentity, server: string): string | undefined {
  const { hostname = '', port: given = '', protocol = '' } = serverUrl(server) ?? {};
  const port = Number(given || (protocol === 'http:' ? 80 : 443));
  const ip = hostname === 'localhost' ? '127.0.0.1' : hostname === controlPlaneNode ? apiAddress.ip : hostname;
  if (!/^[\d.]+$/.test(ip)) return `dial tcp: lookup ${hostname}: no such host`;
  const isControlPlane = ip === apiAddress.ip || (ip === '127.0.0.1' && node.isControlPlane);
  if (isControlPlane && port === apiAddress.port)
    return protocol === 'https:' ? undefined : 'Client sent an HTTP request to an HTTPS server.';
  const isKnown = [apiAddress.ip, node.ip, '127.0.0.1'].includes(ip);
  return `dial tcp ${ip}:${port}: connect: ${isKnown ? 'connection refused' : 'no route to host'}`;
}

/** The SHA-256 of each certificate's public key. Empty if one is malformed. Kubernetes: kubeadm's pubkeypin. */
export function publicKeyHashes(pem: string): string[] {
  try {
    return readPem(pem).flatMap(({ type, bytes }) =>
      type === 'CERTIFICATE' ? sha256(certificatePublicKey(bytes)) : [],
    );
  } catch {
    return [];
  }
}

function serverUrl(server: string): URL | undefined {
  const url = server.includes('://') ? server : `https://${server}`;
  return URL.canParse(url) ? new URL(url) : undefined;
}

function startErrorOf({ world }: ClusterAccess, settings: ClientSettings): string | undefined {
  const { server, authoritiesPem, certificatePem } = settings;
  if (serverUrl(server) === undefined) return `host must be a URL or a host:port pair: ${JSON.stringify(server)}`;
  if (authoritiesPem !== '' && world.tls.readCertificate(authoritiesPem) === undefined)
    return 'unable to load root certificates: unable to parse bytes as PEM block';
  const problem = certificatePem === '' ? undefined : world.tls.checkIdentity(settings);
  return problem && identityErrors[problem];
}

async function verificationError(
  { spec, disks }: ClusterAccess,
  settings: ClientSettings,
): Promise<string | undefined> {
  const { pairs } = await disks.nodeSecrets.read();
  const own = [spec.authorityPem, pairs.get('ca')?.certificatePem].map((pem) => authorityIdOf(pem ?? ''));
  return settings.skipsVerification || publicKeyHashes(settings.authoritiesPem).some((hash) => own.includes(hash))
    ? undefined
    : 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
}

async function authenticate(
  cluster: ClusterAccess,
  { certificatePem, token }: ClientSettings,
): Promise<UserInfo | undefined> {
  if (certificatePem === '' && token === '') return anonymousUser;
  const user =
    (await nodeCertificateUser(cluster, certificatePem)) ??
    verifyClientCertificate(certificatePem, cluster.spec.authorityPem ?? '', cluster.world.tls.nowMs());
  if (user !== undefined || token === '') return user;
  const verdict = await cluster.planes.apiServer.authenticateToken(token);
  return verdict.done ? verdict.user : undefined;
}
