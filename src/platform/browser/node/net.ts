import { readArguments } from '../net/arguments.ts';
import { Server } from '../net/server.ts';
import { Socket, type SocketOptions } from '../net/socket.ts';

export { BlockList, isIP, isIPv4, isIPv6 } from '../net/addresses.ts';
export { setNetDriver } from '../net/current-driver.ts';
export type { Connection, Endpoint, Listener, NetDriver } from '../net/driver.ts';
export { connect as createConnection, Server, Socket };

/** Takes `(options)`, `(path)` or `(port, host)`, and a listener for `connect`. */
export function connect(...args: unknown[]): Socket {
  const [options] = readArguments<SocketOptions>(args);
  const socket = new Socket(options);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(...args);
}

/** A server that does not listen yet. */
export function createServer(...args: ConstructorParameters<typeof Server>): Server {
  return new Server(...args);
}
