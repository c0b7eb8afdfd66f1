import { NetworkError } from '../../linux/kernel/net/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { defineCommand, errorText, flag, giveWay, parseUrl, printResult } from '../../linux/lib/index.ts';
import { promptedLines } from '../../linux/shell/index.ts';
import { type RedisClient, connectToRedis } from './redis-client.ts';
import { type Reply, errorIn, fromUnicode, redisEscapes, splitLine, toBytes } from './resp.ts';
import { EndOfInput } from './resp-reader.ts';
import { refuseAsCalled } from '../refuse-as-called.ts';

/** redis-cli: runs one command, the lines of its input, or what is typed. */
export const redisCli = defineCommand({
  summary: 'Send a command to Redis, or each line of the input',
  usage: '[COMMAND [ARGUMENT]...]',
  flagsFirst: true,
  refuse: refuseAsCalled,
  flags: {
    givenHost: flag.text('-h HOST', 'The server (default: 127.0.0.1)'),
    givenPort: flag.text('-p PORT', 'Its port (default: 6379)'),
    givenPassword: flag.text('-a --pass PASSWORD', 'The password (default: $REDISCLI_AUTH)'),
    givenDatabase: flag.text('-n NUMBER', 'The database'),
    givenUrl: flag.text('-u URL', 'All of these, as redis://:PASSWORD@HOST:PORT/NUMBER'),
    hidesWarning: flag.boolean('(-W) --no-auth-warning', 'Do not warn of a password on the command line'),
    failsOnError: flag.boolean('-e', 'Exit with 1 if the reply is an error'),
    forcesRaw: flag.boolean('(-R) --raw', 'Print bare values, even on a terminal'),
    forcesTypes: flag.boolean('(-N) --no-raw', 'Print types and quotes, even into a pipe'),
    scans: flag.boolean('(-S) --scan', 'List the keys'),
    pattern: flag.text('(-P) --pattern PATTERN', 'With --scan, only the keys that match'),
    showsVersion: flag.boolean('-v --version', 'Show the version'),
    cluster: flag.noEffect('-c', 'no server is part of a cluster, so none redirects'),
  },
  async run(
    process,
    {
      givenHost,
      givenPort,
      givenPassword,
      givenDatabase,
      givenUrl,
      hidesWarning,
      failsOnError,
      forcesRaw,
      forcesTypes,
      scans,
      pattern,
      showsVersion,
    },
    operands,
  ) {
    if (showsVersion)
      return printResult(
        process,
        `redis-cli ${process.variable('REDIS_VERSION') ?? '7.0.15'}, as simulated by Drydock`,
      );
    const url = parseUrl(givenUrl ?? '');
    const host = givenHost ?? url?.host ?? '127.0.0.1';
    const given = givenPort ?? (url === undefined || url.port === 80 ? 6379 : url.port);
    const port = Number.parseInt(String(given), 10) || 0; // as atoi
    if (port < 0 || port > 65_535) return process.complain('Invalid server port.');
    const password = givenPassword ?? url?.userInfo?.replace(/^[^:]*:/, '');
    if (password !== undefined && !hidesWarning)
      await process.complain(
        "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.",
      );
    try {
      const client = await connectToRedis(process, host, port);
      const database = givenDatabase ?? (url?.target.slice(1) || undefined);
      for (const [name, value] of Object.entries({
        AUTH: password ?? process.variable('REDISCLI_AUTH'),
        SELECT: database,
      })) {
        const refusal = value === undefined ? undefined : errorIn(await client.ask([name, fromUnicode(value)]));
        if (refusal !== undefined) await process.complain(`${name} failed: ${refusal}`);
      }
      if (scans) return await listKeys(process, client, fromUnicode(pattern ?? '*'));
      const printsRaw = forcesRaw || (process.file(1)?.terminal === undefined && !forcesTypes);
      if (operands.length === 0) return await runLines(process, client, printsRaw, `${host}:${port}`, database);
      return (await run(process, client, printsRaw, operands.map(fromUnicode))) || !failsOnError ? 0 : 1;
    } catch (error) {
      if (error instanceof NetworkError)
        return process.complain(`Could not connect to Redis at ${host}:${port}: ${errorText(error)}`);
      if (!(error instanceof EndOfInput)) throw error;
      return /^shutdown$/i.test(operands[0] ?? '') ? 0 : process.complain(`Error: ${error.message}`);
    }
  },
});

async function listKeys(process: Process, client: RedisClient, pattern: string): Promise<number> {
  let cursor = '0';
  do {
    const reply = await client.ask(['scan', cursor, 'match', pattern]);
    if (!Array.isArray(reply)) return process.complain(`SCAN error: ${errorIn(reply)}`);
    cursor = String(reply[0]);
    for (const key of reply[1] as string[]) await process.write(1, toBytes(`${key}\n`));
  } while (cursor !== '0');
  return 0;
}

async function runLines(process: Process, client: RedisClient, printsRaw: boolean, address: string, database = '0') {
  let selected = database;
  for await (const line of promptedLines(process, () => `${address}${selected === '0' ? '' : `[${selected}]`}> `)) {
    if (line === undefined || /^(?:quit|exit)$/i.test(line.trim())) break;
    const words = splitLine(fromUnicode(line.slice(0, 100_000)));
    if (words === undefined) await process.print('Invalid argument(s)\n');
    else if (words.length > 0 && (await run(process, client, printsRaw, words)) && /^select$/i.test(words[0] ?? ''))
      selected = words[1] ?? '0';
  }
  return 0;
}

/** Runs a command and prints its answer. Returns false if the answer is an error. */
async function run(process: Process, client: RedisClient, printsRaw: boolean, words: string[]): Promise<boolean> {
  const name = words[0]?.toLowerCase() ?? '';
  const isRaw = name === 'info' || printsRaw;
  const listens = /^p?subscribe$/.test(name);
  if (listens && !isRaw) await process.print('Reading messages... (press Ctrl-C to quit)\n');
  for (let reply = await client.ask(words); ; reply = await client.reader.reply()) {
    const texts = isRaw ? raw(reply) : forPeople(reply, '');
    let part = '';
    for (const text of name === 'info' && typeof reply === 'string' ? [reply] : texts) {
      part += text;
      if (part.length < 4096) continue;
      await process.write(1, toBytes(part));
      part = '';
      await giveWay(process);
    }
    await process.write(1, toBytes(part));
    if (!listens || errorIn(reply) !== undefined) return errorIn(reply) === undefined;
  }
}

function* raw(reply: Reply): Generator<string> {
  if (Array.isArray(reply) && reply.length > 0) for (const item of reply) yield* raw(item);
  else if (reply instanceof Object && 'text' in reply) yield `${reply.text}\n${reply.kind === 'error' ? '\n' : ''}`;
  else yield `${reply ?? ''}\n`;
}

function* forPeople(reply: Reply, indent: string): Generator<string> {
  if (reply === null) yield '(nil)\n';
  else if (typeof reply === 'string') {
    yield '"';
    for (let at = 0; at < reply.length; at += 1024) yield reply.slice(at, at + 1024).replace(/[^ -~]|["\\]/g, escaped);
    yield '"\n';
  } else if (typeof reply !== 'object') yield `(integer) ${reply}\n`;
  else if (Array.isArray(reply)) {
    if (reply.length === 0) yield '(empty array)\n';
    const width = `${reply.length}) `.length;
    for (const [index, item] of reply.entries()) {
      yield (index === 0 ? '' : indent) + `${index + 1}) `.padStart(width);
      yield* forPeople(item, indent + ' '.repeat(width));
    }
  } else if ('text' in reply) yield `${reply.kind === 'error' ? '(error) ' : ''}${reply.text}\n`;
}

function escaped(letter: string): string {
  const name = '"\\'.includes(letter) ? letter : Object.keys(redisEscapes).find((key) => redisEscapes[key] === letter);
  return `\\${name ?? `x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`}`;
}
