import { jsonEqual } from '../../../base/index.ts';
import { createHttpClient, type HttpClient, type ServerAddress, UpgradeRefused } from '../../../tools/shared/index.ts';
import type { ClientConfig } from '../../../tools/kubectl/index.ts';
import type { Login } from './login.ts';

/**
 * The way to another cluster: the built-in kubectl's client, with the credentials of a login. It speaks HTTP/1.1, which
 * every server and proxy does. A request that gets a 401 is sent once more with new credentials.
 */
export function createLoginClient(login: Login): HttpClient {
  let open: { readonly server: ServerAddress; readonly client: HttpClient } | undefined;
  let isDisposed = false;
  const connect = ({ server }: ClientConfig) => {
    if (isDisposed) throw new Error('the connection to the cluster is closed');
    if (open === undefined || !jsonEqual(open.server, server)) {
      open?.client.dispose(); // its connections have the old certificate
      open = { server, client: createHttpClient(server) };
    }
    return open.client;
  };
  /** A server's address may have a path, as behind Rancher. */
  const below = ({ server }: ClientConfig, path: string) => new URL(server.url).pathname.replace(/\/$/, '') + path;
  return {
    async send(request) {
      const send = (config: ClientConfig) =>
        connect(config).send({
          ...request,
          path: below(config, request.path),
          headers: { ...request.headers, ...config.headers },
        });
      const config = await login.current();
      const answer = await send(config);
      if (answer.status !== 401) return answer;
      const next = await login.renew(config);
      if (next === undefined) return answer;
      for await (const _ of answer.body) break; // frees its connection
      return send(next);
    },
    async openSocket(path, protocols, headers) {
      const send = (config: ClientConfig) =>
        connect(config).openSocket(below(config, path), protocols, { ...headers, ...config.headers });
      const config = await login.current();
      return send(config).catch(async (error: unknown) => {
        const next = error instanceof UpgradeRefused && error.status === 401 ? await login.renew(config) : undefined;
        if (next === undefined) throw error;
        return send(next);
      });
    },
    dispose() {
      isDisposed = true;
      open?.client.dispose();
    },
  };
}
