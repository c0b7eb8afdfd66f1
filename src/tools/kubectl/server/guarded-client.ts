import { type ClusterGuard, type HttpClient, type HttpRequest, LabUnreachable } from '../../shared/index.ts';
import type { ClientConfig } from '../config/client-config.ts';

/** A client for another cluster than the lab. It sends a request only if the guard allows it. */
export function guardedClient(client: HttpClient, guard: ClusterGuard, config: ClientConfig): HttpClient {
  const target = { context: config.contextName ?? '', url: config.server.url, isExplicit: config.isExplicit === true };
  const check = async (isWrite: boolean): Promise<void> => {
    const refusal = await guard.refusalOf({ ...target, isWrite });
    if (refusal !== undefined) throw new LabUnreachable(refusal);
  };
  return {
    send: (request) => check(changesCluster(request)).then(() => client.send(request)),
    openSocket: (path, protocols, headers) =>
      check(!/^[^?]*\/portforward(?:\?|$)/.test(path)).then(() => client.openSocket(path, protocols, headers)),
    dispose: () => client.dispose(),
  };
}

/** Dry runs and the reviews of `kubectl auth` store nothing. */
function changesCluster({ method, path }: HttpRequest): boolean {
  if (method === 'GET' || method === 'HEAD') return false;
  // The server ignores the query of a DELETE that has a body.
  if (method !== 'DELETE' && /[?&]dryRun=All(?:&|$)/.test(path)) return false;
  return !/\/apis\/auth(?:orization|entication)\.k8s\.io\//.test(path);
}
