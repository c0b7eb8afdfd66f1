// @module-tag mocks
import { expect, it, vi } from 'vitest';
import { createSimulatedLab } from '../nodes/containers/lab.ts';

/** Takes more turns of the event loop than a simulated clock waits by itself. */
async function slowly<T>(load: () => Promise<T>): Promise<T> {
  for (let turn = 0; turn < 500; turn++) await new Promise((resolve) => setImmediate(resolve));
  return load();
}
vi.mock('re2js', (load) => slowly(load));
vi.mock('../../src/images/npm/npm-commands.ts', (load) => slowly(load));

it.each(['echo abc | grep a.c', 'npm --version'])('loads the code of `%s` in no simulated time', async (script) => {
  const lab = createSimulatedLab();
  let isDone = false;
  void lab
    .run({ image: 'node', command: ['sh', '-c', script] })
    .then(({ id }) => lab.exit(id))
    .then(() => (isDone = true));
  await lab.clock.advance(5_000);
  expect(isDone).toBe(true);
});
