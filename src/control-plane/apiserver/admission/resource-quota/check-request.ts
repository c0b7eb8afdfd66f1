import {
  addAmounts,
  type Amounts,
  amountsOf,
  amountsText,
  inScope,
  type KubernetesObject,
  maskAmounts,
  type QuotaEvaluator,
  type ResourceQuota,
  scopeSelectorsOf,
  type ScopedResourceSelectorRequirement,
  type StatusError,
  newStatusError,
  subtractAmounts,
  withoutZeros,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import { forbid } from '../forbidden.ts';

/** A resource that may be used only if a quota covers it. Kubernetes: resourcequota's LimitedResource. */
export interface LimitedResource {
  readonly group: string;
  readonly resource: string;
  /** Texts that the quota's resource names contain. */
  readonly matchContains?: readonly string[];
  readonly matchScopes?: readonly ScopedResourceSelectorRequirement[];
}

/** The state of a quota while several requests are checked. */
export interface RunningQuota {
  readonly quota: ResourceQuota;
  readonly hard: Amounts;
  readonly used: Amounts;
}

/** What a request wants to use. */
export interface ChargeRequest {
  readonly call: AdmissionCall;
  readonly evaluator: QuotaEvaluator;
  readonly object: KubernetesObject;
  readonly old: KubernetesObject | undefined;
  /** What earlier attempts of the same call were charged, by the quota's name. */
  readonly paid?: ReadonlyMap<string, Amounts> | undefined;
}

/** The quota with the values of its status. */
export function runningQuota(quota: ResourceQuota): RunningQuota {
  return { quota, hard: amountsOf(quota.status?.hard), used: amountsOf(quota.status?.used) };
}

/**
 * The quotas after this request. Returns the same array if the request costs nothing. Throws if it does not fit.
 * Kubernetes: admission/plugin/resourcequota, CheckRequest.
 */
export function checkRequest(
  quotas: readonly RunningQuota[],
  request: ChargeRequest,
  limited: readonly LimitedResource[],
  nowMs: number,
): readonly RunningQuota[] {
  const { call, evaluator, object } = request;
  const { group, resource } = call.definition;
  const refuse = (why: string): StatusError => forbid(call, why);
  const limitedScopes = limited.flatMap(({ matchScopes = [] }) =>
    matchScopes.filter((selector) => evaluator.matchesScope?.(selector, object)),
  );
  const ofResource = limited.filter((each) => each.group === group && each.resource === resource);
  const limitedNames = ofResource.length === 0 ? [] : limitedByDefault(evaluator.usage(object, nowMs), ofResource);

  const interesting: number[] = [];
  const restrictedNames = new Set<string>();
  const restrictedScopes = new Set<string>();
  for (const [index, { quota, hard, used }] of quotas.entries()) {
    for (const selector of scopeSelectorsOf(quota))
      if (evaluator.matchesScope?.(selector, object)) restrictedScopes.add(selector.scopeName);
    const names = evaluator.matchingResources([...hard.keys()]);
    if (names.length === 0 || !inScope(evaluator, quota, object)) continue;
    const lacks = evaluator.lacks?.(names, object);
    if (lacks !== undefined) throw refuse(`failed quota: ${quota.metadata.name}: ${lacks}`);
    if (names.some((name) => !used.has(name)))
      throw refuse(`status unknown for quota: ${quota.metadata.name}, resources: ${[...names].sort().join(',')}`);
    interesting.push(index);
    for (const name of names) restrictedNames.add(name);
  }

  const usage = evaluator.usage(object, nowMs);
  const negative = [...usage]
    .filter(([, { nanos }]) => nanos < 0n)
    .map(([name]) => name)
    .sort();
  if (negative.length > 0) throw refuse(`quota usage is negative for resource(s): ${negative.join(',')}`);
  const deltas = deltasOf(request, quotas, interesting, usage, nowMs);
  if (deltas.length === 0) return quotas;

  const uncovered = limitedNames.filter((name) => !restrictedNames.has(name)).sort();
  if (uncovered.length > 0) throw refuse(`insufficient quota to consume: ${[...new Set(uncovered)].join(',')}`);
  const uncoveredScopes = limitedScopes.filter(({ scopeName }) => !restrictedScopes.has(scopeName));
  if (uncoveredScopes.length > 0)
    throw newStatusError(
      500,
      '',
      `insufficient quota to match these scopes: [${uncoveredScopes.map(scopeText).join(' ')}]`,
    );
  if (interesting.length === 0) return quotas;

  const next = [...quotas];
  for (const [index, delta] of deltas) {
    const running = quotas[index] as RunningQuota;
    const requested = maskAmounts(delta, running.hard.keys());
    const used = addAmounts(running.used, requested);
    if (call.subresource !== 'status') checkFits(running, requested, used, refuse);
    next[index] = { ...running, used };
  }
  return next;
}

/** What each relevant quota is charged, without zeros. If no quota is relevant, the index is -1. */
function deltasOf(
  { call, evaluator, old, paid }: ChargeRequest,
  quotas: readonly RunningQuota[],
  interesting: readonly number[],
  usage: Amounts,
  nowMs: number,
): readonly (readonly [index: number, delta: Amounts])[] {
  const change = old === undefined ? usage : subtractAmounts(usage, evaluator.usage(old, nowMs));
  const indexes = interesting.length > 0 ? interesting : [-1];
  return indexes.flatMap((index) => {
    const running = quotas[index];
    // If the object did not count for this quota before, all of its usage is new.
    const covered =
      call.operation === 'UPDATE' &&
      old !== undefined &&
      (running === undefined ||
        (evaluator.matchingResources([...running.hard.keys()]).length > 0 && inScope(evaluator, running.quota, old)));
    const [cost, before] = [covered ? change : usage, running && paid?.get(running.quota.metadata.name)];
    const delta = withoutZeros(before === undefined ? cost : subtractAmounts(cost, before));
    return delta.size === 0 ? [] : [[index, delta] as const];
  });
}

function checkFits(
  { quota, hard, used }: RunningQuota,
  requested: Amounts,
  wanted: Amounts,
  refuse: (why: string) => StatusError,
): void {
  const exceeded = [...requested.keys()].filter(
    (name) => (wanted.get(name)?.nanos ?? 0n) > (hard.get(name)?.nanos ?? 0n),
  );
  if (exceeded.length === 0) return;
  const text = (amounts: Amounts) => amountsText(maskAmounts(amounts, exceeded));
  throw refuse(
    `exceeded quota: ${quota.metadata.name}, requested: ${text(requested)}, used: ${text(used)}, limited: ${text(hard)}`,
  );
}

function limitedByDefault(usage: Amounts, limited: readonly LimitedResource[]): readonly string[] {
  return limited.flatMap(({ matchContains = [] }) =>
    [...usage]
      .filter(([name, { nanos }]) => nanos > 0n && matchContains.some((part) => name.includes(part)))
      .map(([name]) => name),
  );
}

/** The selector's text, as Go prints a struct. */
function scopeText({ scopeName, operator, values = [] }: ScopedResourceSelectorRequirement): string {
  return `{${scopeName} ${operator} [${values.join(' ')}]}`;
}
