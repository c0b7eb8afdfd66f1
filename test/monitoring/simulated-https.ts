// HTTPS between pods and the API server in virtual time. The real server and client would need real time.
import { type ByteDuplex, concatBytes, decodeText, encodeText, messageOf } from '../../src/base/index.ts';
import type { ApiServer } from '../../src/control-plane/apiserver/index.ts';
import type { Outbound, OutboundRequest } from '../../src/control-plane/apiserver/outbound-types.ts';
import { StatusError } from '../../src/kubernetes/api/index.ts';
import type { ApiRequest } from '../../src/kubernetes/client/index.ts';
import { encodeHead, HttpReader, statusTexts } from '../../src/linux/lib/http/http-message.ts';
import type { TlsIdentity, World } from '../../src/platform/index.ts';

async function readMessage({ reader }: ByteDuplex, untilEnd: boolean) {
  const http = new HttpReader(reader);
  const head = await http.readHead();
  if (head === undefined) throw new Error('EOF');
  const parts = [];
  for await (const part of http.readBody(head, untilEnd)) parts.push(part);
  return { words: head.startLine.split(' '), headers: head.headers, body: concatBytes(parts) };
}

function toApiRequest({ words: [method = '', target = ''], headers, body }: Awaited<ReturnType<typeof readMessage>>) {
  const { pathname, searchParams } = new URL(target, 'https://api');
  const [, group = '', version = '', namespace = '', resource = '', name, subresource] =
    /^\/api(?:s\/([^/]+))?\/(\w+)(?:\/namespaces\/([^/]+))?\/(\w+)(?:\/([^/]+)(?:\/(\w+))?)?$/.exec(
      decodeURIComponent(pathname),
    ) ?? [];
  const { watch, timeoutSeconds: _, limit, force, ...query } = Object.fromEntries(searchParams);
  const read = watch ? 'watch' : name ? 'get' : 'list';
  const remove = name ? 'delete' : 'deletecollection';
  return {
    verb: { GET: read, POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: remove }[method],
    ...{ group, version, resource, namespace, name, subresource },
    query: { ...query, ...(limit && { limit: Number(limit) }), ...(force && { force: force === 'true' }) },
    ...(method === 'PATCH' && { patchType: headers.get('content-type') }),
    ...(body.length > 0 && { body: JSON.parse(decodeText(body)) }),
  } as ApiRequest;
}

/** Serves one request for a resource. There is no discovery. */
export async function serveApi(apiServer: ApiServer, connection: ByteDuplex): Promise<void> {
  const { reader, writer } = connection;
  const message = await readMessage(connection, false);
  const verdict = await apiServer.authenticateToken(message.headers.get('authorization')?.split(' ')[1] ?? '');
  const send = (text: string) => void writer.write(encodeText(text)).catch(() => undefined);
  const answer = (code: number, body: string) => {
    send(`HTTP/1.1 ${code} ${statusTexts.get(code)}\r\nContent-Type: text/plain\r\n\r\n${body}`);
    writer.end();
  };
  if (!verdict.done) return answer(401, 'Unauthorized');
  if (message.words[1] === '/metrics')
    return answer(apiServer.authorize(verdict.user, { verb: 'get', path: '/metrics' }).allowed ? 200 : 403, '');

  const request = toApiRequest(message);
  const transport = apiServer.transportFor(verdict.user);
  if (request.verb !== 'watch')
    return transport.request(request).then(
      (object) => answer(200, JSON.stringify(object)),
      (error) =>
        error instanceof StatusError ? answer(error.code, JSON.stringify(error.status)) : answer(500, String(error)),
    );
  send('HTTP/1.1 200 OK\r\n\r\n');
  const watching = transport.watch(request, {
    onEvents: (events) => send(events.map((event) => `${JSON.stringify(event)}\n`).join('')),
    onClose(error) {
      if (error) send(`${JSON.stringify({ type: 'ERROR', object: error.status })}\n`);
      writer.end();
    },
  });
  await reader.read().finally(() => watching.dispose());
}

/** Lets the API server call webhooks and aggregated servers in pods. */
export function simulatedOutbound(
  world: () => World,
  dialer: { dial(host: string, port: number): Promise<ByteDuplex> },
  frontProxy: TlsIdentity,
): Outbound {
  const exchange = async ({ at, method, url, headers, body = new Uint8Array(), ...trust }: OutboundRequest) => {
    if (at === undefined) throw new Error('network is unreachable');
    const { hostname, pathname, search } = new URL(url);
    const side = { authoritiesPem: trust.caBundle, identity: trust.asFrontProxy && frontProxy, serverName: hostname };
    const connection = await world().tls.connect(await dialer.dial(at.ip, at.port), side);
    try {
      if (!trust.skipsVerification && (connection.distrust || !connection.peer?.nameFor(hostname)))
        throw new Error('tls: failed to verify certificate');
      const lines = Object.entries({ host: hostname, ...headers, 'content-length': `${body.length}` });
      await connection.writer.write(concatBytes([encodeHead(`${method} ${pathname}${search} HTTP/1.0`, lines), body]));
      const response = await readMessage(connection, true);
      const type = { 'content-type': response.headers.get('content-type') ?? '' };
      return { done: true, code: Number(response.words[1]), headers: type, body: response.body } as const;
    } finally {
      connection.writer.end();
    }
  };
  return {
    send: (request) =>
      exchange(request).catch((error) => ({ done: false, reason: 'unreachable', message: messageOf(error) })),
  };
}
