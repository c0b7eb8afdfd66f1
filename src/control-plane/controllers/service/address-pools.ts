import type { Disposable } from '../../../base/index.ts';
import type { Ipv4Range } from '../../../formats/index.ts';
import { type LabelSelector, selectorOf } from '../../../kubernetes/api/index.ts';
import {
  type IpAddressPool,
  ipAddressPools,
  type L2Advertisement,
  l2Advertisements,
  readPoolRanges,
} from '../../../kubernetes/api/metallb/index.ts';
import { reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';

/** The lab's network, as MetalLB's pools need it. */
export interface PoolRouter {
  /** Takes the ranges of all pools, and those of them that the lab's terminal may reach. */
  setPools(all: readonly Ipv4Range[], announced: readonly Ipv4Range[]): Promise<void>;
}

/** Does the job of MetalLB's speakers: it tells the lab's network which pools there are, and which are announced. */
export function announcePools(context: ControllerContext, router: PoolRouter, hasAdvertisements: boolean): Disposable {
  const { informers } = context;
  const loop = new ControlLoop(context);
  const enqueue = (): void => loop.queue.add('');
  const pools = informers.informer(ipAddressPools);
  const advertisements = hasAdvertisements ? informers.informer(l2Advertisements) : undefined;
  loop.onChange(pools, enqueue);
  if (advertisements !== undefined) loop.onChange(advertisements, enqueue);
  void pools.waitForSync().then(enqueue);
  return loop.run(reconcile, { concurrency: 1 });

  async function reconcile(): Promise<ReconcileResult> {
    if (!pools.hasSynced) return reconciled;
    const all = pools.lister.list();
    await router.setPools(all.flatMap(rangesOf), all.filter(isAnnounced).flatMap(rangesOf));
    return reconciled;
  }

  function isAnnounced(pool: IpAddressPool): boolean {
    return advertisements?.lister.list().some((each) => advertises(each, pool)) ?? true;
  }
}

function rangesOf(pool: IpAddressPool): readonly Ipv4Range[] {
  const ranges = readPoolRanges(pool);
  return typeof ranges === 'string' ? [] : ranges;
}

function advertises({ metadata, spec }: L2Advertisement, { metadata: pool }: IpAddressPool): boolean {
  if (metadata.namespace !== pool.namespace) return false;
  const { ipAddressPools: names = [], ipAddressPoolSelectors: selectors = [] } = spec ?? {};
  const matches = (selector: LabelSelector): boolean => selectorOf(selector).matches(pool.labels);
  try {
    return names.length + selectors.length === 0 || names.includes(pool.name) || selectors.some(matches);
  } catch {
    return false; // it is malformed, and no webhook has refused it
  }
}
