/** Compares two keys as kubectl's YAML orders them: digits inside of keys count as numbers, letters come last. */
export function byYamlOrder(left: string, right: string): number {
  const a = [...left];
  const b = [...right];
  const at = a.findIndex((character, index) => character !== b[index]);
  if (at < 0 || at >= b.length) return a.length - b.length;
  const one = a[at] as string;
  const other = b[at] as string;
  const oneIsLetter = /\p{L}/u.test(one);
  const otherIsLetter = /\p{L}/u.test(other);
  if (oneIsLetter !== otherIsLetter) return oneIsLetter ? 1 : -1;
  if (!oneIsLetter) {
    // If the difference begins inside a number, a 1 is put before both rests, so that their leading zeros count.
    const lead = (one === '0' || other === '0') && /[1-9]\p{Nd}*$/u.test(a.slice(0, at).join('')) ? '1' : '';
    const oneDigits = digitsAt(a, at);
    const otherDigits = digitsAt(b, at);
    const difference = toInt64(lead + oneDigits) - toInt64(lead + otherDigits);
    if (difference !== 0n) return difference < 0n ? -1 : 1;
    if (oneDigits.length !== otherDigits.length) return oneDigits.length - otherDigits.length;
  }
  return (one.codePointAt(0) as number) - (other.codePointAt(0) as number);
}

function digitsAt(characters: readonly string[], from: number): string {
  let digits = '';
  for (let index = from; /^[0-9]$/.test(characters[index] ?? ''); index++) digits += characters[index];
  return digits;
}

/** Go's int64 overflows silently. */
function toInt64(digits: string): bigint {
  return BigInt.asIntN(64, BigInt(digits));
}
