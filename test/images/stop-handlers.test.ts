// @module-tag also-long
import { expect, it, vi } from 'vitest';
import { catalog } from '../../src/images/catalog/catalog.ts';
import type { ContainerConfig } from '../../src/nodes/containers/index.ts';
import { itIfLong } from '../support/gate-sample.ts';
import { createSimulatedLab } from '../nodes/containers/lab.ts';

/** The exit code of a container that is stopped in a lab with Linux' rule. Undefined if it has ended by itself. */
async function stop(config: Partial<ContainerConfig> & { image: string }, afterMs = 3000): Promise<number | undefined> {
  const lab = createSimulatedLab({ strictInit: true });
  const pass = async (ms: number): Promise<void> => {
    await vi.dynamicImportSettled();
    await lab.clock.advance(ms);
  };
  const { id, sandbox } = await lab.run(config);
  if (afterMs > 0) for (const ms of [0, afterMs, 0]) await pass(ms);
  if (lab.runtime.containerStatus(id)?.state !== 'running') return undefined;
  const stopped = lab.runtime.stopContainer(id, 10_000);
  await pass(10_000);
  await stopped;
  const exitCode = lab.runtime.containerStatus(id)?.exitCode;
  await lab.runtime.removePodSandbox(sandbox.id);
  return exitCode;
}

itIfLong('ends each built-in app with the exit code of its handler, or with 137 if it has none', async () => {
  const names = [
    ...catalog.images.flatMap(({ names }) => names.slice(0, 1)),
    ...catalog.families.map(({ repository }) => repository),
  ];
  const lines: string[] = [];
  for (const image of names) {
    const exitCode = await stop({ image }).catch(() => undefined); // some have no command, or no tag latest
    if (exitCode !== undefined) lines.push(`${`${exitCode}`.padStart(3)} ${image}\n`);
  }
  await expect(lines.sort().join('')).toMatchFileSnapshot('testdata/stop-exit-codes.txt');
});

it.each([
  ['traefik/whoami', 2],
  ['luksa/kiada:0.2', 137],
  ['luksa/kiada:0.3', 0],
  ['kiamol/ch14-image-of-the-day', 143],
])('ends %s with %i', async (image, exitCode) => {
  expect(await stop({ image })).toBe(exitCode);
});

it('stops the first app at once, even before its code is loaded', async () => {
  expect(await stop({ image: 'lab.drydock.dev/hello' }, 0)).toBe(0);
});

it.each([
  ['nginx:alpine', 'sh', 'cd /; nginx -g "daemon off;"', 0],
  ['nginx:alpine', 'sh', 'nginx -g "daemon off;"; echo never', 137],
  ['nginx:alpine', 'sh', 'trap "echo bye" EXIT; nginx -g "daemon off;"', 137],
  ['nginx', 'bash', 'cd / && nginx -g "daemon off;"', 0],
  ['nginx', 'sh', 'nginx -g "daemon off;"', 137],
])('in %s, %s -c %j ends with %i', async (image, shell, script, exitCode) => {
  expect(await stop({ image, command: [shell, '-c', script] })).toBe(exitCode);
});
