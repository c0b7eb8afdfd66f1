import { describe, expect, it, onTestFinished } from 'vitest';
import { type KubernetesObject, resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import type { ServedResource } from '../../../../../src/editor/extension/cluster/connection/discovery.ts';
import { type ClusterSession, isWhole } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { sendManifest, targetIn } from '../../../../../src/project/apply/send/send-manifest.ts';
import { createLogin } from '../../../../../src/editor/extension/cluster/other-cluster/login.ts';
import {
  connectOther,
  type OtherSessionOptions,
} from '../../../../../src/editor/extension/cluster/other-cluster/other-session.ts';
import type { TreeEntry, TreeSource } from '../../../../../src/editor/extension/views/tree/tree-entry.ts';
import { treeChildren } from '../../../../../src/editor/extension/views/tree/tree-lines.ts';
import type { createHome, Entry } from './home.ts';
import { addRestrictedUser } from './restricted-user.ts';

/** A server, and a home whose kubeconfig the suite writes. */
export interface AnyServer {
  readonly home: ReturnType<typeof createHome>;
  readonly admin: Entry;
}

/** Connects as a user who says yes until `answers.yes` is false. */
export async function open({ home }: AnyServer, context: string, more: Partial<OtherSessionOptions> = {}) {
  const asked: string[] = [];
  const troubles: string[] = [];
  const answers = { yes: true };
  const session = await connectOther({
    context,
    login: createLogin(context, home.options),
    async confirm(what) {
      asked.push('verb' in what ? `${what.verb} ${what.resource}/${what.name}` : what.message);
      if (!answers.yes) throw new Error('no');
    },
    onTrouble: (line) => troubles.push(line),
    ...more,
  });
  onTestFinished(() => session.dispose());
  return { session, asked, answers, troubles };
}

export const configMap = (name: string, namespace = 'default') =>
  ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data: { key: 'value' } }) as const;

export async function apply(session: ClusterSession, object: object, options = {}, command?: string) {
  const body = object as KubernetesObject;
  const resource = await session.resourceOf({ apiVersion: body.apiVersion ?? '', kind: body.kind ?? '' });
  return (await sendManifest(session, targetIn(session, resource, body), options, command)).object;
}

/** The lines of the tree that are open at first. */
export function treeOf(session: ClusterSession, entry?: TreeEntry, indent = ''): readonly string[] {
  const { objects, other, discovery } = session;
  const source = {
    server: '',
    version: '',
    other,
    resources: discovery.resources,
    reasons: [],
    reasonOf: () => undefined,
    text: (text: string, ...values: readonly unknown[]) => text.replace(/\{(\d)\}/g, (_, at) => String(values[at])),
    nowMs: () => 0,
    objects: (resource: ServedResource) => objects.informer(resource).lister.list(),
    summaryOf: () => undefined,
    limitOf: () => 100,
  } as TreeSource;
  return treeChildren(entry?.target, entry?.id ?? '', source).flatMap((child) => [
    `${indent}${child.label} ${child.context === 'otherCluster' ? '' : child.description}`.trimEnd(),
    ...(child.expandable === 'expanded' ? treeOf(session, child, `${indent}  `) : []),
  ]);
}

/** What must hold with every API server. */
export function describeAnyServer(server: AnyServer): void {
  const { home, admin } = server;
  home.setContexts({ admin });
  const exists = (session: ClusterSession, name: string) =>
    session.get({ apiVersion: 'v1', kind: 'ConfigMap', name }).then(
      () => true,
      () => false,
    );

  describe('writes', () => {
    it('are each asked about, and not sent after a no', async () => {
      const { session, asked, answers } = await open(server, 'admin');
      const configMaps = session.client.resource(resourceRefs.ConfigMap);
      const made = await configMaps.create(configMap('kept'));
      answers.yes = false;
      const place = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };
      for (const write of [
        () => configMaps.create(configMap('never')),
        () => apply(session, configMap('never')),
        () => configMaps.update({ ...made, data: {} }),
        () => configMaps.delete(made.metadata),
        () => session.transport.request({ verb: 'deletecollection', ...place, query: { dryRun: 'All' }, command: 'x' }),
        () => session.transport.openSocket('/api/v1/namespaces/default/pods/web/exec?command=sh', []),
      ])
        await expect(write()).rejects.toThrow(/^no$/);
      expect(asked).toEqual([
        'create configmaps/kept',
        'create configmaps/never',
        'create configmaps/never',
        'update configmaps/kept',
        'delete configmaps/kept',
        'deletecollection configmaps/undefined',
        'connect pods/web',
      ]);
      expect([await exists(session, 'never'), await configMaps.get(made.metadata)]).toEqual([false, made]);
    });

    it('have one question for one action, which holds for nothing else and not afterwards', async () => {
      const { session, asked } = await open(server, 'admin');
      const kept = await session.asOneAction({ message: 'Apply two?', yes: '' }, async (allowed) => {
        await apply(allowed, configMap('first'));
        await allowed.asOneAction({ message: 'A part?', yes: '' }, (part) => apply(part, configMap('second')));
        await apply(session, configMap('meanwhile'));
        return allowed;
      });
      await apply(kept, configMap('later'));
      expect(asked).toEqual(['Apply two?', 'create configmaps/meanwhile', 'create configmaps/later']);
      expect(await exists(session, 'second')).toBe(true);
    });

    it('let a diff pass without a question, but no draft', async () => {
      const { session, asked } = await open(server, 'admin');
      await expect(apply(session, configMap('draft'), { dryRun: 'All' })).rejects.toThrow('drafts are not sent');
      expect(await apply(session, configMap('draft'), { dryRun: 'All' }, 'kubectl diff')).toMatchObject(
        configMap('draft'),
      );
      expect([asked, await exists(session, 'draft')]).toEqual([[], false]);
    });
  });

  describe('watches', () => {
    it('read pages up to the bound, say that there is more, and go on', async () => {
      const { session: writer } = await open(server, 'admin');
      await apply(writer, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'many' } });
      for (const name of 'abcdefg') await apply(writer, configMap(name, 'many'));
      const bounds = { pageSize: 2, objectsMax: 5, lengthMax: 1e6, totalLengthMax: 1e6 };
      const { session } = await open(server, 'admin', { namespace: 'many', bounds });
      const informer = session.objects.informer(resourceRefs.ConfigMap);
      const names = () =>
        informer.lister
          .list()
          .map(({ metadata }) => metadata.name)
          .join('');
      await informer.waitForSync();
      expect([names(), session.other?.gapOf(resourceRefs.ConfigMap)]).toEqual(['abcde', 'tooMany']);
      expect(isWhole(session, resourceRefs.ConfigMap, 'many')).toBe(false);
      await apply(writer, configMap('h', 'many'));
      await writer.client.resource(resourceRefs.ConfigMap).delete({ namespace: 'many', name: 'a' });
      await apply(writer, configMap('i', 'many'));
      await expect.poll(names).toBe('bcdei');

      const small = await open(server, 'admin', { namespace: 'many', bounds: { ...bounds, totalLengthMax: 1 } });
      await small.session.objects.informer(resourceRefs.ConfigMap).waitForSync();
      expect(small.session.objects.informer(resourceRefs.ConfigMap).lister.size).toBe(1);
    });

    it('keep no value of a Secret', async () => {
      const { session } = await open(server, 'admin', { namespace: 'default' });
      const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': 'c2VjcmV0' };
      const secret = (name: string) => ({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name, annotations },
        data: { key: 'c2VjcmV0' },
      });
      await apply(session, secret('listed'));
      const informer = session.objects.informer(resourceRefs.Secret);
      await informer.waitForSync();
      await apply(session, secret('watched'));
      await expect
        .poll(() => informer.lister.list().map(({ kind, metadata }) => `${kind} ${metadata.name}`))
        .toEqual(['Secret listed', 'Secret watched']);
      expect(JSON.stringify(informer.lister.list())).not.toContain('c2VjcmV0');
    });
  });

  it('shows a user who logs in with a plugin the one namespace that they may see, without errors', async () => {
    const { session: writer } = await open(server, 'admin');
    const token = await addRestrictedUser(writer);
    home.grant({ token: 'expired' });
    home.setContexts({ admin, team: { cluster: admin.cluster, user: home.pluginUser, namespace: 'team' } });
    const kubeconfig = home.read('.kube/config');
    const login = createLogin('team', home.options);
    await login.current();
    home.grant({ token });
    const { session, troubles } = await open(server, 'team', { login });
    await apply(session, {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web' },
      spec: { ports: [{ port: 80 }] },
    });
    await expect(apply(session, configMap('theirs'))).rejects.toMatchObject({ reason: 'Forbidden' });
    await expect
      .poll(() => treeOf(session))
      .toEqual([
        'team',
        'Nodes no permission',
        'Namespaces',
        '  team',
        '    Services 1',
        '  Choose Namespace',
        'Cluster-wide',
      ]);
    await session.objects.informers.waitForSync();
    expect([troubles, home.pluginRuns(), home.read('.kube/config')]).toEqual([[], 2, kubeconfig]);
    expect(['team', 'default', undefined].map((each) => isWhole(session, resourceRefs.Pod, each))).toEqual([
      true,
      false,
      false,
    ]);
  });
}
