import { execFile } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { beforeAll, expect, it } from 'vitest';
import { copyPostgresFiles } from '../../scripts/postgres-files.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { connectTo, podsPath } from '../support/load-client.ts';
import { buildParts, buildProgram, type Program } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** KILLS=20 npm run test:long kills-of-volumes */
const kills = Number(process.env['KILLS'] ?? 4);

const nodeCounter = `
const fs = require('fs');
let count = fs.existsSync('/data/count') ? Number(fs.readFileSync('/data/count', 'utf8')) : 0;
console.log('found ' + count);
setInterval(() => {
  fs.writeFileSync('/data/next', String(++count).padEnd(count % 7 * 3000));
  fs.renameSync('/data/next', '/data/count');
  const file = fs.openSync('/data/count');
  fs.fsyncSync(file);
  fs.closeSync(file);
  console.log(count);
}, 5);`;

/** Each program says what it found on its claim, and then each number that it has stored for good. */
const counters: Readonly<Record<string, { readonly image: string; readonly command: readonly string[] }>> = {
  shell: script(
    'busybox',
    'n=$(cat /data/n 2>/dev/null || echo 0); echo found $n',
    'n=$((n+1)); echo $n > /data/t; mv /data/t /data/n; sync; echo $n',
  ),
  node: { image: 'node', command: ['node', '-e', nodeCounter] },
  redis: script(
    'redis',
    'redis-server --appendonly yes --appendfsync always > /dev/null & until redis-cli ping > /dev/null 2>&1; do sleep 0.1; done; echo found $(redis-cli incrby n 0)',
    'redis-cli incr n',
  ),
  postgres: script(
    'postgres',
    `export PGDATA=/data/pg PGUSER=postgres POSTGRES_PASSWORD=x; docker-entrypoint.sh postgres > /dev/null 2>&1 & until pg_isready -q; do sleep 0.1; done
     psql -qc 'create table if not exists t (n serial)' 2> /dev/null; echo found $(psql -tAc 'select count(*) from t')`,
    "psql -qc 'insert into t default values' && psql -tAc 'select count(*) from t'",
  ),
};

function script(image: string, first: string, again: string) {
  // The kubelet would read $$ and $( ) itself.
  return {
    image,
    command: ['sh', '-c', `${first}; while true; do ${again}; sleep 0.005; done`.replaceAll('$(', '$$$$(')],
  };
}

let program: Program;
const folder = temporaryFolder();

beforeAll(async () => {
  program = await buildProgram();
  const postgres = path.join(path.dirname(program.cliPath), 'postgres');
  await buildParts(['postgres/postgres-engine'], postgres);
  await copyPostgresFiles(postgres);
});

it(`keeps what sh, Node.js, Redis and PostgreSQL have stored on claims, over ${kills} kills and a normal stop`, async () => {
  const stored = new Map<string, number>();
  for (let round = 0; round <= kills + 1; round++) {
    const cluster = await spawnLab(program, folder, ['--data-dir', path.join(folder, 'data'), '--nodes', '2']);
    const client = await connectTo(cluster.kubeconfig);
    try {
      if (round === 0) await createCounters(cluster.kubeconfig);
      const read = async (name: string) =>
        (await client.text('GET', `${podsPath}/${name}/log`).catch(() => '')).split('\n');
      for (const name of Object.keys(counters)) {
        await expect
          .poll(async () => (await read(name)).length, { timeout: 120_000, interval: 200 })
          .toBeGreaterThan(4);
        const [first = ''] = await read(name);
        expect(Number(first.replace('found ', '')), `round ${round}, ${name}: ${first}`).toBeGreaterThanOrEqual(
          stored.get(name) ?? 0,
        );
      }
      await sleep(Math.random() * 300);
      await Promise.all(Object.keys(counters).map(async (name) => stored.set(name, Number((await read(name)).at(-2)))));
    } finally {
      client.close();
      if (round < kills) cluster.process.kill('SIGKILL');
      await cluster.stop();
    }
  }
  console.log('stored, and never lost:', Object.fromEntries(stored));
});

it('warns on the claim whose journal is damaged', async () => {
  const data = path.join(folder, 'damaged');
  const start = () => spawnLab(program, folder, ['--data-dir', data, '--nodes', '1']);
  const journals = async () =>
    (await readdir(data, { recursive: true })).filter((name) => /^volumes[\\/]claim-\w+\.journal$/.test(name));
  const first = await start();
  try {
    await createCounters(first.kubeconfig, ['shell']);
    await expect.poll(journals, { timeout: 30_000 }).toHaveLength(1);
  } finally {
    await first.stop();
  }
  const file = path.join(data, ...(await journals()));
  await writeFile(file, (await readFile(file)).fill(0, 20, 21));
  const second = await start();
  const client = await connectTo(second.kubeconfig);
  try {
    const events = '/api/v1/events?fieldSelector=type=Warning,involvedObject.kind=PersistentVolumeClaim';
    await expect.poll(() => client.text('GET', events), { timeout: 30_000 }).toContain('VolumeDamaged');
  } finally {
    client.close();
    await second.stop();
  }
});

async function createCounters(kubeconfig: string, names = Object.keys(counters)): Promise<void> {
  const items = names.flatMap((name) => [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: {
        containers: [{ name, ...counters[name], volumeMounts: [{ name, mountPath: '/data' }] }],
        volumes: [{ name, persistentVolumeClaim: { claimName: name } }],
      },
    },
  ]);
  const file = path.join(folder, 'counters.json');
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await promisify(execFile)(process.execPath, [
    program.cliPath,
    'kubectl',
    '--kubeconfig',
    kubeconfig,
    'create',
    '-f',
    file,
  ]);
}
