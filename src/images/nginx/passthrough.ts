import { concatBytes, decodeText, joinDuplexes, messageOf, startingWith } from '../../base/index.ts';
import type { PodConnection } from '../../linux/kernel/net/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { type AwaitClient, handshakeByte, hangUp, parseUrl } from '../../linux/lib/index.ts';
import type { Config } from './config.ts';
import { logError } from './logs.ts';

/** How many TLS connections each nginx is passing on. Requests have their own count, in connections.ts. */
const counts = new WeakMap<Process, number>();

/**
 * `lab_ssl_passthrough ADDRESS` in a server: a TLS connection for its name goes there unopened. Resolves with undefined
 * when such a connection is over. Any other connection comes back, with all its bytes still unread.
 */
export async function passThrough(
  process: Process,
  config: Config,
  port: number,
  plain: PodConnection,
  awaitClient: AwaitClient,
): Promise<PodConnection | undefined> {
  const record = await awaitClient(readRecord(plain));
  const { writer, remoteIp, remotePort } = plain;
  const client = { reader: startingWith(record, plain.reader), writer, remoteIp, remotePort };
  const name = serverNameOf(record);
  const server = config.servers.find(
    ({ tlsPorts, names }) => tlsPorts.includes(port) && names.some(({ text }) => text === name),
  );
  const address = parseUrl(server?.block.directives.get('lab_ssl_passthrough')?.[0]?.args[0] ?? '');
  if (address === undefined) return client;
  const count = (change: number) => counts.set(process, (counts.get(process) ?? 0) + change).get(process) ?? 0;
  try {
    // The limit also ends the loop if the Service leads back to this nginx.
    if (2 * count(1) > config.connectionsMax)
      throw new Error(`${config.connectionsMax} worker_connections are not enough`);
    const { network } = process.system;
    const backend = await process.block(
      network.connect(address.host, address.port, undefined, undefined, undefined, `${remoteIp}:${remotePort}`),
    );
    await process.block(joinDuplexes(client, backend)).finally(() => hangUp(backend));
  } catch (error) {
    if (process.exitCode === undefined)
      logError(process, config, 'error', `${messageOf(error)} while passing on TLS for ${name}, client: ${remoteIp}`);
  } finally {
    count(-1);
    hangUp(client);
  }
  return undefined;
}

/** Reads at least the first record of TLS, which has less than 64 KiB. Of other protocols, it reads the first bytes. */
async function readRecord({ reader }: PodConnection): Promise<Uint8Array> {
  let bytes: Uint8Array = new Uint8Array(0);
  let length = 0;
  do {
    const more = await reader.read();
    if (more === undefined) break;
    // The room doubles, so a client that sends single bytes causes few copies.
    if (length + more.length > bytes.length) bytes = concatBytes([bytes, new Uint8Array(bytes.length + more.length)]);
    bytes.set(more, length);
    length += more.length;
  } while (bytes[0] === handshakeByte && length < 5 + numberAt(bytes, 3));
  return bytes.subarray(0, length);
}

/** The name that a ClientHello asks for. RFC 8446, 4.1.2, and RFC 6066, 3. */
function serverNameOf(record: Uint8Array): string | undefined {
  if (record[0] !== handshakeByte) return undefined;
  let at = 43; // after the heads of the record and the handshake, the version and the random bytes
  at += 1 + (record[at] ?? 0); // the session
  at += 2 + numberAt(record, at); // the ciphers
  at += 1 + (record[at] ?? 0); // the ways to compress
  // Each extension has a type and a length. Type 0 is server_name.
  for (at += 2; at + 9 < record.length; at += 4 + numberAt(record, at + 2))
    if (numberAt(record, at) === 0)
      return decodeText(record.subarray(at + 9, at + 9 + numberAt(record, at + 7))).toLowerCase();
  return undefined;
}

function numberAt(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) * 256 + (bytes[at + 1] ?? 0);
}
