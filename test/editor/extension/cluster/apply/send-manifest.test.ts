// @module-tag also-long
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { root } from '../../../../../scripts/root.ts';
import { grantAccess } from '../../../../../src/editor/extension/views/monitoring/outside-monitoring.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { listRequests } from '../../../../../src/editor/lessons/checks/request.ts';
import { apply, configMap } from '../other-cluster/any-server.ts';
import { startLabServer } from '../other-cluster/lab-server.ts';
import { describeApply } from './apply-law.ts';
import { countOf } from '../../../../support/gate-sample.ts';

const server = await startLabServer();

describeApply(server, countOf(10, 100));

async function connect() {
  const session = await connectSession(server.home.write('lab', server.host.kubeconfig), 30_000, () => undefined);
  onTestFinished(() => session.dispose());
  return session;
}

it('a lesson sees the request of each Apply, but none for a draft or a declined one', async () => {
  const session = await connect();
  const seen = async (verb?: string) => (await listRequests(session.client, { verb, name: 'seen' } as never)).length;
  await apply(session, configMap('seen'), { dryRun: 'All' });
  expect(await seen()).toBe(0);
  await apply(session, configMap('seen'), {}, 'kubectl apply -f seen.yaml');
  expect([await seen('create'), await seen('patch')]).toEqual([1, 0]);
  await apply(session, configMap('seen'), {}, 'kubectl apply -f seen.yaml');
  expect(await seen('patch')).toBe(1);
  await session.client
    .resource(resourceRefs.ConfigMap)
    .update({ ...configMap('seen'), data: { key: 'other' } } as never);
  await expect(apply(session, configMap('seen'), {}, 'kubectl apply -f seen.yaml')).rejects.toThrow('1 conflict');
  expect(await seen('patch')).toBe(1);
});

it('access for an outside Prometheus keeps the labels of the user’s namespace', async () => {
  const session = await connect();
  const head = { apiVersion: 'v1', kind: 'Namespace' };
  await apply(session, { ...head, metadata: { name: 'monitoring', labels: { team: 'ops' } } });
  await grantAccess(session, 'prometheus', readFileSync(path.join(root, 'media/monitoring/outside.yaml'), 'utf8'));
  expect((await session.get({ ...head, name: 'monitoring' })).metadata.labels?.['team']).toBe('ops');
  const requests = JSON.stringify(await listRequests(session.client, { name: 'outside-prometheus' } as never));
  expect(requests).toContain('kubectl apply');
  expect(requests).not.toContain('outside.yaml');
});

it('passes on the warnings of the server, unless nothing changes', async () => {
  const session = await connect();
  const spec = {
    type: 'ExternalName',
    externalName: 'db.example.com',
    loadBalancerIP: '192.0.2.1',
    ports: [{ port: 80, protocol: 'SCTP' }],
  };
  const fieldsWarnedOf = async (labels: Record<string, string>) => {
    const warnings: string[] = [];
    const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'warned', labels }, spec };
    await apply(session, service, { onWarning: (warning: string) => warnings.push(warning) });
    return warnings.map((warning) => warning.split(':')[0]);
  };
  expect(await fieldsWarnedOf({ a: '1' })).toEqual(['spec.loadBalancerIP', 'spec.ports']);
  expect(await fieldsWarnedOf({ a: '1' })).toEqual([]);
  expect(await fieldsWarnedOf({ a: '2' })).toEqual(['spec.loadBalancerIP', 'spec.ports']);
});
