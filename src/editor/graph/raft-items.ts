/** An entry of etcd's Raft log, as the Raft view needs it. */
export interface EntryItem {
  readonly index: number;
  readonly term: number;
  /** `create configmaps/greeting`. Empty: the entry is Raft's own. */
  readonly text: string;
  /** Set if the user has caused it: `kubectl apply`. */
  readonly command?: string;
  /** The members that have it on disk. */
  readonly holders: readonly string[];
  readonly isCommitted: boolean;
}

/** A message between two members. */
export interface MessageItem {
  readonly from: string;
  readonly to: string;
  /** A pre-vote asks if a vote would succeed. append carries entries or a snapshot. */
  readonly topic: 'heartbeat' | 'append' | 'preVote' | 'vote';
  /** Undefined: it is a request. */
  readonly answer?: 'yes' | 'no';
  readonly delayMs: number;
  readonly isLost: boolean;
}
