/** The notation of a quantity. Formatting keeps it. Kubernetes: apimachinery/pkg/api/resource, Format. */
export type QuantityFormat = 'BinarySI' | 'DecimalSI' | 'DecimalExponent';

/** An exact amount of something, e.g. 100m CPU or 64Mi memory. */
export interface Quantity {
  /** The amount times 10⁹, because upstream's smallest unit is n. */
  readonly nanos: bigint;
  readonly format: QuantityFormat;
}

/** A text is not a quantity. The message is the same as upstream's. */
export class QuantityError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'QuantityError';
  }
}

const nano = 1_000_000_000n;
const amountMax = 9_223_372_036_854_775_807n * nano;
export const quantityFormatText =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
const suffixWrong = "unable to parse quantity's suffix";
const numberWrong = 'unable to parse numeric part of quantity';

/** From 10⁻⁹ up. Each is a thousand times the one before. */
const decimalSuffixes = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
const binarySuffixes = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'] as const;

// A few texts (100m, 64Mi, …) are parsed very often, so the results are cached. The cache has a limit, because users
// may send many different texts.
const parsedMax = 4096;
const parsed = new Map<string, Quantity>();

/** Parses a quantity such as 100m, 1.5Gi or 1e3. Throws QuantityError. Kubernetes: resource.ParseQuantity. */
export function parseQuantity(text: string): Quantity {
  const known = parsed.get(text);
  if (known !== undefined) return known;
  const quantity = Object.freeze(parse(text));
  if (parsed.size >= parsedMax) parsed.clear();
  parsed.set(text, quantity);
  return quantity;
}

/** True if the text is a quantity. */
export function isQuantity(text: string): boolean {
  try {
    parseQuantity(text);
    return true;
  } catch {
    return false;
  }
}

function parse(text: string): Quantity {
  if (text === '') throw new QuantityError(quantityFormatText);
  const match = /^([+-]?)([0-9]*)(?:\.([0-9]*))?((?:[eEinumkKMGTP]+[-+]?|[-+])[0-9]*)?$/.exec(text);
  if (match === null) throw new QuantityError(quantityFormatText);
  const [, sign, allWhole = '', allFraction = '', suffix = ''] = match;
  const [whole, fraction] = boundDigits(allWhole, allFraction);
  const { base, exponent, format } = parseSuffix(suffix);
  if (whole === '' && fraction === '') throw new QuantityError(numberWrong);

  const digits = BigInt(whole + fraction);
  let nanos: bigint;
  if (base === 2) nanos = divideUp(digits * nano * 2n ** BigInt(exponent), 10n ** BigInt(fraction.length));
  else nanos = scaleTen(digits, exponent - fraction.length + 9);
  if (nanos > amountMax) nanos = amountMax;
  // A binary unit can't express less than one byte.
  const written = format === 'BinarySI' && nanos > 0n && nanos < nano ? 'DecimalSI' : format;
  return { nanos: sign === '-' ? -nanos : nanos, format: written };
}

/** Drops digits that can't change the result, so that very long texts are fast to parse. */
function boundDigits(whole: string, fraction: string): readonly [whole: string, fraction: string] {
  if (whole.length + fraction.length <= 64) return [whole, fraction];
  const significant = whole.replace(/^0+/, '');
  const sticky = fraction.length > 64 && /[1-9]/.test(fraction.slice(64)) ? '1' : '';
  return [
    significant.length > 4200 ? significant.slice(0, 4200) : significant === '' ? '0' : significant,
    fraction.slice(0, 64) + sticky,
  ];
}

function parseSuffix(suffix: string): {
  readonly base: 2 | 10;
  readonly exponent: number;
  readonly format: QuantityFormat;
} {
  const decimal = decimalSuffixes.indexOf(suffix);
  if (decimal >= 0) return { base: 10, exponent: decimal * 3 - 9, format: 'DecimalSI' };
  const binary = binarySuffixes.indexOf(suffix as 'Ki');
  if (binary > 0) return { base: 2, exponent: binary * 10, format: 'BinarySI' };
  if (/^[eE][-+]?[0-9]+$/.test(suffix)) {
    // Larger exponents have the same result: the smallest or largest amount. The limit keeps the numbers small.
    const exponent = Math.max(-4096, Math.min(4096, Number(suffix.slice(1))));
    return { base: 10, exponent, format: 'DecimalExponent' };
  }
  throw new QuantityError(suffixWrong);
}

/** Computes digits × 10^exponent, rounded up. digits is never negative. */
function scaleTen(digits: bigint, exponent: number): bigint {
  return exponent >= 0 ? digits * 10n ** BigInt(exponent) : divideUp(digits, 10n ** BigInt(-exponent));
}

function divideUp(value: bigint, by: bigint): bigint {
  const quotient = value / by;
  return value % by > 0n ? quotient + 1n : quotient;
}

/** The canonical text for the store: 1000m becomes 1, 0.5 500m, 1024Mi 1Gi. Kubernetes: Quantity.CanonicalizeBytes. */
export function formatQuantity(quantity: Quantity): string {
  const { nanos, format } = quantity;
  if (nanos === 0n) return '0';
  const small = nanos > -1024n * nano && nanos < 1024n * nano;
  if (format === 'BinarySI' && !small && nanos % nano === 0n) return formatBinary(nanos / nano);
  return formatDecimal(nanos, format === 'DecimalExponent');
}

function formatBinary(amount: bigint): string {
  let rest = amount;
  let power = 0;
  while (rest % 1024n === 0n && power < 6) {
    rest /= 1024n;
    power++;
  }
  return `${rest}${binarySuffixes[power]}`;
}

function formatDecimal(nanos: bigint, asExponent: boolean): string {
  let rest = nanos;
  let exponent = -9;
  while (rest % 1000n === 0n && exponent < 18) {
    rest /= 1000n;
    exponent += 3;
  }
  if (asExponent) return exponent === 0 ? `${rest}` : `${rest}e${exponent}`;
  return `${rest}${decimalSuffixes[(exponent + 9) / 3]}`;
}

const canonicalTexts = new Map<string, string>();

/** Converts a quantity's text to its canonical form. Throws QuantityError. */
export function canonicalQuantity(text: string): string {
  const known = canonicalTexts.get(text);
  if (known !== undefined) return known;
  const canonical = formatQuantity(parseQuantity(text));
  if (canonicalTexts.size >= parsedMax) canonicalTexts.clear();
  canonicalTexts.set(text, canonical);
  return canonical;
}

/** Returns a negative number if a < b, 0 if they are equal, and a positive number if a > b. */
export function compareQuantities(a: Quantity, b: Quantity): number {
  return a.nanos < b.nanos ? -1 : a.nanos > b.nanos ? 1 : 0;
}

/** Computes a + b in the notation of a, or of b if a is zero. */
export function addQuantities(a: Quantity, b: Quantity): Quantity {
  return { nanos: a.nanos + b.nanos, format: a.nanos === 0n ? b.format : a.format };
}

/** Computes a − b in the notation of a, or of b if a is zero. */
export function subtractQuantities(a: Quantity, b: Quantity): Quantity {
  return { nanos: a.nanos - b.nanos, format: a.nanos === 0n ? b.format : a.format };
}

const values = new Map<string, number>();
const milliValues = new Map<string, number>();

/** The amount in whole units (bytes, pods, …), rounded up. Exact up to 2⁵³. Throws QuantityError. As Quantity.Value. */
export function quantityValue(text: string): number {
  return cachedNumber(values, text, nano);
}

/** The amount in thousandths (milli-CPU), rounded up. Exact up to 2⁵³. Throws QuantityError. As Quantity.MilliValue. */
export function quantityMilliValue(text: string): number {
  return cachedNumber(milliValues, text, 1_000_000n);
}

function cachedNumber(cache: Map<string, number>, text: string, unitNanos: bigint): number {
  const known = cache.get(text);
  if (known !== undefined) return known;
  const { nanos } = parseQuantity(text);
  const value = Number(nanos < 0n ? -divideUp(-nanos, unitNanos) : divideUp(nanos, unitNanos));
  if (cache.size >= parsedMax) cache.clear();
  cache.set(text, value);
  return value;
}

/** True for a quantity below zero. False for any other text. */
export function isNegativeQuantity(text: string): boolean {
  return isQuantity(text) && parseQuantity(text).nanos < 0n;
}
