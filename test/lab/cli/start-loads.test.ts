import { copyFileSync, mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createHttpsTransport } from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { parseCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { cronJobs, isPodReady, pods } from '../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The first start parses all of it. To make room, add to scripts/split/not-at-start.ts. */
const mainBytesMax = 2_000_000;

const folder = temporaryFolder();
await buildParts(['cli'], folder);

it('has a main file of limited size', () => {
  expect(statSync(path.join(folder, 'drydock.js')).size).toBeLessThan(mainBytesMax);
});

it.each([
  ['registry.k8s.io/pause:3.10', ['drydock']],
  ['nginx', ['drydock', 'drydock.images', 'drydock.images.nginx', 'drydock.linux.lib']],
])('starts a cluster and a pod of %s with only %j', { timeout: 60_000 }, async (image, files) => {
  const home = mkdtempSync(path.join(folder, 'home-'));
  const program = { cliPath: path.join(folder, 'cli.js') };
  const cluster = await spawnLab(program, home, ['--data-dir', path.join(home, 'lab')], {
    DRYDOCK_DOWNLOADS: 'off',
  });
  onTestFinished(async () => void (await cluster.stop()));
  const transport = createHttpsTransport(parseCredentials(readFileSync(cluster.kubeconfig, 'utf8')));
  const client = createClient(transport).resource(pods);
  const metadata = { namespace: 'default', name: 'first' };
  const wait = { timeout: 20_000 };
  await expect
    .poll(() => client.create({ metadata, spec: { containers: [{ name: 'main', image }] } }), wait)
    .toBeDefined();
  await expect.poll(async () => isPodReady(await client.get(metadata)), wait).toBe(true);
  transport.dispose();
  await cluster.stop();
  // The launcher leaves the bytecode of each file that it has loaded.
  const cached = readdirSync(home, { recursive: true, withFileTypes: true }).flatMap(
    ({ name }) => /^(.+)-[\da-f]+(?:-early)?-v.+\.bin$/.exec(name)?.[1] ?? [],
  );
  expect(cached.sort()).toEqual(files);
});

it('ends with one line if an update has removed a controller that it needs', { timeout: 60_000 }, async () => {
  const home = mkdtempSync(path.join(folder, 'home-'));
  for (const name of ['cli.js', 'drydock.js']) copyFileSync(path.join(folder, name), path.join(home, name));
  const cluster = await spawnLab({ cliPath: path.join(home, 'cli.js') }, home);
  onTestFinished(async () => void (await cluster.stop()));
  const transport = createHttpsTransport(parseCredentials(readFileSync(cluster.kubeconfig, 'utf8')));
  onTestFinished(() => transport.dispose());
  const template = { spec: { restartPolicy: 'Never' as const, containers: [{ name: 'main', image: 'busybox' }] } };
  const spec = { schedule: '@daily', jobTemplate: { spec: { template } } };
  await createClient(transport)
    .resource(cronJobs)
    .create({ metadata: { namespace: 'default', name: 'first' }, spec })
    .catch(() => undefined); // it may end before it answers
  expect(await cluster.exited).toBe(1);
  expect(cluster.log()).toMatch(/\nDrydock was updated or removed while it was running, .*cronjob.*\n$/);
});
