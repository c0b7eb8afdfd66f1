import { readFileSync, writeFileSync } from 'node:fs';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isRecording } from '../../nodes/containers/transcript.ts';
import { machinePort } from '../nodejs/machine-port.ts';
import { usePostgres } from './postgres-lab.ts';

const { lab, sh, server } = usePostgres();

/**
 * Plays lines of several clients, and adds the answers. `a> SQL` runs a query, `a& SQL` only sends it, `a<` waits for
 * its answer, and `a.` disconnects. Parameters follow the SQL as `-- [1]`. The client `guest` is that user, and `other`
 * uses another database. `a+ JSON` connects with these options of pg.
 */
async function play(script: string, address: pg.ClientConfig): Promise<string> {
  const clients = new Map<string, { readonly client: pg.Client; readonly heard: string[]; answer?: Promise<string> }>();
  onTestFinished(async () => void (await Promise.all(Array.from(clients.values(), ({ client }) => client.end()))));
  const connect = async (name: string, options: pg.ClientConfig) => {
    const [user, database] = [name === 'guest' ? name : 'app', name === 'other' ? 'postgres' : 'shop'];
    const client = new pg.Client({ ...address, user, database, password: 'secret', ...options });
    const heard: string[] = [];
    client.on('notification', ({ payload }) => heard.push(`heard ${payload}`)).on('error', () => undefined);
    await client.connect();
    return { client, heard };
  };
  const lines: string[] = [];
  for (const line of script.split('\n').filter((each) => !each.startsWith('  '))) {
    lines.push(line);
    const [, name, action, text = '', values = '[]'] = /^(\w+)([>&<.+]) ?(.*?)(?: -- (.*))?$/.exec(line) ?? [];
    if (name === undefined) continue;
    if (!clients.has(name)) clients.set(name, await connect(name, action === '+' ? JSON.parse(text) : {}));
    if (action === '+') continue;
    const session = clients.get(name)!;
    if (action === '.') {
      clients.delete(name);
      await session.client.end();
    } else if (action !== '<')
      session.answer = session.client.query({ text, values: JSON.parse(values), rowMode: 'array' }).then(
        (results) =>
          [results]
            .flat()
            .flatMap(({ rows }) => rows.map((row) => JSON.stringify(row)))
            .join(' '),
        (error: pg.DatabaseError) => `${error.severity} ${error.code}: ${error.message}`,
      );
    if (action === '>' || action === '<')
      lines.push(...[await session.answer, ...session.heard.splice(0)].filter(Boolean).map((each) => `  ${each}`));
  }
  return lines.join('\n');
}

const inLab = async (): Promise<pg.ClientConfig> => ({
  host: '127.0.0.1',
  port: await machinePort(lab, server().sandbox.ip, 5432),
});

describe('the clients of postgres', { timeout: 120_000 }, () => {
  it.each(['sessions', 'session-defaults', 'session-timeouts'])(
    'have their own %s, as on a real server',
    async (name) => {
      // To record, PGHOST and PGPORT must lead to a new real server with the superuser app and the database shop.
      const file = `testdata/${name}.txt`;
      const script = readFileSync(new URL(file, import.meta.url), 'utf8');
      const played = await play(script, isRecording ? {} : await inLab());
      if (isRecording) writeFileSync(new URL(file, import.meta.url), played);
      else expect(played).toBe(script);
    },
  );

  it("get an error that names the lab's limit where one session can't do the same", async () => {
    const script = readFileSync(new URL('testdata/session-limits.txt', import.meta.url), 'utf8');
    await expect(await play(script, await inLab())).toMatchFileSnapshot('testdata/session-limits.txt');
  });

  it.each([
    ['-c nothing=1', 'unrecognized configuration parameter "nothing"'],
    ['-c work_mem=much', 'invalid value for parameter "work_mem": "much"'],
    ['-c log_statement=all', 'permission denied to set parameter "log_statement"'],
    ['-c work_mem', '-c work_mem requires a value'],
    ['-e', "this lab's PostgreSQL takes only -c NAME=VALUE and --NAME=VALUE as options, not -e"],
  ])('are refused with the options %s', async (options, error) => {
    await sh(`psql -c "create user plain password 'secret'"`);
    const script = `a+ ${JSON.stringify({ user: 'plain', options })}\na> select 1`;
    expect(await play(script, await inLab()).catch(String)).toContain(error);
    expect(await sh("psql -tAc 'show log_statement'")).toBe('none\n');
  });

  it('are disconnected after the timeout of a transaction or an idle session', async () => {
    const address = { ...(await inLab()), user: 'app', database: 'shop', password: 'secret' };
    const codeAfter = async (sql: string) => {
      const client = new pg.Client(address);
      await client.connect();
      return new Promise((resolve) => {
        const fail = (error: Error) => resolve((error as pg.DatabaseError).code);
        client.on('error', fail).query(sql).catch(fail);
      });
    };
    expect(await codeAfter('set idle_session_timeout = 20')).toBe('57P05');
    expect(await codeAfter('set idle_in_transaction_session_timeout = 20; begin')).toBe('25P03');
    expect(await codeAfter('set transaction_timeout = 100; begin')).toBe('25P04');
    expect(await codeAfter('set transaction_timeout = 20; select pg_sleep(60)')).toBe('25P04');
  });

  it('include psql, which passes on its options', async () => {
    const show = `-tAc "select current_setting('search_path'), current_setting('application_name')"`;
    const script = `PGOPTIONS='-c search_path=a' PGAPPNAME=one psql ${show}
      psql "dbname=shop options='-c search_path=b' application_name=two" ${show}
      psql 'postgresql://localhost/shop?options=-c%20search_path=c&application_name=three' ${show}`;
    expect(await sh(script)).toBe('a|one\nb|two\nc|three\n');
    expect(await sh("PGOPTIONS='-c client_encoding=LATIN1' psql -c 'select 1'")).toContain(
      "this lab's PostgreSQL starts a connection only with the client_encoding UTF8",
    );
  });

  it('are asked for data only by COPY FROM STDIN', async () => {
    const script = `psql -qc 'create table "to" ("from stdin" int)'
      echo 1 | psql -c '/* a /* b */ c */ copy "to" from stdin'
      echo 2 | psql -c '-- a
        ;COPY public.to("from stdin")FROM/**/STDIN'
      echo 3 | psql -c "copy (select 'from stdin') to stdout" -c 'copy "to" ("from stdin") to stdout' -c 'copy "to" from stdin'`;
    expect(await sh(script)).toBe('COPY 1\nCOPY 1\nfrom stdin\n1\n2\nCOPY 1\n');
  });
});

// It is the last test, since it ends the server.
it('tells an idle client why a shutdown ends its connection', { timeout: 120_000 }, async () => {
  const client = new pg.Client({ ...(await inLab()), user: 'app', database: 'shop', password: 'secret' });
  const failure = new Promise((resolve) => client.on('error', resolve));
  await client.connect();
  await lab.runtime.stopContainer(server().id, 60_000);
  expect(await failure).toMatchObject({
    severity: 'FATAL',
    code: '57P01',
    message: 'terminating connection due to administrator command',
  });
});
