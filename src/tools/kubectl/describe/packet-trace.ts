import { type PacketEnd, packetEndText, packetHeaderText, type PacketTrace } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';

/** Drydock's own: the way of a packet. Its addresses stand only where they change. */
export function describePacketTrace(out: Description, { metadata, spec, status }: PacketTrace): void {
  const hops = status?.hops ?? [];
  out.field(0, 'Name', metadata.name);
  out.field(0, 'From', endText(spec.from));
  out.field(0, 'To', endText(spec.to));
  out.field(0, 'Port', spec.protocol === 'ICMP' ? 'ICMP' : `${spec.port}/${spec.protocol}`);
  out.field(0, 'Sent', status?.sent ? 'yes, by a program' : 'no, this is the way that it would take');
  out.field(0, 'Destination', endText(status?.destination ?? {}));
  out.field(0, 'Verdict', status?.verdict);
  out.line(0, 'Hops:');
  out.endColumns();
  const rows = hops.flatMap(({ node, place, before, after, rule }, index) => {
    const [came, goes] = [packetHeaderText(before), packetHeaderText(after)];
    const details = [
      ...(rule === undefined ? [] : [rule]),
      ...(index === 0 || came !== goes ? [`${came === goes ? 'packet' : 'before'}: ${came}`] : []),
      ...(came === goes ? [] : [`after:  ${goes}`]),
    ];
    return [[index + 1, node, place, details[0]], ...details.slice(1).map((detail) => ['', '', '', detail])];
  });
  out.table(1, ['#', 'Node', 'Place', 'What happens'], rows);
}

function endText(end: PacketEnd): string {
  const name = packetEndText(end);
  return name === end.address ? name : `${name} (${end.address})`;
}
