import type { Process } from '../../linux/kernel/index.ts';
import { type Connection, connectTo, doWork } from '../../linux/lib/index.ts';
import { RespReader } from './resp-reader.ts';
import { RedisError, type Reply, errorIn, fromUnicode, toUnicode, writeReply } from './resp.ts';

export interface RedisClient {
  readonly connection: Connection;
  readonly reader: RespReader;
  /** Sends a command that has no answer. */
  send(words: string[]): Promise<void>;
  ask(words: string[]): Promise<Reply>;
}

/** Connects to a Redis server. Rejects with NetworkError. */
export async function connectToRedis(process: Process, host: string, port: number): Promise<RedisClient> {
  const connection = await connectTo(process, host, port);
  const reader = new RespReader(process, () => connection.read());
  const send = async (words: string[]) =>
    doWork(
      process,
      writeReply(words, 2, (part) => connection.write(part)),
    );
  return {
    connection,
    reader,
    send,
    async ask(words) {
      await send(words);
      return reader.reply();
    },
  };
}

/** Runs one command on a new connection, and returns the texts of its answer. Rejects if the command fails. */
export async function askRedis(process: Process, host: string, words: readonly string[]): Promise<string[]> {
  // Beside a Service called redis, REDIS_PORT is tcp://… and not a number.
  const client = await connectToRedis(process, host, Number(process.variable('REDIS_PORT')) || 6379);
  try {
    const password = process.variable('REDIS_PASSWORD');
    if (password !== undefined) await client.ask(['auth', fromUnicode(password)]);
    const reply = await client.ask(words.map(fromUnicode));
    if (errorIn(reply) !== undefined) throw new RedisError(errorIn(reply));
    return (Array.isArray(reply) ? reply : [reply]).flatMap((item) =>
      typeof item === 'object' ? [] : [toUnicode(`${item}`)],
    );
  } finally {
    client.connection.close();
  }
}
