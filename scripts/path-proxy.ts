import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { pipeline } from 'node:stream';

/** code-server turns each link to localhost into one for its proxy, such as `/proxy/8080/cart?id=1`. */
const portLink = /^\/proxy\/(\d+)([/?].*|)$/;
const privateReferrer = { 'referrer-policy': 'same-origin' };

/**
 * Serves a code-server of 127.0.0.1 at `/NAME/` of another port, until this process ends. Resolves with that address.
 *
 * A browser sends a cookie to every port of its host, but only below the cookie's path. So a cookie for a random path
 * reaches no pod's page, as long as no answer tells the path. A host name of its own would do that too, but it needs
 * DNS in Safari, and the browser stores the learner's progress under the old one.
 */
export async function serveBelowPath(name: string, port: number, targetPort: number): Promise<string> {
  const pathOf = ({ url = '' }: http.IncomingMessage): string | undefined =>
    url.startsWith(`/${name}/`) ? url.slice(name.length + 1) : undefined;

  const server = http.createServer((request, response) => {
    const { method, headers } = request;
    const path = pathOf(request);
    if (path === undefined) {
      response.writeHead(404, { 'content-type': 'text/plain' }).end('Open the link that npm start has printed.\n');
      return;
    }
    const [, linkedPort, linkedPath] = portLink.exec(path) ?? [];
    if (linkedPort !== undefined) {
      response.writeHead(307, { location: `http://127.0.0.1:${linkedPort}${linkedPath}`, ...privateReferrer }).end();
      return;
    }
    const forwarded = http.request({ host: '127.0.0.1', port: targetPort, method, path, headers }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, { ...answer.headers, ...privateReferrer });
      pipeline(answer, response, () => undefined);
    });
    forwarded.on('error', () => response.destroy());
    pipeline(request, forwarded, () => undefined);
  });

  server.on('upgrade', (request, socket, head) => {
    const path = pathOf(request);
    if (path === undefined) {
      socket.destroy();
      return;
    }
    const target = net.connect({ host: '127.0.0.1', port: targetPort, noDelay: true });
    const headers = Object.entries(request.headers).map(([header, value]) => `${header}: ${value}\r\n`);
    target.write(`${request.method} ${path} HTTP/1.1\r\n${headers.join('')}\r\n`, 'latin1');
    target.write(head);
    pipeline(socket, target, socket, () => undefined);
  });

  await once(server.listen(port, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${port}/${name}/`;
}
