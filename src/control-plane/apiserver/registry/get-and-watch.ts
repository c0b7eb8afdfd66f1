import type { Disposable } from '../../../base/index.ts';
import {
  type FieldError,
  forbidden,
  type KubernetesObject,
  newInvalidError,
  newStatusError,
  notSupported,
  type StatusError,
} from '../../../kubernetes/api/index.ts';
import type { WatchSink } from '../../../kubernetes/client/index.ts';
import type { Call } from '../call.ts';
import { newNotFound } from '../errors.ts';
import { newTooLargeRevision } from '../store-errors.ts';
import type { RunningWatch } from '../watchcache/index.ts';
import { convertingSink } from './converting-sink.ts';
import type { RegistryDeps } from './deps.ts';
import { present } from './endpoint.ts';
import { compileSelection } from './selectors.ts';
import type { Existing } from './commit.ts';

/** A read waits at most this long until the cache reaches the revision. Kubernetes: cacher, blockTimeout. */
const freshTimeoutMs = 3000;

/** GET of one object. */
export function getObject(deps: RegistryDeps, call: Call, name: string): Promise<KubernetesObject> | KubernetesObject {
  const waiting = whenReadable(deps, call);
  return waiting === undefined ? getNow(call, name) : waiting.then(() => getNow(call, name));
}

/** The object in the cache, in the version of the call. Throws NotFound. */
export function getNow(call: Call, name: string): KubernetesObject {
  return present(call.endpoint, getExisting(call, name).object);
}

/** The cache's entry of an object. It changes with the object. Throws NotFound. */
export function getExisting(call: Call, name: string): Existing {
  const existing = call.endpoint.cache.objects.get(call.namespace, name);
  if (existing === undefined) throw newNotFound(call.definition, name);
  return existing;
}

/**
 * Waits until the cache is new enough for the request's resourceVersion. If that is missing, the cache must have all
 * confirmed writes. 0 allows any state. Returns undefined if there is no need to wait.
 */
export function whenReadable(deps: RegistryDeps, call: Call): Promise<void> | undefined {
  const wanted = parseRevision(call.query.resourceVersion);
  // On a shared store, the entrance has waited already.
  if (wanted === undefined) return deps.freshness.isShared ? undefined : deps.watchCache.whenFresh();
  return wanted === 0 ? undefined : whenReached(deps, wanted);
}

/** Waits for a revision, if necessary. Rejects with 504 "Too large resource version" if it takes too long. */
export function whenReached(deps: RegistryDeps, revision: number): Promise<void> | undefined {
  const reached = deps.watchCache.whenFresh(revision);
  if (reached === undefined) return undefined;
  return new Promise((resolve, reject) => {
    const timer = deps.clock.schedule(freshTimeoutMs, () =>
      reject(newTooLargeRevision(revision, deps.watchCache.revision)),
    );
    reached.then(() => {
      timer.dispose();
      resolve();
    }, reject);
  });
}

/** A resourceVersion as a number, or undefined if it is missing. Throws BadRequest if it is invalid. */
export function parseRevision(text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined;
  if (!/^\d{1,15}$/.test(text))
    throw newStatusError(
      400,
      'BadRequest',
      `invalid resource version: resourceVersion: Invalid value: ${JSON.stringify(text)}: strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`,
    );
  return Number(text);
}

/** Starts a watch. Errors go to the sink. */
export function watchObjects(deps: RegistryDeps, call: Call, sink: WatchSink): Disposable {
  const { query, endpoint } = call;
  const revision = parseRevision(query.resourceVersion);
  checkWatchOptions(call);
  const selection = compileSelection(endpoint, call.namespace, call.name || undefined, query);
  const synthetic = query.sendInitialEvents ?? (revision === undefined || revision === 0);
  let timer: Disposable | undefined;
  const options = {
    user: call.user.name,
    afterRevision: synthetic ? undefined : (revision ?? deps.watchCache.revision),
    initialEventsEnd: query.sendInitialEvents === true && query.allowWatchBookmarks === true,
    bookmarks: query.allowWatchBookmarks === true,
    typeMeta: { apiVersion: endpoint.apiVersion, kind: endpoint.definition.kind },
    onClosed: () => timer?.dispose(),
    ...(endpoint.conversion === undefined || endpoint.conversion.remote !== undefined
      ? {}
      : { present: endpoint.conversion.fromStored }),
  };
  const start = () =>
    endpoint.cache.watch(
      selection,
      endpoint.conversion?.remote === undefined ? sink : convertingSink(endpoint.conversion, sink),
      options,
    );
  const waiting = synthetic ? whenReadable(deps, call) : undefined;
  const watch =
    waiting === undefined
      ? start()
      : startLater(waiting, start, (error) => {
          timer?.dispose();
          sink.onClose(error);
        });
  if (query.timeoutSeconds === undefined || query.timeoutSeconds <= 0) return watch;
  timer = deps.clock.schedule(query.timeoutSeconds * 1000, () => watch.end());
  return {
    dispose: () => {
      timer?.dispose();
      watch.dispose();
    },
  };
}

function startLater(
  waiting: Promise<void>,
  start: () => RunningWatch,
  onFailed: (error?: StatusError) => void,
): RunningWatch {
  let disposed = false;
  let started: RunningWatch | undefined;
  waiting.then(
    () => {
      if (!disposed) started = start();
    },
    (error: StatusError) => {
      if (!disposed) onFailed(error);
    },
  );
  return {
    dispose: () => {
      disposed = true;
      started?.dispose();
    },
    end() {
      if (started !== undefined) return started.end();
      disposed = true;
      onFailed();
    },
  };
}

/** Kubernetes: metainternalversion validation, ValidateListOptions. */
function checkWatchOptions({ query }: Call): void {
  const refuse = (...errors: readonly FieldError[]) => newInvalidError('meta.k8s.io', 'ListOptions', '', errors);
  const match = query.resourceVersionMatch;
  if (query.sendInitialEvents === undefined) {
    if (match !== undefined)
      throw refuse(
        forbidden(
          'resourceVersionMatch',
          'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided',
        ),
      );
    return;
  }
  if (match === 'NotOlderThan') return;
  const required = forbidden(
    'resourceVersionMatch',
    'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan',
  );
  throw match === undefined
    ? refuse(required)
    : refuse(required, notSupported('resourceVersionMatch', match, ['NotOlderThan']));
}
