import { type Message, message } from '../../base/index.ts';
import type { PacketEnd, PacketHop, PacketTrace } from '../../kubernetes/api/index.ts';

/** Hops that do one thing together, in plain words. */
export interface PacketStop {
  /** In the pod that sends, in the node's own network, or in the pod that receives. */
  readonly at: 'sender' | 'node' | 'receiver';
  readonly node: string;
  readonly title: Message;
  readonly text: Message;
  /** The interfaces and chains that it passes. */
  readonly places: readonly string[];
  readonly rules: readonly string[];
  readonly before: PacketHop['before'];
  readonly after: PacketHop['after'];
}

/** The way of a packet in plain words. */
export interface PacketStory {
  readonly summary: Message;
  readonly stops: readonly PacketStop[];
}

type Step = 'leave' | 'service' | 'masquerade' | 'policy' | 'depart' | 'land' | 'bridge' | 'arrive' | 'lose';
type Words = readonly [title: Message, text: Message];
/** The hops of one step, and what the whole trace knows. */
interface Told {
  readonly first: PacketHop;
  readonly last: PacketHop;
  readonly isEnd: boolean;
  /** The node of the next step. */
  readonly next: string;
  readonly from: string;
  readonly to: string;
  readonly destination: string;
  readonly service: string | undefined;
  readonly verdict: string | undefined;
}

/** Joins the hops of a trace to a few stops, and says what happens at each. */
export function tellPacket({ spec, status }: PacketTrace): PacketStory {
  const groups: { readonly step: Step; readonly hops: PacketHop[] }[] = [];
  (status?.hops ?? []).forEach((hop, index, all) => {
    const group = groups.at(-1);
    const before = group?.hops[0]?.node === hop.node ? group.step : undefined;
    const step = stepOf(hop, index, all, before, status?.verdict);
    if (step === before && step !== 'policy') group?.hops.push(hop);
    else groups.push({ step, hops: [hop] });
  });
  const names = {
    from: nameOf(spec.from),
    service: status?.service,
    to: status?.service ?? nameOf(spec.to),
    destination: nameOf(status?.destination ?? {}),
  };
  const stops = groups.map(({ step, hops }, index): PacketStop => {
    const [first, last] = [hops[0], hops.at(-1)] as [PacketHop, PacketHop];
    const next = groups[index + 1]?.hops[0]?.node;
    const told = { ...names, first, last, isEnd: next === undefined, next: next ?? '', verdict: status?.verdict };
    const [title, text] = words[step](told);
    const isInPod = step === 'arrive' && status?.destination.pod !== undefined;
    return {
      at: step === 'leave' ? 'sender' : isInPod ? 'receiver' : 'node',
      node: first.node,
      title,
      text,
      places: [...new Set(hops.map(({ place }) => place))],
      rules: step === 'arrive' ? [] : hops.flatMap(ruleOf),
      before: first.before,
      after: last.after,
    };
  });
  const end = status?.hops.at(-1);
  return { summary: summaryOf(status?.verdict, end?.policy?.policies.join(', '), names.destination), stops };
}

const nameOf = ({ service, pod, node, address = '' }: PacketEnd): string => service ?? pod ?? node ?? address;

/** Of a policy, the names and the place of the rule: the words tell the rest. */
function ruleOf({ place, rule, policy }: PacketHop): readonly string[] {
  if (place !== 'NetworkPolicy') return rule === undefined ? [] : [rule];
  const [field] = /^\w+\[\d+\]/.exec(rule ?? '') ?? [];
  return (policy?.policies ?? []).map((name) => `${policy?.namespace}/${name}${field ? `: spec.${field}` : ''}`);
}

/** before: the step of the hop before, if that was on the same node. */
function stepOf(
  { place, rule, before: came, after }: PacketHop,
  index: number,
  all: readonly PacketHop[],
  before: Step | undefined,
  verdict: string | undefined,
): Step {
  if (place === 'NetworkPolicy') return 'policy';
  if (!/^(eth0|cni0|flannel\.1|lo|INPUT|veth.*)$/.test(place))
    return came.source === after.source ? 'service' : 'masquerade';
  if (index === all.length - 1) return verdict === 'Delivered' || verdict === 'Refused' ? 'arrive' : 'lose';
  if (index < 3 && all[1]?.place.startsWith('veth') && all[0]?.place === 'eth0') return 'leave';
  if (place.startsWith('veth')) return 'arrive';
  if (place === 'cni0') return 'bridge';
  return rule !== undefined || before === 'depart' ? 'depart' : 'land';
}

function summaryOf(verdict: string | undefined, policies: string | undefined, destination: string): Message {
  if (verdict === 'Delivered') return message('It arrives at {0}.', destination);
  if (verdict === 'Refused') return message('It is refused. The client gets an error at once.');
  if (verdict === 'Unreachable') return message('No host has this address.');
  return policies === undefined
    ? message('It is lost. The client times out.')
    : message('The NetworkPolicy “{0}” drops it. The client times out.', policies);
}

const words: Readonly<Record<Step, (told: Told) => Words>> = {
  leave: ({ from, first }) => [
    message('It leaves the pod {0}', from),
    message('A veth pair, a virtual cable, connects the pod to the bridge of {0}.', first.node),
  ],
  service({ first, last, isEnd, to, destination, verdict }) {
    if (isEnd)
      return [
        verdict === 'Refused'
          ? message('The rules of {0} refuse it', first.node)
          : message('The rules of {0} drop it', first.node),
        message('The Service {0} has no endpoint for it.', to),
      ];
    return first.before.destination === last.after.destination
      ? [message('It passes the rules of {0}', first.node), message('No rule changes its address.')]
      : [
          message('The Service {0} chooses the pod {1}', to, destination),
          message('Rules on {0} replace the Service’s address with that endpoint’s (DNAT).', first.node),
        ];
  },
  masquerade: ({ first }) => [
    message('{0} makes itself the source (SNAT)', first.node),
    message('So the response takes the same path back, and the node can undo its changes.'),
  ],
  policy({ first: { policy }, isEnd, from, destination }) {
    if (policy === undefined)
      return [message('No NetworkPolicy stops it'), message('A node may always reach its own pods.')];
    const names = policy.policies.join(', ');
    const isOut = policy.direction === 'Egress';
    if (isEnd)
      return [
        message('The NetworkPolicy “{0}” drops it', names),
        isOut
          ? message('It selects {0}, and no egress rule allows this packet.', from)
          : message('It selects {0}, and no ingress rule allows this packet.', destination),
      ];
    return [
      message('The NetworkPolicy “{0}” allows it', names),
      isOut
        ? message('An egress rule allows this packet from {0}.', from)
        : message('An ingress rule allows this packet to {0}.', destination),
    ];
  },
  depart: ({ first, next }) => [
    message('{0} sends it to {1}', first.node, next),
    first.place === 'flannel.1'
      ? message('It is encapsulated: wrapped in a packet from node to node.')
      : message('A route says which node has this address.'),
  ],
  land: ({ first, last }) => [
    message('It reaches {0}', first.node),
    last.place === 'flannel.1'
      ? message('The node decapsulates it.')
      : message('Its addresses have not changed on the way.'),
  ],
  bridge: ({ first, destination }) => [
    message('The bridge of {0} forwards it', first.node),
    message('All pods of a node are attached to its bridge, including {0}.', destination),
  ],
  arrive: ({ last, destination, verdict }) =>
    verdict === 'Delivered'
      ? [message('It arrives at {0}', destination), message('A program listens on this port, and gets it.')]
      : [
          message('{0} refuses it', destination),
          message('No program listens on its port {0}.', last.after.destination.split(':').at(-1) ?? ''),
        ],
  lose: ({ last, verdict, service }) => [
    message('Its path ends at {0}', last.node),
    verdict === 'Unreachable'
      ? message('No host has this address, and the lab has no route to the internet.')
      : last.rule?.endsWith(' is cut')
        ? message('The link to the next node is cut.')
        : service === undefined
          ? message(
              'This node has no rule for this address and port: no Service has them, or its kube-proxy is stopped.',
            )
          : message(
              'The Service {0} exists, but this node has no rule for it: its kube-proxy is stopped or late.',
              service,
            ),
  ],
};
