// @module-tag mocks-vscode
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { createLanguageAnswers } from '../../../../../src/editor/extension/editing/language/language-answers.ts';
import { createNamespace } from '../../../../../src/project/apply/send/create-namespace.ts';
import type { ChosenCluster } from '../../../../../src/editor/extension/cluster/other-cluster/chosen-cluster.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';

vi.mock('vscode', () => ({}));

const server = await startLabServer();
const session = await connectSession(server.home.write('lab', server.host.kubeconfig), 30_000, () => undefined);
afterAll(() => session.dispose());
await session.objects.informer(resourceRefs.Secret).waitForSync();

const secrets = session.client.resource(resourceRefs.Secret);
const secret = (name: string, value: string, namespace = 'default') =>
  ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace },
    immutable: true,
    stringData: { A: value },
  }) as const;

function start() {
  const answers = createLanguageAnswers({ session } as unknown as ChosenCluster);
  onTestFinished(() => answers.dispose());
  return {
    answers,
    changed: new Promise<void>((resolve) => answers.onDidChange(resolve)),
    refusalOf: async (manifest: Record<string, unknown>) =>
      (await answers.dryRun({ manifest, uri: 'file:///a.yaml' })).problems?.map(({ message }) => message).join(),
  };
}

it('a refusal is out of date when somebody else replaces the object', async () => {
  const { changed, refusalOf } = start();
  await secrets.create(secret('fixed', 'old'));
  expect(await refusalOf(secret('fixed', 'new'))).toMatch(/immutable/);
  await secrets.delete({ name: 'fixed', namespace: 'default' });
  await secrets.create(secret('fixed', 'new'));
  await changed;
  expect(await refusalOf(secret('fixed', 'new'))).toBe('');
});

it('a refusal is out of date when its namespace is created, which can be asked for twice', async () => {
  const { changed, refusalOf } = start();
  expect(await refusalOf(secret('a', 'a', 'shop'))).toBe('namespaces "shop" not found');
  await Promise.all([createNamespace(session, 'shop'), createNamespace(session, 'shop'), changed]);
  expect(await refusalOf(secret('a', 'a', 'shop'))).toBe('');
});

it('the server learns of a new Secret, with its keys and without its values', async () => {
  const { answers, changed } = start();
  await answers.liveObjects({ kind: 'Secret' });
  await secrets.create(secret('late', 'private'));
  await changed;
  const { objects } = await answers.liveObjects({ kind: 'Secret' });
  expect(objects).toContainEqual({ name: 'late', namespace: 'default', keys: ['A'] });
});

it('finds no mistake in the file of an existing object that can only be created', async () => {
  const metadata = { name: 'once', namespace: 'default' };
  const spec = { from: { node: 'node-1' }, to: { address: '10.96.0.1', port: 443 } };
  const trace = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'PacketTrace', metadata, spec };
  await session.client.resource(resourceRefs.PacketTrace).create(trace as never);
  expect(await start().refusalOf(trace)).toBeUndefined();
});
