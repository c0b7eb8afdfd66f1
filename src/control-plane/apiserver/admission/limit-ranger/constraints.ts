import {
  formatQuantity,
  type LimitRangeItem,
  parseQuantity,
  type Quantity,
  type Amounts,
} from '../../../../kubernetes/api/index.ts';

/** Kubernetes: resource.MaxMilliValue. Up to this value, thousandths are compared. */
const milliMax = 9_223_372_036_854_775n;
const nano = 1_000_000_000n;
const milli = 1_000_000n;

const ceil = (nanos: bigint, unit: bigint): bigint => (nanos > 0n ? (nanos + unit - 1n) / unit : nanos / unit);
const valueOf = (quantity: Quantity | undefined): bigint => ceil(quantity?.nanos ?? 0n, nano);

/** A bound of a LimitRange for one resource, and what the object asks of that resource. */
interface Bound {
  /** For example Container. */
  readonly type: string;
  readonly name: string;
  readonly enforced: Quantity;
  readonly request: Quantity | undefined;
  readonly limit: Quantity | undefined;
}

/** How requests and limits violate an item. Kubernetes: minConstraint, maxConstraint, limitRequestRatioConstraint. */
export function violationsOf(item: LimitRangeItem, requests: Amounts, limits: Amounts): readonly string[] {
  return [
    ...boundsOf(item, 'min', requests, limits).map(minText),
    ...boundsOf(item, 'max', requests, limits).map(maxText),
    ...boundsOf(item, 'maxLimitRequestRatio', requests, limits).map(ratioText),
  ].filter((text) => text !== undefined);
}

/** For claims, only the request counts. Kubernetes: PersistentVolumeClaimValidateLimitFunc. */
export function claimViolationsOf(item: LimitRangeItem, requests: Amounts): readonly string[] {
  return [
    ...boundsOf(item, 'min', requests).map(minText),
    ...boundsOf(item, 'max', requests).map(maxRequestText),
  ].filter((text) => text !== undefined);
}

/** Sorted by name. Upstream's order is random. */
function boundsOf(
  item: LimitRangeItem,
  field: 'min' | 'max' | 'maxLimitRequestRatio',
  requests: Amounts,
  limits?: Amounts,
): readonly Bound[] {
  return Object.entries(item[field] ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, text]) => ({
      type: item.type,
      name,
      enforced: parseQuantity(text),
      request: requests.get(name),
      limit: limits?.get(name),
    }));
}

/** All values in thousandths, or in whole units if one is too large. Kubernetes: requestLimitEnforcedValues. */
function comparable({ request, limit, enforced }: Bound): readonly [request: bigint, limit: bigint, enforced: bigint] {
  const unit = [request, limit, enforced].every((quantity) => valueOf(quantity) <= milliMax) ? milli : nano;
  return [ceil(request?.nanos ?? 0n, unit), ceil(limit?.nanos ?? 0n, unit), ceil(enforced.nanos, unit)];
}

function usageText(which: 'minimum' | 'maximum', { type, name, enforced }: Bound): string {
  return `${which} ${name} usage per ${type} is ${formatQuantity(enforced)}`;
}

function minText(bound: Bound): string | undefined {
  const { request, limit } = bound;
  const [asked, most, least] = comparable(bound);
  const text = usageText('minimum', bound);
  if (request === undefined) return `${text}.  No request is specified`;
  if (asked < least) return `${text}, but request is ${formatQuantity(request)}`;
  return limit !== undefined && most < least ? `${text}, but limit is ${formatQuantity(limit)}` : undefined;
}

function maxText(bound: Bound): string | undefined {
  const { request, limit } = bound;
  const [asked, most, allowed] = comparable(bound);
  const text = usageText('maximum', bound);
  if (limit === undefined) return `${text}.  No limit is specified`;
  if (most > allowed) return `${text}, but limit is ${formatQuantity(limit)}`;
  return request !== undefined && asked > allowed ? `${text}, but request is ${formatQuantity(request)}` : undefined;
}

function maxRequestText(bound: Bound): string | undefined {
  const [asked, , allowed] = comparable(bound);
  const text = usageText('maximum', bound);
  if (bound.request === undefined) return `${text}.  No request is specified`;
  return asked > allowed ? `${text}, but request is ${formatQuantity(bound.request)}` : undefined;
}

function ratioText(bound: Bound): string | undefined {
  const { type, name, enforced } = bound;
  const [asked, most] = comparable(bound);
  const text = `${name} max limit to request ratio per ${type} is ${formatQuantity(enforced)}`;
  if (asked === 0n) return `${text}, but no request is specified or request is 0`;
  if (most === 0n) return `${text}, but no limit is specified or limit is 0`;
  const ratio = Number(most) / Number(asked);
  const exact = valueOf(enforced) <= milliMax;
  const isAbove = exact ? ratio * 1000 > Number(ceil(enforced.nanos, milli)) : ratio > Number(valueOf(enforced));
  return isAbove ? `${text}, but provided ratio is ${ratio.toFixed(6)}` : undefined;
}
