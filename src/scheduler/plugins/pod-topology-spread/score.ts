import { labelHostname, type Pod } from '../../../api/index.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import { newNumbers, type Numbers } from '../../cache/number-pool.ts';
import type { Domains } from '../../cache/domain-counts.ts';
import { maxNodeScore } from '../../framework/interface.ts';
import { countedDomains, countMatching, type SpreadConstraint } from './constraints.ts';

/**
 * Prefers nodes whose domain has few matching pods. If there are several constraints, one with more domains counts
 * more. A node without the label of a required constraint scores 0. Kubernetes: podtopologyspread/scoring.go.
 */
export function spreadScores(
  pod: Pod,
  table: NodeTable,
  rows: Numbers,
  constraints: readonly SpreadConstraint[],
  required: readonly SpreadConstraint[],
): Numbers {
  const labelled = required.map(({ topologyKey }) => table.domains(topologyKey).ofRow);
  const considered =
    required.length === 0 ? rows : rows.filter((row) => labelled.every((ofRow) => (ofRow[row] as number) >= 0));
  const sums = zeros(considered.length);
  for (const constraint of constraints) {
    const isByHost = constraint.topologyKey === labelHostname;
    const domains = isByHost ? hostsOf(table) : countedDomains(table, pod, constraint, required);
    if (domains.values.length === 0) continue;
    const counts = countMatching(table, pod, constraint.selector).in(domains);
    const weight = Math.log((isByHost ? considered.length : domainsAmong(considered, domains)) + 2);
    addCounts(sums, considered, domains.ofRow, counts, weight, constraint.maxSkew - 1);
  }
  const scores = normalized(sums, considered.length);
  if (considered.length === rows.length) return scores;
  let next = 0;
  return rows.map((row) => (row === considered[next] ? (scores[next++] as number) : 0));
}

function addCounts(sums: Float64Array, rows: Numbers, ofRow: Numbers, counts: Numbers, weight: number, base: number) {
  for (let index = 0, end = rows.length; index < end; index++) {
    const domain = ofRow[rows[index] as number] as number;
    if (domain >= 0) sums[index] = (sums[index] as number) + ((counts[domain] as number) * weight + base);
  }
}

/** Each node counts its own pods, even if two have the same label. */
const hostsOf = (table: NodeTable) =>
  table.domains('each node', (row) => (table.label(row, labelHostname) === undefined ? undefined : table.names[row]));

/** The nodes without a domain count as one more. */
function domainsAmong(rows: Numbers, { ofRow, values, hasOutsiders }: Domains): number {
  const seen = newNumbers(values.length + 1);
  const countMax = values.length + Number(hasOutsiders);
  let count = 0;
  for (let index = 0; index < rows.length && count < countMax; index++) {
    const at = (ofRow[rows[index] as number] as number) + 1;
    count += 1 - (seen[at] as number);
    seen[at] = 1;
  }
  return count;
}

/** One buffer serves all pods: the sums do not outlive a call. */
let buffer = new Float64Array(0);

function zeros(count: number): Float64Array {
  if (buffer.length < count) buffer = new Float64Array(2 * count);
  return buffer.fill(0, 0, count);
}

function normalized(sums: Float64Array, count: number): Numbers {
  const scores = newNumbers(count);
  let min = 2 ** 30;
  let max = 0;
  for (let index = 0; index < count; index++) {
    const sum = ((sums[index] as number) + 0.5) | 0;
    scores[index] = sum;
    if (sum < min) min = sum;
    if (sum > max) max = sum;
  }
  for (let index = 0; index < count; index++)
    scores[index] = max === 0 ? maxNodeScore : ((maxNodeScore * (max + min - (scores[index] as number))) / max) | 0;
  return scores;
}
