import type { LimitRange, Namespace, ResourceQuota } from '../../../kubernetes/api/index.ts';
import { allowNotFound } from '../errors.ts';
import { writeTimedConditions } from './conditions.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';
import { writeNameAndLabels } from './metadata.ts';
import { writeQuotas, writeRanges } from './quota-and-limit-range.ts';

/** Describes a namespace with its quotas and limits. Kubernetes: describeNamespace. */
export async function describeNamespace(
  out: Description,
  { metadata, status }: Namespace,
  context: DescribeContext,
): Promise<void> {
  const scope = { namespace: metadata.name };
  const quotas = await readList<ResourceQuota>(context, read.resourceQuotas, scope).catch(allowNotFound);
  const ranges = await readList<LimitRange>(context, read.limitRanges, scope).catch(allowNotFound);
  writeNameAndLabels(out, metadata);
  out.field(0, 'Status', status?.phase);
  writeTimedConditions(out, status?.conditions);
  if (quotas !== undefined) writeQuotas(out, quotas);
  if (ranges !== undefined) writeRanges(out, ranges);
}
