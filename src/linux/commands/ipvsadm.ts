import { parseIpv4 } from '../../formats/index.ts';
import type { VirtualServer } from '../kernel/net/shown-rules.ts';
import { printLines } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { refusingChanges } from './refusing-changes.ts';

export const ipvsadm = refusingChanges(
  /^(?:-[AEDCRZaed]|--(?:add|edit|delete|clear|restore|zero|set).*)$/,
  'ipvsadm -Ln [--stats] [-t ADDRESS:PORT]',
  defineCommand({
    summary: 'List the virtual servers of IPVS, which only kube-proxy can change',
    helpFlags: '-h',
    flags: {
      tcpService: flag.text('-t --tcp-service ADDRESS:PORT', 'Only this TCP service'),
      udpService: flag.text('-u --udp-service ADDRESS:PORT', 'Only this UDP service'),
      showsStatistics: flag.boolean('--stats', 'Count the connections so far'),
      list: flag.noEffect('-L -l --list', 'listing is the default'),
      numeric: flag.noEffect('-n --numeric', 'addresses are always numbers'),
    },
    async run(process, { tcpService, udpService, showsStatistics }) {
      const only = tcpService !== undefined ? `TCP  ${tcpService}` : udpService !== undefined && `UDP  ${udpService}`;
      const servers = (process.system.network.rules?.virtualServers() ?? [])
        .filter((server) => !only || titleOf(server) === only)
        .sort(byAddress);
      if (only && servers.length === 0) return process.complain('No such service');
      if (!only) await printLines(process, ['IP Virtual Server version 1.2.1 (size=4096)']);
      await printLines(process, showsStatistics ? statistics(servers) : listing(servers));
      return 0;
    },
  }),
);

const titleOf = ({ protocol, ip, port }: VirtualServer) => `${protocol.padEnd(4)} ${ip}:${port}`;

function byAddress(a: VirtualServer, b: VirtualServer): number {
  return a.protocol.localeCompare(b.protocol) || (parseIpv4(a.ip) ?? 0) - (parseIpv4(b.ip) ?? 0) || a.port - b.port;
}

function* listing(servers: readonly VirtualServer[]): Iterable<string> {
  yield 'Prot LocalAddress:Port Scheduler Flags';
  yield '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn';
  for (const server of servers) {
    const { scheduler, persistentSeconds } = server;
    yield `${titleOf(server)} ${scheduler}${persistentSeconds > 0 ? ` persistent ${persistentSeconds}` : ''}`;
    for (const { address, weight, active, inactive } of server.servers)
      yield `  -> ${address.padEnd(28)} Masq    ${`${weight}`.padEnd(6)} ${`${active}`.padEnd(10)} ${`${inactive}`.padEnd(10)}`;
  }
}

/** The lab carries streams, so it has no packets and bytes to count. */
function* statistics(servers: readonly VirtualServer[]): Iterable<string> {
  const row = (title: string, connections: number) =>
    `${title.padEnd(33)} ${`${connections}`.padStart(8)}${'        -'.repeat(4)}`;
  yield 'Prot LocalAddress:Port               Conns   InPkts  OutPkts  InBytes OutBytes';
  yield '  -> RemoteAddress:Port';
  for (const server of servers) {
    yield row(
      titleOf(server),
      server.servers.reduce((sum, { connections }) => sum + connections, 0),
    );
    for (const { address, connections } of server.servers) yield row(`  -> ${address}`, connections);
  }
}
