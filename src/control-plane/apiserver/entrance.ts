import { type Disposable, toDisposable } from '../../base/index.ts';
import { newStatusError, type ResourceDefinition } from '../../kubernetes/api/index.ts';
import type { ApiRequest, Transport, WatchSink } from '../../kubernetes/client/index.ts';
import type { Aggregator } from './aggregator/index.ts';
import type { AuthorizationAttributes, UserInfo } from './attributes.ts';
import type { Authorizers } from './authorizers.ts';
import { type Call, infoOf, isForMany, IncomingCall } from './call.ts';
import { asStatusError, newBadRequest, newUnknownResource } from './errors.ts';
import { newStopped } from './freshness.ts';
import type { Moments } from './moments/index.ts';
import { watchComputed } from './registry/computed/computed.ts';
import type { RegistryDeps } from './registry/deps.ts';
import type { SpecialHandlers } from './registry/handlers.ts';
import { watchObjects } from './registry/get-and-watch.ts';
import { computedOf, handle } from './registry/registry.ts';
import type { Endpoints } from './resource-endpoints.ts';
import type { ApiResponse, ApiServer } from './server.ts';
import { sharedEntrance } from './shared-entrance.ts';
import type { RequestTraces } from './tracing/index.ts';

interface EntranceDeps {
  readonly registry: RegistryDeps;
  readonly endpoints: Endpoints;
  readonly special: SpecialHandlers;
  readonly aggregator: Aggregator;
  readonly checkAllowed: (
    call: IncomingCall,
    asked: AuthorizationAttributes,
  ) => ReturnType<Authorizers['checkAllowed']>;
  readonly traces: RequestTraces;
  readonly moments: Moments;
  /** Resolves when the kinds of all CustomResourceDefinitions in the cache are served. */
  readonly whenServed: () => Promise<void> | undefined;
}

type Entrance = Pick<
  ApiServer,
  'serve' | 'serveWatch' | 'request' | 'watch' | 'transportFor' | 'catchUp' | 'noteUnauthenticated'
>;

/** All ways into the API server. Each request is let in, goes to the registry, and leaves a trace. */
export function createEntrance(deps: EntranceDeps): Entrance {
  const { registry, endpoints, special, aggregator, traces, whenServed } = deps;
  const { watchCache, freshness } = registry;
  const shared = sharedEntrance({ freshness, watchCache, endpoints, whenServed });

  /** A user without rights gets Forbidden also if the caches could not catch up. */
  const runNow = (call: IncomingCall, failure?: unknown) => {
    letIn(deps, call);
    if (failure !== undefined) throw failure;
    if (call.refusal !== undefined) throw call.refusal; // the user has got the right only just now
    return handle(registry, special, call);
  };
  const run = (call: IncomingCall) => (shared.mustWait(call) ? shared.request(call, runNow) : runNow(call));

  const serve = async (call: IncomingCall): Promise<ApiResponse> => {
    const note = (call.note = traces.begin(call));
    try {
      const object = await run(call);
      traces.end(note, call.code);
      deps.moments.noteRequest(note);
      return { code: call.code, object, warnings: call.warnings ?? [] };
    } catch (error) {
      const refusal = asStatusError(error);
      traces.end(note, refusal.code, refusal);
      throw refusal;
    }
  };

  /**
   * Like `serve`, for components. It is apart because it must use as few promises as possible, so that a read is
   * answered at once. It also makes no response and no moment.
   */
  const serveInProcess = (call: IncomingCall): Promise<unknown> => {
    const note = (call.note = isRead(call) ? traces.beginRead(call) : traces.begin(call));
    try {
      const result = run(call);
      if (result instanceof Promise) {
        result.then(
          () => traces.end(note, call.code),
          (error: unknown) => traces.end(note, asStatusError(error).code, error),
        );
        return result;
      }
      traces.end(note, call.code);
      return Promise.resolve(result);
    } catch (error) {
      traces.end(note, asStatusError(error).code, error);
      return Promise.reject(error);
    }
  };

  const watchNow = (call: IncomingCall, sink: WatchSink, failure?: unknown): Disposable => {
    const note = (call.note = traces.begin(call));
    try {
      letIn(deps, call);
      if (failure !== undefined) throw failure;
      if (call.subresource !== undefined) throw newUnknownResource(); // its rights must not show the whole object
      const started =
        call.definition.computed === true
          ? watchComputed(registry, computedOf(special.computed, call), call, sink)
          : watchObjects(registry, call, sink);
      traces.end(note, 200);
      return started;
    } catch (error) {
      const refusal = asStatusError(error);
      traces.end(note, refusal.code, error);
      let isDisposed = false;
      queueMicrotask(() => isDisposed || sink.onClose(refusal));
      return toDisposable(() => (isDisposed = true));
    }
  };

  const serveWatch = (call: IncomingCall, sink: WatchSink): Disposable =>
    shared.mustWait(call) ? shared.watch(call, (failure) => watchNow(call, sink, failure)) : watchNow(call, sink);
  const watch = (user: UserInfo, request: Omit<ApiRequest, 'verb'>, sink: WatchSink): Disposable =>
    serveWatch(new IncomingCall(user, { ...request, verb: 'watch' }, false), sink);

  const readMetrics = async (call: IncomingCall, read: (user: UserInfo) => Promise<object>) => {
    deps.checkAllowed(call, infoOf(call));
    return read(call.user);
  };
  const transportFor = (user: UserInfo): Transport => ({
    request(request) {
      const call = new IncomingCall(user, request, false);
      const read = isRead(call) ? aggregator.metricsReader(request) : undefined;
      return read === undefined ? serveInProcess(call) : readMetrics(call, read);
    },
    watch: (request, sink) => watch(user, request, sink),
  });
  return {
    serve,
    request: (user, request) => serve(new IncomingCall(user, request, true)),
    noteUnauthenticated: (call, error) => traces.end(traces.begin(call), 401, error),
    serveWatch,
    watch,
    transportFor,
    catchUp: () => shared.catchUpIfPossible(),
  };
}

/** Finds the kind of a request, and checks that its user may make it. Throws a StatusError. */
function letIn({ registry, endpoints, checkAllowed }: EntranceDeps, call: IncomingCall): asserts call is Call {
  const { watchCache, clock } = registry;
  const endpoint = endpoints.of(call);
  // While the caches are filled again, they would wrongly say that nothing exists and that nobody has any rights.
  // The lab's own door is always open, also after the stop: it is the way to repair etcd.
  if (!watchCache.isLoaded && !isLabDoor(endpoint?.definition))
    throw watchCache.isStopped
      ? newStopped()
      : newStatusError(429, 'TooManyRequests', 'storage is (re)initializing', { retryAfterSeconds: 1 });
  if (endpoint === undefined) throw newUnknownResource();
  const { namespaced } = endpoint.definition;
  call.endpoint = endpoint;
  if (!namespaced) call.namespace = '';
  const { note } = call as Call;
  note.authorization = checkAllowed(call, infoOf(call));
  if (note.isTimed) note.authorizedMs = clock.elapsedMs();
  if (namespaced && call.namespace === '' && !isForMany(call.verb))
    throw newBadRequest('an empty namespace may not be set during creation');
}

/** True for the lab's own resources that need no store. */
export function isLabDoor(definition: ResourceDefinition | undefined): boolean {
  return definition?.computed === true && definition.group === 'lab.drydock.dev';
}

const isRead = ({ verb }: IncomingCall) => verb === 'get' || verb === 'list';
