import { decodeText } from '../../../base/index.ts';
import { MemoryLimitError, type Process, readAllBytesMax } from '../../../linux/kernel/index.ts';
import { connectTo, giveWay } from '../../../linux/lib/index.ts';
import {
  MessageQueue,
  type PostgresMessage,
  noticeFields,
  numberAt,
  packMessage,
  rowValues,
  socketGreeting,
  textsIn,
} from './postgres-messages.ts';

export interface PostgresTarget {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly database: string;
  /** Further fields of the startup message, such as `options`. */
  readonly parameters?: readonly (readonly [string, string])[];
  /** The system's user, if the original would use the local socket. */
  readonly socketUser?: string | undefined;
  /** True if `sslmode` allows no connection without TLS. */
  readonly needsTls?: boolean;
  readonly password: () => Promise<string | undefined>;
}

/** What one statement gave. */
export interface Rows {
  readonly columns: readonly { readonly name: string; readonly isNumber: boolean }[];
  readonly rows: (string | null)[][];
}

export type Outcome =
  | ({ readonly kind: 'done'; readonly tag: string } & Rows)
  | { readonly kind: 'error' | 'notice'; readonly fields: Partial<Record<string, string>> }
  | { readonly kind: 'copied'; readonly bytes: Uint8Array }
  | { readonly kind: 'wants data' };

/** The server has refused a login or a statement. */
export class PostgresError extends Error {}

export type PostgresClient = Awaited<ReturnType<typeof connectToPostgres>>;

/** The OIDs of the types whose values are aligned right. */
const numberTypes = [20, 21, 23, 26, 28, 700, 701, 790, 1700];

/** Logs in to the lab's PostgreSQL. Rejects with NetworkError or PostgresError. */
export async function connectToPostgres(process: Process, target: PostgresTarget) {
  const connection = await connectTo(process, target.host, target.port);
  const queue = new MessageQueue();
  const next = async (): Promise<PostgresMessage> => {
    await giveWay(process);
    const message = queue.take();
    if (message !== undefined) return message;
    const chunk = await connection.read();
    if (chunk === undefined) throw new Error('server closed the connection unexpectedly');
    queue.add(chunk);
    return next();
  };
  try {
    const { user, database, parameters = [] } = target;
    if (target.socketUser !== undefined) connection.write(socketGreeting(target.socketUser));
    else if (target.needsTls) throw new PostgresError('server does not support SSL, but SSL was required');
    connection.write(packMessage('', 3 << 16, 'user', user, 'database', database, ...parameters.flat(), ''));
    for (let { type, body } = await next(); type !== 'Z'; { type, body } = await next()) {
      if (type === 'E') throw new PostgresError(`FATAL:  ${noticeFields(body).M}`);
      if (type !== 'R' || numberAt(body, 0) === 0) continue;
      const password = await target.password();
      if (password === undefined) throw new PostgresError('fe_sendauth: no password supplied');
      connection.write(packMessage('p', password));
    }
  } catch (error) {
    connection.close();
    throw error;
  }
  async function* query(sql: string): AsyncGenerator<Outcome> {
    connection.write(packMessage('Q', sql));
    let result: Rows = { columns: [], rows: [] };
    let heldBytes = 0;
    for (let { type, body } = await next(); type !== 'Z'; { type, body } = await next()) {
      heldBytes += body.length + 100;
      if (heldBytes > readAllBytesMax) throw new MemoryLimitError(readAllBytesMax);
      if (type === 'T') result = { columns: columnsIn(body), rows: [] };
      else if (type === 'D') result.rows.push(rowValues(body));
      else if (type === 'E' || type === 'N')
        yield { kind: type === 'E' ? 'error' : 'notice', fields: noticeFields(body) };
      else if (type === 'G') yield { kind: 'wants data' };
      else if (type === 'd') yield { kind: 'copied', bytes: body };
      else if (type === 'c')
        await next(); // psql shows no tag after the data
      else if (type === 'C') {
        yield { kind: 'done', tag: textsIn(body)[0] ?? '', ...result };
        result = { columns: [], rows: [] };
      }
    }
  }
  /** The rows of the last statement. Rejects with PostgresError. */
  async function select(sql: string): Promise<Rows> {
    let last: Outcome | undefined;
    for await (const outcome of query(sql)) if (outcome.kind !== 'notice') last = outcome;
    if (last?.kind === 'done') return last;
    throw new PostgresError(last?.kind === 'error' ? last.fields.M : 'no result');
  }
  return { connection, query, select };
}

/** A text as a constant of SQL. */
export const sqlText = (text: string): string => `'${text.replaceAll("'", "''")}'`;

function columnsIn(body: Uint8Array): Rows['columns'] {
  const columns = [];
  for (let at = 2, end = body.indexOf(0, at); end >= 0; at = end + 19, end = body.indexOf(0, at))
    columns.push({ name: decodeText(body.subarray(at, end)), isNumber: numberTypes.includes(numberAt(body, end + 7)) });
  return columns;
}
