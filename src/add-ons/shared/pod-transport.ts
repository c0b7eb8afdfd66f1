import { deepFreeze, messageOf, toDisposable } from '../../base/index.ts';
import { newStatusError, StatusError } from '../../kubernetes/api/index.ts';
import {
  methodOf,
  parseOrText,
  requestPath,
  toStatusError,
  type Transport,
  type WatchEvent,
  type WatchSink,
} from '../../kubernetes/client/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { type GetRequest, type GetResponse, readLines } from '../../images/shared/index.ts';
import { createHttpClient } from './http-client.ts';
import { readRequiredFile } from './serving.ts';

const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';
/** When the lab starts, a pod can run before the API server listens. So its first requests are sent again. */
const startRetriesMax = 20;
const json = 'application/json';

/** A Transport over the pod's network. */
export interface PodTransport extends Transport {
  /** Reads a path that is not a resource, such as /apis. Rejects with StatusError. */
  get(path: string, accept?: string): Promise<unknown>;
}

/** A file of the pod's ServiceAccount. Throws Go's error if it is missing. */
export function readAccountFile(process: Process, name: 'token' | 'ca.crt' | 'namespace'): string {
  return readRequiredFile(process, `${accountFolder}/${name}`).trim();
}

/** Calls the API server over HTTPS. It reads the token for each request, because the kubelet renews it. */
export function createPodTransport(process: Process): PodTransport {
  const [host, port] = ['HOST', 'PORT'].map((name) => process.variable(`KUBERNETES_SERVICE_${name}`));
  if (!host || !port)
    throw new Error(
      'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
    );
  const tls = { authoritiesPem: readAccountFile(process, 'ca.crt') };
  const http = createHttpClient(process);
  const requestTo = (path: string, accept = json, contentType = json): Omit<GetRequest, 'signal'> => ({
    url: `https://${host}:${port}${path}`,
    tls,
    headers: [
      ['Authorization', `Bearer ${readAccountFile(process, 'token')}`],
      ['User-Agent', process.args[0]?.split('/').at(-1) ?? ''],
      ['Accept', accept],
      ['Content-Type', contentType],
    ],
  });
  let retriesLeft = startRetriesMax;
  const exchange = async (request: Omit<GetRequest, 'signal'>): Promise<unknown> => {
    const { status, body } = await http
      .fetch(request)
      .catch((error: unknown) => ({ status: 503, body: messageOf(error) }));
    if (status === 503 && retriesLeft-- > 0) return process.sleep(1000).then(() => exchange(request));
    retriesLeft = 0;
    if (status >= 300) throw toStatusError(status, parseOrText(body));
    return deepFreeze(withItemKinds(parseOrText(body)));
  };

  return {
    get: async (path, accept) => exchange(requestTo(path, accept)),
    async request(request) {
      const { verb, body, patchType = 'application/merge-patch+json' } = request;
      return exchange({
        ...requestTo(requestPath(request), json, verb === 'patch' ? patchType : json),
        method: methodOf(verb),
        ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
      });
    },
    watch(request, sink) {
      const stop = new AbortController();
      const { signal } = stop;
      const follow = async (): Promise<void> =>
        deliverEvents(await http.open({ ...requestTo(requestPath(request, true)), signal }), sink, signal);
      const close = (error: StatusError | undefined): void => {
        if (!signal.aborted && process.exitCode === undefined) sink.onClose(error);
        stop.abort();
      };
      void follow()
        .then(() => undefined, asStatusError)
        .then(close);
      return toDisposable(() => stop.abort());
    },
  };
}

async function deliverEvents(response: GetResponse, sink: WatchSink, signal: AbortSignal): Promise<void> {
  for await (const lines of readLines(response))
    for (const line of lines) {
      if (signal.aborted) return;
      if (response.status >= 300) throw toStatusError(response.status, parseOrText(line));
      const event = JSON.parse(line) as WatchEvent | { readonly type: 'ERROR'; readonly object: unknown };
      if (event.type === 'ERROR') throw toStatusError(500, event.object);
      sink.onEvents([deepFreeze(event)]);
    }
}

/** Over HTTP, the items of a built-in list have no kind. Controllers expect one, as in the events of a watch. */
function withItemKinds(answer: unknown): unknown {
  const { apiVersion, kind, items } = (answer ?? {}) as { apiVersion?: string; kind?: string; items?: object[] };
  if (!Array.isArray(items) || !kind?.endsWith('List')) return answer;
  const type = { apiVersion, kind: kind.slice(0, -'List'.length) };
  return { ...(answer as object), items: items.map((item) => ({ ...type, ...item })) };
}

function asStatusError(error: unknown): StatusError {
  return error instanceof StatusError ? error : newStatusError(503, 'ServiceUnavailable', messageOf(error));
}
