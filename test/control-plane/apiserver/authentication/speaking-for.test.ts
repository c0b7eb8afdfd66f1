import { describe, expect, it } from 'vitest';
import { encodeBase64, encodeText } from '../../../../src/base/index.ts';
import type { TokenClaims, UserInfo } from '../../../../src/control-plane/apiserver/index.ts';
import { type Loose, simplePod, startServerForPods } from '../harness.ts';

const group = 'lab.drydock.dev:folder:shop';
const stranger: UserInfo = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated', group] };
const tokenSigner = {
  issuer: 'https://kubernetes.default.svc.cluster.local',
  sign: (claims: TokenClaims) => JSON.stringify(claims),
  verify: (token: string) => (token.startsWith('{') ? { done: true as const, claims: JSON.parse(token) } : undefined),
};

async function start() {
  const { admin, as, server } = await startServerForPods({ tokenSigner });
  return {
    admin,
    stranger: as(stranger),
    connect: (name: string, subresource: string) =>
      server.admitConnection(stranger, {
        group: '',
        version: 'v1',
        resource: 'pods',
        subresource,
        namespace: 'default',
        name,
        options: {},
      }),
    /** Whether the user of a token speaks for the folder. */
    speaksForFolder: async (token: string) => {
      const found = await server.authenticateToken(token);
      if (!found.done) throw new Error(found.message);
      return found.user.groups.includes(group);
    },
  };
}
const tokenOf = (answer: Loose): string => answer['status'].token;
const asking = (spec: object = {}) => ({ metadata: { name: 'default' }, spec });

describe('credentials that somebody got who speaks for a folder', () => {
  it('speak for it, too: tokens of service accounts', async () => {
    const { admin, stranger, speaksForFolder } = await start();
    const ask = async (client: typeof admin) =>
      speaksForFolder(tokenOf(await client.create('serviceaccounts/token', asking())));
    expect([await ask(admin), await ask(stranger)]).toEqual([false, true]);
  });

  it("speak for it, too: tokens of the folder's pods", async () => {
    const { admin, stranger, speaksForFolder } = await start();
    const ask = async (client: typeof admin, name: string) => {
      await client.create('pods', simplePod(name));
      const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name };
      return speaksForFolder(tokenOf(await admin.create('serviceaccounts/token', asking({ boundObjectRef }))));
    };
    expect([await ask(admin, 'ours'), await ask(stranger, 'theirs')]).toEqual([false, true]);
  });

  it("speak for it, too: tokens of others' pods that they have been in", async () => {
    const { admin, stranger, connect, speaksForFolder } = await start();
    const tokenIn = async (name: string) => {
      const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name };
      return tokenOf(await admin.create('serviceaccounts/token', asking({ boundObjectRef })));
    };
    for (const name of ['a', 'b', 'c', 'd']) await admin.create('pods', simplePod(name));
    const tokens = await Promise.all(['a', 'b', 'c', 'd'].map(tokenIn));
    await connect('a', 'exec');
    await connect('a', 'exec');
    await connect('b', 'attach');
    await connect('c', 'portforward');
    expect(await Promise.all(tokens.map(speaksForFolder))).toEqual([true, true, false, false]);
    expect((await admin.get('pods', 'a')).metadata.annotations).toEqual({ 'lab.drydock.dev/folders': 'shop' });
    expect(await stranger.get('pods', 'a')).toMatchObject({ metadata: { generation: 1 } });
  });

  it('speak for it, too: tokens of accounts to which they gave rights', async () => {
    const { admin, stranger, speaksForFolder } = await start();
    const bind = (client: typeof admin, name: string, role: string) =>
      client.create('rolebindings', {
        metadata: { name },
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: role },
        subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
      });
    const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['create'] }];
    for (const name of ['a', 'b']) await admin.create('roles', { metadata: { name }, rules });
    const token = tokenOf(await admin.create('serviceaccounts/token', asking()));
    await bind(admin, 'a', 'a');
    expect(await speaksForFolder(token)).toBe(false);
    await bind(stranger, 'b', 'b');
    expect(await speaksForFolder(token)).toBe(true);
    await admin.delete('rolebindings', 'b');
    expect(await speaksForFolder(token)).toBe(false);
    await stranger.patch('roles', 'a', { rules: [{ ...rules[0], verbs: ['*'] }] });
    expect(await speaksForFolder(token)).toBe(true);
  });

  it('speak for it, too: bootstrap tokens', async () => {
    const { admin, stranger, speaksForFolder } = await start();
    const ask = async (client: typeof admin, id: string) => {
      const data = { 'token-id': id, 'token-secret': '0123456789abcdef', 'usage-bootstrap-authentication': 'true' };
      await client.in('kube-system').create('secrets', {
        metadata: { name: `bootstrap-token-${id}` },
        type: 'bootstrap.kubernetes.io/token',
        data: Object.fromEntries(Object.entries(data).map(([key, text]) => [key, encodeBase64(encodeText(text))])),
      });
      return speaksForFolder(`${id}.0123456789abcdef`);
    };
    expect([await ask(admin, 'aaaaaa'), await ask(stranger, 'bbbbbb')]).toEqual([false, true]);
  });
});
