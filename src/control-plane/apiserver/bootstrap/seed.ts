import { formatTime, type KubernetesObject, type NewObject, type ObjectMeta } from '../../../kubernetes/api/index.ts';
import type { Operation, Store } from '../../etcd/index.ts';
import type { Clock, Random } from '../../../platform/index.ts';
import { putOperation } from '../registry/commit.ts';
import type { Endpoints } from '../resource-endpoints.ts';

/** An object that every new cluster gets. */
export interface Seed {
  readonly group: string;
  readonly resource: string;
  readonly object: NewObject<KubernetesObject>;
  /** Returns the status that the server sets when it creates the object. */
  readonly status?: (now: string) => object;
}

export interface SeedOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly endpoints: Endpoints;
}

/** A transaction has at most this many operations. etcd: --max-txn-ops. */
const operationsMax = 128;

/**
 * Writes the objects of a new cluster with few transactions. Resolves with false if some of them exist already,
 * because another server was faster. The objects are not admitted or validated. A test checks that normal requests
 * would create the same objects.
 */
export async function seed(options: SeedOptions, seeds: readonly Seed[]): Promise<boolean> {
  const operations = seeds.flatMap((each) => seedOperation(options, each) ?? []);
  let isWhole = true;
  for (let from = 0; from < operations.length; from += operationsMax) {
    const some = operations.slice(from, from + operationsMax);
    const compare = some.map(({ key }) => ({ key, modRevision: 0 }));
    if (!(await options.store.txn({ compare, operations: some })).succeeded) isWhole = false;
  }
  return isWhole;
}

function seedOperation(
  { clock, random, endpoints }: SeedOptions,
  { group, resource, object: wanted, status }: Seed,
): Operation | undefined {
  const endpoint = endpoints.find(group, 'v1', resource);
  if (endpoint === undefined) return undefined;
  const { strategy } = endpoint.definition;
  const now = formatTime(clock.nowMs());
  const metadata = { ...wanted.metadata, uid: random.uuid(), creationTimestamp: now } as ObjectMeta;
  const object = strategy.prepareForCreate(strategy.defaults({ ...wanted, metadata } as KubernetesObject));
  const whole = status === undefined ? object : { ...object, status: status(now) };
  return putOperation(endpoint.cache.keyOf(metadata.namespace ?? '', metadata.name), whole);
}
