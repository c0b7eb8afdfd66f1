/** Lowest and highest cost or size; 2⁶⁴−1 means no limit. Kubernetes: cel-go checker, SizeEstimate and CostEstimate. */
export interface Range {
  readonly min: bigint;
  readonly max: bigint;
}

/** The largest number, which means no limit. */
export const unbounded = 2n ** 64n - 1n;
export const unknownSize: Range = { min: 0n, max: unbounded };
export const zero = exactly(0n);
export const one = exactly(1n);

/** The range that contains only one number. */
export function exactly(value: bigint | number): Range {
  return { min: BigInt(value), max: BigInt(value) };
}

/** The sum of ranges. Sums above `unbounded` become `unbounded`. */
export function sumOf(...ranges: readonly Range[]): Range {
  let min = 0n;
  let max = 0n;
  for (const range of ranges) {
    min = bounded(min + range.min);
    max = bounded(max + range.max);
  }
  return { min, max };
}

/** The product of two ranges. Products above `unbounded` become `unbounded`. */
export function productOf(left: Range, right: Range): Range {
  return { min: bounded(left.min * right.min), max: bounded(left.max * right.max) };
}

/** A range times a factor, rounded up. */
export function scaled(range: Range, factor: number): Range {
  return { min: scaledNumber(range.min, factor), max: scaledNumber(range.max, factor) };
}

/** The smallest range that contains both ranges. */
export function unionOf(left: Range, right: Range): Range {
  return { min: left.min < right.min ? left.min : right.min, max: left.max > right.max ? left.max : right.max };
}

/** The number, but at most `unbounded`. */
export function bounded(value: bigint): bigint {
  return value > unbounded ? unbounded : value;
}

function scaledNumber(value: bigint, factor: number): bigint {
  const product = Math.ceil(Number(value) * factor);
  return product >= 2 ** 64 ? unbounded : BigInt(product);
}
