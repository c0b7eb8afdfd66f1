// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import { createDeferred, Emitter } from '../../../../../src/base/index.ts';
import type { ClusterSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { followObjects } from '../../../../../src/editor/extension/views/graph/follow-objects.ts';
import { drawnResourcesIn } from '../../../../../src/editor/extension/views/graph/graph-resources.ts';
import { type Listing, hasBox, keyOfObject } from '../../../../../src/editor/graph/index.ts';
import type { GraphHostMessage } from '../../../../../src/editor/protocol/index.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';
import { apply, configMap, open } from '../../cluster/other-cluster/any-server.ts';
import { addRestrictedUser } from '../../cluster/other-cluster/restricted-user.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';

vi.mock('vscode', () => ({ CancellationError: class extends Error {}, l10n: { t: String }, workspace: {} }));

const server = await startLabServer();
const { home, admin } = server;
home.setContexts({ admin });
await server.host.ready; // until then, its own objects change

/** A panel in sight, and what it gets. */
function follow(session: ClusterSession) {
  const messages: GraphHostMessage[] = [];
  const changes = new Emitter<void>();
  const panel = { visible: true, onDidChangeViewState: changes.event };
  const log = { warn: expect.unreachable };
  const follower = followObjects(session, panel as never, (message) => messages.push(message), log as never);
  onTestFinished(() => follower.dispose());
  const batches = () => messages.filter((message) => message.type === 'objects');
  const limits = () => batches().findLast(({ listing }) => listing)?.listing as Listing;
  const items = () => batches().flatMap(({ upserted }) => upserted.filter(hasBox));
  // On a slow computer, a listing is complete before all lists have come.
  const hasAllLists = ({ listed, forbidden }: Listing) =>
    drawnResourcesIn(session.discovery).every(({ kind }) => [...listed, ...forbidden].includes(kind));
  return {
    ...{ follower, messages, panel, changed: () => changes.fire() },
    isListed: () => limits()?.isComplete && hasAllLists(limits()),
    items,
    limits,
    lastKey: () => items().map(keyOfObject).at(-1),
    deleted: () => batches().flatMap(({ deleted }) => deleted),
  };
}

it('has nothing that counts as the learner’s in a new lab', async () => {
  const view = follow((await open(server, 'admin')).session);
  view.follower.want({ isOpen: true });
  await expect.poll(view.isListed).toBe(true);
  const own = view.items().filter(({ isBuiltIn, namespace }) => !isBuiltIn && !namespace?.startsWith('kube-'));
  expect(own.filter(({ kind }) => kind !== 'Namespace').map(keyOfObject)).toEqual([]);
});

it('watches and sends only while the view is open and in sight', async () => {
  const { session } = await open(server, 'admin');
  const view = follow(session);
  const borrow = vi.spyOn(session.objects, 'borrow');
  const hasSeen = (name: string) =>
    borrow.mock.results.some(({ value }) => value.lister.get('default', name) !== undefined);
  view.follower.want({ isOpen: true });
  await expect.poll(view.isListed).toBe(true);
  await apply(session, configMap('seen'));
  await expect.poll(view.lastKey).toBe('ConfigMap/default/seen');
  expect(hasSeen('seen')).toBe(true);

  view.panel.visible = false;
  view.changed();
  view.messages.length = 0;
  await apply(session, configMap('unseen'));
  // Another window gets the change, so this one would have got it too.
  const other = follow((await open(server, 'admin')).session);
  other.follower.want({ isOpen: true });
  await expect.poll(other.isListed).toBe(true);
  expect([view.messages, hasSeen('unseen')]).toEqual([[], false]);

  view.panel.visible = true;
  view.changed();
  await expect.poll(() => view.items().some(({ name }) => name === 'unseen')).toBe(true);
  await expect.poll(view.isListed).toBe(true);
  expect([view.items().map(keyOfObject), view.deleted()]).toEqual([['ConfigMap/default/unseen'], []]);

  const unseen = view.items()[0]?.uid;
  view.follower.want({ isOpen: false });
  await expect.poll(view.deleted).toContain(unseen);
  expect(view.isListed()).toBe(false);
});

it('keeps the boxes of a kind whose new list is late, and removes what that list lacks', async () => {
  const { session } = await open(server, 'admin');
  const gone = await apply(session, configMap('gone'));
  const { clock } = createSimulatedWorld(1);
  const resourceOf = vi.fn(session.resourceOf);
  const view = follow({ ...session, clock, resourceOf });
  const pollAsTimePasses = <T>(read: () => T) => expect.poll(() => clock.advance(1000).then(read));
  view.follower.want({ isOpen: true });
  await pollAsTimePasses(view.isListed).toBe(true);

  view.panel.visible = false;
  view.changed();
  view.messages.length = 0;
  await session.client.resource(resourceRefs.ConfigMap).delete(gone.metadata);
  const delay = createDeferred<void>();
  resourceOf.mockImplementation((type) => delay.promise.then(() => session.resourceOf(type)));
  view.panel.visible = true;
  view.changed();
  await pollAsTimePasses(() => view.limits()?.isComplete).toBe(true);
  expect(view.deleted()).toEqual([]);

  delay.resolve();
  await pollAsTimePasses(view.isListed).toBe(true);
  expect([view.items(), view.deleted()]).toEqual([[], [gone.metadata.uid]]);
});

it('finds a custom kind that comes later, and the owner among its objects', async () => {
  const { session } = await open(server, 'admin');
  const view = follow(session);
  view.follower.want({ isOpen: true });
  await expect.poll(view.isListed).toBe(true);
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } };
  await apply(session, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'backups.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Backup', plural: 'backups' },
      versions: [version],
    },
  });
  await expect.poll(() => view.limits().listed).toContain('Backup.example.com');
  await apply(session, { apiVersion: 'example.com/v1', kind: 'Backup', metadata: { name: 'nightly' } });
  await expect.poll(view.lastKey).toBe('Backup.example.com/default/nightly');
  const ownerReferences = [
    { apiVersion: 'example.com/v1', kind: 'Backup', name: 'nightly', uid: view.items().at(-1)?.uid },
  ];
  await apply(session, { ...configMap('plan'), metadata: { name: 'plan', ownerReferences } });
  await expect.poll(() => view.items().at(-1)?.owner).toMatchObject(ownerReferences[0] ?? {});
});

it('says which kinds a user may not list', async () => {
  const token = await addRestrictedUser((await open(server, 'admin')).session);
  home.setContexts({ admin, mina: { cluster: admin.cluster, user: { token }, namespace: 'team' } });
  const view = follow((await open(server, 'mina')).session);
  view.follower.want({ isOpen: true });
  await expect.poll(view.isListed).toBe(true);
  await expect.poll(() => view.limits().listed.toSorted()).toEqual(['Deployment', 'Pod', 'Service']);
  expect(view.limits().namespace).toBe('team');
  await expect.poll(() => view.limits().forbidden).toEqual(expect.arrayContaining(['ReplicaSet', 'Secret']));
});
