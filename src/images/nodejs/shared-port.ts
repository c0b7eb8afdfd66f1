import type { System } from '../../linux/kernel/index.ts';
import type { PodConnection, PodListener, PodNetwork } from '../../linux/kernel/net/index.ts';

type Accept = (connection: PodConnection) => void;

type Ports = Map<number, { readonly listener: PodListener; readonly turns: Set<Accept> }>;

const sharedPorts = new WeakMap<PodNetwork, Ports>();

/**
 * Listens on a port together with the other workers of Node.js's `cluster`. They get the connections in turn. The port
 * closes when the last one leaves. Throws NetworkError.
 */
export function listenShared(
  system: System,
  port: number,
  accept: Accept,
  options: { readonly address: string },
): PodListener {
  const ports: Ports = sharedPorts.get(system.network) ?? new Map();
  sharedPorts.set(system.network, ports);
  const turns = ports.get(port)?.turns ?? new Set<Accept>();
  const giveToNext: Accept = (connection) => {
    const [next = accept] = turns;
    turns.delete(next);
    turns.add(next);
    next(connection);
  };
  const listener = ports.get(port)?.listener ?? system.listen(port, giveToNext, options);
  ports.set(port, { listener, turns: turns.add(accept) });
  return {
    port: listener.port,
    dispose() {
      if (!turns.delete(accept) || turns.size > 0) return;
      ports.delete(port);
      listener.dispose();
    },
  };
}
