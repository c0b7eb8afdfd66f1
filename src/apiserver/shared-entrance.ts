import { type Disposable, toDisposable } from '../base/index.ts';
import type { ApiRequest } from '../client/index.ts';
import type { Freshness } from './freshness.ts';
import type { Call } from './registry/call.ts';
import { isNumberTaken } from './registry/services/shared-ranges.ts';
import type { Endpoints } from './resource-table.ts';
import type { WatchCache } from './watchcache/index.ts';

/** A write that loses its cluster IP or node port to another server starts again, at most this many times. */
const attemptsMax = 20;

interface Sources {
  readonly freshness: Freshness;
  readonly watchCache: WatchCache;
  readonly endpoints: Endpoints;
  readonly whenServed: () => Promise<void> | undefined;
}

/**
 * The way in if other servers share the store. A request first waits until the caches have every earlier write. So
 * authorization, admission and the registry decide as on a single server.
 */
export function sharedEntrance({ freshness, watchCache, endpoints, whenServed }: Sources) {
  const endpointOf = ({ group, version, resource }: ApiRequest) => endpoints.find(group, version, resource);
  /** Never rejects. Resolves with the error if the caches could not catch up. */
  const catchUp = async (request?: ApiRequest): Promise<unknown> => {
    try {
      await freshness.catchUp();
      if (request === undefined || endpointOf(request) === undefined) await whenServed();
      return undefined;
    } catch (error) {
      return error;
    }
  };
  return {
    /** False for all that works without a quorum: reads with a resourceVersion, reviews and computed resources. */
    mustWait(request: ApiRequest): boolean {
      if (!freshness.isShared || !watchCache.isLoaded) return false;
      const definition = endpointOf(request)?.definition;
      if (definition === undefined) return true;
      if (definition.computed === true) return false;
      if (definition.verbs.length === 1) return definition.resource === 'bindings';
      const { verb, query } = request;
      return !(query?.resourceVersion && (verb === 'get' || verb === 'list' || verb === 'watch'));
    },
    async request(
      request: ApiRequest,
      prepare: () => Call,
      run: (call: Call) => Promise<object> | object,
    ): Promise<object> {
      const failure = await catchUp(request);
      for (let attempt = 1; ; attempt++) {
        const call = prepare(); // a user without rights gets Forbidden also without a quorum
        if (failure !== undefined) throw failure;
        try {
          return await run(call);
        } catch (error) {
          if (!isNumberTaken(error) || attempt === attemptsMax) throw error;
        }
      }
    },
    watch(request: ApiRequest, start: (failure: unknown) => Disposable): Disposable {
      let started: Disposable | undefined;
      let isDisposed = false;
      void catchUp(request).then((failure) => {
        if (!isDisposed) started = start(failure);
      });
      return toDisposable(() => {
        isDisposed = true;
        started?.dispose();
      });
    },
    catchUpIfPossible: () => (freshness.isShared ? catchUp().then(() => undefined) : undefined),
  };
}
