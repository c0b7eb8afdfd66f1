import { describe, expect, it, onTestFinished } from 'vitest';
import { Volume } from '../../src/linux/kernel/files/volume.ts';
import { Disks } from '../../src/nodes/containers/index.ts';
import { AccessLog } from '../../src/nodes/kubelet/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { usePostgres } from '../images/postgres/postgres-lab.ts';

const { disk } = createSimulatedWorld(1);
const { lab } = usePostgres({ world: { ...createRealWorld('/nonexistent'), disk } });
const mebibyte = 1024 * 1024;

/** Runs a server on a volume, until `kill` or the end of the test. */
async function serve(volume: Volume) {
  const observer = new AccessLog({ name: 'db' });
  const mounts = [{ containerPath: '/var/lib/postgresql/data', volume, readOnly: false }];
  const { id, sandbox } = await lab.run({
    image: 'postgres:17',
    environment: { POSTGRES_PASSWORD: 'x' },
    mounts,
    observer,
  });
  const kill = async () => {
    lab.containerOf(id).system.process(1)?.signal('KILL');
    await lab.exit(id);
  };
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  const sh = async (script: string) =>
    (await lab.exec(id, ['sh', '-c', `export PGUSER=postgres; exec 2>&1\n${script}`])).stdout;
  await sh('until pg_isready -q; do sleep 0.1; done');
  const sql = async (text: string) => (await sh(`psql -qAt <<'END'\n${text};\nEND`)).replace(/base\/[\w/]+/g, 'FILE');
  return { id, sh, sql, kill, report: () => observer.report() };
}

/** Adds about so many MiB to a table. */
const fill = (table: string, mebibytes: number): string =>
  `insert into ${table} select repeat('x', 1000) from generate_series(1, ${mebibytes * 896})`;
const noSpace = (limit: string): string =>
  `ERROR:  could not extend file "FILE": No space left on device (${limit})\nHINT:  Check free disk space.\n`;

/** A server on a claim, with a table `t` of 6 MiB, on a computer that has so many MiB left. */
async function serveOnComputer(freeMebibytes: number) {
  const disks = new Disks({ disk, reserve: disk.reserve, clock: lab.world.clock, onError() {}, onDamage() {} });
  onTestFinished(async () => {
    disk.capacityBytes = Number.POSITIVE_INFINITY;
    await disks.remove('claim', 'data');
  });
  const { volume } = await disks.open('claim', 'data');
  const server = await serve(volume);
  await server.sql(`create table kept as select 7 as n; create table t (s text); ${fill('t', 6)}`);
  await volume.sync?.();
  const storedBytes = () => [...disk.files.values()].reduce((sum, { bytes }) => sum + bytes.length, 0);
  disk.capacityBytes = storedBytes() + freeMebibytes * mebibyte;
  return { ...server, volume, leftBytes: () => disk.capacityBytes - storedBytes() };
}

describe("postgres on a computer's full disk", { timeout: 300_000 }, () => {
  const limit = "your computer's disk is full";

  it("refuses statements, leaves the cluster's room, and goes on", async () => {
    const { sql, report, leftBytes } = await serveOnComputer(28);
    let answer = '';
    for (let count = 0; count < 10 && answer === ''; count++) answer = await sql(fill('t', 3));
    expect(answer).toBe(noSpace(limit));
    expect(report().full?.of).toBe('disk');
    expect(await sql('delete from t')).toBe(`ERROR:  could not write: No space left on device (${limit})\n`);
    expect(await sql('drop table t; table kept')).toBe('7\n');
    expect(leftBytes()).toBeGreaterThan(4 * mebibyte);
    disk.capacityBytes += 40 * mebibyte;
    expect(await sql(`create table t (s text); ${fill('t', 3)}`)).toBe('');
  });

  it('ends when not even its log fits, and recovers once there is room', async () => {
    const { id, sh, volume, leftBytes } = await serveOnComputer(21);
    await sh('for n in $(seq 5000); do echo "update kept set n = n + 1;"; done | psql -q');
    await lab.exit(id);
    expect(await lab.log(id)).toMatch(/PANIC: {2}could not write to file ".*": No space left on device/);
    expect(leftBytes()).toBeGreaterThan(4 * mebibyte);
    disk.capacityBytes = Number.POSITIVE_INFINITY;
    expect(await (await serve(volume)).sql('select n > 7, count(*) from kept, t group by 1')).toBe(`t|${6 * 896}\n`);
  });
});

describe('postgres', { timeout: 300_000 }, () => {
  it('refuses a table of more than 64 MiB, and goes on', async () => {
    const { sql, report } = await serve(new Volume(undefined, { bytesMax: 256 * mebibyte }));
    expect(await sql(`create table t (s text); ${fill('t', 60)}; ${fill('t', 5)}`)).toBe(
      noSpace('in this lab, a table or an index holds at most 64 MiB'),
    );
    expect(report().full?.of).toBe('table');
    expect(await sql('select count(*) from t; drop table t')).toBe(`${60 * 896}\n`);
    expect(report().full).toBeUndefined();
  });

  it.each([
    ['in this lab, this volume holds at most 48 MiB', { bytesMax: 48 * mebibyte }],
    ["this lab's volumes together hold at most 48 MiB", { pool: { usedBytes: 0, bytesMax: 48 * mebibyte } }],
  ])('starts and drops a table without any room: %s', async (limit, options) => {
    const volume = new Volume(undefined, options);
    const first = await serve(volume);
    await first.sql(`create table kept as select 7; create table t (s text)`);
    expect(await first.sql(Array(30).fill(fill('t', 1)).join(';'))).toContain(noSpace(limit));
    await first.sh('cat /dev/zero > $PGDATA/other');
    await first.kill();
    const { sql } = await serve(volume);
    expect(await sql(`create table more as select 1`)).toBe(noSpace(limit));
    expect(await sql(`drop table t; create table t (s text); ${fill('t', 2)}; table kept`)).toBe('7\n');
  });

  it('ends a transaction whose write-ahead log would fill the memory', async () => {
    const volume = new Volume();
    const { sql } = await serve(volume);
    const endless =
      "select count(pg_logical_emit_message(true, 'a', repeat('x', 100000))) from generate_series(1, 9999)";
    expect(await sql(`${endless}; select 1`)).toBe(
      'ERROR:  could not write to the write-ahead log (in this lab, a transaction may write at most 256 MiB of write-ahead log)\n1\n',
    );
    expect(volume.usedBytes).toBeLessThan(volume.bytesMax);
  });

  it('deletes temporary tables after their connection, and after a kill', async () => {
    const volume = new Volume();
    const first = await serve(volume);
    const left = `psql -Atc "select count(*) from pg_namespace where nspname ~ 'temp'"; find $PGDATA -name 't[0-9]*' | wc -l`;
    expect(await first.sh(`for n in $(seq 30); do psql -qc 'create temp table t (s text)'; done; ${left}`)).toBe(
      '0\n0\n',
    );
    await first.sh(`(echo "create temp table t (s text); create table made ();"; sleep 999) | psql > /dev/null 2>&1 &
      until psql -c 'table made' > /dev/null 2>&1; do sleep 0.1; done`);
    expect(await first.sh(left)).toBe('2\n3\n');
    await first.kill();
    expect(await (await serve(volume)).sh(left)).toBe('0\n0\n');
  });

  it.each([
    ['transaction', 'begin'],
    ['lock', 'select pg_advisory_lock(1)'],
  ])('reports a client that waits for a %s, until it goes on', async (cause, statement) => {
    const { sh, sql, report } = await serve(new Volume());
    const held = sh(
      `(echo "${statement}; select 'held';"; until [ -e /tmp/go ]; do sleep 0.1; done) | psql -qAt > /tmp/out`,
    );
    await sh('until grep -qs held /tmp/out; do sleep 0.1; done');
    const waiting = sql("select 'done' from pg_advisory_lock(1)");
    await expect.poll(() => report().wait?.for, { timeout: 30_000 }).toBe(cause);
    await sh('touch /tmp/go');
    await held;
    expect([await waiting, report().wait]).toEqual(['done\n', undefined]);
  });
});
