import { between, oneOf } from '../field-checks.ts';
import { duplicate, type FieldError, invalid, tooMany } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn, wideColumn } from '../printers/columns.ts';
import { flag, int64, listOf, objectOf, plainObject, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource, labStrategy } from './define-lab-resource.ts';
import { validateTime } from './fault.ts';

const states = ['Running', 'Stopped', 'Paused'] as const;
const delayMsMax = 60_000;
const linksMax = 5;

/** How many members must agree: more than half of those that vote. */
export const quorumAmong = (voters: number): number => Math.floor(voters / 2) + 1;

/** A message that a member has sent to another one. */
export interface RaftMessage {
  /** Counts the messages of all members, so that a viewer knows their order. */
  readonly sequence: number;
  readonly to: string;
  readonly type: string;
  readonly term: number;
  readonly delayMilliseconds?: number;
  readonly lost?: true;
}

/** What is wrong with the way to another member, in both directions. */
export interface RaftLink {
  /** Absent: all other members. */
  readonly peer?: string;
  readonly delay?: string;
  readonly lossPercent?: number;
}

/** A member of etcd, and with it one control plane. Its spec says what is wrong with it, on purpose. */
export interface RaftMember extends KubernetesObject {
  readonly spec: {
    readonly state?: (typeof states)[number];
    readonly diskDelay?: string;
    readonly links?: readonly RaftLink[];
  };
  readonly status: {
    /** Absent while the member is stopped. */
    readonly role?: 'Leader' | 'Follower' | 'PreCandidate' | 'Candidate' | 'Learner';
    readonly term: number;
    readonly leader?: string;
    readonly votedFor?: string;
    readonly votes?: readonly string[];
    readonly lastIndex: number;
    readonly commit: number;
    readonly applied: number;
    readonly lag: number;
    readonly reachable: boolean;
    /** Whether the load balancer sends requests to the API server of this control plane. */
    readonly serving: boolean;
    /** Why it has stopped by itself. Its spec says Stopped then. */
    readonly failure?: string;
    /** The components of this control plane that hold their Lease. */
    readonly leases?: readonly ('kube-scheduler' | 'kube-controller-manager')[];
    /** Only in a watch with raftMessagesSelector: what it has sent since the last event. */
    readonly messages?: readonly RaftMessage[];
  };
}

const link = plainObject({
  peer: text('The other member, like etcd-2. Default: all others.'),
  delay: text('How long each message travels, like 200ms. At most 1m.'),
  lossPercent: int64('How many of 100 messages are lost. 100 cuts the link.'),
});
const message = plainObject({
  sequence: int64('Counts the messages of all members.'),
  to: text('The member that it is for.'),
  type: text('Like append, heartbeat or vote, or the answer to one.'),
  term: int64('The term in the message.'),
  delayMilliseconds: int64('How long it travels on a slow link.'),
  lost: flag('True if it never arrives.'),
});
const schema = objectOf(
  'RaftMember is a member of etcd. It also stands for its control plane: the API server, scheduler and controller manager next to it. Change the spec to break it. It is not stored in etcd, so you can read and change it without a quorum. Its label role says its role: kubectl get raftmembers -l role=leader.',
  {
    spec: objectOf('What is wrong with the member, on purpose. A restart of the cluster repairs everything.', {
      state: {
        ...text(),
        enum: states,
        description:
          'Stopped: the whole control plane has lost its power, and keeps only what is on its disk. Paused: it stands still, and keeps its memory. Default: Running.',
      },
      diskDelay: text('How long each write to its disk takes, like 500ms. At most 1m.'),
      links: listOf('Bad links to other members, in both directions.', link),
    }),
    status: objectOf('What the member knows now.', {
      role: text(
        'Leader, Follower, Candidate, PreCandidate (it asks if it could win an election) or Learner (it does not vote yet). A stopped member has none.',
      ),
      term: int64('The number of the last election that it knows of.'),
      leader: text('The member that it takes for the leader.'),
      votedFor: text('The member that got its vote in this term.'),
      votes: texts('Who has voted for it, while it is a candidate.'),
      lastIndex: int64('The last entry of the log on its disk.'),
      commit: int64('The last entry that it knows to be safe on a quorum.'),
      applied: int64('The last entry that it has carried out.'),
      lag: int64('How many committed entries it has not carried out yet.'),
      reachable: flag('True if it runs and is in touch with a leader that has a quorum.'),
      serving: flag('True if the load balancer sends requests to its API server.'),
      failure: text('Why it has stopped by itself. Remove the cause, and set spec.state to Running.'),
      leases: texts('Its components that hold their Lease, and so do the work.'),
      messages: listOf('Only in a watch with the field selector status.sending=true: what it has just sent.', message),
    }),
  },
);

/** The members of etcd. */
export const raftMembers = defineLabResource<RaftMember>({
  resource: 'raftmembers',
  kind: 'RaftMember',
  openApi: schema,
  verbs: ['get', 'list', 'patch', 'update', 'watch'],
  computed: true,
  selectableFields: { 'status.sending': ({ status }) => String(status.messages !== undefined) },
  columns: [
    nameColumn,
    column('State', 'string', 'Running, Stopped or Paused.', ({ spec }) => spec.state ?? 'Running'),
    column('Role', 'string', 'Its role in Raft.', ({ status }) => status.role ?? '<none>'),
    column('Term', 'integer', 'The last election that it knows of.', ({ status }) => status.term),
    column('Commit', 'integer', 'The last entry that is safe on a quorum.', ({ status }) => status.commit),
    column('Applied', 'integer', 'The last entry that it has carried out.', ({ status }) => status.applied),
    column('Lag', 'integer', 'Committed entries that it has not carried out.', ({ status }) => status.lag),
    column('Reachable', 'boolean', 'Whether it is in touch with a quorum.', ({ status }) => status.reachable),
    wideColumn('Serving', 'boolean', 'Whether its API server gets requests.', ({ status }) => status.serving),
    wideColumn('Leases', 'string', 'Its components that lead.', ({ status }) => status.leases?.join(',') ?? '<none>'),
  ],
  strategy: labStrategy<RaftMember>({ name: () => [], validateSpec, canChange: true }),
});

/** The lab checks that a peer exists. */
function validateSpec({ metadata, spec: { state, diskDelay, links = [] } }: RaftMember): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (state !== undefined) oneOf(states)(state, 'spec.state', errors);
  if (diskDelay !== undefined) validateTime('spec.diskDelay', diskDelay, delayMsMax, errors);
  if (links.length > linksMax) return [...errors, tooMany('spec.links', links.length, linksMax)];
  links.forEach(({ peer, delay, lossPercent = 0 }, index) => {
    const path = `spec.links[${index}]`;
    if (peer === metadata.name) errors.push(invalid(`${path}.peer`, peer, 'must be another member'));
    if (links.findIndex((other) => other.peer === peer) < index) errors.push(duplicate(`${path}.peer`, peer ?? ''));
    if (delay !== undefined) validateTime(`${path}.delay`, delay, delayMsMax, errors);
    between(0, 100)(lossPercent, `${path}.lossPercent`, errors);
  });
  return errors;
}
