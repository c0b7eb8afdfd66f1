/** The limits of a priority level, and the seats that it wants. target >= lower >= 0, upper >= lower. */
export interface AllocationItem {
  readonly lower: number;
  readonly upper: number;
  readonly target: number;
}

export interface Allocation {
  readonly seats: readonly number[];
  /** Each level gets its target times this number, unless it reaches one of its limits. */
  readonly fairProportion: number;
}

const targetMin = 0.001;
const epsilon = 0.0000001;

/**
 * Divides `sum` seats. Each level gets the same proportion of its target, if its limits allow that. Returns undefined
 * if the limits make it impossible. Kubernetes: util/flowcontrol/conc_alloc.go, computeConcurrencyAllocation.
 */
export function allocateConcurrency(sum: number, items: readonly AllocationItem[]): Allocation | undefined {
  const relative = items.map(({ lower, upper, target }) => {
    const positive = Math.max(target, targetMin);
    return { target: positive, lower: lower / positive, upper: upper / positive };
  });
  const lowSum = items.reduce((total, { lower }) => total + lower, 0);
  const highSum = items.reduce((total, { upper }) => total + upper, 0);
  if (relative.some(({ lower }) => lower > 1) || lowSum - sum > epsilon || sum - highSum > epsilon) return undefined;
  if (sum === 0) return { seats: items.map(() => 0), fairProportion: 0 };
  const lowest = Math.min(...relative.map(({ lower }) => lower));
  if (lowSum - sum > -epsilon) return { seats: items.map(({ lower }) => lower), fairProportion: lowest };
  if (sum - highSum > -epsilon)
    return { seats: items.map(({ upper }) => upper), fairProportion: Math.max(...relative.map(({ upper }) => upper)) };
  const fairProportion = findProportion(sum - lowSum, lowest, relative);
  if (fairProportion === undefined) return undefined;
  return {
    fairProportion,
    seats: items.map(({ lower, upper }, index) =>
      Math.max(lower, Math.min(upper, fairProportion * (relative[index]?.target ?? 0))),
    ),
  };
}

interface RelativeItem {
  readonly target: number;
  readonly lower: number;
  readonly upper: number;
}

/** Raises the proportion until all seats are used. A level grows only between its two limits. */
function findProportion(seatsLeft: number, lowest: number, items: readonly RelativeItem[]): number | undefined {
  const bounds = items
    .flatMap(({ target, lower, upper }) => [
      { at: lower, growth: target },
      { at: upper, growth: -target },
    ])
    .sort((a, b) => a.at - b.at);
  let left = seatsLeft;
  let proportion = lowest;
  let growth = 0;
  for (const bound of bounds) {
    if (bound.at > proportion && growth > epsilon * targetMin) {
      const next = proportion + left / growth;
      if (next <= bound.at) return next;
      left -= (bound.at - proportion) * growth;
    }
    proportion = Math.max(proportion, bound.at);
    growth += bound.growth;
  }
  return undefined;
}
