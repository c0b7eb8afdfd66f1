import { type HttpClient, type HttpRequest, LabUnreachable, type Machine } from '../../shared/index.ts';
import type { ClientConfig } from '../config/client-config.ts';

/** An address at which `kubectl proxy` may listen: its port, and its path. */
const localUrl = /^http:\/\/(?:127\.0\.0\.1|localhost):(\d+)(\/.*)?$/;

/** A client for a server that TLS does not prove to be the lab. A machine's guard must allow each request. */
export function guardedClient(machine: Machine, config: ClientConfig): HttpClient {
  const { guard } = machine;
  const direct = machine.connect(config.server);
  if (guard === undefined) return direct;
  const [, port, basePath = ''] = localUrl.exec(config.server.url) ?? [];
  let labProxy: HttpClient | undefined;
  const target = { context: config.contextName ?? '', url: config.server.url, isExplicit: config.isExplicit === true };
  const check = async (isWrite: boolean): Promise<HttpClient> => {
    if (port !== undefined && (await guard.isLabProxy(Number(port)))) {
      // Only this address is known: localhost may also be ::1, and a proxy-url may lead anywhere.
      labProxy ??= machine.connect({ url: `http://127.0.0.1:${port}${basePath}` });
      return labProxy;
    }
    const refusal = await guard.refusalOf({ ...target, isWrite });
    if (refusal !== undefined) throw new LabUnreachable(refusal);
    return direct;
  };
  return {
    send: (request) => check(changesCluster(request)).then((client) => client.send(request)),
    openSocket: (path, protocols, headers) =>
      check(!/^[^?]*\/portforward(?:\?|$)/.test(path)).then((client) => client.openSocket(path, protocols, headers)),
    dispose() {
      direct.dispose();
      labProxy?.dispose();
    },
  };
}

/** Dry runs and the reviews of `kubectl auth` store nothing. */
function changesCluster({ method, path }: HttpRequest): boolean {
  if (method === 'GET' || method === 'HEAD') return false;
  // The server ignores the query of a DELETE that has a body.
  if (method !== 'DELETE' && /[?&]dryRun=All(?:&|$)/.test(path)) return false;
  return !/\/apis\/auth(?:orization|entication)\.k8s\.io\//.test(path);
}
