import { readFile } from 'node:fs/promises';
import { type ClientHttp2Session, connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';

/** A client of a running cluster, over one HTTP/2 connection. */
export interface LoadClient {
  /** Sends a request, and returns the text of the answer. Rejects if the answer is an error. */
  text(method: string, path: string, body?: object, contentType?: string): Promise<string>;
  /** The same for an answer in JSON. */
  send(method: string, path: string, body?: object, contentType?: string): Promise<unknown>;
  /** The host's resident memory in MiB, as the cluster's own metrics say it. */
  residentMebibytes(): Promise<number>;
  /** The same for its heap, garbage included. */
  heapMebibytes(): Promise<number>;
  close(): void;
}

interface Kubeconfig {
  readonly clusters: readonly { readonly cluster: { server: string; 'certificate-authority-data': string } }[];
  readonly users: readonly { readonly user: { 'client-certificate-data': string; 'client-key-data': string } }[];
}

/** Connects as the administrator in a kubeconfig that Drydock has written. */
export async function connectTo(kubeconfig: string): Promise<LoadClient> {
  const { clusters, users } = parse(await readFile(kubeconfig, 'utf8')) as Kubeconfig;
  const cluster = clusters[0]?.cluster;
  const user = users[0]?.user;
  if (cluster === undefined || user === undefined) throw new Error(`${kubeconfig} has no cluster or no user`);
  const pem = (data: string) => Buffer.from(data, 'base64');
  const session: ClientHttp2Session = connect(cluster.server, {
    ca: pem(cluster['certificate-authority-data']),
    cert: pem(user['client-certificate-data']),
    key: pem(user['client-key-data']),
  });
  session.on('error', () => undefined); // each request that is under way gets the error too
  const text = async (method: string, path: string, body?: object, contentType = 'application/json') => {
    const stream = session.request(
      { ':method': method, ':path': path, ...(body === undefined ? {} : { 'content-type': contentType }) },
      { endStream: body === undefined },
    );
    let code = 0;
    stream.once('response', (headers) => {
      code = Number(headers[':status']);
    });
    if (body !== undefined) stream.end(JSON.stringify(body));
    const chunks: Buffer[] = [];
    for await (const chunk of stream) chunks.push(chunk as Buffer);
    const answer = Buffer.concat(chunks).toString();
    if (code >= 300 || code === 0) throw new Error(`${method} ${path}: ${code} ${answer.slice(0, 500)}`);
    return answer;
  };
  const mebibytes = async (metric: string) =>
    Number(new RegExp(`^${metric} (\\S+)$`, 'm').exec(await text('GET', '/metrics'))?.[1]) / 2 ** 20;
  return {
    text,
    send: async (...request) => JSON.parse(await text(...request)) as unknown,
    residentMebibytes: () => mebibytes('process_resident_memory_bytes'),
    heapMebibytes: () => mebibytes('nodejs_heap_size_used_bytes'),
    close: () => session.close(),
  };
}

const namespace = '/api/v1/namespaces/default';
const deployments = '/apis/apps/v1/namespaces/default/deployments';
export const configMaps = `${namespace}/configmaps`;
export const podsPath = `${namespace}/pods`;
export const mergePatch = 'application/merge-patch+json';

/** Creates a Deployment of ten pods, waits until all are ready, deletes it, and waits until they are gone. */
export async function comeAndGo({ send }: LoadClient, name: string): Promise<void> {
  const labels = { app: name };
  const podSpec = { terminationGracePeriodSeconds: 1, containers: [{ name: 'web', image: 'nginx' }] };
  const template = { metadata: { labels }, spec: podSpec };
  await send('POST', deployments, {
    metadata: { name },
    spec: { replicas: 10, selector: { matchLabels: labels }, template },
  });
  const readyCount = async () =>
    ((await send('GET', `${deployments}/${name}`)) as { status?: { readyReplicas?: number } }).status?.readyReplicas;
  while ((await readyCount()) !== 10) await sleep(50);
  await send('DELETE', `${deployments}/${name}`);
  const leftCount = async () =>
    ((await send('GET', `${podsPath}?labelSelector=app%3D${name}`)) as { items: readonly object[] }).items.length;
  while ((await leftCount()) > 0) await sleep(50);
}
