import {
  addQuantities,
  compareQuantities,
  formatQuantity,
  parseQuantity,
  type Quantity,
  subtractQuantities,
} from '../quantity.ts';

/** Amounts by resource name. Kubernetes: corev1.ResourceList. */
export type Amounts = ReadonlyMap<string, Quantity>;

/** The number 0 as a quantity. */
export const zero: Quantity = Object.freeze({ nanos: 0n, format: 'DecimalSI' });

/** Parses a resource list of an object. Throws QuantityError. */
export function amountsOf(list: Readonly<Record<string, string>> | undefined): Amounts {
  return new Map(Object.entries(list ?? {}).map(([name, text]) => [name, parseQuantity(text)]));
}

/** Formats amounts as a resource list for an object, sorted by name. */
export function amountsList(amounts: Amounts): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...amounts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, quantity]) => [name, formatQuantity(quantity)]),
  );
}

/** Formats amounts for messages: cpu=1,memory=1Gi. Kubernetes: resourcequota, prettyPrint. */
export function amountsText(amounts: Amounts): string {
  return Object.entries(amountsList(amounts))
    .map(([name, text]) => `${name}=${text}`)
    .join(',');
}

/** Converts a number of objects to a quantity. */
export function countOf(count: number): Quantity {
  return { nanos: BigInt(count) * 1_000_000_000n, format: 'DecimalSI' };
}

/** Computes a + b. */
export function addAmounts(a: Amounts, b: Amounts): Amounts {
  const sum = new Map(a);
  for (const [name, quantity] of b) {
    const known = sum.get(name);
    sum.set(name, known === undefined ? quantity : addQuantities(known, quantity));
  }
  return sum;
}

/** Computes a − b, but at least 0. Kubernetes: quota.SubtractWithNonNegativeResult. */
export function subtractAmounts(a: Amounts, b: Amounts): Amounts {
  const difference = new Map<string, Quantity>();
  for (const [name, quantity] of a) {
    const other = b.get(name);
    const left = other === undefined ? quantity : subtractQuantities(quantity, other);
    difference.set(name, left.nanos > 0n ? left : zero);
  }
  for (const name of b.keys()) if (!difference.has(name)) difference.set(name, zero);
  return difference;
}

/** Takes the larger amount for each name. */
export function maxAmounts(a: Amounts, b: Amounts): Amounts {
  const greatest = new Map(a);
  for (const [name, quantity] of b) {
    const known = greatest.get(name);
    if (known === undefined || compareQuantities(quantity, known) > 0) greatest.set(name, quantity);
  }
  return greatest;
}

/** Keeps only the amounts with these names. */
export function maskAmounts(amounts: Amounts, names: Iterable<string>): Amounts {
  const wanted = new Set(names);
  return new Map([...amounts].filter(([name]) => wanted.has(name)));
}

/** Removes amounts that are 0. */
export function withoutZeros(amounts: Amounts): Amounts {
  return new Map([...amounts].filter(([, { nanos }]) => nanos !== 0n));
}

/** True if both have the same names and equal amounts. 1000m equals 1. */
export function sameAmounts(a: Amounts, b: Amounts): boolean {
  if (a.size !== b.size) return false;
  for (const [name, { nanos }] of a) if (b.get(name)?.nanos !== nanos) return false;
  return true;
}
