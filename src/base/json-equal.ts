/** True if two JSON values are equal. An undefined property counts as absent. Skips parts that both share. */
export function jsonEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false;
    for (let index = 0; index < a.length; index++) if (!jsonEqual(a[index], b[index])) return false;
    return true;
  }
  if (Array.isArray(b)) return false;
  const left = a as Readonly<Record<string, unknown>>;
  const right = b as Readonly<Record<string, unknown>>;
  let count = 0;
  for (const key in left) {
    const mine = left[key];
    const other = right[key];
    if (mine === undefined) continue;
    count++;
    if (mine !== other && !(Object.hasOwn(right, key) && jsonEqual(mine, other))) return false;
  }
  for (const key in right) if (right[key] !== undefined) count--;
  return count === 0;
}
