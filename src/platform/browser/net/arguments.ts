import { codedError, type Endpoint } from './driver.ts';

/** Where to listen or connect. */
export interface Place {
  readonly port?: number | string | null | undefined;
  readonly host?: string | null | undefined;
  readonly path?: string | null | undefined;
}

/** Reads `(options)`, `(path)` and `(port, host)`, each with an optional callback at the end. */
export function readArguments<Options extends Place>(args: readonly unknown[]): [Options, (() => void) | undefined] {
  const [first, second] = args;
  const last = args.at(-1);
  const callback = typeof last === 'function' ? (last as () => void) : undefined;
  if (typeof first === 'object' && first !== null) return [first as Options, callback];
  if (typeof first === 'string' && Number.isNaN(Number(first))) return [{ path: first } as Options, callback];
  const port = typeof first === 'function' ? undefined : first;
  return [{ port, host: typeof second === 'string' ? second : undefined } as Options, callback];
}

/** Throws for a port that is out of range. */
export function toEndpoint({ port, host, path }: Place, defaultHost: string): Endpoint {
  if (path) return { address: path };
  const number = Number(port ?? 0);
  if (!Number.isInteger(number) || number < 0 || number > 65_535)
    throw codedError('ERR_SOCKET_BAD_PORT', `Port should be >= 0 and < 65536. Received ${port}.`, RangeError);
  return { address: host || defaultHost, port: number };
}

/** What `address()` answers for a TCP endpoint. */
export function toAddressInfo({ address, port = 0 }: Endpoint): { address: string; family: string; port: number } {
  return { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port };
}
