import { serverText } from '../../base/index.ts';
import { formatIpv4, parseIpv4 } from '../../formats/index.ts';
import { formatRoute, type Interfaces, type Link, type Route } from '../kernel/net/links.ts';
import { cidrContains, parseCidr } from '../kernel/net/address.ts';
import type { Process } from '../kernel/process/process.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag, unsupported } from '../lib/command/index.ts';

/** How to print. busybox's ip says less than iproute2's. */
interface Style {
  readonly isBusybox: boolean;
  readonly isOneLine: boolean;
  readonly isBrief: boolean;
  readonly hasDetails: boolean;
  readonly isOnlyIpv4: boolean;
}

const noColors = 'the same text is printed, without colours';
const noPrefix = 'any valid prefix is expected rather than';
const readOnly = serverText("this lab's network is set up by Kubernetes, and can only be shown");

/** In the order in which iproute2 tries them. */
const flagNames =
  'family human-readable iec stats statistics details resolve oneline timestamp tshort force batch brief pretty color Numeric all'.split(
    ' ',
  );

/** Any start of a flag's name stands for it: `-det` is `-details`. */
const withFullFlags = (args: readonly string[]): readonly string[] =>
  args.map((arg) =>
    arg.replace(/^--?([\w-]+)/, (_, start: string) => `-${flagNames.find((name) => name.startsWith(start)) ?? start}`),
  );

/** ip addr, link, route and neigh. They show, but change nothing. */
export const ip = defineCommand({
  summary: 'Show addresses, interfaces, routes and neighbours',
  usage: 'OBJECT [show] [dev NAME]',
  syntax: 'words',
  rewrite: withFullFlags,
  details: `Objects:
  address  The interfaces with their IP addresses
  link     The interfaces
  route    The routing table. "ip route get ADDRESS" finds one route
  neigh    The MAC addresses of neighbours
Objects and options may be shortened, as in "ip -br a".`,
  flags: {
    version: flag.lastOf({
      inet: flag.boolean('-4', 'Only IPv4'),
      inet6: flag.boolean('-6', 'Only IPv6, which the lab lacks'),
    }),
    familyName: flag.text('-family NAME', 'inet is -4, and inet6 is -6'),
    isBrief: flag.boolean('-brief', 'A table with a row for each interface'),
    hasDetails: flag.boolean('-details', 'Add the kind of each virtual interface'),
    isOneLine: flag.boolean('-oneline', 'Join the lines of each entry'),
    color: flag.noEffect('-color [WHEN]', noColors),
    lacking: flag.notSimulated(
      '-0, -stats -statistics, -human-readable, -iec, -resolve, -timestamp, -tshort, -force, -pretty, -Numeric, -all',
    ),
  },
  run(process, { version, familyName, isBrief, hasDetails, isOneLine }, operands) {
    const [topic = '', ...words] = operands;
    const family = familyName ?? version ?? '';
    if (!/^(?:4|6|inet6?|)$/.test(family)) throw unsupported(`-f ${family}`);
    const style = {
      isBusybox: hasBusybox(process),
      isBrief,
      hasDetails,
      isOnlyIpv4: family === '4' || family === 'inet',
      isOneLine,
    };
    const object = ['address', 'route', 'link', 'neighbour', 'neighbor'].find(
      (name) => topic !== '' && name.startsWith(topic),
    );
    if (object === undefined)
      return process.complain(
        serverText(
          'Usage in this lab: ip [-4] [-br] [-d] address|link|route|neigh [show] [dev NAME]\n                   ip route get ADDRESS',
        ),
      );
    const state = process.system.network.interfaces();
    if (object === 'route' && words[0] === 'get') return getRoute(process, state, words[1] ?? '', style);
    if (/^(add|del|delete|set|change|replace|flush)$/.test(words[0] ?? ''))
      return process.complain(`RTNETLINK answers: Operation not permitted (${readOnly})`, 2);
    const [keyword, value] = words.filter((word) => !/^(s|sh|show|list|ls|up)$/.test(word));
    const selects = (name: string) => (keyword === name ? value : undefined);
    const isLinks = object === 'address' || object === 'link';
    const device = selects('dev') ?? (isLinks && value === undefined ? keyword : undefined);
    if (device !== undefined && state.links.every(({ name }) => name !== device))
      return process.complain(
        style.isBusybox ? `ip: can't find device '${device}'` : `Device "${device}" does not exist.`,
      );
    const fits = (wanted: string | undefined, actual: string | undefined) => wanted === undefined || wanted === actual;
    const withoutDevice = (line: string) => (device === undefined ? line : line.replace(` dev ${device}`, ''));
    let lines: readonly string[];
    if (isLinks) {
      lines = state.links
        .filter(
          (link) => fits(device, link.name) && fits(selects('type'), link.kind) && fits(selects('master'), link.master),
        )
        .flatMap((link) => linkLines(link, object === 'address', style, state));
    } else if (object === 'route') {
      lines = state.routes
        .filter(
          (route) => fits(device, route.device) && fits(value === undefined ? keyword : undefined, route.destination),
        )
        .map((route) => withoutDevice(routeLine(route, style)));
    } else {
      lines = state.neighbours
        .filter((neighbour) => fits(device, neighbour.device))
        .map(({ ip, device, mac, tunnelTo }) => {
          const status = tunnelTo === undefined ? 'REACHABLE' : 'PERMANENT';
          return withoutDevice(
            `${ip} dev ${device} lladdr ${mac} ${style.isBusybox ? `used 0/0/0 probes 0 ${status}` : `${status} `}`,
          );
        });
    }
    return printResult(process, family.endsWith('6') ? [] : lines);
  },
});

/** bridge fdb and bridge link. */
export const bridge = defineCommand({
  summary: "Show the bridges' MAC addresses (fdb) or ports (link)",
  usage: 'fdb|link [show] [dev NAME]',
  syntax: 'words',
  rewrite: withFullFlags,
  flags: {
    color: flag.noEffect('-color [WHEN]', noColors),
    lacking: flag.notSimulated('-stats -statistics, -details, -oneline, -timestamp, -pretty'),
  },
  run(process, _, operands) {
    const [topic = '', ...words] = operands;
    const { links, neighbours } = process.system.network.interfaces();
    const device = words.includes('dev') ? words[words.indexOf('dev') + 1] : undefined;
    if (!/^(f|fdb|l|link)$/.test(topic) || !/^(s|sh|show|list|dev|)$/.test(words[0] ?? ''))
      return process.complain(serverText('Usage in this lab: bridge fdb|link [show] [dev NAME]'));
    if (device !== undefined && links.every(({ name }) => name !== device))
      return process.complain(`Cannot find device "${device}"`, 255);
    const ports = links.filter(({ name, master }) => master !== undefined && (device ?? name) === name);
    if (topic.startsWith('l'))
      return printResult(
        process,
        ports.map((port) => `${headOf(port)} master ${port.master} state forwarding priority 32 cost 2 `),
      );
    const on = (name: string) => (device === undefined ? ` dev ${name}` : '');
    const entries = neighbours.flatMap(({ mac, port, tunnelTo, device: own }) => {
      if ((device ?? port ?? own) !== (port ?? own)) return [];
      if (tunnelTo !== undefined) return [`${mac}${on(own)} dst ${tunnelTo} self permanent`];
      return port === undefined ? [] : [`${mac}${on(port)} master ${own} `];
    });
    return printResult(process, [
      ...entries,
      ...ports.map(({ mac, name, master }) => `${mac}${on(name)} master ${master} permanent`),
    ]);
  },
});

/** The last address of the network of an address such as 10.244.0.1/24. */
export function broadcastOf(address: string): string {
  return formatIpv4(parseCidr(address).last);
}

function getRoute(process: Process, { links, routes }: Interfaces, target: string, { isBusybox }: Style) {
  const value = parseIpv4(target);
  if (value === undefined)
    return process.complain(isBusybox ? 'ip: need at least destination address' : `Error: ${noPrefix} "${target}".`);
  const isLocal = target.startsWith('127.') || links.some(({ address }) => address?.startsWith(`${target}/`));
  // The ranges of a table don't overlap, and the default route comes first.
  const route = routes.findLast(
    ({ destination }) => destination === 'default' || cidrContains(parseCidr(destination), value),
  );
  if (route === undefined && !isLocal) return process.complain('RTNETLINK answers: Network is unreachable', 2);
  const way = isLocal
    ? `local ${target} dev lo`
    : `${target}${route?.via === undefined ? '' : ` via ${route.via}`} dev ${route?.device}`;
  const source = `src ${isLocal ? target : route?.sourceIp} `;
  return printResult(
    process,
    isBusybox
      ? [`${way}  ${source}`]
      : [`${way} ${source}uid ${process.system.spec.user.uid} `, `    cache ${isLocal ? '<local> ' : ''}`],
  );
}

function routeLine(route: Route, { isBusybox }: Style): string {
  const line = formatRoute(route);
  if (!isBusybox) return `${line} `;
  return `${line.replace('proto kernel scope link', 'scope link ')} `;
}

const nameOf = ({ name, peerIndex }: Link) => (peerIndex === undefined ? name : `${name}@if${peerIndex}`);
const flagsOf = ({ kind }: Link) =>
  kind === 'dummy'
    ? '<BROADCAST,NOARP>'
    : kind === 'loopback'
      ? '<LOOPBACK,UP,LOWER_UP>'
      : '<BROADCAST,MULTICAST,UP,LOWER_UP>';
const headOf = (link: Link) => `${link.index}: ${nameOf(link)}: ${flagsOf(link)} mtu ${link.mtu}`;

function linkLines(link: Link, withAddress: boolean, style: Style, { links }: Interfaces): readonly string[] {
  const { kind, mac, master, name } = link;
  const addresses = link.address === undefined ? (link.ips ?? []).map((each) => `${each}/32`) : [link.address];
  if (withAddress && style.isOnlyIpv4 && addresses.length === 0) return [];
  const state = kind === 'dummy' ? 'DOWN' : kind === 'loopback' || kind === 'vxlan' ? 'UNKNOWN' : 'UP';
  if (style.isBrief) {
    const rest = withAddress ? addresses.map((address) => `${address} `).join('') : `${mac} ${flagsOf(link)} `;
    return [`${nameOf(link).padEnd(16)} ${state.padEnd(14)} ${rest}`];
  }
  const more = style.isBusybox ? '' : `state ${state} ${withAddress ? '' : 'mode DEFAULT '}group default `;
  const lines = [
    `${headOf(link)} qdisc ${kind === 'dummy' ? 'noop' : 'noqueue'} ${master === undefined ? '' : `master ${master} `}${more}qlen 1000`,
  ];
  if (!(withAddress && style.isOnlyIpv4))
    lines.push(
      kind === 'loopback' ? `    link/loopback ${mac} brd ${mac}` : `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`,
    );
  const outerIp = links.find((other) => other.kind === 'ether')?.address?.split('/')[0];
  if (style.hasDetails && kind === 'vxlan')
    lines.push(`    vxlan id 1 local ${outerIp} dev eth0 srcport 0 0 dstport 8472 nolearning ttl auto ageing 300 `);
  else if (style.hasDetails && (kind === 'veth' || kind === 'bridge')) lines.push(`    ${kind} `);
  if (!withAddress) return style.isOneLine ? [lines.join('\\')] : lines;
  const scopeOf = (address: string) =>
    kind === 'loopback'
      ? 'scope host'
      : address.endsWith('/32')
        ? 'scope global'
        : `brd ${broadcastOf(address)} scope global`;
  const lifetime = '       valid_lft forever preferred_lft forever';
  const entries = addresses.map((address) => [`    inet ${address} ${scopeOf(address)} ${name}`, lifetime]);
  return style.isOneLine
    ? entries.map((entry) => `${link.index}: ${name}${entry.join('\\')}`)
    : lines.concat(entries.flat());
}
