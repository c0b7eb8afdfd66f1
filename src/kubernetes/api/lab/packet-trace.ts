import { computedStrategy } from '../define-resource.ts';
import { oneOf, optional, validateFields, validatePortNumber } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { parseIp } from '../ip.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../printers/columns.ts';
import { flag, int32, listOf, objectOf, plainObject, text, texts } from '../schema/open-api-parts.ts';
import { observedCallFields, parseRequestUrl, portProblemSchema, type RequestResult } from './call-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';
import { type PacketEnd, packetEndText, type PacketHop } from './packet-parts.ts';

/** The way of one packet: the first of a real connection, or one that somebody has asked about. */
export interface PacketTrace extends KubernetesObject {
  readonly spec: {
    readonly from: PacketEnd;
    readonly to: PacketEnd;
    readonly port?: number;
    readonly protocol?: string;
    /** In place of `to`, `port` and `protocol`: a request that the lab really sends. */
    readonly url?: string;
  };
  /** The server fills it in. */
  readonly status?: {
    /** False: somebody has only asked what would happen. */
    readonly sent: boolean;
    readonly verdict: 'Delivered' | 'Refused' | 'Dropped' | 'Unreachable';
    /** The name of the Service whose rules matched, also through a node port, or whose rules only other nodes have. */
    readonly service?: string;
    /** Whom the packet was for at the end, after a Service has chosen. */
    readonly destination: PacketEnd;
    readonly hops: readonly PacketHop[];
    /** For a question with a URL, in place of the hops. */
    readonly request?: RequestResult;
  };
}

const protocols = ['TCP', 'UDP', 'ICMP'];
const end = {
  pod: text('Name of a pod.'),
  namespace: text('Its namespace. In from, the default is default. In to, it is that of from.'),
  node: text('Name of a node.'),
  address: text('An IP address.'),
};
const header = (description: string) =>
  objectOf(description, {
    protocol: text('TCP, UDP or ICMP.'),
    source: text('Address and port of the sender.'),
    destination: text('Address and port of the receiver.'),
  });
const hop = {
  node: text('The node on which this happens.'),
  place: text('An interface, a chain of rules, or NetworkPolicy.'),
  before: header('The packet when it comes to this place.'),
  after: header('The packet when it goes on.'),
  rule: text('The route or rule that matched.'),
  policy: objectOf('The NetworkPolicy that allowed the packet, or those that dropped it.', {
    direction: text('Ingress or Egress.'),
    namespace: text('Namespace of the policies.'),
    policies: texts('Their names.'),
  }),
} as const;
const schema = objectOf(
  "PacketTrace follows one packet through the cluster's network, hop by hop. The latest real connections are kept in memory. Create one to ask which way a packet would take now: nothing is sent, unless it has a url.",
  {
    spec: objectOf('The packet.', {
      from: objectOf('The sender: a pod, a node or an address.', end),
      to: objectOf('What the sender asks for: a Service, a pod, a node or an address.', {
        service: text('Name of a Service.'),
        ...end,
      }),
      port: int32('Default: the first port of the Service or the pod, or one that the pod listens on, or else 80.'),
      protocol: text('TCP, UDP or ICMP. Default: that of the port, or else TCP.'),
      url: text(
        'In place of to, port and protocol: sends one GET inside the lab, or only connects for tcp://HOST:PORT. Without from.pod, it enters at a load balancer or a node port. Such a trace is not kept.',
      ),
    }),
    status: objectOf('What became of it.', {
      sent: flag('True for a real connection, false for a question.'),
      verdict: text('Delivered, Refused (the sender hears it at once), Dropped (it hears nothing) or Unreachable.'),
      service: text('Name of the Service whose rules matched, or whose rules only other nodes have.'),
      destination: objectOf('Whom the packet was for at the end.', end),
      hops: listOf('Its way.', plainObject(hop)),
      request: objectOf('What became of the request to the url.', {
        calls: listOf(
          "The sender's call, and those that the pods it reached have made meanwhile.",
          plainObject(observedCallFields),
        ),
        container: text('The Docker container that publishes the port.'),
        status: int32('The HTTP status.'),
        location: text('Where a redirect leads.'),
        error: text('NoConnection, Timeout, NotTLS or NotHTTP.'),
        portProblem: portProblemSchema,
      }),
    }),
  },
);

/** The ways of packets. They are kept in memory. */
export const packetTraces = defineLabResource<PacketTrace>({
  resource: 'packettraces',
  kind: 'PacketTrace',
  openApi: schema,
  verbs: ['create', 'delete', 'get', 'list', 'patch', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('From', 'string', 'The sender.', ({ spec }) => packetEndText(spec.from)),
    column('To', 'string', 'What the sender asked for.', ({ spec }) => packetEndText(spec.to)),
    column('Port', 'string', 'Port and protocol.', ({ spec }) =>
      spec.protocol === 'ICMP' ? 'ICMP' : `${spec.port}/${spec.protocol}`,
    ),
    column('Verdict', 'string', 'What became of it.', ({ status }) => {
      const policy = status?.hops.at(-1)?.policy;
      return `${status?.verdict}${policy === undefined ? '' : ` by ${policy.policies.join()}`}`;
    }),
    ageColumn,
    wideColumn('Destination', 'string', 'Whom the packet was for at the end.', ({ status }) =>
      packetEndText(status?.destination ?? {}),
    ),
    wideColumn('Sent', 'string', 'True for a real connection.', ({ status }) => String(status?.sent)),
    wideColumn('Way', 'string', 'The places that it passed.', ({ status }) =>
      (status?.hops ?? [])
        .map(({ node, place }, index, hops) => (hops[index - 1]?.node === node ? place : `${node}: ${place}`))
        .join(' > '),
    ),
  ],
  strategy: { ...computedStrategy(), validateCreate: validateQuestion },
});

function validateQuestion({ spec }: PacketTrace): readonly FieldError[] {
  const { from = {}, to = {}, url }: Partial<PacketTrace['spec']> = spec ?? {};
  const errors: FieldError[] = [];
  if (url !== undefined) {
    if (parseRequestUrl(url) === undefined)
      errors.push(required('spec.url', 'give an http or https URL or tcp://HOST:PORT, without credentials'));
    if (from.node || from.address) errors.push(required('spec.from.pod', 'a url is tried from a pod or from outside'));
    return errors;
  }
  if (!(from.pod || from.node || from.address)) errors.push(required('spec.from', 'give a pod, node or address'));
  if (!(to.service || to.pod || to.node || to.address))
    errors.push(required('spec.to', 'give a service, pod, node or address'));
  for (const [path, address] of Object.entries({ 'spec.from.address': from.address, 'spec.to.address': to.address }))
    if (address && parseIp(address)?.family !== 4) errors.push(invalid(path, address, 'must be an IPv4 address'));
  validateFields(spec ?? {}, 'spec', errors, {
    port: optional(validatePortNumber),
    protocol: optional(oneOf(protocols)),
  });
  return errors;
}
