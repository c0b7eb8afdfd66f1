import { messageOf, serverText } from '../../base/index.ts';
import { formatIpv4, type Ipv4Range } from '../../formats/index.ts';
import { type KubernetesObject, type LabelSelector, oldestFirst, selectorOf } from '../../kubernetes/api/index.ts';
import { type IpAddressPool, type L2Advertisement, readPoolRanges } from '../../kubernetes/api/metallb/index.ts';
import type { ReviewVerdict } from '../shared/admission-review.ts';
import type { Pool } from './allocator.ts';

const poolsMax = 64;

/** The valid pools. Of two that overlap, the older one counts. */
export function readPools(objects: readonly IpAddressPool[], onProblem?: (problem: string) => void): readonly Pool[] {
  const pools: Pool[] = [];
  for (const object of objects.toSorted(oldestFirst)) {
    const pool = readPool(object, pools);
    if (typeof pool === 'string') onProblem?.(pool);
    else pools.push(pool);
  }
  return pools;
}

/** What the webhook says to an object of MetalLB, which runs in `namespace`. */
export function validate(
  object: KubernetesObject,
  namespace: string,
  existing: readonly IpAddressPool[],
): ReviewVerdict {
  if (object.metadata.namespace !== namespace) return { refusal: `resource must be created in ${namespace} namespace` };
  if (object.kind === 'IPAddressPool') {
    const pool = readPool(object, readPools(existing.filter(({ metadata }) => metadata.name !== object.metadata.name)));
    return typeof pool === 'string' ? { refusal: pool } : {};
  }
  if (object.kind !== 'L2Advertisement')
    return {
      warnings: [serverText('{0} has no effect in the lab. Use an IPAddressPool and an L2Advertisement.', object.kind)],
    };
  const { spec = {} } = object as L2Advertisement;
  const ignored = Object.keys(spec).filter((field) => !field.startsWith('ipAddressPool'));
  return {
    refusal: selectorProblem(spec.ipAddressPoolSelectors ?? []),
    warnings: ignored.map((field) => serverText('spec.{0} has no effect in the lab.', field)),
  };
}

function readPool(object: IpAddressPool, others: readonly Pool[]): Pool | string {
  const { name } = object.metadata;
  const { spec = {} } = object;
  if (others.length >= poolsMax)
    return serverText('the lab has room for {0} pools, and {1} is one too many', poolsMax, name);
  const { namespaceSelectors = [], serviceSelectors = [] } = spec.serviceAllocation ?? {};
  const ranges = selectorProblem([...namespaceSelectors, ...serviceSelectors]) ?? readPoolRanges(object);
  if (typeof ranges === 'string') return `parsing address pool ${name}: ${ranges}`;
  const defined = others.flatMap((pool) => pool.ranges);
  for (const range of ranges) {
    const other = defined.find(({ first, last }) => first <= range.last && range.first <= last);
    if (other !== undefined)
      return `CIDR "${formatRange(range)}" in pool "${name}" overlaps with already defined CIDR "${formatRange(other)}"`;
    defined.push(range);
  }
  return { name, spec, ranges };
}

const formatRange = ({ first, last }: Ipv4Range): string => `${formatIpv4(first)}-${formatIpv4(last)}`;

function selectorProblem(selectors: readonly LabelSelector[]): string | undefined {
  try {
    for (const selector of selectors) selectorOf(selector);
    return undefined;
  } catch (error) {
    return `invalid label selector: ${messageOf(error)}`;
  }
}
