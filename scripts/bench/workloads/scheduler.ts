import { labelHostname, labelZone, nodes, type Pod, pods, replicaSets } from '../../../src/kubernetes/api/index.ts';
import { createInformerFactory, type Transport } from '../../../src/kubernetes/client/index.ts';
import { startScheduler } from '../../../src/control-plane/scheduler/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { count } from '../count.ts';
import { pauseDeployment, type Sample, startStopwatch } from '../sample.ts';
import { bind, inBatches, startBareServer } from './bare-server.ts';

const nodeCount = 5000;
/** How many pods are measured. As many of the same kind are placed before, so that the code is warm. */
export const scheduledPods = 4000;

const spreadBy = (topologyKey: string, app: string) => ({
  maxSkew: 1,
  topologyKey,
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchLabels: { app } },
});
const requiredBy = (terms: unknown) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms });
const specs: Readonly<Record<string, (app: string, index: number) => object>> = {
  plain: () => ({}),
  apart: (app) => ({
    affinity: {
      podAntiAffinity: requiredBy([{ topologyKey: labelHostname, labelSelector: { matchLabels: { app } } }]),
    },
  }),
  spread: (app) => ({ topologySpreadConstraints: [spreadBy(labelZone, app)] }),
  daemon: (_app, index) => ({
    affinity: {
      nodeAffinity: requiredBy({
        nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [`node-${index}`] }] }],
      }),
    },
  }),
};

/**
 * Measures the scheduler with the real API server and 5,000 Node objects: from its first binding until a ReplicaSet's waiting
 * pods are bound. kind: one of `specs`; `beside` for plain pods after pods with anti-affinity; `floor` for bindings
 * without a scheduler.
 */
export async function measureScheduler(kind: string): Promise<Sample> {
  const world = createRealWorld('/nonexistent');
  const { transport, client } = await startBareServer(world);
  await inBatches(nodeCount, async (index) => {
    const name = `node-${index}`;
    const node = await client.resource(nodes).create({
      metadata: { name, labels: { [labelHostname]: name, [labelZone]: `zone-${index % 3}` } },
      status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
    } as never);
    await client.resource(nodes).update({ ...node, spec: {} }); // without the taint not-ready
  });
  const podClient = client.resource(pods);
  const informers = createInformerFactory({ client, clock: world.clock });
  const place = async (app: string, podKind: string) => {
    const { spec } = pauseDeployment(0, 'registry.k8s.io/pause:3.10', app);
    const owner = await client
      .resource(replicaSets)
      .create({ metadata: { name: app, namespace: 'default' }, spec } as never);
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: app, uid: owner.metadata.uid, controller: true },
    ];
    const containers = [
      { ...spec.template.spec.containers[0], resources: { requests: { cpu: '100m', memory: '100Mi' } } },
    ];
    const waiting: Pod[] = [];
    await inBatches(scheduledPods, async (index) => {
      const metadata = { name: `${app}-${index}`, namespace: 'default', labels: { app }, ownerReferences };
      waiting.push(
        await podClient.create({ metadata, spec: { containers, ...specs[podKind]?.(app, index) } } as never),
      );
    });
    const isBound = (pod: Pod) => pod.spec.nodeName !== undefined && pod.metadata.labels?.['app'] === app;
    const bound = count(informers, pods, scheduledPods, isBound);
    await informers.waitForSync();
    let stop = startStopwatch();
    let isFirst = true;
    const timed: Transport = {
      ...transport,
      request(request) {
        if (isFirst && request.subresource === 'binding') [isFirst, stop] = [false, startStopwatch()];
        return transport.request(request);
      },
    };
    const scheduler = kind === 'floor' ? undefined : startScheduler({ transport: timed, world });
    if (kind === 'floor') await inBatches(scheduledPods, (at) => bind(client, waiting[at] as Pod, `node-${at}`));
    await bound;
    const sample = stop();
    scheduler?.dispose();
    return sample;
  };
  await place('before', kind === 'beside' ? 'apart' : kind);
  return place('web', kind);
}
