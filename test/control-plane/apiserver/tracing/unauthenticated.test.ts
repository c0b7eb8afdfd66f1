import { expect, it } from 'vitest';
import { type KubernetesList, type RequestTrace, resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import { openDoor } from '../http/harness.ts';
import { bootSimulatedLab } from '../../../support/simulated-lab.ts';

it('leaves a trace of a request whose token is refused', async () => {
  const { cluster, send } = await bootSimulatedLab({ nodes: 3 });
  const door = await openDoor(cluster.apiServer);
  await door.call('GET', '/api/v1/pods', { client: 'none', headers: { authorization: 'Bearer wrong' } });
  await door.server.close();
  const { items } = await send<KubernetesList<RequestTrace>>({ verb: 'list', ...resourceRefs.RequestTrace });
  const refused = items.filter(({ status }) => status.code === 401);
  expect(refused.map(({ spec, status }) => [spec.user, spec.verb, spec.resource, status.reason])).toEqual([
    ['', 'list', 'pods', 'Unauthorized'],
  ]);
});
