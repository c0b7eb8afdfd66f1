import { createMutex, sslReason } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { ReviveValue } from '../commands.ts';
import { type KeyValue, type Store, storeErrorOf } from '../store.ts';
import { ConnectError, type EtcdAddress, keyToBytes } from '../wire/index.ts';
import { type Claim, claimKey } from './claim.ts';
import { Copy } from './local-copy.ts';
import { type Endpoint, Endpoints, headers, requestMsMax } from './endpoints.ts';
import { readRange, revisionOf, sendTxn } from './requests.ts';

/** How often each member is asked if it is well. */
const probeMs = 2000;
/** A read that needs a quorum, and nothing else. etcd: etcdctl endpoint health. */
const healthRequest = { key: keyToBytes('health'), countOnly: true };

export interface RemoteStoreOptions {
  /** The members of one etcd. There must be at least one. */
  readonly addresses: readonly EtcdAddress[];
  readonly revive: ReviveValue;
  /** The machine's clock. */
  readonly clock: Clock;
  /** Sees all keys before anything is written. It may throw to refuse this etcd. */
  readonly checkKeys?: (items: readonly KeyValue[]) => void;
  /** Called with one line when a member fails, and when it is back. */
  readonly onHealth?: (line: string) => void;
}

export interface RemoteStore extends Store {
  confirm(): Promise<number>;
  /** For each member, why it does not work, or undefined. */
  failures(): readonly (string | undefined)[];
  /** See claimKey. */
  claim(key: string, value: string, onLost: (other: string) => void): Promise<Claim | string>;
}

/** A store on an etcd in other processes. Rejects with one line for the user if no member can be reached. */
export async function openRemoteStore(options: RemoteStoreOptions): Promise<RemoteStore> {
  const { clock, revive } = options;
  const endpoints = new Endpoints(options.addresses, clock);
  const copy = new Copy(endpoints, revive, clock);
  try {
    await connect(endpoints, options);
    await copy.load(options.checkKeys);
  } catch (error) {
    endpoints.close();
    throw error;
  }
  void copy.follow();
  const confirm = shareRuns(async () => {
    const known = copy.mvcc.revision;
    const revision = revisionOf(await endpoints.read((client, each) => client.range(healthRequest, each)));
    if (revision < known) copy.discard();
    await copy.reach(revision);
    return revision;
  });
  for (const endpoint of endpoints.all) void keepProbing(endpoints, endpoint, options);
  return {
    confirm,
    async range(request) {
      if (request.revision) return readRange(endpoints, request, revive);
      await confirm();
      return copy.mvcc.range(request, copy.mvcc.revision);
    },
    async txn(request) {
      const result = await sendTxn(endpoints, request, revive);
      await copy.reach(result.revision);
      return result;
    },
    watch: (request) => copy.hub.watch(request, copy.mvcc.revision),
    async compact(revision) {
      // The copy forgets its history also if somebody else has compacted etcd.
      if (revision > copy.mvcc.compactRevision && revision <= copy.mvcc.revision) copy.mvcc.compact(revision);
      await endpoints.write((client, each) => client.compact({ revision: BigInt(revision) }, each));
    },
    status: () => copy.mvcc.status(),
    failures: () => endpoints.all.map(({ failure }) => failure),
    claim: (key, value, onLost) => claimKey(endpoints, clock, key, value, onLost),
    async close() {
      endpoints.close();
      copy.close();
    },
  };
}

/** Waits until a member has a leader. Throws if no member answers, or if they don't belong together. */
async function connect(endpoints: Endpoints, { clock, onHealth }: RemoteStoreOptions): Promise<void> {
  for (let round = 0; ; round++) {
    const clusters = new Set(await Promise.all(endpoints.all.map(probe)));
    clusters.delete(undefined);
    if (clusters.size > 1) throw new Error('the etcd servers belong to different clusters');
    const well = endpoints.all.find(({ failure }) => failure === undefined);
    if (well !== undefined) {
      endpoints.current = well;
      return;
    }
    if (!endpoints.all.some(({ failure = '' }) => storeErrorOf(failure)?.code === 'no-leader'))
      throw new Error(`etcd can't be reached: ${endpoints.all.map(explain).join('; ')}`);
    if (round === 0) onHealth?.('it has no leader: waiting until most of its members run');
    await clock.sleep(probeMs / 4);
  }
}

/** Notes if a member is well. If so, returns the id of its cluster. */
async function probe(endpoint: Endpoint): Promise<bigint | undefined> {
  try {
    const { header } = await endpoint.client.range(healthRequest, { headers, timeoutMs: requestMsMax });
    endpoint.failure = undefined;
    return header?.clusterId;
  } catch (error) {
    endpoint.failure = ConnectError.from(error).rawMessage;
    return undefined;
  }
}

/** Without this, a watch on a frozen member would be noticed only by the next request. */
async function keepProbing(endpoints: Endpoints, endpoint: Endpoint, { clock, onHealth }: RemoteStoreOptions) {
  const { signal } = endpoints.closing;
  for (let wasWell = true; !signal.aborted;) {
    const { failure } = endpoint;
    if (failure !== undefined) endpoints.leave(endpoint, failure);
    if (wasWell !== (failure === undefined)) onHealth?.(wasWell ? explain(endpoint) : `${endpoint.url} is back`);
    wasWell = failure === undefined;
    await clock.sleep(probeMs, signal);
    if (!signal.aborted) await probe(endpoint);
  }
}

const hints: readonly (readonly [RegExp, string])[] = [
  [/ECONNREFUSED/, 'no etcd listens there'],
  [/self.signed|unable to (verify|get)|signature failure/i, '--etcd-cafile must be the authority of its certificate'],
  [/alert/i, 'it wants a client certificate of its own authority: see --etcd-certfile and --etcd-keyfile'],
  [/wrong version number|before secure TLS/i, 'if it has no TLS, use http://'],
];

function explain({ url, failure = '' }: Endpoint): string {
  const text = sslReason(failure) ?? failure.trim();
  const hint = hints.find(([pattern]) => pattern.test(text))?.[1];
  return `${url}: ${text}${hint === undefined ? '' : ` (${hint})`}`;
}

/** Each caller gets a run that starts after its call. All who call during one run share the next. */
function shareRuns<T>(run: () => Promise<T>): () => Promise<T> {
  const inTurn = createMutex();
  let next: Promise<T> | undefined;
  return () =>
    (next ??= inTurn(() => {
      next = undefined;
      return run();
    }));
}
