import { codeOf, messageOf } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { StoreError, storeErrorOf } from '../store.ts';
import { Code, ConnectError, connectEtcd, type EtcdAddress, type EtcdClient } from '../wire/index.ts';

/** etcd: the time that a server gives a request. */
export const requestMsMax = 7000;
/** If a member does not answer a short read in this time, the next one is asked. */
export const answerMsMax = 2000;
/** The pause after all members have failed. */
export const retryMs = 100;
/** A member without a leader then refuses at once, and ends its watches. etcd: clientv3.WithRequireLeader. */
export const headers = { hasleader: 'true' };

export interface Endpoint {
  readonly url: string;
  readonly client: EtcdClient;
  /** Why the last call has failed. Undefined if it has worked. */
  failure: string | undefined;
}

/** One call to a member. */
export type Send<T> = (client: EtcdClient, options: { headers: typeof headers; timeoutMs: number }) => Promise<T>;

/** The members of an etcd. Calls go to one of them until it fails, and then to the next. */
export class Endpoints {
  readonly all: readonly Endpoint[];
  current: Endpoint;
  /** Called when the calls go to another member, or to a new connection. */
  onSwitch: (() => void) | undefined;
  readonly closing = new AbortController();
  private readonly clock: Clock;

  constructor(addresses: readonly EtcdAddress[], clock: Clock) {
    this.all = addresses.map((each) => ({ url: each.endpoint, client: connectEtcd(each), failure: undefined }));
    this.current = this.all[0] as Endpoint;
    this.clock = clock;
  }

  /** Sends what may be sent twice. Rejects with a StoreError. */
  read<T>(send: Send<T>, timeoutMs = answerMsMax): Promise<T> {
    return this.call(send, timeoutMs, () => true);
  }

  /** Sends a write. It is sent again only if it is certain that etcd has not got it. Rejects with a StoreError. */
  write<T>(send: Send<T>): Promise<T> {
    return this.call(send, requestMsMax, isNotSent);
  }

  /** Says that a member has failed, so that the next call goes to another one. */
  leave(endpoint: Endpoint, error: unknown): void {
    endpoint.failure = error instanceof ConnectError ? error.rawMessage : messageOf(error);
    if (endpoint !== this.current) return;
    this.current = this.all[(this.all.indexOf(endpoint) + 1) % this.all.length] as Endpoint;
    this.onSwitch?.();
  }

  close(): void {
    this.closing.abort();
    for (const { client } of this.all) client.close();
  }

  private async call<T>(send: Send<T>, timeoutMs: number, mayRepeat: (error: unknown) => boolean): Promise<T> {
    const { signal } = this.closing;
    const endMs = this.clock.elapsedMs() + requestMsMax;
    for (let attempt = 1; !signal.aborted; attempt++) {
      const endpoint = this.current;
      try {
        const answer = await send(endpoint.client, { headers, timeoutMs });
        endpoint.failure = undefined;
        return answer;
      } catch (error) {
        if (signal.aborted) break;
        const refusal = refusalOf(error);
        if (refusal !== undefined) throw refusal;
        this.leave(endpoint, error);
        if (!mayRepeat(error) || this.clock.elapsedMs() >= endMs) throw new StoreError('timed-out');
        if (attempt % this.all.length === 0) await this.clock.sleep(retryMs, signal);
      }
    }
    throw new StoreError('closed');
  }
}

/** The error if etcd has refused the request itself, so that no other member would take it. */
function refusalOf(error: unknown): StoreError | undefined {
  if (!(error instanceof ConnectError) || error.code === Code.Unavailable) return undefined;
  if (error.code === Code.ResourceExhausted && error.rawMessage.includes('larger than max'))
    return new StoreError('too-large');
  const known = storeErrorOf(error.rawMessage);
  return known?.code === 'timed-out' ? undefined : known;
}

function isNotSent(error: unknown): boolean {
  if (!(error instanceof ConnectError)) return false;
  return codeOf(error.cause) === 'ECONNREFUSED' || storeErrorOf(error.rawMessage)?.code === 'no-leader';
}
