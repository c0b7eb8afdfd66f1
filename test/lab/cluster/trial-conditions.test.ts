import { expect, it, onTestFinished } from 'vitest';
import { messageOf } from '../../../src/base/index.ts';
import type { Endpoints, Pod, Service } from '../../../src/kubernetes/api/index.ts';
import { createTrialConditions } from '../../../src/lab/cluster/trial-conditions.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { startCluster } from '../../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { resourceOf } from '../../support/resource.ts';
import { admin, tokenSigner } from '../../support/simulated-lab.ts';

/** A trial's lab in virtual time, with the Service `web` and the headless Service `peers`. */
async function startLab(volumesHideMounts = true) {
  const machine = createSimulatedWorld(1);
  const { clock } = machine;
  const trial = createTrialConditions(machine);
  const spec = {
    nodes: 1,
    systemPods: false,
    tokenSigner,
    runtime: { lenientPlaceholders: true, volumesHideMounts },
    computerPorts: trial.computerPorts,
    ...trial.spec,
  };
  const cluster = await startCluster({ world: trial.world, store: openMemoryStore(), spec });
  onTestFinished(() => cluster.stop().finally(() => trial.dispose()));
  await clock.advance(5000);
  const resource = (plural: string) => resourceOf(cluster.apiServer, admin, 'v1', plural, 'default');
  const selector = { app: 'web' };
  const addService = (name: string, spec: object) =>
    resource('services').create({ metadata: { name }, spec: { selector, ports: [{ port: 80 }], ...spec } });
  const { clusterIP = '' } = ((await addService('web', {})) as Service).spec;
  await addService('peers', { clusterIP: 'None' });
  const findPod = async (name: string) =>
    ((await resource('pods').list()).items as Pod[]).find((pod) => pod.metadata.name === name);
  return {
    machine,
    clock,
    resource,
    addService,
    findPod,
    /** Resolves with its address as soon as it is ready. */
    async addPod(name: string, preStopSeconds?: number): Promise<string> {
      const lifecycle = preStopSeconds && { preStop: { sleep: { seconds: preStopSeconds } } };
      const containers = [{ name: 'web', image: 'nginx', lifecycle }];
      await resource('pods').create({ metadata: { name, labels: selector }, spec: { containers } });
      while (!(await findPod(name))?.status?.containerStatuses?.[0]?.ready) await clock.advance(20);
      await clock.advance(20);
      return (await findPod(name))?.status?.podIP ?? '';
    },
    /** Where kube-proxy, DNS and the Endpoints lead. */
    async routes() {
      const { subsets = [] } = (await resource('endpoints').get('web')) as Endpoints;
      const rules = cluster.network.nodes[0]?.rules.byIp.get(clusterIP) ?? [];
      const { answers } = cluster.network.query('peers.default.svc.cluster.local', 'A');
      return [
        rules.flatMap(({ endpoints }) => endpoints.flatMap(({ ip, isReady }) => (isReady ? ip : []))),
        answers.flatMap((answer) => (answer.type === 'A' ? answer.address : [])).sort(),
        subsets.flatMap(({ addresses = [] }) => addresses.map(({ ip }) => ip)),
      ];
    },
    /** How a connection to the Service has ended after 50 ms. */
    async connect(): Promise<string> {
      let outcome = 'waiting';
      cluster.network.dial(clusterIP, 80).then(
        ({ writer }) => {
          outcome = 'connected';
          writer.end();
        },
        (error: unknown) => (outcome = messageOf(error)),
      );
      await clock.advance(50);
      return outcome;
    },
  };
}

const everywhere = (...addresses: string[]): string[][] => [addresses, addresses, addresses];

it('adds an endpoint at once, also beside a former pod of its name, and removes one after two seconds', async () => {
  const lab = await startLab();
  const first = await lab.addPod('web-0');
  expect(await lab.routes()).toEqual(everywhere(first));

  const deletedMs = lab.clock.nowMs();
  await lab.resource('pods').delete('web-0');
  while (await lab.findPod('web-0')) await lab.clock.advance(20);
  expect(await lab.connect()).toMatch(/EHOSTUNREACH|no route to host/i);
  const second = await lab.addPod('web-0');
  await lab.clock.advance(deletedMs + 1700 - lab.clock.nowMs());
  expect(await lab.routes()).toEqual(everywhere(first, second));
  await lab.clock.advance(300);
  expect(await lab.routes()).toEqual(everywhere(second));
});

it.each([0, 100, 1700, 1750, 1800])(
  'a preStop hook of 2 s loses nothing if the lab stalls after %i ms',
  async (atMs) => {
    const lab = await startLab();
    await lab.addPod('old', 2);
    const remaining = await lab.addPod('new');
    await lab.resource('pods').delete('old');
    await lab.clock.advance(atMs);
    lab.clock.jump(40_000, 'macos'); // longer than the grace period

    await lab.clock.advance(20);
    expect(await lab.routes()).toEqual(everywhere(remaining));
    expect((await lab.findPod('old'))?.status?.containerStatuses?.[0]?.state).toHaveProperty('running');
    const outcomes = new Set<string>();
    while (await lab.findPod('old')) outcomes.add(await lab.connect());
    expect([...outcomes]).toEqual(['connected']);
  },
);

it('gives a load balancer its address, and takes no port of the computer', async () => {
  const lab = await startLab();
  await lab.machine.sockets.listen(8080, () => undefined);
  await lab.addService('outer', { type: 'LoadBalancer', ports: [{ port: 8080, nodePort: 30_080 }] });
  await lab.clock.advance(1000);
  const { status } = (await lab.resource('services').get('outer')) as Service;
  expect(status?.loadBalancer?.ingress).toMatchObject([{ ip: '127.0.0.1' }]);
  expect(JSON.stringify(status)).not.toContain('error');
  expect(await lab.machine.sockets.isListening('127.0.0.1', 30_080)).toBe(false);
});

it.each(['mongo:7', 'example.org/team/queue:1'])(
  'lets a pod become ready whose placeholder %s fails every check',
  async (image) => {
    const lab = await startLab();
    const failing = { exec: { command: ['mongosh', '--eval', 'ping'] } };
    const main = {
      name: 'main',
      image,
      readinessProbe: failing,
      livenessProbe: { grpc: { port: 9000 }, periodSeconds: 1 },
      lifecycle: { postStart: failing },
      securityContext: { runAsNonRoot: image !== 'mongo:7' },
    };
    const initContainers = [{ name: 'seed', image, ...failing.exec }];
    await lab.resource('pods').create({ metadata: { name: 'store' }, spec: { initContainers, containers: [main] } });
    await lab.clock.advance(20_000);
    const { status } = (await lab.findPod('store')) ?? {};
    expect(status?.containerStatuses).toMatchObject([{ ready: true, restartCount: 0 }]);
    expect(status?.conditions?.map(({ type }) => type)).toContain('placeholder.lab.drydock.dev/main');
  },
);

it.each([
  ['postgres:16', '/var/lib/postgresql', true, false],
  ['postgres:16', '/var/lib', true, false],
  ['postgres:16', '/var/lib/postgresql/data/', true, true],
  ['postgres:18', '/var/lib/postgresql', true, true],
  ['postgres:16', '/var/lib/postgresql', false, true],
])('%s with a mount at %s, in a trial: %s, writes into that mount: %s', async (image, mountPath, isTrial, isKept) => {
  const lab = await startLab(isTrial);
  const containerOf = (name: string, mountPath: string, script: string) => ({
    name,
    image,
    command: ['sh', '-c', script],
    volumeMounts: [{ name: 'data', mountPath }],
  });
  const spec = {
    restartPolicy: 'Never',
    volumes: [{ name: 'data', emptyDir: {} }],
    initContainers: [containerOf('write', mountPath, 'mkdir -p $PGDATA && touch $PGDATA/table')],
    containers: [containerOf('read', '/kept', 'find /kept | grep table')],
  };
  await lab.resource('pods').create({ metadata: { name: 'store' }, spec });
  await lab.clock.advance(20_000);
  const { containerStatuses = [] } = (await lab.findPod('store'))?.status ?? {};
  expect(containerStatuses[0]?.state?.terminated?.exitCode).toBe(isKept ? 0 : 1);
});
