import { isRequestKind } from '../../kubernetes/api/index.ts';
import { type Disposable, toDisposable } from '../../base/index.ts';
import type { IncomingCall } from './call.ts';
import type { Freshness } from './freshness.ts';
import { NumberTakenError } from './registry/services/shared-ranges.ts';
import type { Endpoints } from './resource-endpoints.ts';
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
  /** Never rejects. Resolves with the error if the caches could not catch up. */
  const catchUp = async (call?: IncomingCall): Promise<unknown> => {
    try {
      await freshness.catchUp();
      if (call === undefined || endpoints.of(call) === undefined) await whenServed();
      return undefined;
    } catch (error) {
      return error;
    }
  };
  return {
    /** False for all that works without a quorum: reads with a resourceVersion, reviews and computed resources. */
    mustWait(call: IncomingCall): boolean {
      if (!freshness.isShared || !watchCache.isLoaded) return false;
      const definition = endpoints.of(call)?.definition;
      if (definition === undefined) return true;
      if (definition.computed === true) return false;
      if (isRequestKind(definition)) return definition.resource === 'bindings';
      const { verb, query } = call;
      return !(query.resourceVersion && (verb === 'get' || verb === 'list' || verb === 'watch'));
    },
    /** run gets the error if the caches could not catch up. */
    async request(
      call: IncomingCall,
      run: (call: IncomingCall, failure: unknown) => Promise<object> | object,
    ): Promise<object> {
      const failure = await catchUp(call);
      for (let attempt = 1; ; attempt++) {
        try {
          return await run(call, failure);
        } catch (error) {
          if (!(error instanceof NumberTakenError) || attempt === attemptsMax) throw error;
          call.warnings = undefined;
        }
      }
    },
    watch(call: IncomingCall, start: (failure: unknown) => Disposable): Disposable {
      let started: Disposable | undefined;
      let isDisposed = false;
      void catchUp(call).then((failure) => {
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
