import { expect, it, onTestFinished } from 'vitest';
import { noEncryption } from '../../../../src/control-plane/apiserver/index.ts';
import { openMemoryStore } from '../../../../src/control-plane/etcd/index.ts';
import { nodes } from '../../../../src/kubernetes/api/index.ts';
import { migrateItems, migrateStore } from '../../../../src/lab/cluster/migrations/migrate.ts';
import { valueFor } from '../../../../src/lab/cluster/restore/keys.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { deployment } from '../../../add-ons/manifests.ts';
import { startNetworkLab } from '../../../add-ons/network-lab.ts';

const probe = (line: string) => ({ livenessProbe: { exec: { command: ['sh', '-c', line] }, periodSeconds: 1 } });
const containers = {
  probe: { image: 'redis:7', ...probe('pgrep redis-server') },
  flag: { image: 'redis:7-alpine', ...probe('echo YQ== | base64 --decode') },
  shell: { image: 'redis:7', ...probe('i=0; echo $((i++))') },
  setting: { image: 'redis:7', args: ['--maxmemory-clients', '1mb', '--no-such-name', 'yes'] },
  memory: { image: 'redis:7', resources: { limits: { memory: '128m' } } },
  proxy: { image: 'nginx', ...probe('pgrep nginx') },
};

/** Migrates a store whose nodes have last run in this version. */
async function update(version: string) {
  const stored = { world: createSimulatedWorld(1), store: openMemoryStore() };
  const before = await startNetworkLab({}, stored);
  await before.run('stop-node node-1\nstop-node node-2');
  const workloads = Object.entries(containers).map(([name, container]) => {
    const { metadata, spec } = deployment('default', name, container);
    const template = { ...spec.template, spec: { ...spec.template.spec, serviceAccountName: 'default' } };
    const kind = name === 'probe' ? 'StatefulSet' : 'Deployment';
    return { apiVersion: 'apps/v1', kind, metadata, spec: { selector: spec.selector, template } };
  });
  await before.apply(...workloads);
  const status = { nodeInfo: { containerRuntimeVersion: `drydock://${version}` } };
  for (const name of ['node-1', 'node-2'])
    await before.client.resource(nodes).patch({ name }, { status }, { subresource: 'status' });
  await before.stop();

  await migrateStore(stored.store, noEncryption, () => undefined);
  const lab = await startNetworkLab({}, stored);
  onTestFinished(() => lab.stop());
  const crashing = async () => {
    await lab.run('sleep 60s');
    const columns = 'APP:.metadata.labels.app,RESTARTS:..restartCount';
    const rows = (await lab.run(`kubectl get pods -l app!=web --no-headers -o custom-columns=${columns}`))
      .trim()
      .split('\n');
    expect(rows).toHaveLength(workloads.length);
    return rows.flatMap((row) => (row.endsWith(' 0') ? [] : row.split(' ')[0])).sort();
  };
  return { lab, crashing };
}

it('keeps the databases of 0.9 running, also in new pods, until their annotation is removed', async () => {
  const { lab, crashing } = await update('0.9.0');
  expect(await crashing()).toEqual(['proxy']);
  expect(await lab.run('kubectl rollout history deployment/flag')).not.toMatch(/^2/m);
  expect(await lab.run('kubectl rollout history statefulset/probe')).not.toMatch(/^2/m);
  expect(await lab.run('kubectl describe pod probe-0')).toContain('remove the annotation');

  await lab.run('kubectl delete pods --all');
  expect(await crashing()).toEqual(['proxy']);

  const removal = '{"spec":{"template":{"metadata":{"annotations":{"lab.drydock.dev/lenient":null}}}}}';
  await lab.run(`kubectl patch statefulset probe -p '${removal}'`);
  expect(await crashing()).toEqual(['probe', 'proxy']);
});

it('leaves the databases of today as they are, as a restore needs', async () => {
  const { crashing } = await update('0.10.0');
  expect(await crashing()).toEqual(Object.keys(containers).sort());
});

it.each([
  ['shop-cache:1', '/data', true],
  ['ghcr.io/me/db', '/var/lib/postgresql/data', true],
  ['shop:1', '/database-scripts', false],
  ['nginx', '/data', false],
])('takes the image %s with a volume at %s for a database: %s', (image, mountPath, isDatabase) => {
  const objects = [
    { kind: 'Node', status: { nodeInfo: { containerRuntimeVersion: 'drydock://0.9.0' } } },
    { kind: 'Pod', spec: { containers: [{ name: 'c', image, volumeMounts: [{ name: 'v', mountPath }] }] } },
  ];
  const items = objects.map((object) => ({
    ...{ key: `/registry/${object.kind}/a`, createRevision: 1, modRevision: 1, version: 1 },
    value: valueFor({ apiVersion: 'v1', metadata: { name: 'a' }, ...object } as never),
  }));
  expect(JSON.stringify(migrateItems(items).entries()).includes('lab.drydock.dev/lenient')).toBe(isDatabase);
});
