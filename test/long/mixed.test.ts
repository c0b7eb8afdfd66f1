// @module-tag whole-machine
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';
import { comeAndGo, configMaps, connectTo, mergePatch, podsPath } from '../support/load-client.ts';
import { type LongLab, startLab } from './lab.ts';
import { asSoak, sizeOf } from './sample.ts';

/** MINUTES=4 npm run test:long mixed */
const minutes = Number(process.env['MINUTES'] ?? sizeOf(4, 20));
const parts = 8;

let lab: LongLab;
beforeAll(async () => {
  lab = await startLab();
});

const server = `require('http').createServer((request, response) => response.end('hello')).listen(8080)`;
const pods = [
  { name: 'node', image: 'node', command: ['node', '-e', server] },
  { name: 'yes', image: 'busybox', command: ['yes'] },
  { name: 'web', image: 'nginx' },
];

it(`stays as small and as quick over ${minutes} minutes of mixed load`, asSoak('mixed'), async () => {
  const { client, kubeconfig, program, folder } = lab;
  for (const container of pods)
    await client.send('POST', podsPath, { metadata: { name: container.name }, spec: { containers: [container] } });
  for (const { name } of pods) {
    const phase = async () =>
      ((await client.send('GET', `${podsPath}/${name}`)) as { status?: { phase?: string } }).status?.phase;
    while ((await phase()) !== 'Running') await sleep(100);
  }
  const page = () => client.text('GET', `${podsPath}/node:8080/proxy/`);
  while ((await page().catch(() => '')) !== 'hello') await sleep(100);
  await client.send('POST', configMaps, { metadata: { name: 'changing' }, data: {} });

  let isOver = false;
  const failures: string[] = [];
  /** Does something again and again until the time is up. */
  const repeat = async (pauseMs: number, run: (turn: number) => Promise<unknown>) => {
    for (let turn = 0; !isOver; turn++) {
      await run(turn).catch((error: unknown) => failures.push(String(error)));
      await sleep(pauseMs);
    }
  };
  const kubectl = async (...args: readonly string[]) => {
    const child = spawn(process.execPath, [program.cliPath, 'kubectl', '--kubeconfig', kubeconfig, ...args], {
      env: { HOME: folder, PATH: '' },
    });
    let text = '';
    child.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString();
    });
    await once(child, 'close');
    return text;
  };
  const others = await Promise.all([connectTo(kubeconfig), connectTo(kubeconfig), connectTo(kubeconfig)]);
  const [patcher, deployer, watcher] = others as [typeof client, typeof client, typeof client];
  const load = [
    repeat(10, (turn) =>
      patcher.send(
        'PATCH',
        `${configMaps}/changing`,
        { data: { [`key-${turn % 10}`]: 'x'.repeat(turn % 9000) } },
        mergePatch,
      ),
    ),
    repeat(1_000, (turn) => comeAndGo(deployer, `turn-${turn}`)),
    repeat(0, () => watcher.text('GET', `${podsPath}?watch=true&timeoutSeconds=5`)),
    repeat(2_000, async (turn) => {
      const text = await kubectl('exec', 'web', '--', 'sh', '-c', `seq 1 20000 | sort -n | tail -n 1; echo ${turn}`);
      if (text !== `20000\n${turn}\n`) throw new Error(`exec printed ${JSON.stringify(text)}`);
    }),
    repeat(1_000, async () => {
      const text = await page();
      if (text !== 'hello') throw new Error(`the Node.js program answered ${JSON.stringify(text)}`);
    }),
  ];

  const seen: { readonly mebibytes: number; readonly medianMs: number; readonly slowMs: number }[] = [];
  for (let part = 0; part < parts; part++) {
    const endMs = performance.now() + (minutes * 60_000) / parts;
    const times: number[] = [];
    while (performance.now() < endMs) {
      const startMs = performance.now();
      await client.send('GET', `${configMaps}/changing`);
      times.push(performance.now() - startMs);
      await sleep(20);
    }
    times.sort((a, b) => a - b);
    const at = (share: number) => times[Math.floor(times.length * share)] ?? 0;
    seen.push({ mebibytes: await client.residentMebibytes(), medianMs: at(0.5), slowMs: at(0.99) });
    console.log(`part ${part + 1} of ${parts}:`, JSON.stringify(seen.at(-1)));
  }
  isOver = true;
  await Promise.all(load);
  for (const other of others) other.close();
  expect(failures).toEqual([]);
  // The first quarter is the warm-up: caches fill up to their limits.
  const worst = (part: typeof seen, of: (one: (typeof seen)[number]) => number) => Math.max(...part.map(of));
  const [early, late] = [seen.slice(parts / 4, parts / 2), seen.slice(-parts / 4)];
  expect(worst(late, ({ mebibytes }) => mebibytes)).toBeLessThan(1.25 * worst(early, ({ mebibytes }) => mebibytes));
  expect(worst(late, ({ medianMs }) => medianMs)).toBeLessThan(2 * worst(early, ({ medianMs }) => medianMs) + 1);
});
