import type { RequestInfo } from '../attributes.ts';

/** The seats that a request uses, and for how long after its answer. Kubernetes: request.WorkEstimate. */
export interface WorkEstimate {
  readonly initialSeats: number;
  readonly finalSeats: number;
  /** How long finalSeats stay in use after the answer, while watches get their events. */
  readonly additionalSeconds: number;
}

/** The number and average size of a resource's objects. */
export interface ObjectStats {
  readonly count: number;
  readonly averageBytes: number;
}

export interface EstimateSources {
  /** Returns undefined if the resource is unknown. */
  stats(group: string, resource: string): ObjectStats | undefined;
  watchers(request: RequestInfo): number;
}

/** The parameters of a query, by name. */
export type Query = ReadonlyMap<string, readonly string[]>;

export const oneSeat: WorkEstimate = { initialSeats: 1, finalSeats: 0, additionalSeconds: 0 };

const bytesPerSeat = 100_000;
/** A list from the cache holds at most this much in memory at a time. */
const cacheBytesMax = 1_000_000;
const listSeatsMax = 100;
const writeSeatsMax = 10;
const watchesPerSeat = 10;
const eventSeconds = 0.005;

/** Estimates a request's work. levelSeatsMax: 0 if its level has no limit. Kubernetes: util/flowcontrol/request. */
export function estimateWork(
  request: RequestInfo,
  query: Query,
  levelSeatsMax: number,
  sources: EstimateSources,
): WorkEstimate {
  switch (request.path === undefined ? request.verb : '') {
    case 'list':
    case 'watch':
      return estimateList(request, query, levelSeatsMax, sources);
    case 'create':
    case 'update':
    case 'patch':
    case 'delete':
      return estimateWrite(request, levelSeatsMax, sources);
    default:
      return oneSeat;
  }
}

function estimateList(
  request: RequestInfo,
  query: Query,
  levelSeatsMax: number,
  sources: EstimateSources,
): WorkEstimate {
  const text = (name: string) => query.get(name)?.[0] ?? '';
  const version = text('resourceVersion');
  // A watch that continues from a revision does not send all objects first.
  if (request.verb === 'watch' && text('sendInitialEvents') !== 'true' && version !== '' && version !== '0')
    return oneSeat;
  const stats = sources.stats(request.group, request.resource);
  if (stats === undefined || stats.count === 0) return oneSeat;
  const limit = Number(text('limit'));
  const limited = limit > 0 && limit < stats.count ? limit : stats.count;
  const fromCache = request.verb === 'watch' || !isReadFromStore(text, limit, version);
  let objects = limited;
  if (request.name !== '') objects = 1;
  else if (!fromCache && (text('fieldSelector') !== '' || text('labelSelector') !== ''))
    objects = Math.max(limited, Math.floor(stats.count / 2));
  const bytes = objects * stats.averageBytes;
  const seats = Math.ceil((fromCache ? Math.min(bytes, cacheBytesMax) : bytes) / bytesPerSeat);
  const seatsMax = levelSeatsMax === 0 ? listSeatsMax : Math.min(levelSeatsMax, listSeatsMax);
  return seats <= 1 ? oneSeat : { initialSeats: Math.min(seats, seatsMax), finalSeats: 0, additionalSeconds: 0 };
}

/** Kubernetes: storage/cacher/delegator, ShouldDelegateList. */
function isReadFromStore(text: (name: string) => string, limit: number, version: string): boolean {
  const match = text('resourceVersionMatch');
  if (match !== '') return match !== 'NotOlderThan';
  return text('continue') !== '' || (limit > 0 && version !== '' && version !== '0');
}

function estimateWrite(request: RequestInfo, levelSeatsMax: number, sources: EstimateSources): WorkEstimate {
  if (request.resource === 'serviceaccounts' && request.subresource === 'token') return oneSeat;
  const watchers = sources.watchers(request);
  if (watchers < watchesPerSeat) return oneSeat;
  const wanted = Math.ceil(watchers / watchesPerSeat);
  const finalSeats = Math.min(wanted, levelSeatsMax === 0 ? writeSeatsMax : Math.min(levelSeatsMax, writeSeatsMax));
  return { initialSeats: 1, finalSeats, additionalSeconds: (wanted * eventSeconds) / finalSeats };
}

/** The largest number of seats that a request uses at a time. */
export function seatsOf({ initialSeats, finalSeats }: WorkEstimate): number {
  return Math.max(initialSeats, finalSeats);
}
