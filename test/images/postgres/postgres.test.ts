import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { filesMount, logHas } from '../../nodes/containers/lab.ts';
import { machinePort } from '../nodejs/machine-port.ts';
import {
  isRecording,
  play,
  readTranscript,
  transcriptText,
  writeTranscript,
} from '../../nodes/containers/transcript.ts';
import { usePostgres } from './postgres-lab.ts';

const { lab, sh, killAndStart, server } = usePostgres();

describe('postgres', { timeout: 60_000 }, () => {
  it('does not start without a password', async () => {
    const { id } = await lab.run({ image: 'postgres' });
    expect([await lab.exit(id), (await lab.log(id)).split('\n')[0]]).toEqual([
      1,
      'Error: Database is uninitialized and superuser password is not specified.',
    ]);
  });

  it("gives the user of Bitnami's image a database, but not the superuser's rights or password", async () => {
    const environment = { POSTGRESQL_USERNAME: 'my-app', POSTGRESQL_PASSWORD: "it's", POSTGRESQL_DATABASE: 'shop' };
    const { id, sandbox } = await lab.run({
      image: 'bitnami/postgresql:16.4.0-debian-12-r1',
      environment: { ...environment, POSTGRESQL_TIMEZONE: 'Asia/Seoul', POSTGRESQL_CLIENT_MIN_MESSAGES: 'error' },
      mounts: [filesMount('/bitnami/postgresql/conf/conf.d', { 'override.conf': 'statement_timeout = 1min' })],
    });
    onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
    await logHas(lab, id, 'ready to accept connections');
    expect(
      await sh(`export PGHOST=${sandbox.ip} PGPASSWORD="it's"
psql "user='my-app' dbname=shop" -At -c 'create table a (b int)' -c 'select rolsuper from pg_roles where rolname = current_user' -c 'show timezone' -c 'show statement_timeout'
psql -U postgres -c 'select 1'`),
    ).toMatch(/^CREATE TABLE\nf\nAsia\/Seoul\n1min\n.*password authentication failed for user "postgres"/);
  });

  it('has a psql that prints what the real one prints', async () => {
    // To record, PGHOST and the other variables must lead to a new real server, whose superuser is app.
    if (isRecording)
      writeTranscript(
        'images/postgres/testdata/psql.txt',
        await play(
          'images/postgres/testdata/psql.txt',
          (script) => `${execFileSync('sh', ['-c', `exec 2>&1\n${script}\ntrue`])}`,
        ),
      );
    expect(transcriptText(await play('images/postgres/testdata/psql.txt', sh))).toBe(
      transcriptText(readTranscript('images/postgres/testdata/psql.txt')),
    );
  });

  it('gives each client of node-postgres its own login, settings, statements and transaction', async () => {
    const login = {
      host: '127.0.0.1',
      port: await machinePort(lab, server().sandbox.ip, 5432),
      user: 'app',
      password: 'secret',
      database: 'shop',
    };
    await expect(new pg.Client({ ...login, password: 'x' }).connect()).rejects.toThrow(
      'password authentication failed for user "app"',
    );
    await expect(new pg.Client({ ...login, database: 'x' }).connect()).rejects.toThrow('database "x" does not exist');
    const pool = new pg.Pool({ ...login, max: 5 });
    await pool.query('create table numbers (n amount)');
    await Promise.all(
      Array.from({ length: 20 }, (_, n) =>
        pool.query({ name: 'add', text: 'insert into numbers values ($1)', values: [n] }),
      ),
    );
    const [one, other] = [await pool.connect(), await pool.connect()];
    await expect(one.query("copy numbers to program 'ls'")).rejects.toThrow('could not execute command');
    await expect(one.query('select 1 / $1', [0])).rejects.toThrow('division by zero');
    await expect(one.query('select 1; copy numbers from stdin')).rejects.toThrow('must be a simple query of its own');
    await one.query("set timezone = 'Asia/Seoul'; listen news");
    const heard = once(one, 'notification');
    await other.query("notify news, 'hello'");
    expect((await heard)[0].payload).toBe('hello');
    expect([(await other.query('show timezone')).rows, (await one.query('show timezone')).rows]).toEqual([
      [{ TimeZone: 'UTC' }],
      [{ TimeZone: 'Asia/Seoul' }],
    ]);
    await one.query('begin; delete from numbers');
    const counted = other.query('select count(*) from numbers');
    expect(await sh('pg_isready')).toBe('/var/run/postgresql:5432 - accepting connections\n');
    one.release(true);
    expect((await counted).rows).toEqual([{ count: '20' }]);
    other.release();
    await pool.end();
  });

  it("sorts text by its bytes in Alpine's image, where public belongs to the database's owner", async () => {
    const sorted = "select string_agg(x, '' order by x) from unnest('{b,A,a,B}'::text[]) x";
    const mayCreate = "select has_schema_privilege('public', 'public', 'create')";
    expect(await sh(`psql -At -c "${sorted}" -c "${mayCreate}"`)).toBe('ABab\nf\n');
  });

  it('still starts on the data of an earlier release, and admits its clients', async () => {
    await sh(`cd $PGDATA; rm PG_IMAGE_ORDER; echo 'host all all all reject' > pg_hba.conf
      printf '%s\\n' "timezone = 'Etc/GMT0'" 'port = 1' 'ssl = on' 'work_mem = much' 'lock_timeout = 5s' > postgresql.conf`);
    await killAndStart();
    const login = `PGPASSWORD=secret psql -h ${server().sandbox.ip} -At`;
    expect(await sh(`${login} -c 'show timezone' -c 'show lock_timeout'`)).toBe('UTC\n5s\n');
    const log = await lab.log(server().id);
    for (const words of ['"ssl": "on"', '"work_mem": "much"', 'by pg_hba.conf']) expect(log).toContain(words);
  });
});
