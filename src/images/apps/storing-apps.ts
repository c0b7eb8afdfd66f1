import { escapeHtml, messageOf } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { connectToPostgres, sqlText } from '../postgres/client/postgres-client.ts';
import { askRedis } from '../redis/redis-client.ts';
import { type App, formOf, htmlPage, text } from './web-app.ts';

const redisHost = (process: Process, usual: string) => process.variable('REDIS_HOST') ?? usual;

/** Writes to the leader, and reads from a follower. */
function guestbook(leader: string, follower: string): App {
  return (process) => async (request) => {
    const ask = (service: string, command: string, ...rest: string[]) => {
      const address = process.variable(`${service.toUpperCase().replace('-', '_')}_SERVICE_HOST`);
      return askRedis(process, (process.variable('GET_HOSTS_FROM') === 'env' && address) || service, [
        command,
        'guestbook',
        ...rest,
      ]);
    };
    const form = formOf(request);
    if (form.get('cmd') === 'set')
      return ask(leader, 'set', form.get('value') ?? '').then(() => text('{"message": "Updated"}'));
    if (form.has('cmd')) return text(`{"data": ${JSON.stringify((await ask(follower, 'get'))[0] ?? '')}}`);
    if (form.has('message')) {
      await ask(leader, 'append', `,${form.get('message')}`);
      return { status: 302, headers: [['Location', './']] };
    }
    const [messages = ''] = await ask(follower, 'get').catch((error) => [`${follower}: ${messageOf(error)}`]);
    return htmlPage(
      `<h2>Guestbook</h2>\n<form method="post"><input name="message"> <button>Submit</button></form>\n${escapeHtml(messages.slice(-16_000)).replaceAll(',', '<br>')}`,
    );
  };
}

/** The apps of courses that keep their data in redis or postgres. */
export const storingApps: Readonly<Record<string, App>> = {
  counter: (process) => async () =>
    text(`${await askRedis(process, redisHost(process, 'localhost'), ['incr', 'count'])}\n`),
  guestbook: guestbook('redis-leader', 'redis-follower'),
  'old-guestbook': guestbook('redis-master', 'redis-slave'),
  vote: (process) => async (request) => {
    const { host, hostname } = process.system;
    const voter = /voter_id=([\w-]{1,64})/.exec(request.header('cookie') ?? '')?.[1] ?? host.random.uuid();
    const vote = formOf(request).get('vote');
    if (vote !== null)
      await askRedis(process, redisHost(process, 'redis'), [
        'rpush',
        'votes',
        JSON.stringify({ voter_id: voter, vote }),
      ]);
    const choices = {
      a: escapeHtml(process.variable('OPTION_A') ?? 'Cats'),
      b: escapeHtml(process.variable('OPTION_B') ?? 'Dogs'),
    };
    const buttons = Object.entries(choices).map(
      ([key, name]) => `<button name="vote" value="${key}">${name}${key === vote ? ' ✓' : ''}</button>`,
    );
    return htmlPage(
      `<h1>${choices.a} vs ${choices.b}!</h1>\n<form method="post">${buttons.join(' ')}</form>\n<p>Processed by container ID ${escapeHtml(hostname)}</p>`,
      ['Set-Cookie', `voter_id=${voter}`],
    );
  },
  result: (process) => async () => {
    const counts = await askVotes(
      process,
      "select count(*) filter (where vote = 'a'), count(*) filter (where vote = 'b') from votes",
    ).then(
      ({ rows: [row] }) => `Cats ${row?.[0]}, Dogs ${row?.[1]}`,
      (error) => `Waiting for db: ${messageOf(error)}`,
    );
    return htmlPage(`<h1>${escapeHtml(counts)}</h1>`, ['Refresh', '2']);
  },
};

/** The worker of the voting app: moves votes from redis to postgres. */
export async function countVotes(process: Process): Promise<number> {
  while (true) {
    let needed = 'db';
    try {
      await askVotes(process, 'create table if not exists votes (id text primary key, vote text not null)');
      needed = 'redis';
      const [, json = ''] = await askRedis(process, redisHost(process, 'redis'), ['blpop', 'votes', '0']);
      needed = 'db';
      const {
        rows: [[voter, vote] = []],
      } = await askVotes(
        process,
        `insert into votes select * from json_to_record(${sqlText(json)}) as given(voter_id text, vote text)
         on conflict (id) do update set vote = excluded.vote returning *`,
      );
      await process.print(`Processing vote for '${vote}' by '${voter}'\n`);
    } catch (error) {
      await process.complain(`Waiting for ${needed}: ${messageOf(error)}`);
      await process.sleep(1000);
    }
  }
}

async function askVotes(process: Process, sql: string) {
  const client = await connectToPostgres(process, {
    host: process.variable('POSTGRES_HOST') ?? 'db',
    port: Number(process.variable('POSTGRES_PORT')) || 5432,
    user: 'postgres',
    database: 'postgres',
    password: async () => 'postgres',
  });
  return client.select(sql).finally(() => client.connection.close());
}
