// MongoDB's drivers show an error only if it comes as a reply of their wire protocol.
import { encodeText } from '../../base/index.ts';
import type { Connection } from '../../linux/lib/index.ts';

const opCodes = { reply: 1, query: 2004, message: 2013 } as const;
const bsonTypes = { string: 2, int32: 16 } as const;
const commandNotSupported = 115;
const headerBytes = 16;

/** Answers a driver's first request with an error. Any other client gets the plain text. */
export async function refuseMongoRequest(connection: Connection, text: string): Promise<void> {
  const header: number[] = [];
  // A first request is short, so the fourth byte of its length is zero. In typed text it is not.
  while (header.length < headerBytes && !header[3]) {
    const chunk = await connection.read();
    if (chunk === undefined) break;
    header.push(...chunk.subarray(0, headerBytes));
  }
  const opCode = header.length < headerBytes ? 0 : new DataView(Uint8Array.from(header).buffer).getInt32(12, true);
  if (opCode !== opCodes.query && opCode !== opCodes.message) return connection.write(encodeText(text));

  const requestId = header.slice(4, 8);
  // OP_REPLY has flags, a cursor of 64 bits, an offset and a count. OP_MSG has flags and the kind of its section.
  const start = opCode === opCodes.query ? int32(opCodes.reply, 0, 0, 0, 0, 1) : [...int32(opCodes.message, 0), 0];
  connection.write(Uint8Array.from(withLength([...int32(1), ...requestId, ...start, ...errorDocument(text)])));
  // A driver reports a connection that closes early instead of the error.
  await connection.read();
}

function errorDocument(text: string): readonly number[] {
  const bytes = cString(text);
  return withLength([
    ...[bsonTypes.int32, ...cString('ok'), ...int32(0)],
    ...[bsonTypes.string, ...cString('errmsg'), ...int32(bytes.length), ...bytes],
    ...[bsonTypes.int32, ...cString('code'), ...int32(commandNotSupported)],
    0,
  ]);
}

const int32 = (...values: readonly number[]): readonly number[] =>
  values.flatMap((value) => [0, 8, 16, 24].map((shift) => (value >> shift) & 255));
const cString = (text: string): readonly number[] => [...encodeText(text), 0];
const withLength = (bytes: readonly number[]): readonly number[] => [...int32(bytes.length + 4), ...bytes];
