import { afterAll, expect, it } from 'vitest';
import { connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { installKind } from '../../../../../src/editor/extension/cluster/apply/install-kind.ts';
import { customResourceDefinitions, gatewayGroup } from '../../../../../src/kubernetes/api/index.ts';
import { apply } from '../other-cluster/any-server.ts';
import { startLabServer } from '../other-cluster/lab-server.ts';

const server = await startLabServer();
const session = await connectSession(server.home.write('lab', server.host.kubeconfig), 30_000, () => undefined);
afterAll(() => session.dispose());

const apiVersion = `${gatewayGroup}/v1`;
const install = () => installKind(session, { apiVersion, kind: 'GatewayClass' });
const kindsIn = ({ resources }: typeof session.discovery) =>
  new Set(resources.filter(({ group }) => group === gatewayGroup).map(({ kind }) => kind));

it('the installed Gateway API requires a port for a Service, but not for other backends', async () => {
  await install();
  const routeTo = (backend: object) =>
    apply(session, {
      apiVersion,
      kind: 'HTTPRoute',
      metadata: { name: 'shop', namespace: 'default' },
      spec: { rules: [{ backendRefs: [{ name: 'shop', ...backend }] }] },
    } as never);
  for (const service of [{}, { group: '', kind: 'Service' }])
    await expect(routeTo(service)).rejects.toThrow('Must have port for Service reference');
  await routeTo({ port: 80 });
  await routeTo({ group: 'example.com', kind: 'Bucket' });
});

it('installs all kinds of the Gateway API, also after their definitions were deleted', async () => {
  const all = new Set(['GatewayClass', 'Gateway', 'HTTPRoute', 'ReferenceGrant']);
  await install();
  expect(kindsIn(session.discovery)).toEqual(all);
  const definitions = session.client.resource(customResourceDefinitions);
  await definitions.deleteCollection({});
  await expect.poll(async () => kindsIn(await session.refreshDiscovery()).size, { timeout: 20_000 }).toBe(0);
  await install();
  expect(kindsIn(session.discovery)).toEqual(all);
}, 60_000);
