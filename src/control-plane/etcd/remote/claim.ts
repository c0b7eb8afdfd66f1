import { type Disposable, decodeText, encodeText } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { enums, keyToBytes } from '../wire/index.ts';
import type { Endpoints } from './endpoints.ts';

/** If the holder dies, the key is free again after this time. */
const ttlSeconds = 10;
const renewMs = 3000;

/** A key that belongs to this process while it runs. */
export interface Claim {
  release(): Promise<void>;
}

/**
 * Writes a key with a lease, and keeps the lease alive. Resolves with the value of another holder instead, if there is
 * one. A key with the same value is taken over: it is from an earlier start. If another holder gets the key later, onLost
 * is called once with its value, and the claim is not renewed any more.
 */
export async function claimKey(
  endpoints: Endpoints,
  clock: Clock,
  name: string,
  text: string,
  onLost: (other: string) => void,
): Promise<Claim | string> {
  const [key, value] = [keyToBytes(name), encodeText(text)];
  /** The last lease with which the key was written. */
  let lease = 0n;
  /** Returns the other holder, if there is one. */
  const take = async (): Promise<string | undefined> => {
    const { id } = await endpoints.read((client, options) => client.leaseGrant({ ttl: BigInt(ttlSeconds) }, options));
    const success = [{ put: { key, value, lease: id } }];
    const isOurs = [{ key, target: enums.compareTarget.indexOf('value'), value }];
    const failure = [{ txn: { compare: isOurs, success, failure: [{ range: { key } }] } }];
    const isFree = [{ key, target: enums.compareTarget.indexOf('version') }];
    const answer = await endpoints.read((client, options) =>
      client.txn({ compare: isFree, success, failure }, options),
    );
    const other = answer.responses[0]?.txn?.responses[0]?.range?.kvs[0];
    if (other === undefined) lease = id;
    return other && decodeText(other.value);
  };
  const renew = () =>
    endpoints.read(async (client, options) => {
      for await (const { ttl } of client.leaseKeepAlive(only({ id: lease }), options)) return ttl > 0n;
      return false;
    });
  /** Somebody may delete or replace the key while its lease lives. */
  const hasKey = async () => {
    const [item] = (await endpoints.read((client, options) => client.range({ key }, options))).kvs;
    return item !== undefined && decodeText(item.value) === text;
  };
  const other = await take();
  if (other !== undefined) return other;
  let timer: Disposable | undefined;
  const keep = async () => {
    // The lease ends if this machine sleeps. If a call fails, the next round tries again.
    const isHeld = await renew()
      .then((isAlive) => isAlive && hasKey())
      .catch(() => true);
    const holder = isHeld || timer === undefined ? undefined : await take().catch(() => undefined);
    if (timer === undefined) return;
    if (holder === undefined) timer = clock.schedule(renewMs, keep);
    else onLost(holder);
  };
  timer = clock.schedule(renewMs, keep);
  return {
    async release() {
      timer?.dispose();
      timer = undefined;
      // If this fails, the lease ends by itself.
      await endpoints.current.client.leaseRevoke({ id: lease }, { timeoutMs: 500 }).catch(() => undefined);
    },
  };
}

async function* only<T>(request: T) {
  yield request;
}
