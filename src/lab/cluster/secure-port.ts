import type { ApiServer, AuthorizationAttributes, UserInfo } from '../../control-plane/apiserver/index.ts';
import { startingWith, lazyLoad } from '../../base/index.ts';
import { answerPage, metricsPage, type Page, textPage } from '../../nodes/network/index.ts';
import type { PodConnection } from '../../linux/kernel/net/index.ts';
import type { TlsSide, World } from '../../platform/index.ts';

/** What a component serves over HTTPS. */
export interface SecureService {
  /** The text of a path, or undefined if there is no such path. */
  metrics(path: string): string | undefined;
  /** The node, if the component is a kubelet. */
  readonly node?: string;
}

/** Serves one connection. */
type ServeSecurely = (service: SecureService, connection: PodConnection) => void;

type Gate = Pick<ApiServer, 'authenticateToken' | 'authorize'>;

const anonymous: UserInfo = { name: 'system:anonymous', groups: ['system:unauthenticated'] };
const healthPaths = ['/healthz', '/livez', '/readyz'];

/**
 * The HTTPS of kubelets, the scheduler and the controller manager. As upstream, they sign their own certificate, and let
 * the API server decide who may read. The certificate is made for the first client.
 */
export function createSecurePorts({ tls }: Pick<World, 'tls'>, gate: Gate): ServeSecurely {
  const loadSide = lazyLoad(async (): Promise<TlsSide> => {
    const keyPem = await tls.makeKey();
    const spec = { keyPem, subject: [['CN', 'localhost']], alternativeNames: ['localhost'], days: 365 } as const;
    return { identity: { keyPem, certificatePem: tls.makeCertificate(spec) } };
  });
  const serve = async (service: SecureService, connection: PodConnection) => {
    const first = await connection.reader.read();
    const plain = { reader: startingWith(first, connection.reader), writer: connection.writer };
    if (first?.[0] !== handshakeByte)
      return answerPage(plain, () => textPage('Client sent an HTTP request to an HTTPS server.\n', '400 Bad Request'));
    const own = await loadSide();
    return answerPage(await tls.accept(plain, () => own), async ({ path, bearerToken }) => {
      const verdict = bearerToken === undefined ? undefined : await gate.authenticateToken(bearerToken);
      const user = verdict === undefined ? anonymous : verdict.done ? verdict.user : undefined;
      const refusal =
        service.node === undefined
          ? refuseAsComponent(gate, user, path)
          : refuseAsKubelet(gate, user, path, service.node);
      return refusal ?? (healthPaths.includes(path) ? textPage('ok') : metricsPage(service.metrics(path)));
    });
  };
  return (service, connection) =>
    void serve(service, connection).catch(() => {
      connection.reader.cancel();
      connection.writer.end();
    });
}

/** The first byte of a TLS handshake. */
const handshakeByte = 22;

/** Kubernetes: pkg/kubelet/server/auth.go. */
function refuseAsKubelet(gate: Gate, user: UserInfo | undefined, path: string, name: string): Page | undefined {
  if (user === undefined || user === anonymous) return textPage('Unauthorized', '401 Unauthorized');
  const subresources = /^\/metrics(\/|$)/.test(path)
    ? ['metrics']
    : path === '/healthz'
      ? ['healthz', 'proxy']
      : ['proxy'];
  const attributes = (subresource: string): AuthorizationAttributes => ({
    verb: 'get',
    group: '',
    resource: 'nodes',
    subresource,
    name,
  });
  if (subresources.some((subresource) => gate.authorize(user, attributes(subresource)).allowed)) return undefined;
  return textPage(
    `Forbidden (user=${user.name}, verb=get, resource=nodes, subresource(s)=[${subresources.join(' ')}])\n`,
    '403 Forbidden',
  );
}

/** Kubernetes: the delegated authentication and authorization of apiserver/pkg/server/options. */
function refuseAsComponent(gate: Gate, user: UserInfo | undefined, path: string): Page | undefined {
  const failure = (code: number, reason: string, message: string): Page => ({
    status: `${code} ${reason}`,
    headers: ['Content-Type: application/json'],
    body: `${JSON.stringify({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, ...(code === 403 && { details: {} }), code })}\n`,
  });
  if (user === undefined) return failure(401, 'Unauthorized', 'Unauthorized');
  if (healthPaths.includes(path) || gate.authorize(user, { verb: 'get', path }).allowed) return undefined;
  return failure(403, 'Forbidden', `forbidden: User "${user.name}" cannot get path "${path}"`);
}
