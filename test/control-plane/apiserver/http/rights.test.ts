import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import { type Harness, startServer } from '../harness.ts';
import { type Door, openDoor } from './harness.ts';

const metrics = 'external.metrics.k8s.io';
const rbac = { group: 'rbac.authorization.k8s.io', version: 'v1' };

describe('a user who may list and watch only what is named web', () => {
  let harness: Harness;
  let door: Door;
  const asAnn = (path: string) => door.call('GET', path, { headers: { 'impersonate-user': 'ann' } });
  /** The names in the first events of a watch, or the code of its refusal. */
  const watched = async (pathAndQuery: string) => {
    let isOver = false;
    const answer = asAnn(`${pathAndQuery}watch=1&timeoutSeconds=1`).finally(() => (isOver = true));
    while (!isOver) {
      await new Promise((resolve) => setImmediate(resolve));
      await harness.world.clock.advance(1000);
    }
    const { code, text } = await answer;
    const events = text.split('\n').filter((line) => line !== '');
    return code === 200 ? events.map((line) => JSON.parse(line).object.metadata.name) : code;
  };
  beforeAll(async () => {
    const everything = { resources: [], read: async () => ({ rates: ['web', 'secret'] }) };
    harness = await startServer({ metricsServers: new Map([[`${metrics}/v1beta1`, everything]]) });
    door = await openDoor(harness.server);
    const create = (target: object, name: string, fields = {}) =>
      harness.admin.transport.request({ verb: 'create', ...target, body: { metadata: { name }, ...fields } } as never);
    await create({ ...rbac, resource: 'clusterroles' }, 'web', {
      rules: [{ apiGroups: ['', metrics], resources: ['*'], verbs: ['list', 'watch'], resourceNames: ['web'] }],
    });
    await create({ ...rbac, resource: 'clusterrolebindings' }, 'web', {
      roleRef: { kind: 'ClusterRole', name: 'web' },
      subjects: [{ kind: 'User', name: 'ann' }],
    });
    for (const name of ['web', 'secret'])
      await create({ group: '', version: 'v1', resource: 'configmaps', namespace: 'default' }, name);
  });
  afterAll(async () => {
    await door.server.close();
    harness.server.stop();
  });

  it('gets only that object with a selector for its name', async () => {
    const { json } = await asAnn('/api/v1/namespaces/default/configmaps?fieldSelector=metadata.name=web');
    expect(json()).toMatchObject({ items: [{ metadata: { name: 'web' } }] });
  });

  it.each([
    ['fieldSelector=metadata.name=web&fieldSelector=metadata.name=secret', ['web']],
    ['fieldSelector=metadata.name=secret&fieldSelector=metadata.name=web', 403],
    ['fieldSelector=&fieldSelector=metadata.name=web', 403],
    ['fieldSelector=metadata.name=web,metadata.name!=web', []],
    ['fieldSelector=metadata.name!=web', 403],
    ['fieldSelector=metadata.namespace!=a%5C,metadata.name=web', 403],
  ])('gets no other object from a list or watch with %s', async (query, expected) => {
    const path = `/api/v1/namespaces/default/configmaps?${query}`;
    const list = await asAnn(path);
    const listed = (list.json() as { items: KubernetesObject[] }).items?.map(({ metadata }) => metadata.name);
    expect([listed ?? list.code, await watched(`${path}&`)]).toEqual([expected, expected]);
  });

  it('watches only the object that the old path of watches names', async () => {
    const path = '/api/v1/watch/namespaces/default/configmaps';
    expect(await watched(`${path}/web?fieldSelector=metadata.name=secret&`)).toEqual(['web']);
    expect(await watched(`${path}/secret?fieldSelector=metadata.name=web&`)).toBe(403);
  });

  it('gets nothing from a server that would ignore the selector', async () => {
    const path = `/apis/${metrics}/v1beta1/namespaces/default/rate?fieldSelector=metadata.name=web`;
    expect([(await door.call('GET', path)).code, (await asAnn(path)).code]).toEqual([200, 403]);
  });

  // No stage refuses a request, so each way behind the stages must ask.
  it.each([
    '/api/v1/namespaces/default/pods/web',
    '/api/v1/namespaces/default/pods?watch=true',
    '/api/v1/namespaces/default/pods/web/log',
    '/api/v1/nodes/web/proxy/metrics',
    '/apis/unknown.example/v1/things',
    '/metrics',
  ])('is refused at %s', async (path) => {
    expect((await asAnn(path)).code).toBe(403);
  });
});
