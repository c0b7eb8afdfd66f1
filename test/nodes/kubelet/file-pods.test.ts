import { expect, it } from 'vitest';
import { newStatusError, type PodSpec } from '../../../src/kubernetes/api/index.ts';
import type { FilePod, KubeletOptions } from '../../../src/nodes/kubelet/index.ts';
import { decodePod, toStaticPod } from '../../../src/nodes/kubelet/static/decode-manifest.ts';
import { Harness } from './harness.ts';

const mirror = 'web-node-1';
const withCpu = (cpu: string) => ({ containers: [{ name: 'c', image: 'nginx', resources: { requests: { cpu } } }] });

function filePod(spec: Partial<PodSpec> = {}): FilePod {
  const given = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { ...withCpu('1'), ...spec } };
  return { file: '/web', pod: toStaticPod(decodePod(given), 'node-1', 'file', '/web') };
}

function refuse(): never {
  throw newStatusError(503, 'ServiceUnavailable', 'down');
}

function restart(harness: Harness, options: Partial<KubeletOptions> = {}): Promise<Harness> {
  harness.kubelet.dispose();
  return harness.start({ checkpoint: harness.kubelet.checkpoint(), ...options });
}

const running = ({ runtime }: Harness) =>
  [...runtime.containers.values()].filter(({ state }) => state.state === 'running');

async function stateOf(harness: Harness): Promise<string> {
  await harness.advance(2000);
  const states = await harness.kubelet.filePodStates();
  return states.map(({ state, reason, message }) => `${state} ${reason} ${message}`.trim()).join();
}

it('runs a static pod without an API server, and catches up at once', async () => {
  const harness = new Harness();
  harness.api.intercept = refuse;
  await harness.start({ filePods: [filePod()] });
  expect(await stateOf(harness)).toBe('Running');
  harness.runtime.exit(harness.runtime.idOf('c'), 1);
  await harness.advance(100_000);
  harness.api.intercept = undefined;
  harness.kubelet.reconnect();
  await harness.advance(1);
  expect(harness.states(mirror)).toEqual({ c: 'running (1)' });
});

it('adopts a static pod and its mirror, and restarts a container that was removed meanwhile', async () => {
  const harness = await new Harness().start({ filePods: [filePod()] });
  const before = harness.pod(mirror);
  await restart(harness);
  await harness.advance(5000);
  expect(harness.pod(mirror)).toEqual(before);
  await harness.runtime.removeContainer(harness.runtime.idOf('c'));
  await restart(harness);
  expect(harness.states(mirror)).toEqual({ c: 'running (1)' });
});

it('never runs two pods of one name, and ends with the last manifest, whatever happens between', async () => {
  const harness = await new Harness().start();
  const versions = [[], [filePod()], [filePod(withCpu('4'))]];
  const pick = <T>(items: readonly T[]) => items[Math.floor(harness.world.random.next() * items.length)] as T;
  let filePods: readonly FilePod[] = [];
  harness.runtime.stopMs = 3000;
  const steps: (() => unknown)[] = [
    () => harness.kubelet.setFilePods((filePods = pick(versions))),
    () => restart(harness, { filePods: (filePods = pick(versions)) }),
    () => harness.advance(pick([0, 300, 4000])),
    () => (harness.api.intercept = pick([refuse, undefined])),
    () => harness.find(mirror) && harness.delete(mirror),
  ];
  for (let round = 0; round < 25; round++) {
    for (let step = 0; step < 8; step++) {
      await pick(steps)();
      expect(running(harness).length).toBeLessThan(2);
    }
    harness.api.intercept = undefined;
    await harness.advance(45_000);
    const uids = filePods.map(({ pod }) => pod.metadata.uid);
    expect([...harness.runtime.sandboxes.values()].map(({ config }) => config.uid)).toEqual(uids);
    expect(harness.find(mirror)?.metadata.annotations?.['kubernetes.io/config.mirror']).toBe(uids[0]);
    expect(harness.find(mirror)?.status?.phase).toBe(uids[0] && 'Running');
  }
});

it('preempts only the pods that are in the way of a static pod, and never evicts it', async () => {
  const harness = await new Harness().start();
  await harness.bind('small', withCpu('1'));
  await harness.bind('large', withCpu('3'));
  const reasons = () => ['small', 'large'].map((name) => harness.pod(name).status?.reason);
  harness.kubelet.setFilePods([filePod(withCpu('5'))]);
  expect(await stateOf(harness)).toMatch(/^Failed OutOfcpu /);
  expect(reasons()).toEqual([undefined, undefined]);
  harness.kubelet.setFilePods([filePod(withCpu('2'))]);
  await harness.advance(1000);
  expect(reasons()).toEqual([undefined, 'Preempting']);
  harness.kubelet.forcePressures(['MemoryPressure']);
  await harness.advance(60_000);
  expect([...reasons(), await stateOf(harness)]).toEqual(['Evicted', 'Preempting', 'Running']);
});

it('slows down if something deletes every mirror pod', async () => {
  const harness = await new Harness().start({ filePods: [filePod()] });
  let deletions = 0;
  for (; deletions < 50 && harness.find(mirror); deletions++) {
    await harness.delete(mirror);
    await harness.advance(300);
  }
  expect(deletions).toBe(5);
  await harness.advance(11_000);
  expect(harness.states(mirror)).toEqual({ c: 'running' });
});

it("gives pods the node's resolver if the kubelet has no clusterDNS", async () => {
  const harness = await new Harness().start({ dns: { clusterDns: '' } });
  await harness.bind('a', {});
  await harness.advance(1);
  expect([...harness.runtime.sandboxes.values()][0]?.config.dnsSearches).toEqual(['nameserver 172.18.0.1']);
  expect(harness.events('a')[0]).toMatch(/^MissingClusterDNS /);
});
