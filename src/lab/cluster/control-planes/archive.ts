import type { Disposable } from '../../../base/index.ts';
import { registryPrefix } from '../../../control-plane/apiserver/index.ts';
import {
  allKeys,
  type Change,
  type Contents,
  type Etcd,
  type Member,
  type Members,
  type Operation,
  StoreError,
} from '../../../control-plane/etcd/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { newestOf } from './etcd-members.ts';

/** The archive gets the latest changes this often. */
const copyMs = 500;
/** Renewals of Leases wait for other changes, for at most so many rounds. An idle cluster writes nothing else. */
const idleRoundsMax = 60;
const leasesPrefix = `${registryPrefix}leases/`;

interface ArchiveOptions {
  readonly clock: Clock;
  /** If hadData is true, an empty store counts as damaged. */
  readonly open: (hadData: boolean) => Promise<Etcd>;
  /** Replaces the files of the closed store. */
  readonly reset: (contents: Contents) => Promise<void>;
  /** Called once if the archive gives up. */
  readonly onProblem: (error: unknown) => void;
}

/**
 * The past of an etcd with Raft, whose members forget it after minutes. The store that one member has used gets a copy
 * of each change, with the same revision. So the time line goes on when the number of members changes. Nothing depends
 * on the archive: if it has missed changes or is damaged, it begins again with what the members have.
 */
export class Archive {
  private readonly options: ArchiveOptions;
  private store: Etcd | undefined;
  /** The last revision that was taken from the members. */
  private takenRevision = 0;
  /** The changes that were taken and not yet sent to the store, and for how many rounds they have waited. */
  private unsent: { readonly changes: Change[]; rounds: number } = { changes: [], rounds: 0 };
  private timer: Disposable | undefined;
  private working: Promise<void> = Promise.resolve();
  private isClosed = false;

  constructor(options: ArchiveOptions) {
    this.options = options;
  }

  /** The last revision on its disk. */
  get revision(): number | undefined {
    return this.store?.status().revision;
  }

  /** Starts to copy. Returns the same members, but they can also read the past. Closing them closes the archive. */
  follow(members: Members): Members {
    const wrapped = new WeakMap<Member, Member>();
    const withPast = (member: Member) => {
      const known = wrapped.get(member) ?? { ...member, etcd: this.withPast(member.etcd) };
      wrapped.set(member, known);
      return known;
    };
    this.keepCopying(members, this.open(true));
    return {
      ...members,
      list: () => members.list().map(withPast),
      add: () => members.add().then(withPast),
      close: async () => {
        this.isClosed = true;
        this.timer?.dispose();
        // If this fails, the next start copies the rest or begins again.
        const lastCopy = this.copy(members).catch(() => undefined);
        await Promise.all([lastCopy, members.close(), this.working]);
        await this.store?.close();
      },
    };
  }

  /** Plans the next copy when a step has ended. */
  private keepCopying(members: Members, step: Promise<void>): void {
    const { clock, onProblem } = this.options;
    this.working = step
      // Missed changes and damaged files have the same cure. A disk that fails also fails this, and that is told.
      .catch(() => this.beginAgain(members))
      .then(() => {
        if (!this.isClosed) this.timer = clock.schedule(copyMs, () => this.keepCopying(members, this.copy(members)));
      }, onProblem);
  }

  private withPast(etcd: Etcd): Etcd {
    return {
      ...etcd,
      range: (request) => {
        const { past, revision = 0 } = request;
        const isArchived = past === true && revision > 0 && revision <= (this.revision ?? 0);
        return ((isArchived ? this.store : undefined) ?? etcd).range(request);
      },
      status: () => {
        const status = etcd.status();
        const archived = this.store?.status().earliestRevision ?? Number.POSITIVE_INFINITY;
        return archived < status.earliestRevision ? { ...status, earliestRevision: archived } : status;
      },
    };
  }

  private async open(hadData: boolean): Promise<void> {
    this.store = await this.options.open(hadData);
    this.takenRevision = this.store.status().revision;
    this.unsent = { changes: [], rounds: 0 };
  }

  /** Sends all that is new in this turn, unless it can wait, and resolves when it is on disk. */
  private async copy(members: Members): Promise<void> {
    const { store } = this;
    const source = newestOf(members);
    if (store === undefined || source === undefined) return;
    const { revision, compactRevision } = source.status();
    const { changes } = this.unsent;
    for (let next = this.takenRevision + 1; next <= revision;) {
      const history = source.history(allKeys, next);
      changes.push(...history.changes);
      next = history.nextRevision;
    }
    this.takenRevision = changes.at(-1)?.revision ?? this.takenRevision;
    const isCompacted = compactRevision > store.status().compactRevision;
    if (!this.isClosed && !isCompacted && changes.every(isOfLeases) && ++this.unsent.rounds < idleRoundsMax) return;
    this.unsent = { changes: [], rounds: 0 };
    const results = await Promise.all(
      changes.map((change) => store.txn({ compare: [], operations: operationsOf(change) })),
    );
    if (results.some((result, index) => result.revision !== changes[index]?.revision)) throw new StoreError('corrupt');
    if (isCompacted) await store.compact(compactRevision);
  }

  private async beginAgain(members: Members): Promise<void> {
    const { store } = this;
    this.store = undefined;
    await store?.close();
    const contents = this.isClosed ? undefined : newestOf(members)?.contents();
    if (contents === undefined) return;
    await this.options.reset(contents);
    await this.open(contents.revision > 1); // the members of a new lab may still be empty
  }
}

const operationsOf = ({ events }: Change): readonly Operation[] =>
  events.map(({ type, key, keyValue }) =>
    type === 'put' ? { type, key, value: () => keyValue.value, lease: keyValue.lease } : { type, key },
  );

const isOfLeases = ({ events }: Change): boolean => events.every(({ key }) => key.startsWith(leasesPrefix));
