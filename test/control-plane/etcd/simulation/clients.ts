import { encodeText } from '../../../../src/base/index.ts';
import { type Etcd, type LeaseId, type Put, type Step, StoreError } from '../../../../src/control-plane/etcd/index.ts';
import type { Clock } from '../../../../src/platform/index.ts';
import { type History, signature } from './history.ts';

export const allKeys = { key: '\0', rangeEnd: '\uffff' } as const;
/** No member's clock runs faster than this. */
export const speedMax = 1.2;
const ttlSeconds = 3;
const keys = ['a', 'b', 'c'];

const refusals = ['no-leader', 'timed-out', 'leader-changed', 'unavailable', 'closed', 'refused', 'lease-not-found'];

/** A request may fail in a storm, but only for these reasons. */
export function ignoreRefusal(error: unknown): void {
  if (!(error instanceof StoreError && refusals.includes(error.code))) throw error;
}

/** What clients do with a member. Each answer goes to the history, which throws if it is wrong. */
export function clientActions(history: History, clock: Clock, pick: <T>(items: readonly T[]) => T) {
  let count = 0;
  let seen = new Map<string, number>();
  const read = async (etcd: Etcd) => {
    const toldBefore = history.toldRevision;
    const answer = await etcd.execute({ type: 'read', ...allKeys });
    history.read(toldBefore, answer);
    seen = new Map(answer.items.map(({ key, modRevision }) => [key, modRevision]));
  };
  const write = async (etcd: Etcd, lease?: LeaseId) => {
    const [name, key, toldBefore] = [`w${++count}`, pick(keys), history.toldRevision];
    const put: Put = { type: 'put', key, value: encodeText(name) };
    const sign = { ...put, key: signature };
    const isUnchanged = { key, target: 'modRevision', relation: '=', operand: seen.get(key) ?? 0 } as const;
    const change = lease === undefined ? pick<Step>([put, put, { type: 'delete', key }]) : { ...put, lease };
    const conditions = pick([[], [isUnchanged]]);
    const answer = await etcd.execute({ type: 'transaction', conditions, success: [change, sign], failure: [sign] });
    history.wrote(name, toldBefore, answer);
  };
  const endMs = () => clock.elapsedMs() + (ttlSeconds * 1000) / speedMax;
  const grant = async (etcd: Etcd) => {
    const [lease, untilMs] = [BigInt(++count), endMs()];
    await etcd.execute({ type: 'grant', lease, ttlSeconds });
    history.promise(lease, untilMs);
    await write(etcd, lease);
  };
  const keepAlive = async (etcd: Etcd) => {
    const [lease, untilMs] = [pick([...history.leases]) ?? 1n, endMs()];
    if ((await etcd.keepAlive(lease)) !== undefined) history.promise(lease, untilMs);
  };
  return { read, write: (etcd: Etcd) => write(etcd), grant, keepAlive };
}

/** Watches all keys, and goes on at another member whenever one fails. Returns how far it has come. */
export function keepWatching(history: History, clock: Clock, member: () => Etcd, onError: (error: unknown) => void) {
  let lastRevision = 1;
  const watch = () => {
    const etcd = member();
    etcd.watch({
      ...allKeys,
      startRevision: lastRevision + 1,
      onEvents(events, revision) {
        try {
          history.watched(lastRevision, revision, events);
        } catch (error) {
          onError(error);
        }
        lastRevision = revision;
      },
      onClose({ code }) {
        // A real client lists again, and goes on from there.
        if (code === 'compacted') lastRevision = Math.max(lastRevision, etcd.status().revision);
        clock.schedule(100, watch);
      },
    });
  };
  watch();
  return () => lastRevision;
}
