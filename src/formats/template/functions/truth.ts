import { GoComplex, GoFunction, GoObject, type GoValue, mapOf, wholeNumberOf } from '../values.ts';

/** True if `if` treats a value as true: it exists and is not false, zero or empty. Go: text/template, IsTrue. */
export function isTrue(value: GoValue): boolean {
  if (value === undefined || value === null) return false;
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string' || Array.isArray(value)) return value.length > 0;
  if (typeof value === 'number') return value !== 0;
  if (value instanceof GoComplex) return value.real !== 0 || value.imaginary !== 0;
  if (value instanceof GoFunction || (value instanceof GoObject && value.kind === 'struct')) return true;
  const whole = wholeNumberOf(value);
  return whole === undefined ? Object.keys(mapOf(value) ?? {}).length > 0 : whole !== 0n;
}
