import { type Disposable, messageOf } from '../base/index.ts';
import { newStatusError, type ResourceDefinition, StatusError } from '../api/index.ts';
import type { ApiRequest, Transport, WatchSink } from '../client/index.ts';
import type { Aggregator } from './aggregator/index.ts';
import type { Authorizers } from './authorizers.ts';
import { newBadRequest, newInternalError, newUnknownResource } from './errors.ts';
import { newStopped } from './freshness.ts';
import type { Moments } from './moments/index.ts';
import { type Call, noQuery, type RegistryDeps } from './registry/call.ts';
import { watchComputed } from './registry/computed.ts';
import { watchObjects } from './registry/read.ts';
import { computedOf, handle, type SpecialHandlers } from './registry/registry.ts';
import { sharedEntrance } from './shared-entrance.ts';
import { attributesOf } from './request-attributes.ts';
import type { Endpoints } from './resource-table.ts';
import type { ApiResponse, ApiServer, RequestContext, UserInfo } from './server.ts';
import type { RequestNote, RequestTraces } from './tracing/index.ts';

interface EntranceDeps {
  readonly registry: RegistryDeps;
  readonly endpoints: Endpoints;
  readonly special: SpecialHandlers;
  readonly aggregator: Aggregator;
  readonly checkAllowed: Authorizers['checkAllowed'];
  readonly traces: RequestTraces;
  readonly moments: Moments;
  /** Resolves when the kinds of all CustomResourceDefinitions in the cache are served. */
  readonly whenServed: () => Promise<void> | undefined;
}

/** All ways into the API server. Each request is authorized, goes to the registry, and leaves a trace. */
export function createEntrance({
  registry,
  endpoints,
  special,
  aggregator,
  checkAllowed,
  traces,
  moments,
  whenServed,
}: EntranceDeps): Pick<ApiServer, 'request' | 'watch' | 'transportFor' | 'catchUp'> {
  const { clock, watchCache, freshness } = registry;
  const shared = sharedEntrance({ freshness, watchCache, endpoints, whenServed });

  /** Checks that a request is allowed, and prepares it. Throws a StatusError. */
  const newCall = (
    user: UserInfo,
    request: ApiRequest,
    untrusted: boolean,
    note: RequestNote,
    context?: RequestContext,
  ): Call => {
    const endpoint = endpoints.find(request.group, request.version, request.resource);
    // While the caches are filled again, they would wrongly say that nothing exists and that nobody has any rights.
    // The lab's own door is always open, also after the stop: it is the way to repair etcd.
    if (!watchCache.isLoaded && !isLabDoor(endpoint?.definition))
      throw watchCache.isStopped
        ? newStopped()
        : newStatusError(429, 'TooManyRequests', 'storage is (re)initializing', { retryAfterSeconds: 1 });
    if (endpoint === undefined) throw newUnknownResource();
    const { definition } = endpoint;
    const namespace = definition.namespaced ? (request.namespace ?? '') : '';
    note.authorization = checkAllowed(user, attributesOf(request, namespace));
    if (note.isTimed) note.authorizedMs = clock.elapsedMs();
    const { verb } = request;
    if (
      namespace === '' &&
      definition.namespaced &&
      verb !== 'list' &&
      verb !== 'watch' &&
      verb !== 'deletecollection'
    ) {
      throw newBadRequest('an empty namespace may not be set during creation');
    }
    const query = request.query ?? noQuery;
    return {
      user,
      request,
      endpoint,
      query,
      namespace,
      dryRun: query.dryRun === 'All',
      untrusted,
      note,
      code: 200,
      warnings: undefined,
      auditAnnotations: context?.annotations,
      deadline: context?.deadline,
    };
  };

  const run = (call: Call) => handle(registry, special, call);

  const request = async (user: UserInfo, apiRequest: ApiRequest, context?: RequestContext): Promise<ApiResponse> => {
    const note = traces.begin(user, apiRequest);
    try {
      let call!: Call;
      const prepare = () => (call = newCall(user, apiRequest, true, note, context));
      const object = await (shared.mustWait(apiRequest) ? shared.request(apiRequest, prepare, run) : run(prepare()));
      traces.end(note, call.code);
      moments.noteRequest(note);
      return { code: call.code, object, warnings: call.warnings ?? [] };
    } catch (error) {
      const refusal = asStatusError(error);
      traces.end(note, refusal.code, refusal);
      throw refusal;
    }
  };

  const watch = (user: UserInfo, apiRequest: Omit<ApiRequest, 'verb'>, sink: WatchSink): Disposable => {
    const watchRequest: ApiRequest = { ...apiRequest, verb: 'watch' };
    return shared.mustWait(watchRequest)
      ? shared.watch(watchRequest, (failure) => watchNow(user, watchRequest, sink, failure))
      : watchNow(user, watchRequest, sink);
  };

  const watchNow = (user: UserInfo, watchRequest: ApiRequest, sink: WatchSink, failure?: unknown): Disposable => {
    const note = traces.begin(user, watchRequest);
    try {
      const call = newCall(user, watchRequest, false, note);
      if (failure !== undefined) throw failure;
      const started =
        call.endpoint.definition.computed === true
          ? watchComputed(registry, computedOf(special.computed, call), call, sink)
          : watchObjects(registry, call, sink);
      traces.end(note, 200);
      return started;
    } catch (error) {
      traces.end(note, asStatusError(error).code, error);
      let disposed = false;
      queueMicrotask(() => {
        if (!disposed) sink.onClose(asStatusError(error));
      });
      return {
        dispose: () => {
          disposed = true;
        },
      };
    }
  };

  /** Uses as few promises as possible, so that a read is answered at once. */
  const requestInProcess = (user: UserInfo, apiRequest: ApiRequest): Promise<unknown> => {
    const note = isRead(apiRequest) ? traces.beginRead(user, apiRequest) : traces.begin(user, apiRequest);
    try {
      let call!: Call;
      const prepare = () => (call = newCall(user, apiRequest, false, note));
      const result = shared.mustWait(apiRequest) ? shared.request(apiRequest, prepare, run) : run(prepare());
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
  const readMetrics = async (user: UserInfo, apiRequest: ApiRequest, read: (user: UserInfo) => Promise<object>) => {
    checkAllowed(user, attributesOf(apiRequest, apiRequest.namespace ?? ''));
    return read(user);
  };
  const transportFor = (user: UserInfo): Transport => ({
    request(apiRequest) {
      const read = isRead(apiRequest) ? aggregator.metricsReader(apiRequest) : undefined;
      return read === undefined ? requestInProcess(user, apiRequest) : readMetrics(user, apiRequest, read);
    },
    watch: (apiRequest, sink) => watch(user, apiRequest, sink),
  });
  return { request, watch, transportFor, catchUp: () => shared.catchUpIfPossible() };
}

/** True for the lab's own resources that need no store. */
export function isLabDoor(definition: ResourceDefinition | undefined): boolean {
  return definition?.computed === true && definition.group === 'lab.drydock.dev';
}

const isRead = ({ verb }: ApiRequest) => verb === 'get' || verb === 'list';

/** If Drydock has a bug, the client gets a 500 error. */
function asStatusError(error: unknown): StatusError {
  return error instanceof StatusError ? error : newInternalError(messageOf(error));
}
