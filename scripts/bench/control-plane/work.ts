import { createHttpsTransport } from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { configMaps, deployments, isPodReady, pods } from '../../../src/kubernetes/api/index.ts';
import { type Client, createClient } from '../../../src/kubernetes/client/index.ts';
import { type Contender, untilAccepted } from './contender.ts';

const namespace = 'default';
const podSpec = { containers: [{ name: 'pause', image: 'registry.k8s.io/pause:3.10' }] };
const readySecondsMax = 120;

/** The times from the start of the first process. */
export interface StartTimes {
  readonly writeMs: number;
  readonly podMs: number;
}

/** Starts a cluster, writes a ConfigMap and runs a pod, both with this name. Then does more, and stops it. */
export async function withCluster<T>(
  contender: Contender,
  name: string,
  more: (client: Client, times: StartTimes) => Promise<T> | T,
): Promise<T> {
  const startMs = performance.now();
  let transport: ReturnType<typeof createHttpsTransport> | undefined;
  try {
    const { credentials, started } = await contender.start();
    transport = createHttpsTransport(credentials);
    const client = createClient(transport);
    const metadata = { namespace, name, labels: { app: name } };
    await untilAccepted(() => client.resource(configMaps).create({ metadata }));
    const writeMs = performance.now() - startMs;
    await started;
    // It is refused until the namespace has its ServiceAccount.
    await untilAccepted(() => client.resource(pods).create({ metadata, spec: podSpec }));
    await untilReady(client, name, 1);
    return await more(client, { writeMs, podMs: performance.now() - startMs });
  } finally {
    transport?.dispose();
    await contender.stop();
  }
}

/** The milliseconds for so many ConfigMaps of 1 KB, from so many writers on one connection. */
export async function timeWrites(client: Client, count: number, writers: number): Promise<number> {
  const data = { value: 'x'.repeat(1000) };
  const startMs = performance.now();
  let next = 0;
  const write = async () => {
    while (next < count)
      await client.resource(configMaps).create({ metadata: { namespace, name: `of-${writers}-${next++}` }, data });
  };
  await Promise.all(Array.from({ length: writers }, write));
  return performance.now() - startMs;
}

/** The milliseconds from the creation of a Deployment until a watch has seen all its pods Ready. */
export async function timeRollout(client: Client, replicas: number): Promise<number> {
  const labels = { app: 'many' };
  const spec = { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } };
  const startMs = performance.now();
  await Promise.all([
    untilReady(client, labels.app, replicas),
    client.resource(deployments).create({ metadata: { namespace, name: labels.app }, spec }),
  ]);
  return performance.now() - startMs;
}

/** The real API server ends a watch that falls behind. The next one starts with the pods as they are then. */
async function untilReady(client: Client, app: string, count: number): Promise<void> {
  const ready = new Set<string>();
  const endMs = performance.now() + readySecondsMax * 1000;
  while (ready.size < count) {
    if (performance.now() > endMs) throw new Error(`only ${ready.size} of ${count} pods got Ready`);
    await new Promise<void>((resolve, reject) => {
      const watch = client.resource(pods).watch(
        // Without a version, the real API server waits until its cache has etcd's revision, and may give up.
        { namespace, resourceVersion: '0', labelSelector: `app=${app}`, timeoutSeconds: readySecondsMax },
        {
          onEvents(events) {
            for (const { object } of events) if (isPodReady(object)) ready.add(object.metadata.name);
            if (ready.size < count) return;
            watch.dispose();
            resolve();
          },
          onClose: (error) => (error === undefined ? resolve() : reject(error)),
        },
      );
    });
  }
}
