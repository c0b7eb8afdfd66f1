import { labelHostname, type Pod, type Selector } from '../../../../kubernetes/api/index.ts';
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
    // The default constraints share one selector, so one look-up is enough.
    if (tally === undefined || selector !== constraint.selector)
      tally = countMatching(table, pod, (selector = constraint.selector));
    const counts = tally.in(domains);
    const weight = Math.log((isByHost ? considered.length : domainsAmong(considered, domains)) + 2);
    terms.push({ domains, isByHost, counts, weight, base: constraint.maxSkew - 1 });
  }
  const scores = scoresByKind(considered, terms) ?? scoresByRow(considered, terms);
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
  readonly domains: Domains;
  readonly isByHost: boolean;
  readonly counts: Numbers;
  readonly weight: number;
  readonly base: number;
}

const pointsIn = ({ counts, weight, base }: Term, domain: number) =>
  domain < 0 ? 0 : (counts[domain] as number) * weight + base;

function scoresByRow(rows: Numbers, terms: readonly Term[]): Numbers {
  const sums = newNumbers(rows.length);
  for (let index = 0; index < rows.length; index++) {
    let exact = 0;
    for (const term of terms) exact += pointsIn(term, term.domains.ofRow[rows[index] as number] as number);
    sums[index] = exact + 0.5;
  }
  return toScores(sums);
}

/** Enough for 110 pods on a node and three zones. It must be a power of two. */
const kindsMax = 512;

/**
 * A faster way for the default constraints. Nodes of one zone with equally many pods are of one kind, and have the same
 * score. Returns undefined for other terms, and if there are too many kinds.
 */
function scoresByKind(rows: Numbers, [host, zone, third]: readonly Term[]): Numbers | undefined {
  if (!host?.isByHost || host.domains.hasOutsiders || zone === undefined || third !== undefined) return undefined;
  const zoneCount = zone.counts.length + 1;
  const kinds = newNumbers(rows.length);
  const sums = newNumbers(kindsMax).fill(absent);
  const kindBound = markKinds(rows, host, zone.domains.ofRow, zoneCount, kinds, sums);
  if (kindBound >= kindsMax) return undefined;
  for (let kind = 0; kind <= kindBound; kind++) {
    if (sums[kind] === absent) continue;
    const hostPoints = Math.floor(kind / zoneCount) * host.weight + host.base;
    sums[kind] = hostPoints + pointsIn(zone, (kind % zoneCount) - 1) + 0.5;
  }
  return replaceEach(kinds, toScores(sums.subarray(0, kindBound + 1)));
}

/**
 * Writes the kind of each row, and 0 as the sum of that kind. Returns a number that no kind exceeds. If that is kindsMax
 * or more, the sums are wrong.
 */
function markKinds(rows: Numbers, host: Term, zoneOf: Numbers, zoneCount: number, kinds: Int32Array, sums: Int32Array) {
  const [hostOf, counts] = [host.domains.ofRow, host.counts];
  let bits = 0;
  for (let index = 0, end = rows.length; index < end; index++) {
    const row = rows[index] as number;
    const kind = (counts[hostOf[row] as number] as number) * zoneCount + (zoneOf[row] as number) + 1;
    kinds[index] = kind;
    sums[kind & (kindsMax - 1)] = 0;
    bits |= kind;
  }
  return bits;
}

function replaceEach(indexes: Int32Array, values: Numbers): Numbers {
  for (let at = 0, end = indexes.length; at < end; at++) indexes[at] = values[indexes[at] as number] as number;
  return indexes;
}

/** The sum of a kind that no node has. */
const absent = -1;

/** Replaces the sums by scores. The lowest sum gets the highest score. */
function toScores(sums: Int32Array): Numbers {
  let min = 2 ** 30;
  let max = 0;
  for (let at = 0; at < sums.length; at++) {
    const sum = sums[at] as number;
    if (sum < min && sum !== absent) min = sum;
    if (sum > max) max = sum;
  }
  if (min === max) return sums.fill(maxNodeScore);
  for (let at = 0; at < sums.length; at++) sums[at] = (maxNodeScore * (max + min - (sums[at] as number))) / max;
  return sums;
}
