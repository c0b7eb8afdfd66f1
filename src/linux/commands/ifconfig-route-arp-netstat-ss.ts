import { formatIpv4 } from '../../formats/index.ts';
import type { Link } from '../kernel/net/links.ts';
import type { SocketState } from '../kernel/net/sockets.ts';
import { parseCidr } from '../kernel/net/address.ts';
import type { Process } from '../kernel/process/process.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { broadcastOf } from './ip-bridge.ts';

const numeric = 'addresses and ports are always numbers';
const onlyIpv4 = 'the network has only IPv4';

/** ifconfig, as busybox prints it. The lab counts no packets. */
export const ifconfig = defineCommand({
  summary: 'Show the network interfaces',
  usage: '[INTERFACE]',
  helpFlags: '-h',
  flags: {
    all: flag.noEffect('-a', 'all interfaces are listed'),
  },
  run(process, _, operands) {
    const [name, ...changes] = operands;
    if (changes.length > 0) return process.complain('ifconfig: SIOCSIFADDR: Operation not permitted');
    const links = process.system.network.interfaces().links.filter((link) => (name ?? link.name) === link.name);
    if (links.length === 0)
      return process.complain(`ifconfig: ${name}: error fetching interface information: Device not found`);
    return printResult(process, links.sort((a, b) => (a.name < b.name ? -1 : 1)).flatMap(describe));
  },
});

export const route = defineCommand({
  summary: 'Show the routing table',
  helpFlags: '-h',
  flags: {
    isNumeric: flag.boolean('-n', 'Print 0.0.0.0 in place of default and *'),
    showsWindow: flag.boolean('-e', 'Show the columns of netstat -r'),
  },
  run(process, { isNumeric, showsWindow }, operands) {
    if (operands.length > 0) return process.complain('route: SIOCADDRT: Operation not permitted');
    return printRoutes(process, isNumeric, showsWindow);
  },
});

export const arp = defineCommand({
  summary: 'Show the MAC addresses of neighbours',
  usage: '[ADDRESS]',
  helpFlags: '-h',
  flags: {
    onlyDevice: flag.text('-i INTERFACE', 'Only those on this interface'),
    format: flag.noEffect('-a', "busybox's arp has one format"),
    numeric: flag.noEffect('-n', numeric),
    lacking: flag.notSimulated('-e, -v --verbose, --numeric, --all, -H TYPE, -A FAMILY'),
  },
  run(process, { onlyDevice }, operands) {
    const neighbours = process.system.network
      .interfaces()
      .neighbours.filter(({ ip, device }) => (operands[0] ?? ip) === ip && (onlyDevice ?? device) === device);
    const lines = neighbours.map(
      ({ ip, mac, device, tunnelTo }) =>
        `? (${ip}) at ${mac} [ether] ${tunnelTo === undefined ? '' : 'PERM'} on ${device}`,
    );
    return printResult(process, lines);
  },
});

/** netstat. Addresses and ports are always numbers, and -p knows no programs. */
export const netstat = defineCommand({
  summary: 'List connections and listening ports',
  helpFlags: '-h',
  flags: {
    tcp: flag.boolean('-t', 'TCP sockets'),
    udp: flag.boolean('-u', 'UDP sockets'),
    raw: flag.boolean('-w', 'Raw sockets, of which there are none'),
    listening: flag.boolean('-l', 'Only listening sockets'),
    all: flag.boolean('-a', 'Both listening and connected sockets'),
    showsProgram: flag.boolean('-p', 'Add the column for the program, which stays empty'),
    showsRoutes: flag.boolean('-r', 'Show the routing table instead'),
    isNumeric: flag.boolean('-n', 'With -r: print 0.0.0.0 in place of default and *'),
    showsMetric: flag.boolean('-e', 'With -r: show the columns of route'),
    ipv4: flag.noEffect('-4', onlyIpv4),
  },
  run(process, { tcp, udp, raw, listening, all, showsProgram, showsRoutes, isNumeric, showsMetric }) {
    if (showsRoutes) return printRoutes(process, isNumeric, !showsMetric);
    const title = all ? 'servers and established' : listening ? 'only servers' : 'w/o servers';
    const row = (protocol: string, local: string, remote: string, state: string, queues = '     0      0') =>
      `${protocol.padEnd(5)} ${queues} ${local.padEnd(23)} ${remote.padEnd(23)} ${state.padEnd(12)}${showsProgram ? (protocol === 'Proto' ? 'PID/Program name' : '-') : ''}`;
    // No program has a raw socket.
    const sockets = raw && !tcp && !udp ? [] : socketsFor(process, { tcp, udp, listening, all });
    return printResult(process, [
      `Active Internet connections (${title})`,
      row('Proto', 'Local Address', 'Foreign Address', 'State', 'Recv-Q Send-Q'),
      ...sockets.map(({ protocol, local, remote }) =>
        row(
          protocol.toLowerCase(),
          local,
          remote ?? '0.0.0.0:*',
          remote !== undefined ? 'ESTABLISHED' : protocol === 'TCP' ? 'LISTEN' : '',
        ),
      ),
    ]);
  },
});

/** ss. Addresses and ports are always numbers, and -p knows no programs. */
export const ss = defineCommand({
  summary: 'List connections and listening ports',
  helpFlags: '-h',
  flags: {
    tcp: flag.boolean('-t --tcp', 'TCP sockets'),
    udp: flag.boolean('-u --udp', 'UDP sockets'),
    listening: flag.boolean('-l --listening', 'Only listening sockets'),
    all: flag.boolean('-a --all', 'Both listening and connected sockets'),
    omitsHeader: flag.boolean('-H --no-header', 'Leave out the line of titles'),
    numeric: flag.noEffect('-n --numeric', numeric),
    ipv4: flag.noEffect('-4', onlyIpv4),
    processes: flag.noEffect('-p --processes', "a socket's process is not known, and ss then leaves the column empty"),
  },
  run(process, { tcp, udp, listening, all, omitsHeader }) {
    const rows = socketsFor(process, { tcp, udp, listening, all }).map(({ protocol, local, remote }) => {
      const state = remote !== undefined ? 'ESTAB' : protocol === 'TCP' ? 'LISTEN' : 'UNCONN';
      return [
        protocol.toLowerCase(),
        state,
        '0',
        state === 'LISTEN' ? '4096' : '0',
        ...local.split(':'),
        ...(remote ?? '0.0.0.0:*').split(':'),
      ];
    });
    if (!omitsHeader)
      rows.unshift(['Netid', 'State', 'Recv-Q', 'Send-Q', 'Local Address', 'Port', 'Peer Address', 'Port']);
    const widths = Array.from({ length: 8 }, (_, column) =>
      rows.reduce((most, row) => Math.max(most, row[column]?.length ?? 0), 0),
    );
    const lines = rows.map((row) => {
      const cells = row.map((cell, column) =>
        column === 4 || column === 6
          ? `${cell.padStart(widths[column] ?? 0)}:`
          : `${cell.padEnd(widths[column] ?? 0)} `,
      );
      return `${cells.slice(tcp === udp ? 0 : 1).join('')}${row[0] === 'Netid' ? 'Process' : ''}`;
    });
    return printResult(process, lines);
  },
});

function socketsFor(
  process: Process,
  { tcp, udp, listening, all }: Readonly<Record<'tcp' | 'udp' | 'listening' | 'all', boolean>>,
): readonly SocketState[] {
  const isChosen = ({ protocol, remote }: SocketState) =>
    (tcp === udp || (protocol === 'TCP' ? tcp : udp)) && (all || listening === (remote === undefined));
  return process.system.network.sockets().filter(isChosen);
}

function printRoutes(process: Process, isNumeric: boolean, showsWindow: boolean): Promise<number> {
  const [titles, zeros] = showsWindow
    ? ['  MSS Window  irtt', '    0 0          0']
    : ['Metric Ref    Use', '0      0        0'];
  const row = (cells: readonly string[], flags: string, rest: string) =>
    `${cells.map((cell) => cell.padEnd(16)).join('')}${flags.padEnd(6)}${rest}`;
  return printResult(process, [
    'Kernel IP routing table',
    row(['Destination', 'Gateway', 'Genmask'], 'Flags', `${titles} Iface`),
    ...process.system.network.interfaces().routes.map(({ destination, via, device }) => {
      const cidr = destination === 'default' ? '0.0.0.0/0' : destination;
      const target = (isNumeric ? cidr : destination).replace(/\/.*/, '');
      return row(
        [target, via ?? (isNumeric ? '0.0.0.0' : '*'), maskOf(cidr)],
        via === undefined ? 'U' : 'UG',
        `${zeros} ${device}`,
      );
    }),
  ]);
}

function describe({ name, kind, mac, address, mtu }: Link): readonly string[] {
  const isLoopback = kind === 'loopback';
  const broadcast = (cidr: string) => (isLoopback ? '' : `  Bcast:${kind === 'vxlan' ? '0.0.0.0' : broadcastOf(cidr)}`);
  return [
    `${name.padEnd(9)} Link encap:${isLoopback ? 'Local Loopback' : `Ethernet  HWaddr ${mac.toUpperCase()}`}  `,
    ...(address === undefined
      ? []
      : [`          inet addr:${address.split('/')[0]}${broadcast(address)}  Mask:${maskOf(address)}`]),
    `          UP ${isLoopback ? 'LOOPBACK RUNNING' : 'BROADCAST RUNNING MULTICAST'}  MTU:${mtu}  Metric:1`,
    '',
  ];
}

function maskOf(cidr: string): string {
  const { first, last } = parseCidr(cidr);
  return formatIpv4(2 ** 32 - 1 - (last - first));
}
