import { labelHostname, type Pod, type Selector } from '../../../api/index.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import { newNumbers, type Numbers } from '../../cache/number-pool.ts';
import type { Domains, Tally } from '../../cache/domain-counts.ts';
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
  const terms: Term[] = [];
  let tally: Tally | undefined;
  let selector: Selector | undefined;
  for (const constraint of constraints) {
    const isByHost = constraint.topologyKey === labelHostname;
    const domains = isByHost ? hostsOf(table) : countedDomains(table, pod, constraint, required);
    if (domains.values.length === 0) continue;
    // The default constraints share one selector, so one look-up is enough.
    if (tally === undefined || selector !== constraint.selector)
      tally = countMatching(table, pod, (selector = constraint.selector));
    const counts = tally.in(domains);
    const weight = Math.log((isByHost ? considered.length : domainsAmong(considered, domains)) + 2);
    terms.push({ ofRow: domains.ofRow, counts, weight, base: constraint.maxSkew - 1 });
  }
  const scores = scoresOf(considered, terms);
  if (considered.length === rows.length) return scores;
  let next = 0;
  return rows.map((row) => (row === considered[next] ? (scores[next++] as number) : 0));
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

/** What one constraint adds to a node's sum: the pods in the node's domain times `weight`, plus `base`. */
interface Term {
  readonly ofRow: Numbers;
  readonly counts: Numbers;
  readonly weight: number;
  readonly base: number;
}

function pointsOf({ ofRow, counts, weight, base }: Term, row: number): number {
  const domain = ofRow[row] as number;
  return domain < 0 ? 0 : (counts[domain] as number) * weight + base;
}

const sumOf = (terms: readonly Term[], row: number) => terms.reduce((sum, term) => sum + pointsOf(term, row), 0);

/** Adds up the terms for each row, and gives the lowest sum the highest score. */
function scoresOf(rows: Numbers, terms: readonly Term[]): Numbers {
  const { length } = rows;
  const scores = newNumbers(length);
  // Nearly all pods have one or two terms. Without an inner loop they take a third less time.
  const [first, second] = terms.length <= 2 ? terms : [];
  let min = 2 ** 30;
  let max = 0;
  for (let index = 0; index < length; index++) {
    const row = rows[index] as number;
    let exact = first === undefined ? sumOf(terms, row) : pointsOf(first, row);
    if (second !== undefined) exact += pointsOf(second, row);
    const sum = (exact + 0.5) | 0;
    scores[index] = sum;
    if (sum < min) min = sum;
    if (sum > max) max = sum;
  }
  if (min === max) return scores.fill(maxNodeScore);
  for (let index = 0; index < length; index++)
    scores[index] = ((maxNodeScore * (max + min - (scores[index] as number))) / max) | 0;
  return scores;
}
