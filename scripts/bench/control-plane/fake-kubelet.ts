import { type Disposable, DisposableStore } from '../../../src/base/index.ts';
import { hasReason, isPodReady, nodes, type Pod, pods } from '../../../src/kubernetes/api/index.ts';
import { type Client, createInformerFactory } from '../../../src/kubernetes/client/index.ts';
import { realClock } from '../../../src/platform/real/index.ts';
import { nodeCount } from './contender.ts';

const capacity = { cpu: '4', memory: '8Gi', pods: '110' };
const ready = { type: 'Ready', status: 'True' };

/** Like kwok: registers Ready nodes, and reports each pod as Ready with one write as soon as it is bound. */
export async function startFakeKubelets(client: Client): Promise<Disposable> {
  await Promise.all(Array.from({ length: nodeCount }, (_, index) => register(client, `node-${index + 1}`)));
  const disposables = new DisposableStore();
  const informers = disposables.add(createInformerFactory({ client, clock: realClock }));
  const reported = new Set<string>();
  const run = (pod: Pod) => {
    if (!pod.spec.nodeName || isPodReady(pod) || reported.has(pod.metadata.uid)) return;
    reported.add(pod.metadata.uid);
    const status = { phase: 'Running', conditions: [ready] };
    client.resource(pods).patch(pod.metadata, { status }, { subresource: 'status' }).catch(console.error);
  };
  disposables.add(informers.informer(pods).addEventHandler({ onAdd: run, onUpdate: (_old, pod) => run(pod) }));
  informers.start();
  return disposables;
}

async function register(client: Client, name: string): Promise<void> {
  const status = { capacity, allocatable: capacity, conditions: [ready] };
  try {
    await client.resource(nodes).create({ metadata: { name }, spec: {}, status });
  } catch (error) {
    if (!hasReason(error, 'AlreadyExists')) throw error;
  }
}
