// @module-tag cpu-bound
import { afterEach, beforeEach, expect, it } from 'vitest';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';
import { awaitCause, expectCauses } from './expect-cause.ts';

let clinic: Clinic;
const pod = (name: string, more = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {${more}containers: [{name: main, image: nginx}]}}`;
const service = (metadata: string, spec = 'ports: [{port: 80}]') =>
  `{apiVersion: v1, kind: Service, metadata: {${metadata}}, spec: {${spec}}}`;
beforeEach(async () => {
  clinic = await openClinic();
  await clinic.apply(
    [
      pod('web'),
      pod('client'),
      service('name: website', 'selector: {app: web}, ports: [{port: 80}]'),
      '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}',
      service('name: db, namespace: shop'),
    ].join('\n---\n'),
  );
  await clinic.lab.advance(6_000);
});
afterEach(() => clinic.close());

async function run(script: string, name = 'client'): Promise<void> {
  const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
  const started = kubelet?.exec({ namespace: 'default', name }, 'main', ['sh', '-c', script], { tty: false });
  await clinic.lab.passUntil(Promise.resolve(started));
  await clinic.lab.advance(3_000);
}
const idsAfter = async (ms: number) => {
  await clinic.lab.advance(ms);
  return clinic.keeper.current.map(({ id }) => id);
};
const calls = async () => (await clinic.lab.passUntil(clinic.client.resource(resourceRefs.FailedCall).list())).items;

it('a mistyped name, for a minute', async () => {
  await run('curl -s websiet');
  await awaitCause(clinic, { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers' });
  expect(await idsAfter(60_000)).toEqual([]);
});

it('a probe that calls localhost while the server starts is no call of the program', async () => {
  await clinic.apply(`{apiVersion: v1, kind: Pod, metadata: {name: slow}, spec: {containers: [{name: web, image: nginx,
    command: [sh, -c, 'sleep 20; exec nginx -g "daemon off;"'], readinessProbe: {periodSeconds: 1, exec: {command: [curl, localhost]}}}]}}`);
  expect(await idsAfter(15_000)).not.toContain('calls-localhost');
  expect(JSON.stringify(await calls())).toContain('127.0.0.1');
  expect(await idsAfter(15_000)).toEqual([]);
  await clinic.remove('Pod', 'default', 'slow');
});

it('a Service of another namespace, until this one has it too', async () => {
  await run('curl -s db');
  await awaitCause(clinic, { id: 'name-elsewhere', health: 'none', object: 'Pod client', field: 'spec.containers' });
  await clinic.apply(service('name: db'));
  expect(await idsAfter(1_000)).toEqual([]);
});

it('a name of the internet is not taken for the Service that its first part names', async () => {
  await run('curl -s db.example.com; curl -s website.com');
  expectCauses(clinic.keeper.current, [
    { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers' },
    { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers' },
  ]);
});

it('the name of a pod behind a Service, or in a mistyped namespace, is not taken for one of the internet', async () => {
  await run('curl -s website-0.website; curl -s website.defualt');
  expect(clinic.keeper.current.map(({ id, more }) => [id, more])).toEqual([
    ['name-unknown', undefined],
    ['name-elsewhere', expect.objectContaining({ values: ['website', 'defualt', 'default'] })],
  ]);
});

it('a name without search domains, with a variable, or of a pod alone', async () => {
  await clinic.apply(pod('db-0', 'hostname: db-0, subdomain: store, '));
  await run("getent hosts db.shop.; getent hosts '$(HOST)'; getent hosts db-0");
  expectCauses(clinic.keeper.current, [
    { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers' },
    { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers' },
    { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers' },
  ]);
});

it('a pod that asks the DNS of its node', async () => {
  await clinic.apply(pod('outsider', 'dnsPolicy: Default, '));
  await clinic.lab.advance(5_000);
  await run('curl -s website', 'outsider');
  await awaitCause(clinic, { id: 'name-dns-policy', health: 'none', object: 'Pod outsider', field: 'spec.dnsPolicy' });
});

it('says nothing of search domains that fail before the right one, and blames a Service without a selector', async () => {
  await run('curl -s website.default; curl -s website.default.svc.cluster.local; curl -s db.shop');
  expect((await calls()).map(({ spec }) => spec.attempt?.service?.name)).toEqual(['db']);
  await clinic.apply(service('name: headless', 'clusterIP: None'));
  await run('curl -s headless');
  expect([(await calls()).length, await idsAfter(1_000)]).toEqual([2, ['service-routing', 'service-routing']]);
});

it('a pod that tries many names does not push out the calls of others', async () => {
  await run('curl -s db', 'web');
  await run('for n in $(seq 30); do curl -s name-$n; done');
  expect((await calls()).map(({ spec }) => spec.lookup?.name).join(' ')).toBe(
    'db name-26 name-27 name-28 name-29 name-30',
  );
});

it('a call to a port that the Service lacks, once for all callers, until it has the port', async () => {
  for (const from of ['client', 'web']) await run('curl -s -m 1 website:8080', from);
  await awaitCause(clinic, { id: 'call-wrong-port', health: 'none', object: 'Service website', field: 'spec.ports' });
  await clinic.patch('Service', 'website', { spec: { ports: [{ port: 8080, targetPort: 80 }] } });
  expect(await idsAfter(1_000)).toEqual([]);
});

it('a targetPort on which the pod does not listen, until it is changed', async () => {
  await clinic.patch('Service', 'website', { spec: { ports: [{ port: 80, targetPort: 81 }] } });
  expect(await idsAfter(2_000)).toEqual([]);
  await run('curl -s website');
  await awaitCause(clinic, {
    id: 'call-refused',
    health: 'warning',
    object: 'Service website',
    field: 'spec.ports.0.targetPort',
    fixes: [{ change: 'Service website', set: { 'spec.ports.0.targetPort': 80 } }],
  });
  await clinic.patch('Service', 'website', { spec: { ports: [{ port: 80, targetPort: 80 }] } });
  expect(await idsAfter(1_000)).toEqual([]);
});

it('a request that RBAC refuses to a pod, until it is granted, but no question and no person', async () => {
  const { metadata } = await clinic.client.resource(resourceRefs.Pod).get({ namespace: 'default', name: 'client' });
  const account = { name: 'system:serviceaccount:default:default', groups: ['system:authenticated'] };
  const extra = {
    'authentication.kubernetes.io/pod-name': ['client'],
    'authentication.kubernetes.io/pod-uid': [metadata.uid ?? ''],
  };
  const { apiServer } = clinic.lab.cluster;
  const [inPod, person] = [apiServer.transportFor({ ...account, extra }), apiServer.transportFor(account)];
  const list = (transport: typeof inPod) =>
    clinic.lab.passUntil(
      createClient(transport).resource(resourceRefs.Secret).list({ namespace: 'shop' }).catch(String),
    );
  const review = { group: 'authorization.k8s.io', version: 'v1', resource: 'selfsubjectaccessreviews' };
  const body = { metadata: {}, spec: { resourceAttributes: { verb: 'list', resource: 'secrets' } } };
  expect(await clinic.lab.passUntil(inPod.request({ ...review, verb: 'create', body }))).toMatchObject({
    status: { allowed: false },
  });
  expect(await list(person)).toMatch('forbidden');
  expect(await idsAfter(2_000)).toEqual([]);

  await list(inPod);
  await awaitCause(clinic, {
    id: 'request-forbidden',
    health: 'none',
    object: 'Pod client',
    field: 'spec.serviceAccountName',
  });
  await clinic.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b, namespace: shop},
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: default, namespace: default}]}`);
  expect(await idsAfter(2_000)).toEqual([]);
});

it('a request that fits no rule of an Ingress or has a foreign host, but no icon and no 404 of the app', async () => {
  const rule = (path: string) =>
    `{"host": "school.localhost", "http": {"paths": [{"path": "${path}", "pathType": "Prefix", "backend": {"service": {"name": "website", "port": {"number": 80}}}}]}}`;
  await clinic.apply(
    `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door}, spec: {rules: [${rule('/news')}]}}`,
  );
  await clinic.lab.advance(20_000);
  const visit = (host: string, path: string) => run(`curl -s -H 'Host: ${host}' lab-ingress.kube-system${path}`);
  await visit('school.localhost', '/favicon.ico');
  await visit('school.localhost', '/news/missing');
  await visit('bank.example', '/');
  expect([(await calls()).length, await idsAfter(1_000)]).toEqual([3, ['ingress-no-host']]);
  await visit('school.localhost', '/events');
  await awaitCause(clinic, { id: 'ingress-no-rule', health: 'none', object: 'Ingress door', field: 'spec.rules' });
  await clinic.patch('Ingress', 'door', { spec: { rules: [JSON.parse(rule('/events'))] } });
  expect(await idsAfter(1_000)).toEqual(['ingress-no-host']);
});

it.each(['shop.a.localhost', '*.a.localhost'])('a 404 of %s is never blamed on a similar host', async (host) => {
  const ingress = (name: string, own: string) =>
    `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}}, spec: {rules: [{host: "${own}",
      http: {paths: [{path: /news, pathType: Prefix, backend: {service: {name: website, port: {number: 80}}}}]}}]}}`;
  await clinic.apply(`${ingress('own', host)}\n---\n${ingress('similar', 'shop.b.localhost')}`);
  await clinic.lab.advance(20_000);
  await run("curl -s -H 'Host: shop.a.localhost' lab-ingress.kube-system");
  expect(tell(await clinic.reason('ingress-no-rule'))).toMatch(/Ingress own[^]*No rule has its path/);
  await clinic.remove('Ingress', 'default', 'own');
  expect(await idsAfter(2_000)).toEqual([]);
  await run("curl -s -H 'Host: shpo.b.localhost' lab-ingress.kube-system");
  expect(tell(await clinic.reason('ingress-no-rule'))).toMatch(/Ingress similar[^]*No rule has its host/);
});
