import { decodeText, type Disposable, messageOf } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { credentialsOf, type HttpSettings } from '../config/http-settings.ts';
import type { Host } from '../program/host.ts';
import { readLines } from '../../shared/read-lines.ts';

/** An API server, and how to log in there. */
export interface ApiAccess {
  readonly server: string;
  readonly settings: HttpSettings;
  /** Where the paths of the settings begin. */
  readonly folder: string;
}

export interface Selection {
  /** For example `v1/Pod/pods` or `apps/v1/Deployment/deployments`. */
  readonly type: string;
  /** '' for all. */
  readonly namespace: string;
  readonly label?: string | undefined;
  readonly field?: string | undefined;
}

/** The objects that the API server has now, by `namespace/name`. */
export interface Watched extends Disposable {
  readonly objects: ReadonlyMap<string, KubernetesObject>;
}

export const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount/';
/** A page is parsed in one piece. */
const pageSize = 100;
const backoffMsMax = 30_000;
/** A watch is renewed after this time, so that a dead connection is noticed. */
const watchMs = 10 * 60_000;

/** The access of a pod's ServiceAccount. Throws outside of a pod. Kubernetes: rest.InClusterConfig. */
export function inClusterAccess(host: Host): ApiAccess {
  const [ip, port] = [host.variable('KUBERNETES_SERVICE_HOST'), host.variable('KUBERNETES_SERVICE_PORT')];
  if (!ip || !port)
    throw new Error(
      'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
    );
  host.readFile(`${accountFolder}token`); // throws if the pod has no token
  const settings = { bearer_token_file: 'token', tls_config: { ca_file: 'ca.crt' } };
  return { server: `https://${ip}:${port}`, settings, folder: accountFolder };
}

/** Lists objects and follows their changes, again after each failure. Kubernetes: client-go's reflector. */
export function watchCluster(
  host: Host,
  access: ApiAccess,
  selection: Selection,
  listener: { onChange?(): void; onError(message: string): void },
): Watched {
  const parts = selection.type.split('/');
  const [kind, plural] = parts.splice(-2);
  const scope = selection.namespace === '' ? '' : `/namespaces/${encodeURIComponent(selection.namespace)}`;
  const base = `${access.server.replace(/\/$/, '')}/${parts.length > 1 ? 'apis' : 'api'}/${parts.join('/')}${scope}/${plural}`;
  const selectors = { labelSelector: selection.label ?? '', fieldSelector: selection.field ?? '' };
  let objects = new Map<string, KubernetesObject>();
  let isStopped = false;
  let current: AbortController | undefined;

  /** Calls onLine for each line of the answer. */
  async function ask(query: Record<string, string>, onLine: (line: string) => void): Promise<void> {
    const pairs = Object.entries({ ...selectors, ...query }).filter(([, value]) => value !== '');
    const url = `${base}?${new URLSearchParams(pairs)}`;
    const request = (current = new AbortController());
    const timer = host.schedule(watchMs + 30_000, () => request.abort(new Error('context deadline exceeded')));
    try {
      if (isStopped) throw new Error('stopped');
      const { headers, tls } = credentialsOf(host, access.settings, access.folder);
      const response = await host.get({ url, headers, tls, signal: request.signal });
      if (response.status !== 200) {
        const body = decodeText((await response.read()) ?? new Uint8Array());
        throw new Error(body.startsWith('{') ? JSON.parse(body).message : response.statusLine);
      }
      for await (const lines of readLines(response)) await host.run(eachOf(lines, onLine));
    } finally {
      timer.dispose();
      request.abort();
    }
  }

  /** Returns the resourceVersion of the list. */
  async function list(): Promise<string> {
    const found = new Map<string, KubernetesObject>();
    let metadata: { continue?: string; resourceVersion?: string } = {};
    do {
      await ask({ limit: String(pageSize), continue: metadata.continue ?? '' }, (line) => {
        const page = JSON.parse(line);
        for (const object of page.items ?? []) keep(found, object);
        metadata = page.metadata;
      });
    } while (metadata.continue);
    objects = found;
    listener.onChange?.();
    return metadata.resourceVersion ?? '';
  }

  function watch(resourceVersion: string): Promise<void> {
    return ask({ watch: 'true', resourceVersion, timeoutSeconds: String(watchMs / 1000) }, (line) => {
      const { type, object } = JSON.parse(line);
      if (type === 'ERROR') throw new Error(object.message);
      if (type === 'DELETED') objects.delete(keyOf(object));
      else keep(objects, object);
      listener.onChange?.();
    });
  }

  host.spawn(async () => {
    for (let waitMs = 1000; !isStopped; waitMs = Math.min(waitMs * 2, backoffMsMax)) {
      let verb = 'list';
      try {
        const resourceVersion = await list();
        verb = 'watch';
        await watch(resourceVersion);
        waitMs = 1000;
      } catch (error) {
        if (!isStopped) listener.onError(`failed to ${verb} *${parts.at(-1)}.${kind}: ${messageOf(error)}`);
      }
      await host.sleep(waitMs);
    }
  });
  return {
    get objects() {
      return objects;
    },
    dispose() {
      isStopped = true;
      current?.abort();
    },
  };
}

const keyOf = ({ metadata }: KubernetesObject): string => `${metadata.namespace ?? ''}/${metadata.name}`;

/** Stores an object without its managed fields, which are half of its size. */
function keep(objects: Map<string, KubernetesObject>, object: KubernetesObject): void {
  const { managedFields: _, ...metadata } = object.metadata;
  objects.set(keyOf(object), { ...object, metadata });
}

function* eachOf(lines: readonly string[], onLine: (line: string) => void): Generator<undefined, void, undefined> {
  for (const line of lines) {
    if (line !== '') onLine(line);
    yield;
  }
}
