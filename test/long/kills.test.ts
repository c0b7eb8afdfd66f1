import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import type { ConfigMap } from '../../src/kubernetes/api/index.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { configMaps, connectTo } from '../support/load-client.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { shareOf } from './sample.ts';

/** KILLS=20 npm run test:long kills */
const kills = Number(process.env['KILLS'] ?? shareOf(200));
const writerCount = 8;
/** So many names a writer: each is created, changed and deleted over and over. */
const names = 20;
/** A life lasts for so many acknowledged writes at most. */
const writesMax = 300;

let program: Program;
const folder = temporaryFolder();

beforeAll(async () => {
  program = await buildProgram();
});

/** What one name may look like: turn 0 is "not there". A write without an answer may have happened or not. */
interface Expected {
  acknowledged: number;
  asked: number;
}

it.each([1, 3])(`keeps every acknowledged write over ${kills} kills, with %i of etcd's members`, async (members) => {
  const flags = ['--data-dir', path.join(folder, `data-${members}`), '--nodes', '1', '--control-planes', `${members}`];
  const expected = new Map<string, Expected>();
  let turn = 0;
  let acknowledgedWrites = 0;
  for (let round = 1; round <= kills; round++) {
    const cluster = await spawnLab(program, folder, flags);
    const client = await connectTo(cluster.kubeconfig);
    const { items } = (await client.send('GET', configMaps)) as { items: readonly ConfigMap[] };
    const found = new Map(items.map(({ metadata, data }) => [metadata.name, Number(data?.['turn'])]));
    for (const [name, { acknowledged, asked }] of expected) {
      const now = found.get(name) ?? 0;
      expect([acknowledged, asked], `round ${round}: ${name} is at turn ${now}`).toContain(now);
      expected.set(name, { acknowledged: now, asked: now });
    }

    let isKilled = false;
    const killAt = acknowledgedWrites + 1 + Math.floor(Math.random() * writesMax);
    const write = async (name: string) => {
      const { acknowledged } = expected.get(name) ?? { acknowledged: 0 };
      const next = acknowledged > 0 && Math.random() < 0.25 ? 0 : ++turn;
      const body = { metadata: { name }, data: { turn: String(next), padding: 'x'.repeat(1 + (turn % 50) * 400) } };
      expected.set(name, { acknowledged, asked: next });
      if (next === 0) await client.send('DELETE', `${configMaps}/${name}`);
      else if (acknowledged === 0) await client.send('POST', configMaps, body);
      else await client.send('PUT', `${configMaps}/${name}`, body);
      expected.set(name, { acknowledged: next, asked: next });
      if (++acknowledgedWrites < killAt) return;
      isKilled = true;
      cluster.process.kill('SIGKILL');
    };
    const writers = Array.from({ length: writerCount }, async (_, writer) => {
      for (let count = 0; !isKilled; count++) {
        try {
          await write(`w${writer}-${count % names}`);
        } catch (error) {
          if (!isKilled) throw error;
        }
      }
    });
    await Promise.all(writers);
    client.close();
    expect(await cluster.exited).toBe(null);
  }
  console.log(`${acknowledgedWrites} acknowledged writes, none lost`);
});
