import { expect, it, onTestFinished } from 'vitest';
import { gatewayApiLabel, ingressAddon } from '../../../src/base/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSeededRandom, createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { deployment, manifest, service } from '../../add-ons/manifests.ts';
import { startNetworkLab } from '../../add-ons/network-lab.ts';

const seeds = process.env['SEED'] ? [Number(process.env['SEED'])] : [1, 2];
const label = (change: string) => `kubectl label namespace kube-system ${change}`;
const object = (kind: string, namespace: string, name: string, content: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { namespace, name },
  ...content,
});
const withManifest = (verb: string, ...all: readonly object[]) =>
  `kubectl ${verb} -f - <<END\n${manifest(...all)}\nEND`;
const installAndRemove = (each: object) => [withManifest('create', each), withManifest('delete', each)];

const nginxNamesakes = [ingressAddon, { namespace: 'kube-system', name: 'lab-ingress' }].flatMap(
  ({ namespace, name }) => [
    deployment(namespace, name, { image: 'nginx' }, { serviceAccountName: 'default' }),
    service(namespace, name, { port: 81 }),
    object('ConfigMap', namespace, name, { data: { 'nginx.conf': 'mine' } }),
    object('Secret', namespace, name, { stringData: { key: 'mine' } }),
  ],
);
const systemNamesakes = [
  object('Pod', 'kube-system', 'coredns', {
    spec: { containers: [{ name: 'dns', image: 'registry.k8s.io/coredns/coredns:v1.13.1' }] },
  }),
  object('Pod', 'kube-system', 'kube-proxy-node-2', {
    spec: { nodeName: 'node-2', containers: [{ name: 'main', image: 'nginx' }] },
  }),
  object('ConfigMap', 'kube-system', 'kube-proxy', { data: { 'config.conf': 'mode: ipvs\n' } }),
  {
    ...{ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' },
    metadata: { name: 'applications.argoproj.io' },
    spec: {
      ...{ group: 'argoproj.io', scope: 'Namespaced', names: { kind: 'Application', plural: 'applications' } },
      versions: [{ name: 'v1alpha1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  },
];

/** Each makes the lab create objects of its own, and then remove them. */
const switches = [
  [label(`${ingressAddon.label}=on`), label(`${ingressAddon.label}-`)],
  [label(`${gatewayApiLabel}=on`), label(`${gatewayApiLabel}-`)],
  ['kubectl create ingress web --rule=/*=web:80', 'kubectl delete ingress web'],
  ['kubectl create namespace argocd', 'kubectl delete namespace argocd'],
  installAndRemove(deployment('mine', 'ingress', { image: 'registry.k8s.io/ingress-nginx/controller:v1.15.1' })),
  installAndRemove(deployment('mine', 'metallb', { image: 'quay.io/metallb/controller:v0.15.3' })),
  installAndRemove({
    apiVersion: 'lab.drydock.dev/v1alpha1',
    kind: 'Fault',
    metadata: { name: 'dns' },
    spec: { type: 'ComponentStopped', component: 'coredns' },
  }),
];

it.each(seeds)("leaves the user's objects with the names of the lab's unchanged (SEED=%i)", async (seed) => {
  const random = createSeededRandom(seed);
  const stored = { world: createSimulatedWorld(seed), store: openMemoryStore() };
  let lab = await startNetworkLab({}, stored);
  onTestFinished(() => lab.stop());
  const own = [...systemNamesakes, ...nginxNamesakes.filter(() => random.next() < 0.6)];
  await lab.run(`kubectl create namespace ${ingressAddon.namespace}`);
  await lab.apply(...own);
  const read = () =>
    lab.run(
      withManifest("get -o 'jsonpath={range .items[*]}{.metadata.uid}{.metadata.labels}{.spec}{.data}{end}'", ...own),
    );
  const before = await read();
  expect(before).not.toContain('[exit');

  for (
    let left = switches.map((lines) => [...lines]);
    left.length > 0;
    left = left.filter(({ length }) => length > 0)
  ) {
    const line = left[Math.floor(random.next() * left.length)]?.shift();
    expect(await lab.run(`${line}\nsleep 2s`), line).not.toContain('[exit');
  }
  await lab.stop();
  lab = await startNetworkLab({}, stored);
  expect(await read()).toBe(before);
});

it("keeps the settings that the user has applied over the addon's ConfigMap", async () => {
  const lab = await startNetworkLab();
  onTestFinished(() => lab.stop());
  const { namespace, name } = ingressAddon;
  await lab.run(`kubectl create namespace ${namespace}\n${label(`${ingressAddon.label}=on`)}\nsleep 3s`);
  await lab.apply(object('ConfigMap', namespace, name, { data: { hsts: 'false' } }));
  await lab.run(`${label(`${ingressAddon.label}-`)}\nsleep 3s`);
  expect(await lab.run(`kubectl get configmap ${name} -n ${namespace} -o jsonpath={.data.hsts}`)).toBe('false\n');
  expect(await lab.run(`kubectl get deployments,services,secrets -n ${namespace} -o name`)).toBe('');
});

it.each([
  ['the addon is disabled', 'apply', label(`${ingressAddon.label}-`)],
  [
    'ingress-nginx is installed',
    'apply --server-side --force-conflicts',
    withManifest(
      'create',
      deployment('mine', 'ingress', { image: 'registry.k8s.io/ingress-nginx/controller:v1.15.1' }),
    ),
  ],
])(
  "serves through a Service that the user has applied over the addon's, and keeps it when %s",
  async (_, verb, end) => {
    const lab = await startNetworkLab();
    onTestFinished(() => lab.stop());
    const { namespace, name } = ingressAddon;
    await lab.run(`kubectl create namespace ${namespace}\n${label(`${ingressAddon.label}=on`)}\nsleep 3s`);
    const port = { name: 'http', port: 80, targetPort: 'http', nodePort: 30_080 };
    await lab.run(`${withManifest(verb, service(namespace, name, port, { type: 'LoadBalancer' }))}\nsleep 3s`);
    await lab.run('kubectl create ingress web --rule=/*=web:80\nsleep 5s');
    const read = (fields: string) => lab.run(`kubectl get service ${name} -n ${namespace} -o 'jsonpath=${fields}'`);
    const own = '{.spec.type} {.spec.ports[0].name} {.spec.ports[0].nodePort}';
    expect(await read(own)).toBe('LoadBalancer http 30080\n');
    expect(await lab.get(lab.cluster.network.nodes[0]?.internalIp ?? '', 30_080)).toContain('Welcome to nginx');

    await lab.run(`${end}\nsleep 3s`);
    expect(await read(`${own} {.spec.selector}`)).toBe(`LoadBalancer http 30080 {"app":"${name}"}\n`);
  },
);
