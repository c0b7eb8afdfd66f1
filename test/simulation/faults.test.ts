// @module-tag cpu-bound
import { afterEach, describe, expect, it } from 'vitest';
import { decodeText } from '../../src/base/index.ts';
import {
  configMaps,
  persistentVolumeClaims,
  type Deployment,
  deployments,
  faults,
  isPodReady,
  type KubernetesObject,
  machines,
  type NewObject,
  nodes,
  type Pod,
  pods,
  type ResourceRef,
  type Service,
  services,
  resourceRefs,
  wholeClusterLabel,
} from '../../src/kubernetes/api/index.ts';
import { type Client, createClient } from '../../src/kubernetes/client/index.ts';
import { Lab } from './lab.ts';
import { problemsAtRest } from './rest-checks.ts';

let lab: Lab;
let client: Client;

const start = async (nodeCount: number) => {
  lab = new Lab({ seed: 1, nodes: nodeCount });
  await boot();
};
const boot = async () => {
  await lab.boot();
  client = createClient(lab.cluster.adminTransport);
  await lab.advance(2_000);
};
const create = async <T extends KubernetesObject>(ref: ResourceRef<T>, object: object) => {
  const created = await lab.passUntil(client.resource(ref).create(object as NewObject<T>));
  await lab.advance(10);
  return created;
};
const remove = async <T extends KubernetesObject>(ref: ResourceRef<T>, name: string) => {
  await lab.passUntil(client.resource(ref).delete({ name }));
  await lab.advance(10);
};
const newFault = (name: string, spec: object) => ({
  apiVersion: 'lab.drydock.dev/v1alpha1',
  kind: 'Fault',
  metadata: { name },
  spec,
});
const breakIt = (spec: object, name = 'it') => create(faults, newFault(name, spec));
const statusOf = async (name = 'it') => (await client.resource(faults).get({ name })).status;

/** A Deployment with a pod on each node. */
const deploy = async (replicas: number, container: object = {}) => {
  const labels = { app: 'web' };
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' };
  await create<Deployment>(deployments, {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [{ name: 'c', image: 'nginx:1.27', ...container }],
          topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: labels } }],
        },
      },
    },
  });
  await lab.eventually(async () => (await ready()).length === replicas, 30_000);
};
const all = async () => [...(await client.resource(pods).list({ namespace: 'default' })).items];
const ready = async () =>
  (await all()).filter((pod) => pod.metadata.deletionTimestamp === undefined && isPodReady(pod));
const places = async () => (await ready()).map(({ spec }) => spec.nodeName).sort();
const podOn = async (node: string) => (await all()).find(({ spec }) => spec.nodeName === node) as Pod;
const isNodeReady = async (name: string) =>
  (await client.resource(nodes).get({ name })).status?.conditions?.find(({ type }) => type === 'Ready')?.status;
const isWhole = async () => (await problemsAtRest(lab)).length === 0;
/** Tries to connect from a node, and says what happened within ten seconds. */
const dial = async (node: string, host: string): Promise<string> => {
  let outcome = 'no answer';
  lab.cluster.network
    .node(node)
    ?.dialer.dial(host, 80)
    .then(
      (connection) => {
        outcome = 'connected';
        connection.writer.abort(new Error('enough'));
      },
      (error: Error) => {
        outcome = error.message;
      },
    );
  await lab.advance(10_000);
  return outcome;
};

afterEach(async () => {
  await lab.shutDown();
  expect(lab.violations).toEqual([]);
});

describe('A Fault', () => {
  it('of a node that does not exist is refused, and the right name is suggested', async () => {
    await start(2);
    await expect(breakIt({ type: 'NodeStopped', node: 'node2' })).rejects.toThrow(
      'Fault.lab.drydock.dev "it" is invalid: spec.node: Not found: "node2": did you mean "node-2"?',
    );
    await expect(breakIt({ type: 'ComponentStopped', component: 'kubelet', pod: 'a' })).rejects.toThrow(
      'Fault.lab.drydock.dev "it" is invalid: [spec.pod: Forbidden: may not be set when `type` is \'ComponentStopped\', spec.node: Required value: kubelet runs on each node, so say on which one to stop it, spec.pod: Not found: "a"]',
    );
  });

  it('takes an empty text for a field that is not set', async () => {
    await start(2);
    await expect(breakIt({ type: 'ComponentStopped', component: 'kubelet', node: '' })).rejects.toThrow(
      'Fault.lab.drydock.dev "it" is invalid: spec.node: Required value: kubelet runs on each node, so say on which one to stop it',
    );
    expect((await breakIt({ type: 'NetworkCut', node: 'node-2', peer: '' })).spec).toEqual({
      type: 'NetworkCut',
      node: 'node-2',
    });
  });

  it('ends when it is deleted, even if a finalizer keeps the object', async () => {
    await start(2);
    const fault = newFault('it', { type: 'NodeStopped', node: 'node-2' });
    await create(faults, { ...fault, metadata: { name: 'it', finalizers: ['example.com/keep'] } });
    await lab.advance(60_000);
    expect(await isNodeReady('node-2')).toBe('Unknown');
    await remove(faults, 'it');
    await lab.advance(20_000);
    expect(await statusOf()).toMatchObject({ phase: 'Ended', message: 'It was deleted.' });
    expect(await isNodeReady('node-2')).toBe('True');
  });

  it('NodeStopped: the node is not ready after 50 s, its pods are replaced after 5 minutes, and it comes back', async () => {
    await start(2);
    await deploy(2);
    await breakIt({ type: 'NodeStopped', node: 'node-2' });
    expect(await statusOf()).toMatchObject({ phase: 'Active', message: 'Node "node-2" has no power.' });
    await lab.advance(30_000);
    expect(await places()).toEqual(['node-1', 'node-2']); // nobody knows yet
    await lab.advance(30_000);
    expect([await isNodeReady('node-2'), await places()]).toEqual(['Unknown', ['node-1']]);
    await lab.advance(320_000);
    expect(await places()).toEqual(['node-1', 'node-1']);
    await remove(faults, 'it');
    await lab.eventually(isWhole, 60_000);
    expect(await isNodeReady('node-2')).toBe('True');
  });

  it('two faults of one node: it comes back when both are over', async () => {
    await start(2);
    await breakIt({ type: 'NodeStopped', node: 'node-2' });
    await breakIt({ type: 'NodeStopped', node: 'node-2', duration: '2m' }, 'other');
    await remove(faults, 'it');
    await lab.advance(60_000);
    expect(await isNodeReady('node-2')).toBe('Unknown');
    await lab.advance(70_000);
    expect(await statusOf('other')).toMatchObject({ phase: 'Ended', message: 'It lasted 2m.' });
    expect(await isNodeReady('node-2')).toBe('True');
  });

  it('ComponentStopped, scheduler: new pods stay Pending, and nothing else changes', async () => {
    await start(2);
    await deploy(2);
    await breakIt({ type: 'ComponentStopped', component: 'kube-scheduler' });
    await lab.passUntil(
      client.resource(deployments).patch({ namespace: 'default', name: 'web' }, { spec: { replicas: 3 } }),
    );
    await lab.advance(60_000);
    expect((await all()).map(({ spec, status }) => `${spec.nodeName ?? 'nowhere'} ${status?.phase}`).sort()).toEqual([
      'node-1 Running',
      'node-2 Running',
      'nowhere Pending',
    ]);
    await remove(faults, 'it');
    await lab.eventually(async () => (await ready()).length === 3, 10_000);
  });

  it('ComponentStopped, controller manager: a deleted pod is missed, until the controllers are back', async () => {
    await start(1);
    await deploy(2);
    await breakIt({ type: 'ComponentStopped', component: 'kube-controller-manager' });
    await lab.passUntil(client.resource(pods).delete((await podOn('node-1')).metadata));
    await lab.advance(60_000);
    expect((await all()).length).toBe(1);
    await remove(faults, 'it');
    await lab.eventually(async () => (await ready()).length === 2, 10_000);
  });

  it('ComponentStopped, kubelet: the containers run on while the node is not ready', async () => {
    await start(2);
    await deploy(2);
    const { status } = await podOn('node-2');
    await breakIt({ type: 'ComponentStopped', component: 'kubelet', node: 'node-2' });
    await lab.advance(60_000);
    expect(await isNodeReady('node-2')).toBe('Unknown');
    expect(await dial('node-1', status?.podIP ?? '')).toBe('connected');
    await remove(faults, 'it');
    await lab.eventually(isWhole, 60_000);
    expect(await places()).toEqual(['node-1', 'node-2']);
  });

  it('ComponentStopped, DNS and proxy: names fail, and a node keeps its old rules', async () => {
    await start(2);
    await deploy(2);
    await breakIt({ type: 'ComponentStopped', component: 'coredns' });
    await breakIt({ type: 'ComponentStopped', component: 'kube-proxy', node: 'node-2' }, 'other');
    await create<Service>(services, {
      metadata: { name: 'web', namespace: 'default' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }], clusterIP: '10.96.1.1' },
    });
    await lab.advance(2_000);
    const { network } = lab.cluster;
    const name = 'web.default.svc.cluster.local';
    expect(network.query(name, 'A').rcode).toBe('NXDOMAIN');
    expect([await dial('node-1', '10.96.1.1'), await dial('node-2', '10.96.1.1')]).toEqual(['connected', 'no answer']);
    await remove(faults, 'it');
    await remove(faults, 'other');
    expect([network.query(name, 'A').rcode, await dial('node-2', '10.96.1.1')]).toEqual(['NOERROR', 'connected']);
    await lab.advance(130_000); // the client that got no answer has given up
  });

  it('NetworkCut between two nodes: a Service loses the connections to that pod only', async () => {
    await start(3);
    await deploy(3);
    const ips = await Promise.all(
      ['node-1', 'node-2', 'node-3'].map(async (node) => (await podOn(node)).status?.podIP),
    );
    await breakIt({ type: 'NetworkCut', node: 'node-2', peer: 'node-3' });
    const reached = async (node: string) => {
      const outcomes = [];
      for (const ip of ips) outcomes.push(await dial(node, ip ?? ''));
      return outcomes;
    };
    const fine = ['connected', 'connected', 'connected'];
    expect([await reached('node-1'), await reached('node-2'), await reached('node-3')]).toEqual([
      fine,
      ['connected', 'connected', 'no answer'],
      ['connected', 'no answer', 'connected'],
    ]);
    await lab.advance(60_000);
    expect(await places()).toEqual(['node-1', 'node-2', 'node-3']); // the control plane still reaches them all
    await remove(faults, 'it');
    expect(await reached('node-2')).toEqual(fine);
    await lab.advance(130_000); // the clients have given up
  });

  it('NetworkSlow: connections between two nodes need longer, and a third node is as quick as before', async () => {
    await start(3);
    await deploy(3);
    await breakIt({ type: 'NetworkSlow', node: 'node-2', peer: 'node-3', latency: '4s' });
    const ip = (await podOn('node-3')).status?.podIP ?? '';
    const secondsFrom = async (node: string) => {
      const startMs = lab.world.clock.nowMs();
      await lab.passUntil(
        lab.cluster.network
          .node(node)
          ?.dialer.dial(ip, 80)
          .then(({ writer }) => writer.abort(new Error('enough'))) ?? Promise.reject(new Error(node)),
      );
      return (lab.world.clock.nowMs() - startMs) / 1000;
    };
    expect([await secondsFrom('node-1'), await secondsFrom('node-2')]).toEqual([0, 8]); // there and back
    await remove(faults, 'it');
    expect(await secondsFrom('node-2')).toBe(0);
  });

  it('NetworkCut from the control plane: the node runs on, but nobody hears of it', async () => {
    await start(2);
    await deploy(2);
    const pod = await podOn('node-2');
    await breakIt({ type: 'NetworkCut', node: 'node-2' });
    await lab.advance(60_000);
    expect([await isNodeReady('node-2'), await dial('node-1', pod.status?.podIP ?? '')]).toEqual([
      'Unknown',
      'connected',
    ]);
    await remove(faults, 'it');
    await lab.eventually(isWhole, 90_000);
    expect((await podOn('node-2')).metadata.uid).toBe(pod.metadata.uid);
  });

  it('MemoryPressure: pods are evicted one by one, and new ones go elsewhere', async () => {
    await start(2);
    await deploy(4);
    await breakIt({ type: 'MemoryPressure', node: 'node-2' });
    await lab.advance(15_000);
    const evicted = async () => (await all()).filter(({ status }) => status?.reason === 'Evicted');
    expect((await evicted()).map(({ status }) => [status?.phase, status?.message])).toEqual([
      [
        'Failed',
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 0. Container c was using 1Mi, request is 0, has larger consumption of memory. ',
      ],
    ]);
    await lab.advance(15_000);
    const node = await client.resource(nodes).get({ name: 'node-2' });
    expect(node.status?.conditions?.find(({ type }) => type === 'MemoryPressure')?.status).toBe('True');
    expect(node.spec.taints).toMatchObject([{ key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' }]);
    expect(await places()).toEqual(['node-1', 'node-1', 'node-1', 'node-1']);
    await remove(faults, 'it');
    await lab.advance(320_000);
    expect((await client.resource(nodes).get({ name: 'node-2' })).spec.taints).toBeUndefined();
  });

  it('PodStuck: the liveness probe fails, the container is restarted, and the fault is over', async () => {
    await start(1);
    await deploy(1, { livenessProbe: { httpGet: { port: 80, path: '/' }, periodSeconds: 5 } });
    const { metadata } = await podOn('node-1');
    await breakIt({ type: 'PodStuck', pod: metadata.name });
    await lab.advance(60_000);
    const { status } = await podOn('node-1');
    expect([status?.containerStatuses?.[0]?.restartCount, (await ready()).length]).toEqual([1, 1]);
    expect(await statusOf()).toMatchObject({
      phase: 'Ended',
      message: `Pod "${metadata.name}" was restarted, and answers again.`,
    });
  });

  it('CPUPressure: probes of a pod without a CPU request time out, others are fine', async () => {
    await start(1);
    await deploy(1, { readinessProbe: { httpGet: { port: 80, path: '/' }, periodSeconds: 5 } });
    await create<Pod>(pods, {
      metadata: { name: 'fair', namespace: 'default' },
      spec: {
        containers: [
          {
            name: 'c',
            image: 'nginx:1.27',
            resources: { requests: { cpu: '100m' } },
            readinessProbe: { httpGet: { port: 80, path: '/' }, periodSeconds: 5 },
          },
        ],
      },
    });
    await lab.eventually(async () => (await ready()).length === 2, 30_000);
    await breakIt({ type: 'CPUPressure', node: 'node-1', duration: '30s' });
    await lab.advance(25_000);
    expect((await ready()).map(({ metadata }) => metadata.name)).toEqual(['fair']);
    await lab.advance(20_000);
    expect((await ready()).length).toBe(2);
  });

  it('PodMemory: the container is OOMKilled and starts again', async () => {
    await start(1);
    await deploy(1);
    await breakIt({ type: 'PodMemory', pod: (await podOn('node-1')).metadata.name });
    await lab.advance(5_000);
    const container = (await podOn('node-1')).status?.containerStatuses?.[0];
    expect([container?.restartCount, container?.lastState?.terminated]).toMatchObject([
      1,
      { reason: 'OOMKilled', exitCode: 137 },
    ]);
    expect(await statusOf()).toMatchObject({
      phase: 'Ended',
      message: 'Container "c" filled its memory and was killed.',
    });
  });

  it('fails if a hundred others are active', async () => {
    await start(1);
    for (let count = 0; count < 100; count++)
      await client.resource(faults).create(newFault(`f${count}`, { type: 'CPUPressure', node: 'node-1' }) as never);
    await lab.advance(1_000);
    await breakIt({ type: 'NodeStopped', node: 'node-1' });
    expect(await statusOf()).toMatchObject({ phase: 'Failed', message: 'at most 100 faults can be active' });
    expect(await isNodeReady('node-1')).toBe('True');
  });

  it('outlasts a restart while a lesson uses the whole cluster', async () => {
    await start(2);
    await create(resourceRefs.Namespace, { metadata: { name: 'lesson', labels: { [wholeClusterLabel]: 'lesson' } } });
    await breakIt({ type: 'NodeStopped', node: 'node-2' });
    await lab.crash();
    await boot();
    await lab.eventually(async () => (await isNodeReady('node-2')) === 'Unknown', 90_000);
    await client.resource(faults).deleteCollection({});
    await lab.eventually(async () => (await isNodeReady('node-2')) === 'True', 30_000);
  });

  it('ends when the cluster restarts', async () => {
    await start(2);
    await breakIt({ type: 'NodeStopped', node: 'node-2' });
    await lab.crash();
    await boot();
    expect(await statusOf()).toMatchObject({
      phase: 'Ended',
      message: 'The cluster was restarted, which repairs everything.',
    });
    await lab.eventually(async () => (await isNodeReady('node-2')) === 'True', 30_000);
  });
});

describe('A Machine', () => {
  it('fails, and says why, if the cluster has no addresses for its pods', async () => {
    await start(1);
    for (const name of ['node-256', 'node-257']) await create(machines, { metadata: { name } });
    await lab.advance(1000);
    expect((await client.resource(machines).list()).items.map(({ status }) => status)).toEqual([
      { phase: 'Running' },
      {
        phase: 'Failed',
        message:
          "The pods' addresses 10.244.0.0/16 end at node-256. A cluster that starts with more than 200 nodes has more.",
      },
    ]);
    await remove(machines, 'node-257');
    expect((await client.resource(nodes).list()).items.map(({ spec }) => spec.podCIDR)).toEqual([
      '10.244.0.0/24',
      '10.244.255.0/24',
    ]);
  });

  it('is a node more, also after a restart, until it is deleted', async () => {
    await start(2);
    await expect(create(machines, { metadata: { name: 'worker' } })).rejects.toThrow(
      'Machine.lab.drydock.dev "worker" is invalid: metadata.name: Invalid value: "worker": must be the name of a node, from node-1 to node-5000',
    );
    await create(machines, { metadata: { name: 'node-4' } });
    await deploy(3);
    expect(await places()).toEqual(['node-1', 'node-2', 'node-4']);
    await lab.crash();
    await boot();
    await lab.eventually(isWhole, 60_000);
    expect((await client.resource(machines).get({ name: 'node-4' })).status).toEqual({ phase: 'Running' });
    await remove(machines, 'node-4');
    await lab.advance(60_000);
    expect((await client.resource(nodes).list()).items.map(({ metadata }) => metadata.name)).toEqual([
      'node-1',
      'node-2',
    ]);
    expect((await places()).length).toBe(3);
  });
});

/** Streams that collect a command's output. */
function collect() {
  const chunks: string[] = [];
  const write = async (bytes: Uint8Array) => void chunks.push(decodeText(bytes));
  const writer = { write, end: () => undefined, abort: () => undefined };
  return { streams: { tty: false, stdout: writer, stderr: writer }, text: () => chunks.join('') };
}
function openShell(commandLine: string, host = 'node-1', signal = new AbortController().signal) {
  const { streams, text } = collect();
  const run = lab.cluster.kubelets.connectShell?.(host);
  return { text, ended: Promise.resolve(run?.({ commandLine, streams, signal, language: undefined })) };
}
async function ssh(commandLine: string, host?: string): Promise<string> {
  const { text, ended } = openShell(commandLine, host);
  await lab.passUntil(ended, 600_000);
  return text();
}
async function inPod(name: string, line: string): Promise<string> {
  const { streams, text } = collect();
  const kubelet = lab.cluster.kubelets.connect('node-1');
  await lab.passUntil(
    Promise.resolve(kubelet?.exec({ namespace: 'default', name }, name, ['sh', '-c', line], streams)),
  );
  return text();
}
async function runPod(name: string, spec: object = {}, container: object = {}): Promise<void> {
  const containers = [{ name, image: 'busybox', command: ['sleep', '9000'], ...container }];
  await create(pods, { metadata: { name, namespace: 'default' }, spec: { containers, ...spec } });
  await lab.eventually(async () => (await ready()).some(({ metadata }) => metadata.name === name), 30_000);
}
const restarts = async () =>
  (await all()).map(({ metadata, status }) => `${metadata.name} ${status?.containerStatuses?.[0]?.restartCount}`);

describe('A shell on a node', () => {
  it('shares its files with hostPath volumes of that node only, and reaches Services', async () => {
    await start(2);
    await ssh('sudo mkdir /mnt/site && sudo sh -c "echo hello > /mnt/site/index.html"');
    await create(services, {
      metadata: { name: 'web', namespace: 'default' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }], clusterIP: '10.96.1.1' },
    });
    const volumes = [{ name: 'site', hostPath: { path: '/mnt/site' } }];
    const volumeMounts = [{ name: 'site', mountPath: '/usr/share/nginx/html' }];
    await runPod('web', { nodeName: 'node-1', volumes }, { image: 'nginx:1.27', command: [], volumeMounts });
    await lab.passUntil(
      client.resource(pods).patch({ namespace: 'default', name: 'web' }, { metadata: { labels: { app: 'web' } } }),
    );
    const line = 'sleep 2; hostname; ls /mnt; curl -s 10.96.1.1 localhost:10249/proxyMode';
    expect(await ssh(line, '172.18.0.3')).toBe('node-2\nhello\niptables');
    expect(await ssh('crictl logs --tail 1 $(crictl ps -q --name ^web) | grep -o "GET / "')).toBe('GET / \n');
  });

  it('stops and starts the kubelet through Faults, and survives that', async () => {
    await start(1);
    const state = 'systemctl is-active kubelet; echo $?; pgrep -c kubelet';
    expect(await ssh(`systemctl stop kubelet; ${state}`)).toBe('inactive\n3\n0\n');
    await remove(faults, (await client.resource(faults).list()).items[0]?.metadata.name ?? '');
    expect(await ssh(state)).toBe('active\n0\n1\n');
    await breakIt({ type: 'ComponentStopped', component: 'kubelet', node: 'node-1' });
    expect(await ssh(`systemctl start kubelet.service; ${state}`)).toBe('active\n0\n1\n');
    expect((await client.resource(faults).list()).items).toEqual([]);
    const follow = 'journalctl -fu kubelet -n 0 -o cat | head -n 2 & sleep 1; systemctl restart kubelet; sleep 1';
    expect(await ssh(follow)).toBe('Stopped kubelet.service.\nStarted kubelet.service.\n');
    expect(await ssh('sleep 400; journalctl -xeu kubelet --no-pager --since "5 min ago"')).toBe('-- No entries --\n');
  });

  it('starts a kubelet that adopts the containers, and catches up with what it missed', async () => {
    await start(1);
    const metadata = { name: 'data', namespace: 'default' };
    await create(configMaps, { metadata, data: { key: 'old' } });
    await create(persistentVolumeClaims, {
      metadata,
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
    });
    const volumes = [
      { name: 'map', configMap: { name: 'data' } },
      { name: 'disk', persistentVolumeClaim: { claimName: 'data' } },
    ];
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
    await runPod(
      'kept',
      { volumes },
      { volumeMounts, livenessProbe: { exec: { command: ['test', '!', '-e', '/sick'] } } },
    );
    await runPod('killed', {}, { command: ['sleep', '7777'] });
    await runPod('deleted');
    await runPod(
      'leaving',
      {},
      { command: ['sh', '-c', 'trap "" TERM; sleep 9000'], lifecycle: { preStop: { sleep: { seconds: 5 } } } },
    );
    const force = (name: string) =>
      lab.passUntil(client.resource(pods).delete({ namespace: 'default', name }, { gracePeriodSeconds: 0 }));
    await force('leaving');
    await ssh('systemctl stop kubelet; pkill -xf "sleep 7777"');
    await force('deleted');
    await lab.passUntil(client.resource(configMaps).patch(metadata, { data: { key: 'new' } }));
    await lab.advance(70_000);
    const running = "crictl ps --namespace default | awk 'NR > 1 { print $(NF-1) }' | sort | xargs";
    expect(await ssh(running)).toBe('deleted kept\n');
    expect(await ssh(`systemctl start kubelet; systemctl restart kubelet; sleep 20; ${running}`)).toBe('kept killed\n');
    expect(await ssh('crictl pods -q --namespace default | wc -l')).toBe('2\n');
    expect([await restarts(), (await ready()).length]).toEqual([['kept 0', 'killed 1'], 2]);
    expect((await client.resource(nodes).get({ name: 'node-1' })).status?.volumesInUse).toHaveLength(1);
    expect(await inPod('kept', 'cat /map/key; touch /sick')).toBe('new');
    await lab.advance(40_000);
    expect(await restarts()).toEqual(['kept 1', 'killed 1']);
  });

  it('ends with its client, and when the node loses its power', async () => {
    await start(2);
    const connection = new AbortController();
    openShell('sleep 500 & sleep 600', 'node-2', connection.signal);
    expect(await ssh('sleep 1; pgrep -c sleep', 'node-2')).toBe('2\n');
    connection.abort();
    expect(await ssh('pgrep -c sleep', 'node-2')).toBe('0\n');
    const ended = openShell('sleep 600', 'node-2').ended.catch(String);
    await lab.advance(1_000);
    await breakIt({ type: 'NodeStopped', node: 'node-2' });
    expect(await ended).toBe('Error: Connection to node-2 closed by remote host.');
    await expect(ssh('true', 'node-2')).rejects.toThrow(
      /^connect to host node-2 port 22: No route to host\nhint: .*switched off/,
    );
  });

  it("shows a hostPID pod the node's processes, but gives it no power over them", async () => {
    await start(1);
    await runPod('other', {}, { command: ['sleep', '7777'] });
    await runPod('viewer', { hostPID: true }, { securityContext: { privileged: true } });
    const pid = (await ssh('pgrep -xf "sleep 7777"')).trim();
    expect(
      await inPod(
        'viewer',
        `cat /proc/1/comm; pgrep kubelet | wc -l; ps -o args | grep '^sleep 7'; ls /proc/${pid}; kill ${pid}`,
      ),
    ).toBe(`init\n1\nsleep 7777\ncmdline\ncomm\nsh: kill: can't kill pid ${pid}: Operation not permitted\n`);
    expect(await inPod('other', 'cat /proc/1/comm; pgrep kubelet | wc -l')).toBe('sleep\n0\n');
  });

  it("says what it does not simulate of a machine's setup, and never pretends to have done it", async () => {
    await start(1);
    for (const [line, output] of Object.entries({
      'sudo ufw disable': /no firewall.*\n127\n$/,
      'netplan apply': /network needs no setup.*\n127\n$/,
      'yum install kubelet': /downloads no packages.*\n127\n$/,
      'mount -a': /disks can't be changed.*\n1\n$/,
      'hostname -s': /^node-1\n0\n$/,
    }))
      expect.soft(await ssh(`${line} 2>&1; echo $?`), line).toMatch(output);
  });

  it('refuses what it does not have', async () => {
    await start(1);
    const refusals = {
      'crictl rmi x': "crictl: unknown command 'rmi'",
      'crictl ps --wide': "crictl: unrecognized option '--wide'",
      'crictl logs web': 'crictl: container "web" not found. Take its ID from: crictl ps -a',
      'systemctl status docker': 'Unit docker.service could not be found.',
      'journalctl -n x': "journalctl: Failed to parse lines 'x'",
      'sudo node': 'sudo: node: command not found',
    };
    for (const [line, message] of Object.entries(refusals))
      expect(await ssh(`${line} 2>/tmp/error || head -n 1 /tmp/error`)).toBe(`${message}\n`);
  });
});
