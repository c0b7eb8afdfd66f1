import { say, type Translate } from '../../../../base/index.ts';
import { type ObjectRef, type PacketTrace, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';
import type { GraphPacket } from '../../../protocol/index.ts';
import { tellPacket } from '../../../traces/index.ts';

/** Asks the cluster which way a packet would take. Nothing is sent. */
export function askForPacket(client: Client, spec: PacketTrace['spec']): Promise<PacketTrace> {
  const question = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'PacketTrace', metadata: {}, spec };
  return client.resource(resourceRefs.PacketTrace).create(question);
}

/** Reads a trace. Undefined if the cluster has forgotten it. */
export function readPacket(client: Client, { name }: ObjectRef): Promise<PacketTrace | undefined> {
  return unlessGone(client.resource(resourceRefs.PacketTrace).get({ name }));
}

/** Names the sender, and what it has called: `client → web:80` for a Service, or else `client → 172.18.0.4:31117`. */
export function packetTitle({ spec: { from, to, port, protocol } }: PacketTrace): string {
  const isAcrossNamespaces = from.pod !== undefined && from.namespace !== to.namespace;
  const service = to.service && (isAcrossNamespaces ? `${to.service}.${to.namespace}` : to.service);
  const ends = `${from.pod ?? from.node ?? from.address} → ${service ?? to.address}`;
  return `${ends}${port === undefined ? '' : `:${port}`}${protocol === 'TCP' ? '' : ` (${protocol})`}`;
}

/** A trace as the graph shows it. */
export function toGraphPacket(trace: PacketTrace, t: Translate): GraphPacket {
  const { summary, stops } = tellPacket(trace);
  return {
    type: 'packet',
    title: packetTitle(trace),
    summary: say(summary, t),
    hasArrived: trace.status?.verdict === 'Delivered',
    isSent: trace.status?.sent === true,
    from: trace.spec.from,
    to: trace.spec.to,
    destination: trace.status?.destination ?? {},
    stops: stops.map((stop) => ({ ...stop, title: say(stop.title, t), text: say(stop.text, t) })),
  };
}
