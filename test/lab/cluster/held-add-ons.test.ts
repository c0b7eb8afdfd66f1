import { afterAll, beforeAll, expect, it } from 'vitest';
import { nodes, pods } from '../../../src/kubernetes/api/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import type { RepoServer } from '../../../src/platform/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { account, deployment } from '../../add-ons/manifests.ts';
import { type NetworkLab, startNetworkLab } from '../../add-ons/network-lab.ts';

const repoServer: RepoServer = {
  ask: async () => ({
    value: { revision: 'abc', subject: '', sourceType: 'Directory', objects: [] },
    dispose: () => undefined,
  }),
};
const stored = { world: createSimulatedWorld(1), store: openMemoryStore() };
const grafana = deployment('argocd', 'grafana', { image: 'grafana/grafana:11.0.0' });
let lab: NetworkLab;

async function restart(): Promise<void> {
  await lab.stop();
  lab = await startNetworkLab({ repoServer }, stored);
}

async function heldApps(): Promise<readonly unknown[]> {
  return (await lab.client.resource(pods).list()).items
    .filter(({ status }) => status?.containerStatuses?.[0]?.state?.waiting?.reason === 'AddOnHeld')
    .map(({ metadata }) => metadata.labels?.['app']);
}

/** Leaves a store as 0.4 would: no add-on has run. */
beforeAll(async () => {
  lab = await startNetworkLab({ repoServer }, stored);
  await lab.run(`kubectl expose deployment web --name=shop --type=LoadBalancer --port=8080 --target-port=80
kubectl create ingress web --rule=/*=web:80
stop-node node-1
stop-node node-2`);
  await lab.apply(
    ...account('argocd'),
    grafana,
    deployment('argocd', 'argo', { image: 'quay.io/argoproj/argocd:v3.0.0', args: ['argocd-application-controller'] }),
    deployment('mine', 'ingress', { image: 'k8s.gcr.io/ingress-nginx/controller:v1.1.0' }),
    deployment('mine', 'metallb', { image: 'quay.io/metallb/controller:v0.13.12' }),
    deployment('mine', 'exporter', { image: 'prom/node-exporter' }),
  );
  const source = { repoURL: '/repo' };
  const spec = { project: 'default', source, destination: { name: 'in-cluster', namespace: 'default' } };
  await lab.apply({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { namespace: 'argocd', name: 'shop' },
    spec,
  });
  const options = { subresource: 'status' };
  const containerStatuses = [{ name: 'main', state: { waiting: { reason: 'ImagePullBackOff' } }, restartCount: 0 }];
  for (const { metadata } of (await lab.client.resource(pods).list({ labelSelector: 'app=grafana' })).items)
    await lab.client.resource(pods).patch(metadata, { status: { containerStatuses } }, options);
  const nodeInfo = { containerRuntimeVersion: 'drydock://0.4.0' };
  for (const name of ['node-1', 'node-2'])
    await lab.client.resource(nodes).patch({ name }, { status: { nodeInfo } }, options);
});
afterAll(() => lab.stop());

it.each(['the update', 'a further restart'])('serves with the built-in functions after %s', async () => {
  await restart();
  expect(await heldApps()).toEqual(['argo', 'grafana', 'ingress', 'metallb']);
  for (const port of [8080, 80]) expect(await lab.run(`curl localhost:${port}/`)).toMatch('Welcome');
  expect(await lab.run('kubectl get applications -n argocd -o jsonpath={..sync.status}')).toBe('Synced\n');
});

it('says why an add-on is off', async () => {
  expect((await lab.reasons()).find(({ id }) => id === 'add-on-held')?.sentence.text).toBe(
    'An earlier Drydock could not run this add-on, so it stays off.',
  );
});

it('holds the new pods of an add-on, but runs one that is installed again', async () => {
  await lab.run('kubectl delete pods --all -n mine\nkubectl delete deployment grafana -n argocd');
  await lab.apply(grafana);
  expect(await heldApps()).toEqual(['argo', 'ingress', 'metallb']);
});

it('starts the add-ons of a namespace with the command in their status, for good', async () => {
  const said = await lab.run('kubectl get pods -n mine -l app=metallb -o jsonpath={..waiting.message}');
  await lab.run(`${/kubectl .*/.exec(said)?.[0]}\nsleep 11s`);
  expect(await heldApps()).toEqual(['argo']);
  expect(await lab.run('curl localhost:8080/')).not.toMatch('Welcome');
  await restart();
  expect(await heldApps()).toEqual(['argo']);
});
