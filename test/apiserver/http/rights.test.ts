import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Harness, startServer } from '../harness.ts';
import { type Door, openDoor } from './harness.ts';

const metrics = 'external.metrics.k8s.io';
const rbac = { group: 'rbac.authorization.k8s.io', version: 'v1' };

describe('a user who may list only what is named web', () => {
  let harness: Harness;
  let door: Door;
  const asAnn = (path: string) => door.call('GET', path, { headers: { 'impersonate-user': 'ann' } });
  beforeAll(async () => {
    const everything = { resources: [], read: async () => ({ rates: ['web', 'secret'] }) };
    harness = await startServer({ metricsServers: new Map([[`${metrics}/v1beta1`, everything]]) });
    door = await openDoor(harness.server);
    const create = (target: object, name: string, fields = {}) =>
      harness.admin.transport.request({ verb: 'create', ...target, body: { metadata: { name }, ...fields } } as never);
    await create({ ...rbac, resource: 'clusterroles' }, 'web', {
      rules: [{ apiGroups: ['', metrics], resources: ['*'], verbs: ['list'], resourceNames: ['web'] }],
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
