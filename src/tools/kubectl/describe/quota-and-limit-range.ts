import {
  canonicalQuantity,
  formatQuantity,
  type KubernetesObject,
  type LimitRange,
  type LimitRangeItem,
  parseQuantity,
  quantityValue,
  type ResourceQuota,
} from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { sortedKeys, writeNames } from './metadata.ts';

const limitHeads = ['Type', 'Resource', 'Min', 'Max', 'Default Request', 'Default Limit', 'Max Limit/Request Ratio'];

const scopeTexts: Readonly<Record<string, string>> = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

/** Kubernetes: describeLimitRange. */
export function describeLimitRange(out: Description, { metadata, spec }: LimitRange): void {
  writeNames(out, metadata);
  out.table(0, limitHeads, (spec?.limits ?? []).flatMap(limitRows));
}

/** A row for each resource. Kubernetes: describeLimitRangeSpec. */
function limitRows(item: LimitRangeItem): readonly (readonly string[])[] {
  const lists = [item.min, item.max, item.defaultRequest, item.default, item.maxLimitRequestRatio];
  const names = sortedKeys(Object.assign({}, ...lists) as Readonly<Record<string, string>>);
  const textOf = (quantity: string | undefined) => (quantity === undefined ? '-' : canonicalQuantity(quantity));
  return names.map((name) => [item.type, name, ...lists.map((list) => textOf(list?.[name]))]);
}

/** Kubernetes: describeQuota. */
export function describeResourceQuota(out: Description, quota: ResourceQuota): void {
  writeNames(out, quota.metadata);
  writeScopes(out, 0, ' * ', quota);
  const { hard = {}, used = {} } = quota.status ?? {};
  const rows = sortedKeys(hard).map((name) => {
    const limit = parseQuantity(hard[name] ?? '0');
    const use = parseQuantity(used[name] ?? '0');
    // The used amount is shown in the unit of the limit.
    const inUnits =
      use.format === limit.format
        ? use
        : { nanos: BigInt(quantityValue(formatQuantity(use))) * 1_000_000_000n, format: limit.format };
    return [name, formatQuantity(inUnits), formatQuantity(limit)];
  });
  out.table(0, ['Resource', 'Used', 'Hard'], rows);
}

function writeScopes(out: Description, level: number, bullet: string, { spec }: ResourceQuota): void {
  const scopes = (spec?.scopes ?? []).toSorted();
  if (scopes.length > 0) out.field(level, 'Scopes', scopes.join(', '));
  for (const scope of scopes) if (Object.hasOwn(scopeTexts, scope)) out.line(level, `${bullet}${scopeTexts[scope]}`);
}

/** The quotas of a namespace. */
export function writeQuotas(out: Description, quotas: readonly ResourceQuota[]): void {
  out.line(0, '');
  if (quotas.length === 0) return out.line(0, 'No resource quota.');
  out.line(0, 'Resource Quotas');
  for (const quota of quotas.toSorted(byName)) {
    const { hard = {}, used = {} } = quota.status ?? {};
    const rows = sortedKeys(hard).map((name) => [
      name,
      canonicalQuantity(used[name] ?? '0'),
      canonicalQuantity(hard[name] ?? '0'),
    ]);
    out.field(1, 'Name', quota.metadata.name);
    writeScopes(out, 1, '* ', quota);
    out.table(1, ['Resource', 'Used', 'Hard'], rows, ['--------', '---', '---']);
  }
}

/** The limits of a namespace. */
export function writeRanges(out: Description, ranges: readonly LimitRange[]): void {
  out.line(0, '');
  if (ranges.length === 0) return out.line(0, 'No LimitRange resource.');
  out.line(0, 'Resource Limits');
  const rows = ranges.flatMap(({ spec }) => spec?.limits ?? []).flatMap(limitRows);
  const dashes = limitHeads.map((head) => '-'.repeat(head.length));
  for (const [first, ...others] of [limitHeads, dashes, ...rows]) out.line(0, ` ${first}`, ...others);
}

const byName = (a: KubernetesObject, b: KubernetesObject): number => (a.metadata.name < b.metadata.name ? -1 : 1);
