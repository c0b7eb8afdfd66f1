import type { PolicyDecision } from '../../kubernetes/api/index.ts';

/** The first packet of a connection, a datagram or a ping. ICMP has the ports 0. */
export interface Packet {
  readonly protocol: 'TCP' | 'UDP' | 'ICMP';
  readonly sourceIp: string;
  readonly sourcePort: number;
  readonly destinationIp: string;
  readonly destinationPort: number;
}

/** How the way of a packet ends. refused: the sender hears "connection refused". dropped: it hears nothing. */
export type Verdict = 'delivered' | 'refused' | 'unreachable' | 'dropped';

/** One step on the way of a packet. */
export interface Hop {
  readonly node: string;
  /** An interface or a chain, e.g. cni0 or KUBE-SERVICES. */
  readonly place: string;
  readonly before: Packet;
  readonly after: Packet;
  /** The route, rule or policy that decided, as its tool prints it. */
  readonly rule?: string;
  readonly policy?: PolicyDecision;
  /** Only the last hop has one. */
  readonly verdict?: Verdict;
}

/** Hears each hop. It is undefined while nobody traces, so `trace?.({…})` costs nothing then. */
export type Trace = (hop: Hop) => void;

/** A pod or a node. It is the same object as long as it has the address. */
export interface AddressOwner {
  readonly nodeName: string;
  /** Undefined for the node itself. */
  readonly pod: PodIdentity | undefined;
}

/** Who sent a packet, as the node sees it that has the packet now. */
export interface Arrival {
  /** node: a program of this node or of another one. outside: the real machine. */
  readonly client: 'pod' | 'node' | 'outside';
  /** True if the destination is an address of this node. Only then can a node port match. */
  readonly isToNode: boolean;
  /** True if somebody only asks which way the packet would take. The rules then count and remember nothing. */
  readonly isQuestion?: boolean;
}

/** What a Service rule does with a packet. A rule that rejects or drops tells the trace its last hop itself. */
export type Translation =
  | {
      readonly kind: 'forward';
      readonly servicePortName: string;
      readonly ip: string;
      readonly port: number;
      /** True: the packet leaves the node with the node's address as its source. */
      readonly masquerade: boolean;
      /** For the trace. */
      readonly masqueradedBy?: Pick<Hop, 'place' | 'rule'>;
      /** Called once, when the connection is over or could not be made. */
      readonly onClose?: () => void;
    }
  | { readonly kind: 'reject' | 'drop'; readonly servicePortName: string | undefined };

/** The Service rules of one node. */
export interface Translator {
  /** Returns undefined if no rule matches. */
  translate(packet: Packet, arrival: Arrival, trace: Trace | undefined): Translation | undefined;
}

/** Decides which packets may leave a pod and enter a pod. Answers are never filtered. Kubernetes: NetworkPolicy. */
export interface PacketFilter {
  /**
   * Egress is asked on the node of the sending pod, after that node's Service rules. Ingress is asked on the node of
   * the receiving pod, before that node masquerades. from and to own the packet's addresses at that moment;
   * undefined means nobody in the cluster. A filter that drops tells the trace its last hop itself.
   */
  allows(
    packet: Packet,
    from: AddressOwner | undefined,
    to: AddressOwner | undefined,
    direction: 'Egress' | 'Ingress',
    trace: Trace | undefined,
  ): boolean;
}

/** A pod, as the runtime has named it to the network. */
export interface PodIdentity {
  readonly namespace: string;
  readonly name: string;
  readonly uid?: string | undefined;
  /** Those that it had when it got its address. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** The whole way of one packet. */
export interface PacketRecord {
  /** As it was sent. */
  readonly packet: Packet;
  /** Undefined: somebody outside of the cluster. */
  readonly sender: AddressOwner | undefined;
  /** The name that the sender has looked up for this connection. */
  readonly calledName?: string;
  readonly servicePortName: string | undefined;
  /** It was sent to an address of that Service, and not to a node port. */
  readonly isToService: boolean;
  /** Whom it was for at the end, also if it did not arrive. */
  readonly destinationIp: string;
  readonly receiver: AddressOwner | undefined;
  readonly hops: readonly Hop[];
  readonly verdict: Verdict;
}

/** Keeps the ways of packets that programs send. Those of kubelets and the API server are left out. */
export interface PacketRecorder {
  /** Asked for each packet, so it must be quick. */
  wants(packet: Packet): boolean;
  add(record: PacketRecord): void;
}
