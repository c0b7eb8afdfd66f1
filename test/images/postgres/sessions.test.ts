import { readFileSync, writeFileSync } from 'node:fs';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isRecording } from '../../nodes/containers/transcript.ts';
import { machinePort } from '../nodejs/machine-port.ts';
import { usePostgres } from './postgres-lab.ts';

const { lab, server } = usePostgres();

/**
 * Plays lines of several clients, and adds the answers. `a> SQL` runs a query, `a& SQL` only sends it, `a<` waits for
 * its answer, and `a.` disconnects. Parameters follow the SQL as `-- [1]`. The client `guest` is that user, and `other`
 * uses another database.
 */
async function play(script: string, address: pg.ClientConfig): Promise<string> {
  const clients = new Map<string, { readonly client: pg.Client; readonly heard: string[]; answer?: Promise<string> }>();
  onTestFinished(async () => void (await Promise.all(Array.from(clients.values(), ({ client }) => client.end()))));
  const connect = async (name: string) => {
    const [user, database] = [name === 'guest' ? name : 'app', name === 'other' ? 'postgres' : 'shop'];
    const client = new pg.Client({ ...address, user, database, password: 'secret' });
    const heard: string[] = [];
    client.on('notification', ({ payload }) => heard.push(`heard ${payload}`)).on('error', () => undefined);
    await client.connect();
    return { client, heard };
  };
  const lines: string[] = [];
  for (const line of script.split('\n').filter((each) => !each.startsWith('  '))) {
    lines.push(line);
    const [, name, action, text = '', values = '[]'] = /^(\w+)([>&<.]) ?(.*?)(?: -- (.*))?$/.exec(line) ?? [];
    if (name === undefined) continue;
    if (!clients.has(name)) clients.set(name, await connect(name));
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
  it('have sessions of their own, as on a real server', async () => {
    // To record, PGHOST and PGPORT must lead to a new real server with the superuser app and the database shop.
    const file = 'testdata/sessions.txt';
    const script = readFileSync(new URL(file, import.meta.url), 'utf8');
    const played = await play(script, isRecording ? {} : await inLab());
    if (isRecording) writeFileSync(new URL(file, import.meta.url), played);
    else expect(played).toBe(script);
  });

  it("get an error that names the lab's limit where one session can't do the same", async () => {
    const script = readFileSync(new URL('testdata/session-limits.txt', import.meta.url), 'utf8');
    await expect(await play(script, await inLab())).toMatchFileSnapshot('testdata/session-limits.txt');
  });
});
