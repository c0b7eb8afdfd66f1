import { describe, expect, it } from 'vitest';
import { filesMount } from '../../nodes/containers/lab.ts';
import { usePostgres } from './postgres-lab.ts';

const files = {
  'main.conf': `listen_addresses = '*'
timezone = Europe/Paris
shared_buffers = 4GB
maintenance_work_mem = 2GB
wal_compression = lz4
stats_temp_directory = '/tmp'
include 'more.conf'`,
  'more.conf': "shared_preload_libraries = 'pg_stat_statements'\npg_stat_statements.track = all",
};
const firstScript = `alter system set max_prepared_transactions = 2; alter system set datestyle = 'German';
set password_encryption = md5; create user clerk password 'secret'; create role staff role clerk`;

const { lab, sh, server } = usePostgres(
  {},
  {
    image: 'postgres:14',
    args: ['-c', 'config_file=/conf/main.conf', '-c', 'timezone=Asia/Seoul', '--statement-timeout=1min', '-N', '50'],
    mounts: [filesMount('/conf', files), filesMount('/docker-entrypoint-initdb.d', { '1.sql': firstScript })],
  },
);
const sql = (...commands: readonly string[]) => sh(`psql -qAt ${commands.map((each) => `-c "${each}"`).join(' ')}`);
const show = async (...names: readonly string[]) =>
  (await sql(...names.map((name) => `show ${name}`))).trimEnd().split('\n');

describe('a server with settings', { timeout: 60_000 }, () => {
  it('takes them from the command line, then from ALTER SYSTEM, then from its files', async () => {
    expect(await show('timezone', 'statement_timeout', 'datestyle', 'pg_stat_statements.track')).toEqual([
      'Asia/Seoul',
      '1min',
      'German, DMY',
      'all',
    ]);
    expect(await sql('begin', "prepare transaction 'a'", "commit prepared 'a'")).toBe('');
  });

  it('shows those that only tune, and names them in its log', async () => {
    expect(await show('shared_buffers', 'maintenance_work_mem', 'max_connections')).toEqual(['4GB', '2GB', '50']);
    expect(await lab.log(server().id)).toContain(
      ': wal_compression, stats_temp_directory, shared_buffers, maintenance_work_mem, shared_preload_libraries\n',
    );
  });

  it('sorts text as glibc does, unless the collation is C', async () => {
    await sql("create table words as select unnest('{b,A,a c,ab,B,a}'::text[]) word", 'create index on words (word)');
    const sorted = (how: string) => `select string_agg(word, ',' order by word ${how}) from words`;
    const indexed = "set enable_seqscan = off; select word from words where word > 'ab'";
    expect(await sql(sorted(''), sorted('collate \\"C.utf8\\"'), indexed)).toBe(
      'a,A,ab,a c,b,B\nA,B,a,a c,ab,b\na c\nb\nB\n',
    );
  });

  it('lets everybody create tables in public, up to version 14', async () => {
    expect(await sh("psql -U clerk -c 'create table own (n int)'")).toBe('CREATE TABLE\n');
  });

  it('reloads them, and names what it refuses', async () => {
    await sh(
      `printf '%s\\n' 'nothing = 1' 'lock_timeout = soon' 'default_transaction_read_only = on' > $PGDATA/postgresql.auto.conf`,
    );
    await sql('select pg_reload_conf()');
    expect(await show('datestyle', 'default_transaction_read_only')).toEqual(['ISO, MDY', 'on']);
    expect(await sql('begin read write; create temp table notes (n int); commit')).toBe('');
    const log = await lab.log(server().id);
    expect(log).toMatch(/unrecognized configuration parameter "nothing" in file ".*auto.conf" line 1/);
    expect(log).toContain('invalid value for parameter "lock_timeout": "soon"');
  });

  it('admits a client by the first rule of pg_hba.conf that matches', async () => {
    const { ip } = server().sandbox;
    const rules = [
      'local all app trust',
      'local all all peer',
      'hostssl all all all trust',
      'host all app 127.0.0.0/8 reject',
      `host shop +staff ${ip}/24 md5`,
    ];
    await sh(`printf '%s\\n' '${rules.join("' '")}' > $PGDATA/pg_hba.conf`);
    await sql('select pg_reload_conf()');
    const login = async (options: string) =>
      (await sh(`PGPASSWORD=secret psql ${options} -Atc 'select 1'`)).replace(/^.*failed: |\n/g, '');

    expect(await login('')).toBe('1');
    expect(await login('-U clerk')).toBe('FATAL:  Peer authentication failed for user "clerk"');
    expect(await login('-h localhost')).toContain('pg_hba.conf rejects connection for host "127.0.0.1", user "app"');
    expect(await login(`-h ${ip}`)).toContain(`no pg_hba.conf entry for host "${ip}", user "app", database "shop"`);
    expect(await login(`-h ${ip} -U clerk`)).toBe('1');
    expect(await login(`'host=${ip} user=clerk dbname=shop sslmode=require'`)).toBe(
      'server does not support SSL, but SSL was required',
    );
    await sql('begin read write; alter user clerk connection limit 0; commit');
    expect(await login(`-h ${ip} -U clerk`)).toBe('FATAL:  too many connections for role "clerk"');
  });
});
