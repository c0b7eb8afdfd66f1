// @module-tag core
import { beforeAll, expect, it } from 'vitest';
import { createLab } from '../../nodes/containers/lab.ts';
import { buildPreload } from './node-lab.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
beforeAll(async () => {
  preload = await buildPreload();
});

it.each([
  ['luksa/kubia:v3', 4, 'This is v3 running in pod web\n', 'Some internal error has occurred! This is pod web\n'],
  ['luksa/kubia:v4', 6, 'This is v4 running in pod web\n', ''],
  ['luksa/kubia-unhealthy', 5, "You've hit web\n", "I'm not well. Please restart me!"],
])('%s answers %i of 6 requests well', async (image, goodAnswers, good, bad) => {
  const lab = createLab({ processFiles: preload });
  const { id } = await lab.run({ image }, { hostname: 'web' });
  await expect.poll(() => lab.log(id)).toContain('starting');
  const script =
    'until curl -s localhost:8080; do sleep 0.05; done; for i in 2 3 4 5 6; do curl -s localhost:8080; done';
  const { stdout } = await lab.exec(id, ['bash', '-c', script]);
  expect(stdout).toBe(good.repeat(goodAnswers) + bad.repeat(6 - goodAnswers));
  await lab.runtime.stopContainer(id, 0);
});
