interface Decimal {
  /** The digits, without zeros at either end unless the precision requires them. */
  readonly digits: string;
  /** The position of the decimal point: the value is 0.digits × 10^point. */
  readonly point: number;
}

/**
 * Formats a float64. Go: strconv.FormatFloat with the formats e, f and g.
 * Without a precision, it writes the fewest digits from which the same number can be read again.
 */
export function floatText(value: number, format: 'e' | 'f' | 'g', precision?: number): string {
  if (Number.isNaN(value)) return 'NaN';
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  if (!Number.isFinite(value)) return sign === '-' ? '-Inf' : '+Inf';
  const size = Math.abs(value);
  if (precision === undefined) {
    const decimal = shortestDecimal(size);
    const digits = decimal.digits.length;
    if (format === 'e') return sign + exponentText(decimal, digits - 1);
    if (format === 'f') return sign + plainText(decimal, Math.max(digits - decimal.point, 0));
    return sign + generalText(decimal, digits, true);
  }
  if (format === 'f') return sign + plainText(roundedDecimal(size, precision), precision);
  const significant = format === 'e' ? precision + 1 : Math.max(precision, 1);
  const decimal = significantDecimal(size, significant);
  if (format === 'e') return sign + exponentText(decimal, precision);
  const digits = decimal.digits.replace(/0+$/, '') || '0';
  return sign + generalText({ digits, point: decimal.point }, significant, false);
}

/** Format g: with an exponent if the number is tiny or has more digits before the point than the precision. */
function generalText(decimal: Decimal, precision: number, isShortest: boolean): string {
  const digits = decimal.digits.length;
  const exponent = decimal.point - 1;
  const limit = precision > digits && digits >= decimal.point ? digits : precision;
  if (exponent < -4 || exponent >= (isShortest ? 6 : limit))
    return exponentText(decimal, Math.min(precision, digits) - 1);
  return plainText(decimal, Math.max((precision > decimal.point ? digits : precision) - decimal.point, 0));
}

function exponentText({ digits, point }: Decimal, decimals: number): string {
  const exponent = /^0*$/.test(digits) ? 0 : point - 1;
  const fraction = digits.slice(1, decimals + 1).padEnd(decimals, '0');
  const power = String(Math.abs(exponent)).padStart(2, '0');
  return `${digits[0]}${decimals > 0 ? `.${fraction}` : ''}e${exponent < 0 ? '-' : '+'}${power}`;
}

function plainText({ digits, point }: Decimal, decimals: number): string {
  const whole = point > 0 ? digits.slice(0, point).padEnd(point, '0') : '0';
  if (decimals === 0) return whole;
  const fraction = point > 0 ? digits.slice(point) : '0'.repeat(-point) + digits;
  return `${whole}.${fraction.slice(0, decimals).padEnd(decimals, '0')}`;
}

function shortestDecimal(size: number): Decimal {
  if (size === 0) return { digits: '0', point: 1 };
  const [mantissa = '', exponent = '0'] = size.toExponential().split('e');
  return { digits: mantissa.replace('.', ''), point: Number(exponent) + 1 };
}

/** Rounds to a total number of digits. */
function significantDecimal(size: number, digits: number): Decimal {
  if (size === 0) return { digits: '0'.repeat(digits), point: 1 };
  const { point } = shortestDecimal(size);
  const rounded = roundedDecimal(size, digits - point);
  // 9.99 rounded to two digits is 10.0, which has one digit too many.
  return { digits: rounded.digits.slice(0, digits), point: rounded.point };
}

/** Rounds to a number of decimals. Like Go, and unlike toFixed, it is exact and rounds halves to the even digit. */
function roundedDecimal(size: number, decimals: number): Decimal {
  if (size === 0) return { digits: '0', point: 1 };
  const { mantissa, exponent } = partsOf(size);
  const numerator = mantissa * 2n ** BigInt(Math.max(exponent, 0)) * 10n ** BigInt(Math.max(decimals, 0));
  const quotient = divide(numerator, 2n ** BigInt(Math.max(-exponent, 0)) * 10n ** BigInt(Math.max(-decimals, 0)));
  const digits = quotient.toString();
  return { digits, point: quotient === 0n ? 1 : digits.length - decimals };
}

/** Splits a positive float64 into whole numbers: mantissa × 2^exponent. */
function partsOf(size: number): { mantissa: bigint; exponent: number } {
  const bits = new DataView(new ArrayBuffer(8));
  bits.setFloat64(0, size);
  const raw = bits.getBigUint64(0);
  const power = Number((raw >> 52n) & 0x7ffn);
  return { mantissa: (raw & 0xfffffffffffffn) | (power === 0 ? 0n : 1n << 52n), exponent: Math.max(power, 1) - 1075 };
}

/** Divides and rounds, halves to the even number. */
function divide(numerator: bigint, denominator: bigint): bigint {
  const quotient = numerator / denominator;
  const twice = (numerator % denominator) * 2n;
  return quotient + (twice > denominator || (twice === denominator && quotient % 2n === 1n) ? 1n : 0n);
}

/** Formats a positive float64 in hexadecimal, such as `0x1.8p+00`. Go: strconv.FormatFloat with the format x. */
export function hexText(size: number, precision?: number): string {
  let { mantissa, exponent } = size === 0 ? { mantissa: 0n, exponent: -52 } : partsOf(size);
  for (; mantissa !== 0n && mantissa < 2n ** 52n; exponent--) mantissa *= 2n;
  if (precision !== undefined && precision < 13) {
    const unit = 16n ** BigInt(13 - precision);
    mantissa = divide(mantissa, unit) * unit;
  }
  if (mantissa === 2n ** 53n) [mantissa, exponent] = [2n ** 52n, exponent + 1];
  const [first = '0', ...rest] = mantissa.toString(16).padStart(14, '0');
  const fraction =
    precision === undefined
      ? rest.join('').replace(/0+$/, '')
      : rest.join('').slice(0, precision).padEnd(precision, '0');
  const power = `${exponent + 52 < 0 ? '-' : '+'}${String(Math.abs(exponent + 52)).padStart(2, '0')}`;
  return `0x${first}${fraction === '' ? '' : `.${fraction}`}p${power}`;
}

/** Formats a positive float64 such as `6755399441055744p-52`. Go: strconv.FormatFloat with the format b. */
export function binaryText(size: number): string {
  const { mantissa, exponent } = partsOf(size);
  return `${mantissa}p${exponent < 0 ? '' : '+'}${exponent}`;
}
