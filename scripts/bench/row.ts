/** One line of the results. ratio: how many times better Drydock is than the program that it is compared with. */
export interface Row {
  readonly id: string;
  readonly ours: number;
  readonly peer: number | null;
  readonly unit: string;
  readonly ratio: number | null;
}

/** A figure for which less is better. peer: the same figure of another program. */
export function costRow(id: string, ours: number, unit: string, peer: number | null = null): Row {
  return { id, ours, peer, unit, ratio: peer === null ? null : peer / ours };
}

/** A figure for which more is better. */
export function rateRow(id: string, ours: number, unit: string, peer: number | null = null): Row {
  return { id, ours, peer, unit, ratio: peer === null ? null : ours / peer };
}

/** The middle one of some measurements. */
export const middleOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
