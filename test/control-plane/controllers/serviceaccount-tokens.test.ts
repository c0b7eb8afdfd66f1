import { describe, expect, it } from 'vitest';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { secrets, serviceAccounts } from '../../../src/kubernetes/api/index.ts';
import { startControllers } from '../../../src/control-plane/controllers/index.ts';
import { createTokenSigner } from '../../../src/control-plane/apiserver/http/index.ts';
import { adminUser, type Loose, refusal, startServer } from '../apiserver/harness.ts';
import { testCertificates } from '../apiserver/http/harness.ts';

const type = 'kubernetes.io/service-account-token';
const dayMs = 86_400_000;
const secret = (name: string, account: string) => ({
  metadata: { name, annotations: { 'kubernetes.io/service-account.name': account } },
  type: type,
});
const text = (data: Record<string, string>, key: string) => Buffer.from(data[key] ?? '', 'base64').toString();

async function start(...more: readonly string[]) {
  const tokenSigner = createTokenSigner((await testCertificates()).tokenKeyPem);
  const harness = await startServer({ tokenSigner });
  const { server, world, admin } = harness;
  const running = startControllers({
    transportFor: (user) => server.transportFor(user),
    world,
    rootCertificatePem: 'PEM',
    signToken: tokenSigner.sign,
    only: ['serviceaccount-token', ...more],
    resources: server.resources,
    onError: (_controller, key, error) => {
      throw new Error(`${key}: ${String(error)}`);
    },
  });
  await admin.create('serviceaccounts', { metadata: { name: 'robot' } });
  return { ...harness, running, client: createClient(server.transportFor(adminUser)) };
}

describe('tokens in Secrets', () => {
  it('that their account lists become invalid after a year without use, and go after another', async () => {
    const { admin, world, running } = await start('legacy-serviceaccount-token-cleaner');
    await admin.create('serviceaccounts', { metadata: { name: 'old' }, secrets: [{ name: 'listed' }] });
    for (const name of ['listed', 'by-hand']) await admin.create('secrets', secret(name, 'old'));
    const { clock } = world;
    const nowMs = clock.nowMs.bind(clock);
    let skippedDays = 0;
    clock.nowMs = () => nowMs() + skippedDays * dayMs;
    const secretsAfter = async (days: number) => {
      skippedDays += days - 1; // living through a year would take minutes
      await world.clock.advance(dayMs);
      const { items } = await admin.list('secrets');
      return items.map(({ metadata }: Loose) => [metadata.name, ...Object.keys(metadata.labels ?? {})].join(' '));
    };
    expect(await secretsAfter(364)).toEqual(['by-hand', 'listed']);
    expect(await secretsAfter(3)).toEqual(['by-hand', 'listed kubernetes.io/legacy-token-invalid-since']);
    expect(await secretsAfter(367)).toEqual(['by-hand']);
    running.dispose();
  });

  it('are filled in, log in for good, say when they were last used, and go with their account', async () => {
    const { admin, world, server, running } = await start();
    await admin.create('secrets', secret('mine', 'robot'));
    await world.clock.advance(1000);
    const filled = (await admin.get('secrets', 'mine')) as Loose & { data: Record<string, string> };
    const { uid } = (await admin.get('serviceaccounts', 'robot')).metadata;
    const token = text(filled.data, 'token');
    expect([
      filled.metadata.annotations,
      text(filled.data, 'ca.crt'),
      text(filled.data, 'namespace'),
      JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString()),
    ]).toEqual([
      { 'kubernetes.io/service-account.name': 'robot', 'kubernetes.io/service-account.uid': uid },
      'PEM',
      'default',
      {
        iss: 'kubernetes/serviceaccount',
        'kubernetes.io/serviceaccount/namespace': 'default',
        'kubernetes.io/serviceaccount/secret.name': 'mine',
        'kubernetes.io/serviceaccount/service-account.name': 'robot',
        'kubernetes.io/serviceaccount/service-account.uid': uid,
        sub: 'system:serviceaccount:default:robot',
      },
    ]);
    await world.clock.advance(2 * 86_400_000);
    const user = {
      name: 'system:serviceaccount:default:robot',
      uid,
      groups: ['system:serviceaccounts', 'system:serviceaccounts:default', 'system:authenticated'],
    };
    const found = { done: true, user, audiences: ['https://kubernetes.default.svc.cluster.local'] };
    const notes = {
      'authentication.k8s.io/legacy-token': user.name,
      'authentication.k8s.io/legacy-token-manual-secret': 'mine',
    };
    expect(await server.authenticateToken(token)).toEqual({ ...found, annotations: notes });
    await world.clock.advance(1000);
    expect((await admin.get('secrets', 'mine')).metadata.labels).toEqual({
      'kubernetes.io/legacy-token-last-used': '2026-01-03',
    });
    await admin.patch('serviceaccounts', 'robot', { secrets: [{ name: 'mine' }] });
    expect(await server.authenticateToken(token)).toEqual({
      ...found,
      annotations: {
        'authentication.k8s.io/legacy-token': user.name,
        'authentication.k8s.io/legacy-token-autogenerated-secret': 'mine',
      },
      warning:
        'Use tokens from the TokenRequest API or manually created secret-based tokens instead of auto-generated secret-based tokens.',
    });
    await admin.patch('secrets', 'mine', {
      metadata: { labels: { 'kubernetes.io/legacy-token-invalid-since': '2027-01-01' } },
    });
    expect(await server.authenticateToken(token)).toMatchObject({
      done: false,
      message: expect.stringMatching(
        /^the token in secret default\/mine for service account default\/robot has been marked invalid\. /,
      ),
    });
    await admin.delete('serviceaccounts', 'robot');
    await world.clock.advance(1000);
    expect(await refusal(admin.get('secrets', 'mine'))).toBe('404 NotFound: secrets "mine" not found');
    expect(await server.authenticateToken(token)).toMatchObject({ message: 'Token has been invalidated' });
    running.dispose();
  });

  it('are taken away where the account is not there, and are mentioned no more where they are gone', async () => {
    const { admin, world, running, client } = await start();
    await client
      .resource(secrets)
      .create({
        metadata: {
          name: 'orphan',
          namespace: 'default',
          annotations: { 'kubernetes.io/service-account.name': 'nobody' },
        },
        type: type,
      } as never)
      .catch(() => undefined);
    await admin.create('secrets', secret('mine', 'robot'));
    await admin.patch('serviceaccounts', 'robot', { secrets: [{ name: 'mine' }, { name: 'other' }] });
    await world.clock.advance(1000);
    expect((await admin.list('secrets'))['items'].map(({ metadata }: Loose) => metadata.name)).toEqual(['mine']);
    await admin.delete('secrets', 'mine');
    await world.clock.advance(1000);
    expect((await client.resource(serviceAccounts).get({ namespace: 'default', name: 'robot' })).secrets).toEqual([
      { name: 'other' },
    ]);
    running.dispose();
  });
});
