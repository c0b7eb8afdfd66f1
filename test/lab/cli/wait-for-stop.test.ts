import { expect, it } from 'vitest';
import { waitForStop } from '../../../src/lab/cli/wait-for-stop.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

const { clock } = createSimulatedWorld(1);
const waiting = 'Waiting for the lab to stop and save its state ...';

it.each([
  ['is quick', () => clock.sleep(100), undefined, []],
  ['is slow', () => clock.sleep(10_000), undefined, [waiting]],
  [
    'hangs',
    () => clock.sleep(50_000),
    'it was still busy after 15 s',
    [waiting, 'The lab did not stop cleanly: it was still busy after 15 s'],
  ],
  ['fails', () => Promise.reject(new Error('disk full')), 'disk full', ['The lab did not stop cleanly: disk full']],
])('reports a stop that %s', async (_, stop, problem, lines) => {
  const log: string[] = [];
  const ended = waitForStop(stop(), clock, (line) => log.push(line));
  await clock.advance(60_000);
  expect([await ended, log]).toEqual([problem, lines]);
});
