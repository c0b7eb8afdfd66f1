// @module-tag also-long
import { expect, it, onTestFinished } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import type { Outbound } from '../../../src/control-plane/apiserver/index.ts';
import { allKeys, openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSeededRandom, createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { openScriptShell } from '../../control-plane/controllers/script-shell.ts';
import { type Damage, deletions, policy, quota, randomDamage, redirectedApi, webhook } from './cluster-damage.ts';
import { seedsOf } from '../../support/gate-sample.ts';

const { SEED } = process.env;
const seeds = SEED ? [Number(SEED)] : seedsOf(2, 100);

async function openLab() {
  const [world, store] = [createSimulatedWorld(1), openMemoryStore()];
  const log: string[] = [];
  /** A webhook hangs, or denies with the code in its path. */
  const outbound: Outbound = {
    async send({ url, body = new Uint8Array(), timeoutMs }) {
      const code = Number(new URL(url).pathname.slice(1));
      if (Number.isNaN(code)) {
        await world.clock.sleep(timeoutMs);
        return { done: false, reason: 'timeout', message: 'context deadline exceeded' };
      }
      const { request, ...review } = JSON.parse(decodeText(body));
      const response = { uid: request.uid, allowed: false, status: { code, message: 'no' } };
      return { done: true, code: 200, headers: {}, body: encodeText(JSON.stringify({ ...review, response })) };
    },
  };
  // The clock stands still until the API answers, so a start that waits for a webhook never ends.
  const start = async () => {
    const spec = { systemPods: true, log: (line: string) => log.push(line) };
    const fixture = await startSimulatedLab({ outbound: () => outbound, ...spec }, { world, store });
    expect(await Promise.race([fixture.cluster.ready, 'not ready'])).toBeUndefined();
    return { fixture, shell: await openScriptShell(fixture) };
  };
  let running = await start();
  const stop = () => Promise.all([running.shell.close(), running.fixture.stop()]);
  onTestFinished(async () => void (await stop()));
  return {
    log,
    run: (lines: string) => running.shell.run(lines),
    keys: async () =>
      (await store.range(allKeys)).items
        .map(({ key }) => key)
        .filter((key) => !/\/events\/|kube-dns-|pods\/kube-system\/(coredns|kube-proxy)-/.test(key)),
    async restart() {
      await stop();
      running = await start();
    },
  };
}

async function expectRecovery(damage: readonly Damage[]) {
  const lab = await openLab();
  const builtIn = await lab.keys();
  for (const { apply } of damage) expect(await lab.run(apply), apply).not.toContain('[exit');
  await lab.restart();
  await lab.run('sleep 30s');
  for (const { undo = '' } of damage.toReversed()) expect(await lab.run(undo), undo).not.toContain('[exit');
  await lab.run(`sleep 2m
kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80
kubectl rollout status deployment web
sleep 5s`);
  const keys = new Set(await lab.keys());
  expect(builtIn.filter((key) => !keys.has(key))).toEqual([]);
  expect(
    await lab.run(`kubectl get pods -o jsonpath={..phase}
kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath={..ready}
kubectl get nodes -l node-role.kubernetes.io/control-plane -o name`),
  ).toBe('Running\ntrue\nnode/node-1\n');
}

it.each<[string, Damage[]]>([
  ['a full quota in kube-system', [quota('few', 'kube-system', 'configmaps')]],
  ['a dead webhook for everything', [webhook('gate', 'Validating', '*', 'missing')]],
  ['all deletions and a label policy', [...deletions, policy('team', '*/*')]],
  ['all deletions and a webhook that hangs', [...deletions, webhook('gate', 'Mutating', '*/*', 'hangs')]],
  ['a dead server for APIServices themselves', [redirectedApi('v1.apiregistration.k8s.io')]],
])('starts after %s, and is whole once the damage is undone', (_, damage) => expectRecovery(damage));

it.each(seeds)('starts after random damage, and is whole once it is undone (SEED=%i)', (seed) => {
  const random = createSeededRandom(seed);
  return expectRecovery(randomDamage((choices) => choices[Math.floor(random.next() * choices.length)] as never));
});

it('keeps a rule in force for built-in objects, and reports each refusal once', async () => {
  const lab = await openLab();
  await lab.run(`kubectl delete configmap coredns -n kube-system\n${quota('few', 'kube-system', 'configmaps').apply}`);
  await lab.restart();
  expect(await lab.run('sleep 1m\nkubectl get configmap coredns -n kube-system --ignore-not-found')).toBe('');
  expect(lab.log.filter((line) => line.includes('quota'))).toEqual([
    expect.stringMatching(/^ConfigMap kube-system\/coredns is missing or wrong: .*exceeded quota: few/),
  ]);
});
