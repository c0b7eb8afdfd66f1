import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Fix, type Reason, viewedResources, withChanges } from '../../src/why/index.ts';
import { type Clinic, openClinic } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic();
  for (const name of ['web', 'client'])
    await clinic.apply(
      `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [{name: main, image: nginx}]}}`,
    );
});
afterEach(() => clinic.close());

const apply = (spec: string) =>
  clinic.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: ${spec}}`);
const idsAfter = async (ms: number) => {
  await clinic.lab.advance(ms);
  return clinic.keeper.current.map(({ id }) => id);
};

/** Presses the first button. */
async function fix({ fixes: [first] }: Reason): Promise<void> {
  const { object, changes } = first as Extract<Fix, { kind: 'change' }>;
  const client = clinic.client.resource(viewedResources.NetworkPolicy);
  await clinic.lab.passUntil(client.get(object).then((old) => client.update(withChanges(old, changes))));
}

it('a policy that selects no pod, until a pod gets the label', async () => {
  await apply('{podSelector: {matchLabels: {app: wep}}}');
  await awaitCause(clinic, {
    id: 'policy-no-pods',
    health: 'warning',
    object: 'NetworkPolicy guard',
    field: 'spec.podSelector.matchLabels.app',
    fixes: [{ change: 'NetworkPolicy guard', set: { 'spec.podSelector.matchLabels.app': 'web' } }],
  });
  await clinic.lab.advance(30_000);
  await clinic.patch('Pod', 'web', { metadata: { labels: { app: 'wep' } } });
  expect(await idsAfter(1000)).toEqual([]);
});

it('a policy for egress that forgets the DNS', async () => {
  await clinic.apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system, labels: {k8s-app: kube-dns}}, spec: {containers: [{name: main, image: nginx}]}}',
  );
  await apply('{podSelector: {matchLabels: {app: client}}, egress: [{ports: [{port: 80}]}]}');
  const reason = await awaitCause(clinic, {
    id: 'policy-dns',
    health: 'warning',
    object: 'NetworkPolicy guard',
    field: 'spec.egress',
    fixes: [
      {
        change: 'NetworkPolicy guard',
        set: {
          'spec.egress': [
            { ports: [{ port: 80, protocol: 'TCP' }] },
            {
              to: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } } }],
              ports: [
                { protocol: 'UDP', port: 53 },
                { protocol: 'TCP', port: 53 },
              ],
            },
          ],
        },
      },
    ],
  });
  await fix(reason);
  expect(await idsAfter(1000)).toEqual([]);
});

it('a policy that has dropped a call, for a minute or until it allows it', async () => {
  await apply(
    '{podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {role: front}}}]}]}',
  );
  expect(await idsAfter(30_000)).toEqual([]);
  const call = async () => {
    const { status } = await clinic.client.resource(viewedResources.Pod).get({ namespace: 'default', name: 'web' });
    const command = ['curl', '-s', '-m', '1', status?.podIP ?? ''];
    const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
    await clinic.lab.passUntil(
      Promise.resolve(kubelet?.exec({ namespace: 'default', name: 'client' }, 'main', command, { tty: false })),
    );
  };
  await call();
  await awaitCause(clinic, {
    id: 'policy-drops',
    health: 'none',
    object: 'NetworkPolicy guard',
    field: 'spec.ingress.0.from.0.podSelector.matchLabels',
  });
  expect(await idsAfter(62_000)).toEqual([]);
  await call();
  expect(await idsAfter(1000)).toEqual(['policy-drops']);
  await clinic.patch('Pod', 'client', { metadata: { labels: { role: 'front' } } });
  expect(await idsAfter(1000)).toEqual([]);
});
