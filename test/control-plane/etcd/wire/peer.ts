import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { type EtcdClient, keyFromBytes, type Received } from '../../../../src/control-plane/etcd/wire/index.ts';
import { atRevision, type Request } from './random-requests.ts';
import { openWatch, refusalOf } from './served-etcd.ts';

/** The run that `npm test` plays. Its file has a digest of each answer of the real etcd. */
export const recording = {
  seed: 1,
  count: 1500,
  file: fileURLToPath(new URL('testdata/real-answers.txt', import.meta.url)),
};

export const digestOf = (answer: string) => createHash('sha256').update(answer).digest('base64url').slice(0, 5);

/** The real etcd sends old events in rounds of 100 ms, also after it has answered a question about its progress. */
const roundsMax = 500;

/** Sends requests to an etcd, and gives each answer as a text without what differs between two runs. */
export class Peer {
  /** How many events and other news the watch stream has brought. */
  newsCount = 0;
  private readonly client: EtcdClient;
  private readonly watch: ReturnType<typeof openWatch>;
  private revision = 1;
  private memberId = 0n;

  constructor(client: EtcdClient) {
    this.client = client;
    this.watch = openWatch(client);
  }

  /** Before a compaction and around a request to the watch stream, the answer also has what the watchers got. */
  async ask({ method, message: relative }: Request, newsCounts: readonly number[] = []) {
    const message = atRevision(this.revision, relative) as never;
    const counts: number[] = [];
    const news = async () => {
      const text = await this.news(newsCounts[counts.length] ?? 0);
      counts.push(this.newsCount);
      return text;
    };
    const before = method === 'watch' || method === 'compact' ? await news() : '';
    if (method === 'watch') this.watch.send(message);
    const answer = method === 'watch' ? await news() : await this.call(method, message).catch(refusalOf);
    return { sent: `${method} ${textOf(message)}`, answer: before + answer, counts };
  }

  private async call(method: Exclude<Request['method'], 'watch'>, message: object): Promise<string> {
    const request = (method === 'alarm' ? { ...message, memberId: this.memberId } : message) as never;
    const response = method === 'leaseKeepAlive' ? await this.keepAlive(request) : await this.client[method](request);
    this.revision = Math.max(this.revision, Number(response.header?.revision ?? 0));
    this.memberId ||= response.header?.memberId ?? 0n;
    if (method === 'leaseLeases')
      return textOf({ ...response, leases: (response as Received<'LeaseLeasesResponse'>).leases.map(textOf).sort() });
    if (method !== 'leaseTimeToLive') return textOf(response);
    const { ttl, grantedTtl, keys } = response as Received<'LeaseTimeToLiveResponse'>;
    return textOf({ ...response, ttl: ttl > 0 ? grantedTtl - ttl < 3600 : ttl, keys: keys.map(textOf).sort() });
  }

  private async keepAlive(request: never): Promise<Received<'LeaseResponse'>> {
    const responses: Received<'LeaseResponse'>[] = [];
    async function* requests() {
      yield request;
    }
    for await (const response of this.client.leaseKeepAlive(requests())) responses.push(response);
    return responses[0] as Received<'LeaseResponse'>;
  }

  /** What each watcher got, however it was split into responses. Waits until the stream has brought so many. */
  private async news(countMin: number): Promise<string> {
    const got = new Map<bigint, unknown[]>();
    for (let round = 0; round === 0 || (this.newsCount < countMin && round < roundsMax); round++) {
      if (round > 0) await new Promise((resolve) => setTimeout(resolve, 10));
      this.watch.send({ progressRequest: {} });
      for (let next = await this.watch.next(); next.watchId !== -1n || next.created; next = await this.watch.next()) {
        const items = next.events.length > 0 ? next.events : [next];
        got.set(next.watchId, [...(got.get(next.watchId) ?? []), ...items]);
        this.newsCount += items.length;
      }
    }
    return textOf([...got].sort(([a], [b]) => Number(a - b)));
  }
}

function textOf(message: unknown): string {
  return JSON.stringify(message, (name, value) => {
    if (name === '$typeName') return undefined;
    if (name === 'clusterId' || name === 'memberId' || name === 'raftTerm') return value === 0n ? undefined : 'some';
    if (value?.type === 'Buffer') return keyFromBytes(Uint8Array.from(value.data));
    if (value instanceof Uint8Array) return keyFromBytes(value);
    return typeof value === 'bigint' ? String(value) : value;
  });
}
