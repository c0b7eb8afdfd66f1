import {
  forbidden,
  type KubernetesList,
  type KubernetesObject,
  newInvalidError,
} from '../../../kubernetes/api/index.ts';
import { prefixRangeEnd, StoreError } from '../../etcd/index.ts';
import type { Call } from '../call.ts';
import { newBadRequest } from '../errors.ts';
import { storeFailure } from '../store-errors.ts';
import { type Selection, Unreadable } from '../watchcache/index.ts';
import { type ContinueToken, decodeContinue, encodeContinue, newExpiredList } from './continue-token.ts';
import type { RegistryDeps } from './deps.ts';
import { present } from './endpoint.ts';
import { parseRevision, whenReached, whenReadable } from './get-and-watch.ts';
import { compileSelection } from './selectors.ts';

/** If a selector must be checked, this many objects are read from the store at a time. */
const storePage = 500;

/**
 * LIST. The answer comes from memory. Only later pages and exact revisions come from the store's history. Exact
 * revisions are also found after they were compacted, if the store still has them on disk.
 */
export function listObjects(deps: RegistryDeps, call: Call): Promise<KubernetesList> | KubernetesList {
  const { query } = call;
  checkListOptions(call);
  const selection = compileSelection(call.endpoint, call.namespace, call.name || undefined, query);
  const limit = query.limit ?? 0;
  if (query.continue) return continueList(deps, call, selection, limit, decodeContinue(query.continue));
  const revision = parseRevision(query.resourceVersion);
  if (revision !== undefined && revision > 0 && query.resourceVersionMatch === 'Exact') {
    const waiting = whenReached(deps, revision);
    const exact = () => listFromStore(deps, call, selection, limit, { revision, startKey: '', isExact: true });
    return waiting === undefined ? exact() : waiting.then(exact);
  }
  // Upstream's cache ignores the limit if the resourceVersion is 0.
  const pageLimit = revision === 0 ? 0 : limit;
  const waiting = whenReadable(deps, call);
  return waiting === undefined
    ? listNow(deps, call, selection, pageLimit)
    : waiting.then(() => listNow(deps, call, selection, pageLimit));
}

/** Lists the objects in the cache. */
export function listNow(deps: RegistryDeps, call: Call, selection: Selection, limit: number): KubernetesList {
  const { endpoint } = call;
  const { objects } = endpoint.cache;
  const { revision } = deps.watchCache;
  if (limit <= 0) {
    const items = objects.list(selection);
    return newList(
      call,
      endpoint.conversion === undefined ? items : items.map((item) => present(endpoint, item)),
      revision,
    );
  }
  const items: KubernetesObject[] = [];
  let lastKey = '';
  for (const entry of objects.candidates(selection)) {
    if (selection.matches !== undefined && !selection.matches(entry.object)) continue;
    if (items.length === limit) {
      const prefix = listPrefix(call, selection);
      const remaining =
        selection.matches === undefined && selection.name === undefined
          ? countOf(objects.candidates(selection)) - limit
          : undefined;
      return newList(call, items, revision, { revision, startKey: `${lastKey.slice(prefix.length)}\0` }, remaining);
    }
    items.push(present(endpoint, entry.object));
    lastKey = entry.key;
  }
  return newList(call, items, revision);
}

function continueList(
  deps: RegistryDeps,
  call: Call,
  selection: Selection,
  limit: number,
  token: ContinueToken,
): Promise<KubernetesList> {
  // A token without a revision continues with the current state.
  const revision = token.revision > 0 ? token.revision : deps.store.status().revision;
  return listFromStore(deps, call, selection, limit, { ...token, revision });
}

async function listFromStore(
  deps: RegistryDeps,
  call: Call,
  selection: Selection,
  limit: number,
  { revision, startKey, isExact = false }: ContinueToken,
): Promise<KubernetesList> {
  const { endpoint } = call;
  const prefix = listPrefix(call, selection);
  const range = { rangeEnd: prefixRangeEnd(prefix), revision, ...(isExact ? { past: true as const } : {}) };
  const items: KubernetesObject[] = [];
  let key = prefix + startKey;
  for (;;) {
    const page = limit <= 0 ? 0 : selection.matches === undefined && selection.name === undefined ? limit : storePage;
    const read = () => deps.store.range({ ...range, key, limit: page });
    const isPast = isExact && revision < deps.store.status().compactRevision;
    const result = await (isPast ? deps.pastReads.run(revision, call.deadline, read) : read()).catch(
      (error: unknown) => {
        if (error instanceof StoreError && error.code === 'compacted')
          throw newExpiredList(call.query.continue === undefined ? undefined : startKey);
        throw storeFailure(error);
      },
    );
    for (const [index, item] of result.items.entries()) {
      const object = endpoint.cache.keys.read(item);
      if (
        object instanceof Unreadable ||
        (selection.name !== undefined && object.metadata.name !== selection.name) ||
        (selection.matches !== undefined && !selection.matches(object))
      )
        continue;
      items.push(present(endpoint, object));
      if (items.length < limit || limit <= 0) continue;
      const left = result.count - index - 1;
      if (left === 0) break;
      const remaining = selection.matches === undefined && selection.name === undefined ? left : undefined;
      return newList(
        call,
        items,
        revision,
        { revision, startKey: `${item.key.slice(prefix.length)}\0`, isExact },
        remaining,
      );
    }
    const last = result.items.at(-1);
    if (!result.more || last === undefined) return newList(call, items, revision);
    key = `${last.key}\0`;
  }
}

function newList(
  call: Call,
  items: readonly KubernetesObject[],
  revision: number,
  next?: ContinueToken,
  remaining?: number,
): KubernetesList {
  const { definition, apiVersion } = call.endpoint;
  return {
    kind: definition.listKind,
    apiVersion,
    metadata: {
      resourceVersion: String(revision),
      // For lists of custom resources, Go always writes this field.
      ...(next !== undefined
        ? { continue: encodeContinue(next) }
        : definition.custom === undefined
          ? {}
          : { continue: '' }),
      ...(remaining === undefined ? {} : { remainingItemCount: remaining }),
    },
    items,
  };
}

function listPrefix(call: Call, selection: Selection): string {
  const { cache, definition } = call.endpoint;
  return definition.namespaced && selection.namespace !== undefined && call.namespace !== ''
    ? `${cache.prefix}${selection.namespace}/`
    : cache.prefix;
}

function countOf(items: Iterable<unknown>): number {
  let count = 0;
  for (const _item of items) count++;
  return count;
}

/** Kubernetes: metainternalversion validation, ValidateListOptions. */
function checkListOptions({ query }: Call): void {
  if (query.continue && query.resourceVersion && query.resourceVersion !== '0') {
    throw newBadRequest('specifying resource version is not allowed when using continue');
  }
  const match = query.resourceVersionMatch;
  if (query.sendInitialEvents !== undefined)
    throw newInvalidError('meta.k8s.io', 'ListOptions', '', [
      forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list'),
    ]);
  if (match === undefined) return;
  const refuse = (why: string) =>
    newInvalidError('meta.k8s.io', 'ListOptions', '', [forbidden('resourceVersionMatch', why)]);
  if (query.continue) throw refuse('resourceVersionMatch is forbidden when continue is provided');
  if (query.resourceVersion === undefined || query.resourceVersion === '')
    throw refuse('resourceVersionMatch is forbidden unless resourceVersion is provided');
  if (match === 'Exact' && query.resourceVersion === '0')
    throw refuse('resourceVersionMatch "exact" is forbidden for resourceVersion "0"');
}
