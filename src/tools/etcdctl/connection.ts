import { type Disposable, say, type Translate } from '../../base/index.ts';
import { Code, ConnectError, connectEtcd, type EtcdClient } from '../../control-plane/etcd/wire/index.ts';
import { toNodeDuplex } from '../../platform/real/index.ts';
import { frozenLabAdvice, type Machine } from '../shared/index.ts';
import { EtcdctlExit, problemOf } from './exit.ts';
import type { GlobalValues } from './global-flags.ts';
import { findTarget, labHint, type Target, targetHint } from './target.ts';

/** Many tutorials write https://[127.0.0.1]:2379. Go takes that, but it is not a URL. */
const bracketedIpv4 = /\[([\d.]+)\]/;

/** The time between two tries to connect. */
const retryMs = 200;
/** A member without a leader is chosen only if no better one answers within this time. */
const leaderlessMs = 300;

const silentHint = (t: Translate): string =>
  t(
    'No member of etcd answers. If "kubectl get raftmembers" does not answer either, the lab is frozen.\n{0}',
    say(frozenLabAdvice, t),
  );

type Work<T> = (client: EtcdClient, options: { readonly signal: AbortSignal }) => Promise<T>;

/** The methods that have one request and one answer. */
type Method = Exclude<keyof EtcdClient, 'close' | 'leaseKeepAlive' | 'snapshot' | 'watch'>;
type Answer<M extends Method> = Awaited<ReturnType<EtcdClient[M]>>;

/** The way to etcd's members. Nothing is read or opened before the first call. */
export interface Connection extends Disposable {
  endpoints(): Promise<readonly string[]>;
  /** Sends a request to one of these members, by default to any. It is never sent twice. */
  send<M extends Method>(
    method: M,
    request: Parameters<EtcdClient[M]>[0],
    endpoints?: readonly string[],
  ): Promise<Answer<M>>;
  /** Like send, for any short work with one member. */
  ask<T>(work: Work<T>, endpoints?: readonly string[]): Promise<T>;
  /** Finds a member that answers, for a request without a time limit. */
  reach(): Promise<EtcdClient>;
  /** Runs a stream. If its member goes away, runs it again on another one. */
  follow(work: (client: EtcdClient) => Promise<void>): Promise<void>;
}

/** Creates the connection that the flags describe. */
export function createConnection(
  machine: Machine,
  { endpoints: addresses, cacert, cert, key, 'command-timeout': timeoutMs }: GlobalValues,
): Connection {
  const { clock, openStream } = machine;
  const dial = openStream && ((host: string, port: number) => toNodeDuplex(openStream(host, port)));
  const clients = new Map<string, EtcdClient>();
  let target: Promise<Target> | undefined;
  const given = { endpoints: addresses.join() || (machine.isContainer ? '127.0.0.1:2379' : ''), cacert, cert, key };
  const find = () => (target ??= findTarget(machine, given));
  const close = () => {
    for (const client of clients.values()) client.close();
    clients.clear();
  };

  const probe = async (endpoint: string, signal: AbortSignal, isAlone: boolean) => {
    const { tls } = await find();
    const url = endpoint.includes('://') ? endpoint : `${tls.ca || tls.cert ? 'https' : 'http'}://${endpoint}`;
    const refusal = await machine.refusalOf?.(url.replace(bracketedIpv4, '$1'));
    if (refusal !== undefined) throw new EtcdctlExit('error', refusal, say(labHint, machine.errors.t));
    const client = clients.get(endpoint) ?? connectEtcd({ endpoint: url.replace(bracketedIpv4, '$1'), ...tls }, dial);
    clients.set(endpoint, client);
    const { leader } = await client.status({}, { signal });
    if (leader === 0n && !isAlone) await clock.sleep(leaderlessMs);
    return client;
  };

  /** Returns the first member that answers, or else why the first one does not. */
  const probeAll = async (chosen: readonly string[] | undefined, signal: AbortSignal) => {
    const endpoints = chosen ?? (await find()).endpoints;
    const probes = endpoints.map((endpoint) => probe(endpoint, signal, endpoints.length === 1));
    return Promise.any(probes).catch(({ errors: [error] }: AggregateError) => {
      if (error instanceof EtcdctlExit || error.code === Code.PermissionDenied) throw error;
      return `${endpoints[0]} does not answer: ${problemOf(error)}`;
    });
  };

  const ask = async <T>(work: Work<T>, chosen?: readonly string[]): Promise<T> => {
    await find();
    const deadline = new AbortController();
    const { signal } = deadline;
    const timer = clock.schedule(timeoutMs, () => deadline.abort());
    let hints: readonly string[] = [];
    try {
      while (!signal.aborted) {
        const found = await probeAll(chosen, signal);
        if (typeof found !== 'string') {
          hints = [];
          return await work(found, { signal });
        }
        if (!signal.aborted) hints = given.endpoints === '' ? [found] : [found, targetHint(machine)];
        else if (hints.length === 0 && given.endpoints === '') hints = [silentHint(machine.errors.t)];
        target = undefined; // a lab that starts again may have other addresses
        await clock.sleep(retryMs, signal);
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      timer.dispose();
    }
    throw new EtcdctlExit('error', 'context deadline exceeded', hints.join('\n'));
  };

  const reach = () => ask(async (client) => client);
  return {
    endpoints: async () => (await find()).endpoints,
    send: (method, request, endpoints) =>
      ask((client, options) => client[method](request as never, options) as never, endpoints),
    ask,
    reach,
    async follow(work) {
      for (let client = await reach(); ; client = await reach()) {
        try {
          return await work(client);
        } catch (error) {
          if (!(error instanceof ConnectError) || !lostCodes.includes(error.code)) throw error;
        }
        close();
        target = undefined; // the lab may have other members by now
        await clock.sleep(retryMs);
      }
    },
    dispose: close,
  };
}

/** How a stream ends when its connection breaks. */
const lostCodes = [Code.Unavailable, Code.Aborted, Code.Canceled, Code.Internal];

/** The requests of a stream that has only one. It stays open, because etcd would end the stream otherwise. */
export async function* onlyRequest<T>(request: T): AsyncIterable<T> {
  yield request;
  await new Promise(() => undefined);
}
