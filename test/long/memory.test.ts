import { beforeAll, expect, it } from 'vitest';
import { comeAndGo, configMaps, mergePatch } from '../support/load-client.ts';
import { type LongLab, rest, startLab } from './lab.ts';
import { asSoak, sizeOf } from './sample.ts';

interface Load {
  readonly deployments: number;
  readonly patches: number;
}

/** DEPLOYMENTS=400 PATCHES=500 npm run test:long long/memory */
const load: Load = {
  deployments: Number(process.env['DEPLOYMENTS'] ?? sizeOf(400, 1600)),
  patches: Number(process.env['PATCHES'] ?? sizeOf(500, 4000)),
};
/** Compiles the code, and fills the histories: Events, their correlators, watches, traces and scheduling decisions. */
const warmUp: Load = { deployments: 400, patches: 300 };
const largeText = 'x'.repeat(500_000);
/** Node.js gives memory back some time after the last work. */
const restSeconds = 60;

let lab: LongLab;
beforeAll(async () => {
  lab = await startLab();
});

async function run(name: string, { deployments, patches }: Load): Promise<void> {
  const { client } = lab;
  for (let count = 0; count < deployments; count += 2)
    await Promise.all([count, count + 1].map((index) => comeAndGo(client, `${name}-${index}`)));
  await client.send('POST', configMaps, { metadata: { name }, data: { largeText } });
  for (let turn = 0; turn < patches; turn++)
    await client.text('PATCH', `${configMaps}/${name}`, { data: { turn: String(turn) } }, mergePatch);
  await client.send('DELETE', `${configMaps}/${name}`);
}

it(
  `stops growing once its histories are full: ${load.deployments} Deployments, ${load.patches} large patches`,
  asSoak('memory'),
  async () => {
    await comeAndGo(lab.client, 'first');
    const fresh = await rest(lab, 'fresh', 5);
    await run('warm-up', warmUp);
    const warm = await rest(lab, 'after the warm-up', restSeconds);
    await run('load', load);
    const after = await rest(lab, 'after the load', restSeconds);
    expect.soft(warm.heap - fresh.heap, 'MiB of heap for full histories').toBeLessThan(25);
    // The timeline is still filling, and a deleted Deployment leaves a timer until its progress deadline.
    const leftMax = 3 + load.deployments / 500;
    expect.soft(after.heap - warm.heap, 'MiB of heap that the load left').toBeLessThan(leftMax);
    // Buffers are outside the heap. Those of the watch history come and go, and malloc keeps some free memory.
    expect.soft(after.resident / warm.resident, 'growth of resident memory').toBeLessThan(1.25);
  },
);
