import { type ByteDuplex, createDuplexPair } from '../../base/index.ts';
import { createTls } from '../real/tls.ts';
import { SocketError, type Sockets, type World } from '../world.ts';
import { createSimulatedClock, type SimulatedClock } from './clock.ts';
import { createSimulatedDisk, type SimulatedDisk } from './disk.ts';
import { createSeededRandom } from './random.ts';

export { createSeededRandom } from './random.ts';
export type { SimulatedClock } from './clock.ts';
export { createSimulatedDisk, type SimulatedDisk } from './disk.ts';

export interface SimulatedWorld extends World {
  readonly clock: SimulatedClock;
  readonly disk: SimulatedDisk;
}

/** The start time of every simulation: 2026-01-01T00:00:00Z. */
const startMs = 1_767_225_600_000;
const firstFreePort = 32_768;

/**
 * A world in which a seed decides everything: time is virtual, sockets and disk are in memory, and processes can't be
 * started. TLS is the real one, so its keys and encrypted bytes differ in each run.
 */
export function createSimulatedWorld(seed: number): SimulatedWorld {
  const random = createSeededRandom(seed);
  const clock = createSimulatedClock(startMs);
  return {
    clock,
    tls: createTls(clock.holdFor),
    random,
    disk: createSimulatedDisk(createSeededRandom(seed ^ 0x5eed)),
    sockets: createSimulatedSockets(),
    processes: {
      confinement: () => Promise.resolve('full'),
      makeFolder: () => Promise.reject(new Error('a simulated world cannot run processes')),
      fork: () => {
        throw new Error('a simulated world cannot run processes');
      },
      ownMemory: () => ({ usedBytes: 0, bytesMax: Number.POSITIVE_INFINITY }),
    },
  };
}

function createSimulatedSockets(): Sockets {
  const listeners = new Map<number, (connection: ByteDuplex, remotePort: number) => void>();
  let nextPort = firstFreePort;
  return {
    async listen(port, onConnection) {
      const taken = port === 0 ? nextPort++ : port;
      if (listeners.has(taken)) throw new SocketError('EADDRINUSE', `port ${taken} is already in use`);
      listeners.set(taken, onConnection);
      return { port: taken, dispose: () => void listeners.delete(taken) };
    },
    async connect(port) {
      const onConnection = listeners.get(port);
      if (onConnection === undefined) throw new SocketError('ECONNREFUSED', `connection to port ${port} refused`);
      const [near, far] = createDuplexPair();
      onConnection(far, nextPort++);
      return near;
    },
    isListening: async (address, port) => address === '127.0.0.1' && listeners.has(port),
  };
}
