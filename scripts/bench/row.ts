/** One line of the results. ratio: how many times better Drydock is than the program that it is compared with. */
export interface Row {
  readonly id: string;
  readonly ours: number;
  readonly peer: number | null;
  readonly unit: string;
  readonly ratio: number | null;
  readonly goal: string;
  readonly met: boolean;
}

/** A figure that must not be higher than its goal. peer: the same figure of another program. */
export function atMost(id: string, ours: number, max: number, unit: string, peer: number | null = null): Row {
  return {
    id,
    ours,
    peer,
    unit,
    ratio: peer === null ? null : peer / ours,
    goal: `≤ ${max} ${unit}`,
    met: ours <= max,
  };
}

/** A figure that must not be lower than its goal. */
export function atLeast(id: string, ours: number, min: number, unit: string, peer: number | null = null): Row {
  return {
    id,
    ours,
    peer,
    unit,
    ratio: peer === null ? null : ours / peer,
    goal: `≥ ${min} ${unit}`,
    met: ours >= min,
  };
}

/** The middle one of some measurements. */
export const middleOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
