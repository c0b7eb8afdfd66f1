import { type Node, type Pod, pods, serviceAccounts } from '../../../src/kubernetes/api/index.ts';
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { type Client, createClient, type Transport } from '../../../src/kubernetes/client/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import type { World } from '../../../src/platform/index.ts';
import { pauseDeployment } from '../sample.ts';

/** The real API server without any component, in this process. */
export async function startBareServer(world: World): Promise<{ transport: Transport; client: Client }> {
  const server = createApiServer({ world, store: openMemoryStore(), address: { ip: '172.18.0.2', port: 6443 } });
  await server.start();
  const transport = server.transportFor({ name: 'bench', groups: ['system:masters', 'system:authenticated'] });
  const client = createClient(transport);
  await client.resource(serviceAccounts).create({ metadata: { name: 'default', namespace: 'default' } } as never);
  return { transport, client };
}

/** Runs a task for each number below count, 500 at a time. */
export async function inBatches(count: number, task: (index: number) => Promise<unknown>): Promise<void> {
  for (let start = 0; start < count; start += 500)
    await Promise.all(Array.from({ length: Math.min(500, count - start) }, (_, index) => task(start + index)));
}

/** The request that gives a pod its node. */
export function bind(client: Client, { metadata }: Pod, node: Node['metadata']['name']) {
  const body = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name: metadata.name },
    target: { kind: 'Node', name: node },
  };
  return client.resource(pods).createSubresource(metadata, 'binding', body);
}

const { template } = pauseDeployment(0, 'registry.k8s.io/pause:3.10').spec;

/** The three writes that a pod needs until it runs. Returns it as it was created. */
export async function runPod(client: Client, name: string): Promise<Pod> {
  const metadata = { ...template.metadata, namespace: 'default', name };
  const pod = await client.resource(pods).create({ ...template, metadata } as never);
  await bind(client, pod, 'node-1');
  const status = { phase: 'Running', podIP: '10.244.0.2', conditions: [{ type: 'Ready', status: 'True' }] };
  const options = { type: 'application/strategic-merge-patch+json', subresource: 'status' } as const;
  await client.resource(pods).patch(metadata, { status }, options);
  return pod;
}
