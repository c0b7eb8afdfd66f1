import {
  type Claims,
  containersMax,
  expectedClaims,
  type Id,
  type LineClaim,
  type PodClaim,
  type StackClaim,
  type Tab,
} from './claims.ts';

/** One difference between a tab and the cluster. */
export interface Finding {
  readonly tab: Tab;
  /** What findings of one sort have in common: `wrong pod status`, `missing sends line`. */
  readonly kind: string;
  readonly text: string;
}

type Difference = Omit<Finding, 'tab'>;

/** A finding in one line. */
export const describeFinding = ({ tab, kind, text }: Finding): string => `${tab}: ${kind}: ${text}`;

/** Finds what a tab claims falsely, and what it should claim but does not. */
export function compareClaims(tab: Tab, drawn: Claims, real: Claims): readonly Finding[] {
  const expected = expectedClaims[tab];
  const stacked = new Set(drawn.stacks.flatMap(({ members }) => members));
  const isSingle = ({ id }: { readonly id: Id }): boolean => !stacked.has(id);
  return [
    ...compareThings('pod', drawn.pods, real.pods.filter(isSingle), expected.pod),
    ...drawn.pods.flatMap((pod) => compareContainers(pod, real, expected.container)),
    ...compareThings('workload', drawn.workloads, real.workloads.filter(isSingle), expected.workload),
    ...compareThings('service', drawn.services, real.services, expected.service),
    ...(expected.node ? compareThings('node', drawn.nodes, real.nodes, expected.node) : []),
    ...drawn.stacks.flatMap((stack) => compareStack(stack, real)),
    ...compareLines(foldLines(drawn.lines, drawn.stacks), foldLines(real.lines, drawn.stacks)),
  ].map((difference) => ({ tab, ...difference }));
}

function compareThings<Claim extends { readonly id: Id }>(
  sort: string,
  drawn: readonly Claim[],
  real: readonly Claim[],
  expectedFacts: readonly string[],
): readonly Difference[] {
  const unmatched = new Map(real.map((claim) => [claim.id, claim]));
  const differences = drawn.flatMap((claim) => {
    const truth = unmatched.get(claim.id);
    unmatched.delete(claim.id);
    if (truth === undefined) return [{ kind: `extra ${sort}`, text: `${claim.id} does not exist, or is drawn twice` }];
    return compareFacts(sort, claim, truth, expectedFacts);
  });
  return [
    ...differences,
    ...[...unmatched.keys()].map((id) => ({ kind: `missing ${sort}`, text: `${id} is not drawn` })),
  ];
}

function compareFacts(
  sort: string,
  claim: { readonly id: Id },
  truth: object,
  expectedFacts: readonly string[],
): readonly Difference[] {
  const claimed = new Map<string, unknown>(Object.entries(claim));
  const real = new Map<string, unknown>(Object.entries(truth));
  return [...new Set([...real.keys(), ...claimed.keys()])].flatMap((fact) => {
    if (fact === 'containers' || claimed.get(fact) === real.get(fact)) return [];
    const has = `${claim.id} has ${JSON.stringify(real.get(fact)) ?? 'none'}`;
    if (claimed.get(fact) !== undefined)
      return [
        { kind: `wrong ${sort} ${fact}`, text: `${has}, but is drawn with ${JSON.stringify(claimed.get(fact))}` },
      ];
    return expectedFacts.includes(fact) ? [{ kind: `unclaimed ${sort} ${fact}`, text: has }] : [];
  });
}

function compareContainers(pod: PodClaim, { pods }: Claims, expectedFacts: readonly string[]): readonly Difference[] {
  const truth = pods.find(({ id }) => id === pod.id);
  if (truth === undefined) return [];
  const withIds = ({ containers }: PodClaim) =>
    containers.map((each) => ({ ...each, id: `${each.name} in ${pod.id}` }));
  const drawn = withIds(pod);
  const isFull = drawn.length >= containersMax;
  const real = withIds(truth).filter(({ id }) => !isFull || drawn.some((each) => each.id === id));
  return compareThings('container', drawn, real, expectedFacts);
}

const nameStack = ({ members }: StackClaim): string => `the stack of ${members[0]} and ${members.length - 1} more`;

function compareStack(stack: StackClaim, real: Claims): readonly Difference[] {
  const existing = new Set([...real.pods, ...real.workloads].map(({ id }) => id));
  const pods = real.pods.filter(({ id }) => stack.members.includes(id));
  const truth = {
    id: nameStack(stack),
    readyCount: pods.length > 0 ? pods.filter((pod) => pod.looksHealthy).length : undefined,
  };
  const claim = { id: truth.id, readyCount: stack.readyCount };
  return [
    ...stack.members
      .filter((id) => !existing.has(id))
      .map((id) => ({ kind: 'extra stack member', text: `${id} does not exist` })),
    ...compareFacts('stack', claim, truth, ['readyCount']),
  ];
}

const bestFirst: readonly LineClaim['state'][] = ['fine', 'idle', 'broken'];

/** Joins the lines of a stack's members to their best state, and the paths of a route to their worst. */
function foldLines(lines: readonly LineClaim[], stacks: readonly StackClaim[]): ReadonlyMap<string, LineClaim> {
  const stackNames = new Map(stacks.flatMap((stack) => stack.members.map((id) => [id, nameStack(stack)] as const)));
  const folded = new Map<string, LineClaim>();
  for (const line of lines) {
    const ends = [line.from, line.to].map((id) => stackNames.get(id) ?? id).join(` ${line.kind} `);
    const before = folded.get(ends);
    const isBetter = before !== undefined && bestFirst.indexOf(line.state) < bestFirst.indexOf(before.state);
    if (before === undefined || isBetter !== (line.kind === 'routes')) folded.set(ends, line);
  }
  return folded;
}

function compareLines(
  drawn: ReadonlyMap<string, LineClaim>,
  real: ReadonlyMap<string, LineClaim>,
): readonly Difference[] {
  const differences: Difference[] = [];
  for (const [ends, { kind, state }] of real) {
    const claimed = drawn.get(ends)?.state;
    if (claimed === undefined) differences.push({ kind: `missing ${state} ${kind} line`, text: ends });
    else if (claimed !== state) differences.push({ kind: `${state} ${kind} line drawn as ${claimed}`, text: ends });
  }
  for (const [ends, { kind, state }] of drawn)
    if (!real.has(ends)) differences.push({ kind: `extra ${state} ${kind} line`, text: ends });
  return differences;
}
