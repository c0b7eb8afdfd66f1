import type { Clock, Random } from '../../../../platform/index.ts';
import type { Member, Members } from '../../members.ts';
import type { MethodName, Received, RequestName, ResponseName, Sent, Streaming } from '../messages.ts';
import type { Room } from './room.ts';

/** What the services of one member work with. */
export interface Served {
  readonly member: Member;
  readonly members: Members;
  /** Where clients reach a member. Undefined: it has never listened. */
  readonly endpointOf: (name: string) => string | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly room: Room;
  /** Adds a line to the member's log. */
  readonly logRequest: (line: string) => void;
}

/** Takes room for a part of a message, until the call ends. Throws if there is none. */
export type Weigh = (bytes: number) => void;

/** A call with one request and one response. */
export interface Call {
  readonly weigh: Weigh;
}

/** What answers some of etcd's methods. They throw StoreError or ConnectError. */
export type Handlers<Methods extends MethodName = MethodName> = {
  readonly [Method in Methods]: Streaming<Method> extends 'nobody'
    ? (request: Received<RequestName<Method>>, call: Call) => Promise<Sent<ResponseName<Method>>>
    : (
        request: Streaming<Method> extends 'both'
          ? AsyncIterable<Received<RequestName<Method>>>
          : Received<RequestName<Method>>,
        ended: AbortSignal,
      ) => AsyncIterable<Sent<ResponseName<Method>>>;
};

/** What an etcd with default settings has. */
const clusterId = 0xcdf818194e3a8c32n;

/** The header of every answer. Default: the member's latest revision. */
export function headerOf({ member }: Served, revision = member.etcd.status().revision): Sent<'ResponseHeader'> {
  return { clusterId, memberId: member.id, revision: BigInt(revision), raftTerm: BigInt(member.status().term) };
}
