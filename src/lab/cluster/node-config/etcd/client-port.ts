import { type Disposable, DisposableStore, messageOf, toDisposable, lazyLoad } from '../../../../base/index.ts';
import type { Member, Members } from '../../../../control-plane/etcd/index.ts';
import { NetworkError, type PodConnection, type PodNetwork } from '../../../../linux/kernel/net/index.ts';
import { toNodeDuplex } from '../../../../platform/real/index.ts';
import type { ClusterAccess } from '../types.ts';
import type { ClientSettings } from './client-settings.ts';
import type { EtcdUrl } from './etcd-flags.ts';
import { StartError } from './start-error.ts';

type Duplex = ReturnType<typeof toNodeDuplex>;

/** Serves the first member of the lab's etcd in the simulated network. Throws a StartError if a port is in use. */
export function openClientPort(cluster: ClusterAccess, network: PodNetwork, settings: ClientSettings): Disposable {
  const parts = new DisposableStore();
  const sockets = new Map<Duplex, Member>();
  const servers = new WeakMap<Member, () => Promise<(socket: Duplex) => void>>();
  const runningMember = () => {
    const first = cluster.planes.members?.list()[0];
    return first?.state() === 'Stopped' ? undefined : first;
  };
  const closeSockets = (except?: Member) => {
    for (const [socket, member] of sockets) if (member !== except) socket.destroy();
  };
  const serve = async (connection: PodConnection) => {
    const socket = toNodeDuplex(connection);
    socket.on('close', () => sockets.delete(socket)).on('error', () => socket.destroy());
    const member = runningMember();
    if (member === undefined) return void socket.destroy();
    sockets.set(socket, member);
    try {
      const load = servers.get(member) ?? lazyLoad(() => loadServer(cluster, member, settings));
      servers.set(member, load);
      const accept = await load();
      if (!socket.destroyed) accept(socket);
    } catch (error) {
      cluster.planes.logOfMember(member.name, `can't answer a client: ${messageOf(error)}`);
      socket.destroy();
    }
  };
  parts.add(toDisposable(() => closeSockets()));
  parts.add(cluster.planes.onChange(() => closeSockets(runningMember())));
  for (const [port, address] of addressesByPort(settings.urls))
    try {
      parts.add(network.listen(port, (connection) => void serve(connection), { address }));
    } catch (error) {
      parts.dispose();
      throw error instanceof NetworkError ? addressInUse({ host: address, port }) : error;
    }
  return parts;
}

/** etcd's error for a port that another program has. */
export const addressInUse = ({ host, port }: Pick<EtcdUrl, 'host' | 'port'>): StartError =>
  new StartError('discovery failed', `listen tcp ${host}:${port}: bind: address already in use`);

/** The simulated network has one listener for each port, so several addresses become all addresses. */
function addressesByPort(urls: readonly EtcdUrl[]): ReadonlyMap<number, string> {
  const addresses = new Map<number, string>();
  for (const { host, port } of urls)
    addresses.set(port, addresses.has(port) ? '0.0.0.0' : host.replace('localhost', '127.0.0.1'));
  return addresses;
}

async function loadServer(
  cluster: ClusterAccess,
  member: Member,
  { urls, tls }: ClientSettings,
): Promise<(socket: Duplex) => void> {
  const { machineClock: clock, planes, world } = cluster;
  const { createServer, Room } = await import('../../../../control-plane/etcd/wire/server/index.ts');
  const served = {
    member,
    members: planes.members as Members,
    endpointOf: (name: string) => (name === member.name ? urls.at(-1)?.text : undefined),
    logRequest: (line: string) => planes.logOfMember(member.name, line),
    clock,
    random: world.random,
    room: new Room(clock, () => world.processes.ownMemory()),
  };
  return createServer(served, tls, 'all');
}
