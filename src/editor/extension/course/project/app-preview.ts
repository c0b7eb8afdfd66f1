import { ClientRequest, createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { labelServiceName, resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { type PortForward, startPortForward } from '../../views/objects/port-forward.ts';

/** A ready pod of a Service, and the port that the Service forwards to. */
interface Backend {
  readonly name: string;
  readonly port: number;
}

const connectionsMax = 64;

/**
 * Stands in for the guestbook's Ingress until the learner writes it: one port of 127.0.0.1 that forwards `/api` to the
 * pods of the Service api, and all other paths to those of web.
 */
export async function startAppPreview(session: LabSession, namespace: string): Promise<PortForward> {
  const counts = { web: 0, api: 0 };
  const route = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const service = /^\/api(?:[/?]|$)/.test(request.url ?? '') ? 'api' : 'web';
    const backends = await listBackends(session, namespace, service);
    const backend = backends?.[counts[service]++ % backends.length];
    if (backend !== undefined) return relay(session, namespace, backend, request, response);
    response.writeHead(503, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ error: `the Service ${service} has no ready pod`, isAbsent: !backends }));
  };
  const server = createServer((request, response) => route(request, response).catch(() => response.destroy()));
  server.maxConnections = connectionsMax;
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(0, '127.0.0.1', resolve));
  return {
    localPort: (server.address() as AddressInfo).port,
    dispose: () => server.close().closeAllConnections(),
  };
}

/** Undefined if the Service has no EndpointSlice, as when it does not exist. */
export async function listBackends(
  { objects }: LabSession,
  namespace: string,
  service: string,
): Promise<readonly Backend[] | undefined> {
  const informer = objects.informer(resourceRefs.EndpointSlice);
  await informer.waitForSync();
  const slices = informer.lister.list(
    ({ metadata }) => metadata.namespace === namespace && metadata.labels?.[labelServiceName] === service,
  );
  if (slices.length === 0) return undefined;
  return slices.flatMap(({ endpoints, ports }) =>
    (endpoints ?? []).flatMap(({ conditions, targetRef }) => {
      const [name, port] = [targetRef?.name, ports?.[0]?.port];
      return conditions?.ready && name && port ? { name, port } : [];
    }),
  );
}

async function relay(
  { transport }: LabSession,
  namespace: string,
  { name, port }: Backend,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const forward = await startPortForward({
    transport,
    podOf: () => ({ namespace, name }),
    podPort: port,
    localPort: 0,
    onError: () => undefined, // the connection ends too, which rejects below
  });
  response.once('close', forward.dispose);
  try {
    const reply = await new Promise<IncomingMessage>((resolve, reject) => {
      const { method, url: path, headers } = request;
      const createConnection = () => connect(forward.localPort, '127.0.0.1');
      // VS Code patches http.request with its own agent, which may use the user's proxy.
      const outgoing = new ClientRequest({ method, path, headers, createConnection }, resolve).on('error', reject);
      pipeline(request, outgoing).catch(reject);
    });
    await pipeline(reply, response.writeHead(reply.statusCode ?? 502, reply.headers));
  } finally {
    forward.dispose();
  }
}
