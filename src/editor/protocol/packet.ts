import type { PacketEnd, PacketHeader } from '../../kubernetes/api/index.ts';

/** A stop on the way of a packet. Its texts are in the user's language. */
export interface GraphPacketStop {
  readonly at: 'sender' | 'node' | 'receiver';
  readonly node: string;
  readonly title: string;
  readonly text: string;
  readonly places: readonly string[];
  readonly rules: readonly string[];
  readonly before: PacketHeader;
  readonly after: PacketHeader;
}

/** Shows the way of a packet over the graph. */
export interface GraphPacket {
  readonly type: 'packet';
  /** `client → web:80` */
  readonly title: string;
  readonly summary: string;
  readonly hasArrived: boolean;
  /** False: it was only asked for. */
  readonly isSent: boolean;
  /** A lesson shows it while the learner may be typing, so the focus stays where it is. */
  readonly keepsFocus?: boolean;
  readonly from: PacketEnd;
  readonly to: PacketEnd;
  /** Whom it was for at the end. */
  readonly destination: PacketEnd;
  readonly stops: readonly GraphPacketStop[];
}
