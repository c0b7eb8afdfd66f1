import { type ByteDuplex, createDeferred, type Deferred, type Disposable } from '../../base/index.ts';
import type { ToolNetworkCalls } from '../../formats/messages/index.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import type { PodConnection } from '../kernel/net/sockets.ts';
import type { Process } from '../kernel/process/process.ts';
import { hangUp } from './connections.ts';

/** How many connections one tool may have open, with those that wait to be accepted. */
const connectionsMax = 512;

interface Listening {
  readonly listener: Disposable;
  readonly backlog: { readonly id: number; readonly remoteAddress: string }[];
  arrival: Deferred<void>;
}

/** Answers a tool's calls for TCP from the network of its process. All that it opens is closed when the process ends. */
export function networkCalls(process: Process): ToolNetworkCalls {
  const connections = new Map<number, ByteDuplex>();
  const listeners = new Map<number, Listening>();
  let lastId = 0;
  const add = (connection: ByteDuplex): number | undefined => {
    if (process.exitCode !== undefined || connections.size >= connectionsMax) return void hangUp(connection);
    connections.set(++lastId, connection);
    return lastId;
  };
  const close = (id: number): void => {
    const [connection, listening] = [connections.get(id), listeners.get(id)];
    connections.delete(id);
    listeners.delete(id);
    if (connection !== undefined) hangUp(connection);
    listening?.listener.dispose();
    listening?.arrival.resolve();
    for (const waiting of listening?.backlog ?? []) close(waiting.id);
  };
  process.onExit(() => [...listeners.keys(), ...connections.keys()].forEach(close));
  return {
    async connect(host, port) {
      const id = await process.system.network.connect(host, port).then(add, codeOf);
      return typeof id === 'number' ? { id } : { errorCode: id ?? 'EMFILE' };
    },
    async listen(port, address) {
      const onConnection = (connection: PodConnection) => {
        const id = add(connection);
        if (id === undefined) return;
        listening.backlog.push({ id, remoteAddress: `${connection.remoteIp}:${connection.remotePort}` });
        listening.arrival.resolve();
      };
      let listening: Listening;
      try {
        const listener = process.system.listen(port, onConnection, { address });
        listening = { listener, backlog: [], arrival: createDeferred() };
        listeners.set(++lastId, listening);
        return { id: lastId, port: listener.port };
      } catch (error) {
        return { errorCode: codeOf(error) };
      }
    },
    async accept(id) {
      const listening = listeners.get(id);
      if (listening?.backlog.length === 0) {
        listening.arrival = createDeferred();
        await listening.arrival.promise;
      }
      return listeners.get(id)?.backlog.shift();
    },
    receive: async (id) => connections.get(id)?.reader.read(),
    send: async (id, data) => connections.get(id)?.writer.write(data),
    endSending: async (id) => connections.get(id)?.writer.end(),
    close: async (id) => close(id),
  };
}

function codeOf(error: unknown): string {
  if (error instanceof NetworkError) return error.code;
  throw error;
}
