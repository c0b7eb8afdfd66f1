import { createServer, type Server } from 'node:http';
import type { HttpAnswer, Listener, ServedRequest } from '../machine.ts';
import { writeAndDrain } from './write-and-drain.ts';

/** Answers HTTP requests at a port, or at a Unix socket if host is a path. Rejects with the system's text. */
export function serveHttp(
  host: string,
  port: number,
  answer: (request: ServedRequest) => Promise<HttpAnswer>,
): Promise<Listener> {
  const server = createAnsweringServer(answer);
  return new Promise((resolve, reject) => {
    if (port < 0 || port > 65_535) return reject(new Error(`listen tcp: address ${port}: invalid port`));
    const at = host.includes('/') ? `unix ${host}` : `tcp ${host.includes(':') ? `[${host}]` : host}:${port}`;
    server.once('error', (error) => reject(listenProblem(error, at)));
    const listening = () => {
      const address = server.address();
      resolve({
        host,
        port: typeof address === 'object' && address !== null ? address.port : 0,
        dispose() {
          server.close();
          server.closeAllConnections();
        },
      });
    };
    if (host.includes('/')) server.listen(host, listening);
    else server.listen(port, host, listening);
  });
}

/** An HTTP server that does not listen yet. */
export function createAnsweringServer(answer: (request: ServedRequest) => Promise<HttpAnswer>): Server {
  return createServer(async (request, response) => {
    const chunks: Uint8Array[] = [];
    const gone = new AbortController();
    response.on('close', () => gone.abort());
    try {
      for await (const chunk of request) chunks.push(chunk as Uint8Array);
      const { status, headers, body } = await answer({
        method: request.method ?? 'GET',
        path: request.url ?? '/',
        headers: request.headers as Record<string, string | string[]>,
        body: Buffer.concat(chunks),
        signal: gone.signal,
      });
      response.writeHead(
        status,
        Object.fromEntries(
          Object.entries(headers).map(([name, value]) => [name, name === 'set-cookie' ? value.split('\n') : value]),
        ),
      );
      response.flushHeaders();
      for await (const chunk of body) {
        await writeAndDrain(response, chunk);
        if (response.destroyed) return;
      }
      response.end();
    } catch {
      response.destroy(); // the client has closed the connection, or the answer failed
    }
  });
}

/** Go's texts for errors that happen when a server starts to listen. */
const problems: Readonly<Record<string, string>> = {
  EADDRINUSE: 'address already in use',
  EACCES: 'permission denied',
  EADDRNOTAVAIL: 'cannot assign requested address',
};

/** Translates an error of Node.js into Go's text. at: network and address, e.g. `tcp 127.0.0.1:8001`. */
export function listenProblem(error: NodeJS.ErrnoException, at: string): Error {
  return new Error(`listen ${at}: bind: ${problems[error.code ?? ''] ?? error.message}`);
}
