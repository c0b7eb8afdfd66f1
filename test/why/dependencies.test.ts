import { afterAll, beforeAll, expect, it } from 'vitest';
import { lessonOf } from '../../src/why/index.ts';
import { answerQuestion } from '../../src/editor/extension/views/why/answer-question.ts';
import { chooseCause } from '../../src/editor/extension/course/project/trial-cause.ts';
import { type ObjectRef, refKey } from '../../src/kubernetes/api/index.ts';
import { isProblem } from '../../src/why/index.ts';
import { newTestCertificate } from '../control-plane/apiserver/http/outbound/tls-server.ts';
import { account, deployment, manifest, service } from '../add-ons/manifests.ts';
import { webhook } from '../add-ons/network-lab.ts';
import { say } from './clinic.ts';
import { expectCauses } from './expect-cause.ts';
import { adviceOf, apply, openTerminal, type Terminal } from './terminal.ts';

let lab: Terminal;
beforeAll(async () => {
  lab = await openTerminal();
  await lab.type(apply(manifest(...account('mine'))));
  await lab.type('kubectl create deployment web --image=nginx\nkubectl expose deployment web --port=80');
});
afterAll(() => lab.close());

async function given(objects: readonly object[], check: () => Promise<void>): Promise<void> {
  await lab.type(`${apply(manifest(...objects))}\nsleep 25s`);
  await check().finally(() => lab.run(`kubectl delete -f - <<END\n${manifest(...objects)}\nEND\nsleep 5s`));
}

const object = (apiVersion: string, kind: string, metadata: object, spec: object) => ({
  apiVersion,
  kind,
  metadata,
  spec,
});
const chain = async (namespace?: string) =>
  (await lab.why(namespace)).map(({ id, cause }) => (cause ? `${id} < ${cause.kind}` : id));

async function define(group: string, version: string, kind: string, plural: string): Promise<void> {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: version, served: true, storage: true, schema }];
  const spec = { group, scope: 'Namespaced', names: { kind, plural }, versions };
  const metadata = { name: `${plural}.${group}` };
  await lab.type(apply(manifest(object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', metadata, spec))));
}

async function askEditor(ref: ObjectRef, shown = lab.shown()): Promise<readonly string[]> {
  const reasonOf = (wanted: ObjectRef) => shown.find((each) => refKey(each.object) === refKey(wanted));
  const sources = {
    objects: lab.sources,
    hidden: [],
    reasonOf,
    shownReasons: () => shown,
    createTrace: () => expect.fail(),
  };
  const [answer] = await Promise.all([answerQuestion({ type: 'object', ref }, sources), lab.run('sleep 1s')]);
  return answer.reasons.map(({ id }) => id);
}

const brokenServer = [
  deployment('mine', 'controller', { image: 'ngnix' }),
  service('mine', 'controller', { port: 443 }),
];
const nowhere = { nodeSelector: { place: 'none' } };

it('shows nothing of a namespace that nothing depends on, and reads no kind of an absent add-on', () =>
  given(brokenServer, async () => {
    const groups = new Set<string>();
    const informer: typeof lab.sources.informer = (ref, selection) => {
      groups.add(ref.group);
      return lab.sources.informer(ref, selection);
    };
    expect(await lab.why('default', { informer })).toEqual([]);
    expect([...groups].filter((group) => /apps|tigera|coreos/.test(group))).toEqual(['apps']);
  }));

it('follows an APIService to its pod, which is the only problem', () => {
  const spec = {
    group: 'example.com',
    version: 'v1',
    groupPriorityMinimum: 9,
    versionPriority: 9,
    service: { name: 'controller', namespace: 'mine' },
  };
  const api = object('apiregistration.k8s.io/v1', 'APIService', { name: 'v1.example.com' }, spec);
  return given([...brokenServer, api], async () => {
    expect(await chain()).toEqual(['image-name', 'service-not-ready < Pod', 'api-service-down < Service']);
    expect(await chain('mine')).toEqual(await chain());
    expect(
      lab
        .shown()
        .filter(isProblem)
        .map(({ id }) => id),
    ).toEqual(['image-name']);
    expect(await askEditor({ ...api, name: 'v1.example.com' })).toEqual([
      'image-name',
      'service-not-ready',
      'api-service-down',
    ]);
    expect(chooseCause(await lab.why(), ['Pod'])).toBeUndefined();
  });
});

it('follows a webhook to its pod, and still counts one that refuses its own pods', () =>
  given([...brokenServer, webhook('gate', '', ['secrets'])], async () => {
    expect(await chain()).toEqual(['image-name', 'service-not-ready < Pod', 'webhook-down < Service']);
    await lab.type(`${apply(manifest(webhook('gate', '', ['pods'])))}\nkubectl delete pods --all -n mine\nsleep 9s`);
    expect(
      lab
        .shown()
        .filter(isProblem)
        .map(({ id }) => id),
    ).toEqual(['webhook-down']);
  }));

it('follows a LoadBalancer to MetalLB', () => {
  const controller = deployment('mine', 'controller', { image: 'quay.io/metallb/controller:v0.15.3' }, nowhere);
  const outer = service('default', 'outer', { port: 80 }, { type: 'LoadBalancer', selector: { app: 'web' } });
  return given([controller, outer], async () => {
    expect(say((await lab.reason('add-on-down')).sentence)).toBe(
      'It gets no address, because the controller of MetalLB has no ready pod.',
    );
    expect(await chain()).toEqual(['pending-selector', 'add-on-down < Pod']);
    await lab.type('kubectl scale deployment controller -n mine --replicas=0\nsleep 3s');
    expect(await chain()).toEqual(['add-on-down']);
  });
});

it('follows an Ingress to ingress-nginx', () => {
  const spec = { ingressClassName: 'edge', defaultBackend: { service: { name: 'web', port: { number: 80 } } } };
  const objects = [
    deployment('mine', 'controller', { image: 'registry.k8s.io/ingress-nginx/controller:v1.8.2' }, nowhere),
    object('networking.k8s.io/v1', 'IngressClass', { name: 'edge' }, { controller: 'k8s.io/ingress-nginx' }),
    object('networking.k8s.io/v1', 'Ingress', { name: 'site' }, spec),
  ];
  return given(objects, async () => {
    expect(await chain()).toEqual(['pending-selector', 'add-on-down < Pod']);
    expect(lessonOf(await lab.reason('add-on-down'))).toBe('ingress/one-entrance');
  });
});

it('shows an Application in its destination, and the pods there with the Application', async () => {
  await define('argoproj.io', 'v1alpha1', 'Application', 'applications');
  const workload = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'web' };
  const application = (name: string, destination: object, status: object) => ({
    ...object('argoproj.io/v1alpha1', 'Application', { name, namespace: 'kube-public' }, { destination }),
    status,
  });
  const resources = (more = {}) => [{ ...workload, group: 'apps', version: 'v1', ...more }];
  const unread = {
    sync: { status: 'Unknown' },
    conditions: [{ type: 'ComparisonError', message: 'no file' }],
    resources: resources(),
  };
  const degraded = {
    sync: { status: 'Synced' },
    health: { status: 'Degraded' },
    resources: resources({ namespace: 'mine', name: 'controller' }),
  };
  const applications = [
    application('near', { name: 'in-cluster', namespace: 'default' }, unread),
    application('far', { name: 'production', namespace: 'default' }, unread),
    application('sick', { name: 'in-cluster', namespace: 'mine' }, degraded),
  ];
  await given([...brokenServer, ...applications], async () => {
    await lab.run('sleep 30s');
    expect((await lab.why()).map((reason) => reason.object.name)).toEqual(['near']);
    const all = await lab.why('kube-public');
    expect(await askEditor(workload, all)).toEqual(['application-source']);
    expect(all.find(({ id }) => id === 'application-unhealthy')).toMatchObject({
      sentence: { text: 'A workload of this Application is not ready.' },
      cause: all.find(({ id }) => id === 'image-name')?.object ?? expect.fail(),
    });
  });
});

it('names the workload of another namespace that has a host port', () => {
  const container = { image: 'nginx', ports: [{ containerPort: 80, hostPort: 9100 }] };
  const pod = { serviceAccountName: 'default', nodeSelector: { 'kubernetes.io/hostname': 'node-2' } };
  return given([deployment('mine', 'first', container, pod)], () =>
    given([deployment('default', 'second', container, pod)], async () =>
      expect(adviceOf(await lab.reason('pending-port'))).toContain(
        'Deployment first in the namespace mine has this port.',
      ),
    ),
  );
});

it('says why a ServiceMonitor has no effect', async () => {
  const group = 'monitoring.coreos.com';
  await define(group, 'v1', 'Prometheus', 'prometheuses');
  await define(group, 'v1', 'ServiceMonitor', 'servicemonitors');
  const labels = { release: 'watch' };
  const monitor = (name: string, metadata = {}, spec = {}) =>
    object(
      `${group}/v1`,
      'ServiceMonitor',
      { name, labels, ...metadata },
      { selector: {}, endpoints: [{ port: 'main' }], ...spec },
    );
  const objects = [
    service('default', 'prometheus-operated', { port: 9090 }, { selector: {} }),
    object(`${group}/v1`, 'Prometheus', { name: 'one' }, { serviceMonitorSelector: { matchLabels: labels } }),
    monitor('right'),
    monitor('malformed', {}, { selector: { matchExpressions: 7 }, endpoints: 7 }),
    monitor('bare', { labels: {} }),
    monitor('far', { namespace: 'mine' }),
    monitor('number', {}, { endpoints: [{ port: '80' }] }),
    monitor('other', {}, { selector: { matchLabels: { app: 'none' } } }),
  ];
  await given(objects, async () =>
    expectCauses(lab.shown(), [
      {
        id: 'monitor-unselected',
        health: 'warning',
        object: 'ServiceMonitor bare',
        field: 'metadata.labels.release',
        fixes: [{ change: 'ServiceMonitor bare', set: { 'metadata.labels.release': 'watch' } }],
      },
      {
        id: 'monitor-unselected',
        health: 'warning',
        object: 'ServiceMonitor far',
        field: 'Prometheus one: spec.serviceMonitorNamespaceSelector',
      },
      { id: 'monitor-no-target', health: 'none', object: 'ServiceMonitor number', field: 'spec.endpoints.0.port' },
      { id: 'monitor-no-target', health: 'none', object: 'ServiceMonitor other', field: 'spec.selector' },
    ]),
  );
});

it('tells of a TLS host that no rule has', async () => {
  const { certificatePem, keyPem } = await newTestCertificate(['shop.localhost']);
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name: 'web', port: { number: 80 } } } }];
  const ingress = (rule: object) =>
    object(
      'networking.k8s.io/v1',
      'Ingress',
      { name: 'shop' },
      { tls: [{ hosts: ['shop.localhost'], secretName: 'tls' }], rules: [{ http: { paths } }, rule] },
    );
  const stringData = { 'tls.crt': certificatePem, 'tls.key': keyPem };
  await given([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'tls' }, stringData }, ingress({})], async () => {
    expect(say((await lab.reason('ingress-tls-host')).sentence)).toBe(
      'tls names the host shop.localhost, but no rule has this host.',
    );
    await lab.type(`${apply(manifest(ingress({ host: 'shop.localhost', http: { paths } })))}\nsleep 5s`);
    expect(await chain()).toEqual([]);
  });
});
