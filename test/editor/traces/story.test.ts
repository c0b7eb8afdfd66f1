import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/base/index.ts';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import type { ApiRequest } from '../../../src/kubernetes/client/index.ts';
import { gatherRecords, tellStory, type Story } from '../../../src/editor/traces/index.ts';
import { type SimulatedLab, bootSimulatedLab } from '../../support/simulated-lab.ts';
import { deployments, webDeployment } from './web-deployment.ts';

const textOf = ({ text, values = [] }: Message) =>
  text
    .replace(/\{(\d)\}/g, (_, index: string) => String(values[Number(index)]))
    .replace(/node-\d/, 'node-N')
    .replace(/web-[0-9a-z-]+/, 'web-X');

/** Sends a write, lets a minute pass, and tells its story. */
async function storyOf({ world, send }: SimulatedLab, request: ApiRequest): Promise<Story> {
  const { metadata } = await send<KubernetesObject>(request);
  await world.clock.advance(60_000);
  const records = await gatherRecords({ request: send }, metadata.resourceVersion ?? '');
  if (records === undefined) throw new Error('the request is forgotten');
  return tellStory(records);
}
const outside = ({ stops }: Story) =>
  stops
    .filter(({ isOutside }) => isOutside)
    .map(({ title, object }) => `${textOf(title)} (${object?.resource ?? '-'})`);

describe('the story of a request', () => {
  it('is the same after a thousand other requests', async () => {
    const { world, send } = await bootSimulatedLab({ nodes: 3 });
    const { metadata } = await send({ verb: 'create', ...deployments, body: webDeployment(1) });
    const tell = async () => {
      const records = await gatherRecords({ request: send }, metadata.resourceVersion ?? '');
      return records && outside(tellStory(records));
    };
    await world.clock.advance(60_000);
    const before = await tell();
    for (let count = 0; count < 1000; count++) await send({ verb: 'get', ...deployments, name: 'web' });
    expect(await tell()).toEqual(before);
  });

  it('leads from kubectl create deployment to a pod that gets requests', async () => {
    const cluster = await bootSimulatedLab({ nodes: 3 });
    const service = {
      metadata: { name: 'web' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
    };
    await cluster.send({
      verb: 'create',
      version: 'v1',
      group: '',
      resource: 'services',
      namespace: 'default',
      body: service,
    });
    await cluster.world.clock.advance(10_000);
    const story = await storyOf(cluster, {
      verb: 'create',
      ...deployments,
      body: webDeployment(2),
      command: 'kubectl create deployment',
    });
    expect(story.origin.values).toEqual(['kubectl create deployment (web)']);
    expect(
      story.stops.filter(({ isOutside }) => !isOutside).map(({ title, line }) => [title, line].map(textOf)),
    ).toEqual([
      ['Authentication: who are you?', 'kubernetes-admin'],
      ['Authorization: may you do this?', 'yes: the group system:masters may do everything'],
      ['Admission: is it acceptable?', '12 fields filled in, nothing refused'],
    ]);
    expect(outside(story)).toEqual([
      'kubectl sends one object (-)',
      'etcd stores it (deployments)',
      'A controller creates a ReplicaSet (replicasets)',
      'A controller creates pods: 2 (pods)',
      'The scheduler picks node-N (pods)',
      'The kubelet of node-N starts it (pods)',
      'Ready (pods)',
      'The endpoints are updated (endpointslices)',
    ]);
    const scheduled = story.stops.find(({ id }) => id === 'schedule');
    expect(scheduled?.decision?.metadata.name).toBe(scheduled?.object?.name);
  });

  it('shows what a new image changed, and which pods came of it', async () => {
    const cluster = await bootSimulatedLab({ nodes: 3 });
    await cluster.send({ verb: 'create', ...deployments, body: webDeployment(2) });
    await cluster.world.clock.advance(10_000);
    const story = await storyOf(cluster, {
      verb: 'patch',
      ...deployments,
      name: 'web',
      patchType: 'application/strategic-merge-patch+json',
      body: { spec: { template: { spec: { containers: [{ name: 'nginx', image: 'nginx:1.27' }] } } } },
      command: 'kubectl set image',
    });
    expect(story.stops[0]?.code?.map(({ text }) => text)).toEqual([
      'PATCH /apis/apps/v1/namespaces/default/deployments/web',
      'spec.template.spec.containers.0.image: "nginx" → "nginx:1.27"',
    ]);
    expect(outside(story).slice(2, 5)).toEqual([
      'A controller creates a ReplicaSet (replicasets)',
      'A controller creates pods: 2 (pods)',
      'The scheduler picks node-N (pods)',
    ]);
  });

  it('ends where somebody changes the same object again', async () => {
    const { world, send } = await bootSimulatedLab({ nodes: 3 });
    const created = await send<KubernetesObject>({ verb: 'create', ...deployments, body: webDeployment(1) });
    await world.clock.advance(10_000);
    const body = { spec: { replicas: 3 } };
    await send({ verb: 'patch', ...deployments, name: 'web', patchType: 'application/merge-patch+json', body });
    await world.clock.advance(10_000);
    const records = await gatherRecords({ request: send }, created.metadata.resourceVersion ?? '');
    expect(records?.podsMade).toHaveLength(1);
  });

  it.each([
    [
      { verb: 'delete' },
      [
        'kubectl asks to delete one object (-)',
        'etcd stores it (pods)',
        'A controller creates pods: 1 (pods)',
        'The scheduler picks node-N (pods)',
        'The kubelet of node-N starts it (pods)',
        'Ready (pods)',
      ],
    ],
    [
      { verb: 'patch', patchType: 'application/merge-patch+json', body: { metadata: { labels: { a: 'b' } } } },
      ['kubectl sends one object (-)', 'etcd stores it (pods)'],
    ],
  ] as const)('does not call a running pod newly ready after %j', async (change, stops) => {
    const cluster = await bootSimulatedLab({ nodes: 3 });
    await cluster.send({ verb: 'create', ...deployments, body: webDeployment(1) });
    await cluster.world.clock.advance(10_000);
    const pods = { group: '', version: 'v1', resource: 'pods', namespace: 'default' };
    const { items } = await cluster.send<{ items: KubernetesObject[] }>({ verb: 'list', ...pods });
    const story = await storyOf(cluster, { ...change, ...pods, name: items[0]!.metadata.name, command: 'kubectl' });
    expect(outside(story)).toEqual(stops);
  });

  it('ends with the deleted pods if there are too many', async () => {
    const cluster = await bootSimulatedLab({ nodes: 3 });
    await cluster.send({ verb: 'create', ...deployments, body: webDeployment(3) });
    await cluster.world.clock.advance(10_000);
    const story = await storyOf(cluster, {
      verb: 'patch',
      ...deployments,
      name: 'web',
      subresource: 'scale',
      patchType: 'application/merge-patch+json',
      body: { spec: { replicas: 1 } },
    });
    expect(outside(story)).toEqual([
      'kubernetes-admin sends one object (-)',
      'etcd stores it (deployments)',
      'A controller changes a ReplicaSet (replicasets)',
      'A controller deletes pods: 2 (pods)',
    ]);
  });
});
