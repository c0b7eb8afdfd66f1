import { jsonEqual } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import {
  createHttpClient,
  type HttpClient,
  type ServerAddress,
  UpgradeRefused,
  withRetryAfter,
} from '../../../../tools/shared/index.ts';
import type { ClientConfig } from '../../../../tools/kubectl/index.ts';
import type { Login } from './login.ts';

/**
 * The way to another cluster: the built-in kubectl's client, with the credentials of a login. It speaks HTTP/1.1, which
 * every server and proxy does. A request that gets a 401 is sent once more with new credentials. One that
 * gets a Retry-After waits, within its timeout, and is sent again.
 */
export function createLoginClient(login: Login, clock: Pick<Clock, 'sleep'> = realClock): HttpClient {
  let open: { readonly server: ServerAddress; readonly client: HttpClient } | undefined;
  const disposed = new AbortController();
  const connect = ({ server }: ClientConfig) => {
    disposed.signal.throwIfAborted();
    if (open === undefined || !jsonEqual(open.server, server)) {
      open?.client.dispose(); // its connections have the old certificate
      open = { server, client: createHttpClient(server, undefined, { environment: login.environment }) };
    }
    return open.client;
  };
  /** A server's address may have a path, as behind Rancher. */
  const below = ({ server }: ClientConfig, path: string) => new URL(server.url).pathname.replace(/\/$/, '') + path;
  return {
    async send(request) {
      const signal = AbortSignal.any([disposed.signal, ...(request.signal === undefined ? [] : [request.signal])]);
      const send = (config: ClientConfig) => {
        const path = below(config, request.path);
        const once = () =>
          connect(config).send({ ...request, path, headers: { ...request.headers, ...config.headers } });
        return withRetryAfter(once, { clock, signal, waitMsMax: request.timeoutMs || Infinity });
      };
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
      disposed.abort(new Error('the connection to the cluster is closed'));
      open?.client.dispose();
    },
  };
}
