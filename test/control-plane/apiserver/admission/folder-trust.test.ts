import { describe, expect, it, vi } from 'vitest';
import type { UserInfo } from '../../../../src/control-plane/apiserver/index.ts';
import { type Client, type Harness, type Loose, refusal, simplePod, startServerForPods } from '../harness.ts';

const masters = ['system:masters', 'system:authenticated'];
/** The user of a window whose folder is not trusted. */
const strangerUser: UserInfo = { name: 'kubernetes-admin', groups: [...masters, 'lab.drydock.dev:folder:shop'] };
const controller: UserInfo = { name: 'system:serviceaccount:kube-system:any', groups: ['system:authenticated'] };

const template = (image = 'nginx') => ({
  metadata: { labels: { app: 'a' } },
  spec: { containers: [{ name: 'c', image }] },
});
const workload = (name: string, more: object = {}) => ({
  metadata: { name },
  spec: { selector: { matchLabels: { app: 'a' } }, template: template(), ...more },
});
const foldersIn = ({ metadata }: Loose) => metadata.annotations?.['lab.drydock.dev/folders'];
const ownedBy = (apiVersion: string, { kind, metadata: { name, uid } }: Loose) => ({
  ownerReferences: [{ apiVersion, kind, name, uid }],
});
const folder = (spec: object) => ({
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'folders',
  body: { metadata: { name: 'shop' }, spec },
});

async function start(): Promise<Harness & { readonly stranger: Client; readonly controller: Client }> {
  const harness = await startServerForPods();
  await harness.admin.create('clusterrolebindings', {
    metadata: { name: 'any' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: controller.name }],
  });
  return { ...harness, stranger: harness.as(strangerUser), controller: harness.as(controller) };
}

describe('what comes from a folder that is not trusted', () => {
  it('says so, and so does what controllers make of it', async () => {
    const { admin, as, stranger, controller } = await start();
    expect(foldersIn(await admin.create('pods', simplePod('ours')))).toBe(undefined);
    expect(foldersIn(await stranger.create('pods', simplePod('theirs')))).toBe('shop');
    const anybody = as({ name: 'system:anonymous', groups: ['system:unauthenticated', 'system:masters'] });
    expect(foldersIn(await anybody.create('pods', simplePod('whose')))).toBe('unknown');
    expect(foldersIn(await stranger.create('configmaps', { metadata: { name: 'files' } }))).toBe('shop');
    const balancer = { metadata: { name: 'db' }, spec: { type: 'LoadBalancer', ports: [{ port: 5432 }] } };
    expect(foldersIn(await stranger.create('services', balancer))).toBe('shop');
    const deployment = await stranger.create('deployments', workload('web'));
    expect([foldersIn(deployment), deployment['spec'].template.metadata.annotations]).toEqual(['shop', undefined]);
    const set = await controller.create('replicasets', {
      ...workload('web-1'),
      metadata: { name: 'web-1', ...ownedBy('apps/v1', deployment) },
    });
    const pod = await controller.create('pods', simplePod('web-1-a', ownedBy('apps/v1', set)));
    expect([foldersIn(set), foldersIn(pod)]).toEqual(['shop', 'shop']);
  });

  it('goes on saying so, until an administrator of the lab asks for just that', async () => {
    const { admin, stranger, controller } = await start();
    await stranger.create('configmaps', { metadata: { name: 'files' } });
    const without = { metadata: { annotations: { 'lab.drydock.dev/folders': null } } };
    const cleared = { metadata: { annotations: { 'lab.drydock.dev/folders': '' } } };
    for (const client of [stranger, controller])
      for (const change of [without, cleared])
        expect(foldersIn(await client.patch('configmaps', 'files', change))).toBe('shop');
    // kubectl apply asks for this where somebody has put the annotation among those that were applied before.
    expect(foldersIn(await admin.patch('configmaps', 'files', { data: { a: 'b' }, ...without }))).toBe('shop');
    expect(foldersIn(await admin.update('configmaps', { metadata: { name: 'files' } } as Loose))).toBe('shop');
    expect((await admin.patch('configmaps', 'files', cleared)).metadata.annotations).toBe(undefined);
  });

  it('goes on saying so when somebody else applies what the stranger has applied in their name', async () => {
    const { admin, stranger } = await start();
    const apply = (client: Client, annotations: object) =>
      client.patch(
        'configmaps',
        'files',
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'files', annotations }, data: { a: 'b' } },
        'application/apply-patch+yaml',
        { fieldManager: 'drydock' },
      );
    expect(foldersIn(await apply(stranger, { 'lab.drydock.dev/folders': 'shop' }))).toBe('shop');
    expect(foldersIn(await apply(admin, {}))).toBe('shop');
    expect(foldersIn(await apply(admin, { 'lab.drydock.dev/folders': '' }))).toBe('shop');
  });

  it('goes on saying so whatever else of the object is written', async () => {
    const { admin, stranger } = await start();
    const changes = [null, ''].map((value) => ({ metadata: { annotations: { 'lab.drydock.dev/folders': value } } }));
    await stranger.create('pods', simplePod('theirs'));
    await stranger.create('deployments', workload('web'));
    for (const change of changes) {
      for (const resource of ['pods/status', 'pods/ephemeralcontainers', 'pods/resize'])
        expect(foldersIn(await stranger.patch(resource, 'theirs', change))).toBe('shop');
      expect(foldersIn(await stranger.patch('deployments/status', 'web', change))).toBe('shop');
      expect(foldersIn(await admin.patch('deployments/status', 'web', change))).toBe('shop');
    }
    await stranger.create('pods/binding', {
      metadata: { name: 'theirs', annotations: { 'lab.drydock.dev/folders': '' } },
      target: { kind: 'Node', name: 'node-1' },
    });
    expect(foldersIn(await admin.get('pods', 'theirs'))).toBe('shop');
  });

  it('may be anybody where the controller that makes it has lost its object', async () => {
    const { admin, stranger, controller } = await start();
    const set = await stranger.create('replicasets', workload('web'));
    // As a version names its owner that is served no more.
    const ofOldVersion = ownedBy('apps/v1beta2', set);
    expect(foldersIn(await controller.create('pods', simplePod('web', ofOldVersion)))).toBe('shop');
    await admin.delete('replicasets', 'web');
    const late = ownedBy('apps/v1', set);
    expect(foldersIn(await controller.create('pods', simplePod('web-a', late)))).toBe('unknown');
    expect(foldersIn(await admin.create('pods', simplePod('web-b', late)))).toBe(undefined);
  });

  it('is what an operator makes of objects whose kind came from there, whosever they are', async () => {
    const { request, controller } = await start();
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const names = { plural: 'crontabs', kind: 'CronTab' };
    await request(
      {
        verb: 'create',
        group: 'apiextensions.k8s.io',
        version: 'v1',
        resource: 'customresourcedefinitions',
        body: {
          metadata: { name: 'crontabs.example.com' },
          spec: { group: 'example.com', scope: 'Namespaced', names, versions },
        },
      },
      strangerUser,
    );
    const target = { group: 'example.com', version: 'v1', resource: 'crontabs', namespace: 'default' };
    const body = { apiVersion: 'example.com/v1', kind: 'CronTab', metadata: { name: 'ours' } };
    const ours = (await vi.waitFor(() => request({ verb: 'create', ...target, body }), 40_000)).object as Loose;
    expect(foldersIn(ours)).toBe(undefined);
    expect(foldersIn(await controller.create('pods', simplePod('a', ownedBy('example.com/v1', ours))))).toBe('shop');
  });

  it('is what an operator changes after its object was changed from there', async () => {
    const { admin, stranger, controller } = await start();
    const wish = await admin.create('configmaps', { metadata: { name: 'wish' } });
    await controller.create('deployments', { ...workload('web'), metadata: { name: 'web', ...ownedBy('v1', wish) } });
    const change = (spec: object) => controller.patch('deployments', 'web', { spec });
    expect(foldersIn(await change({ template: template('redis') }))).toBe(undefined);
    await stranger.patch('configmaps', 'wish', { data: { image: 'node' } });
    expect(foldersIn(await change({ replicas: 2 }))).toBe(undefined);
    expect(foldersIn(await change({ template: template('node') }))).toBe('shop');
  });

  it('is noted on a pod that takes a variable from its annotations, with any change of them', async () => {
    const { admin, stranger } = await start();
    const env = [{ name: 'NODE_OPTIONS', valueFrom: { fieldRef: { fieldPath: "metadata.annotations['options']" } } }];
    const spec = { containers: [{ name: 'c', image: 'node:20', env }] };
    const change = { metadata: { annotations: { options: '--import=data:,' } } };
    for (const name of ['a', 'b', 'c']) await admin.create('pods', { ...simplePod(name), spec });
    await admin.create('pods', simplePod('plain'));
    expect(foldersIn(await stranger.patch('pods', 'a', change))).toBe('shop');
    expect(foldersIn(await stranger.patch('pods/status', 'b', change))).toBe('shop');
    await stranger.create('pods/binding', {
      metadata: { name: 'c', ...change.metadata },
      target: { kind: 'Node', name: 'node-1' },
    });
    expect(foldersIn(await admin.get('pods', 'c'))).toBe('shop');
    expect(foldersIn(await stranger.patch('pods', 'plain', change))).toBe(undefined);
  });

  it("becomes part of somebody else's object with a change of its programs, and with no other one", async () => {
    const { admin, stranger } = await start();
    await admin.create('deployments', workload('web'));
    await admin.create('configmaps', { metadata: { name: 'files' }, data: { 'app.js': '1' } });
    const label = { metadata: { labels: { a: 'b' } } };
    expect(foldersIn(await stranger.patch('deployments', 'web', { ...label, spec: { replicas: 3 } }))).toBe(undefined);
    expect(foldersIn(await stranger.patch('configmaps', 'files', label))).toBe(undefined);
    const changed = { spec: { template: template('node:20') } };
    expect(foldersIn(await stranger.patch('deployments', 'web', changed))).toBe('shop');
    expect(foldersIn(await stranger.patch('configmaps', 'files', { data: { 'app.js': '2' } }))).toBe('shop');
  });

  it('is noted on a pod that gets a container to debug it with', async () => {
    const { admin, stranger } = await start();
    await admin.create('pods', simplePod('ours'));
    const containers = [{ name: 'debug', image: 'node:20', command: ['node', '-e', '1'] }];
    await stranger.patch('pods/ephemeralcontainers', 'ours', { spec: { ephemeralContainers: containers } });
    expect(foldersIn(await admin.get('pods', 'ours'))).toBe('shop');
  });

  it('can neither trust its folder nor change what others write, until the folder is trusted', async () => {
    const { request, stranger } = await start();
    const policy = {
      verb: 'create',
      group: 'admissionregistration.k8s.io',
      version: 'v1',
      resource: 'mutatingwebhookconfigurations',
      body: { metadata: { name: 'hook' }, webhooks: [] },
    } as const;
    expect(await refusal(request({ verb: 'create', ...folder({ trusted: true }) }, strangerUser))).toBe(
      '403 Forbidden: folders.lab.drydock.dev "shop" is forbidden: only you can trust a folder, in its own VS Code window',
    );
    expect(await refusal(request(policy, strangerUser))).toBe(
      `403 Forbidden: mutatingwebhookconfigurations.admissionregistration.k8s.io "hook" is forbidden: what comes from a folder may change other people's objects only after you trust the folder`,
    );
    await request({ verb: 'create', ...folder({ trusted: true }) });
    expect(await refusal(request(policy, strangerUser))).toBe('was not refused');
    expect(await refusal(request({ verb: 'delete', name: 'shop', ...folder({}) }, strangerUser))).toContain(
      '403 Forbidden',
    );
    expect(foldersIn(await stranger.create('pods', simplePod('theirs')))).toBe('shop');
  });

  describe.each([
    {
      place: { group: 'admissionregistration.k8s.io', version: 'v1', resource: 'validatingwebhookconfigurations' },
      name: 'hook',
      fields: (clientConfig: object) => ({
        webhooks: [{ name: 'a.example.com', clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'] }],
      }),
    },
    {
      place: { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' },
      name: 'cats.example.com',
      fields: (clientConfig: object) => ({
        spec: {
          group: 'example.com',
          scope: 'Cluster',
          names: { plural: 'cats', kind: 'Cat' },
          versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
          conversion: { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } },
        },
      }),
    },
  ])('with a webhook in $place.resource', ({ place, name, fields }) => {
    const outside = fields({ url: 'https://hook.invalid/', service: null });
    const inside = fields({ service: { namespace: 'default', name: 'hook' } });
    const create = (body: object) => ({ verb: 'create', ...place, body: { metadata: { name }, ...body } }) as const;
    const patch = (body: object) =>
      ({ verb: 'patch', ...place, name, patchType: 'application/merge-patch+json', body }) as const;
    const refused = `403 Forbidden: ${place.resource}.${place.group} "${name}" is forbidden: what comes from a folder may name a webhook by its url only after you trust the folder`;

    it('can name a Service, but no URL until the folder is trusted', async () => {
      const { request } = await start();
      expect(await refusal(request(create(outside), strangerUser))).toBe(refused);
      await request(create(inside), strangerUser);
      expect(await refusal(request(patch(outside), strangerUser))).toBe(refused);
      await request({ verb: 'create', ...folder({ trusted: true }) });
      expect(await refusal(request(patch(outside), strangerUser))).toBe('was not refused');
    });

    it("can delete somebody else's that has a URL, but not change it", async () => {
      const { request } = await start();
      await request(create(outside));
      expect(await refusal(request(patch({ metadata: { labels: { a: 'b' } } }), strangerUser))).toBe(refused);
      expect(await refusal(request({ verb: 'delete', ...place, name }, strangerUser))).toBe('was not refused');
    });
  });

  it('can neither answer in the place of an API nor take one away, until the folder is trusted', async () => {
    const { request } = await start();
    const service = { group: 'apiregistration.k8s.io', version: 'v1', resource: 'apiservices', name: 'v1.apps' };
    const change = { body: { spec: { versionPriority: 1 } }, patchType: 'application/merge-patch+json' } as const;
    const why =
      '403 Forbidden: apiservices.apiregistration.k8s.io "v1.apps" is forbidden: what comes from a folder may change other people\'s objects only after you trust the folder';
    expect(await refusal(request({ verb: 'patch', ...service, ...change }, strangerUser))).toBe(why);
    expect(await refusal(request({ verb: 'delete', ...service }, strangerUser))).toBe(why);
    await request({ verb: 'create', ...folder({ trusted: true }) });
    expect(await refusal(request({ verb: 'patch', ...service, ...change }, strangerUser))).toBe('was not refused');
  });

  it('cannot be hidden behind another name', async () => {
    const { server } = await start();
    const attributes = { verb: 'create', group: '', resource: 'pods', namespace: 'default' };
    const { user } = server.impersonate(strangerUser, { name: 'kubernetes-admin', groups: masters }, attributes);
    expect(user).toEqual({ name: 'kubernetes-admin', groups: [...masters, 'lab.drydock.dev:folder:shop'] });
  });
});
