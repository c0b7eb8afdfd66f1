// The keys of a FieldSet: `f:name`, `k:{"key":"value"}`, `v:value` and `i:index`. Their order, and how errors show them.

const rankOf: Readonly<Record<string, number>> = { '.': 0, f: 1, k: 2, v: 3, i: 4 };

/** Compares path elements: field names come first, then keys, then values. Kubernetes: fieldpath.PathElement.Less. */
export function comparePathElements(a: string, b: string): number {
  const rank = (rankOf[a.charAt(0)] ?? 5) - (rankOf[b.charAt(0)] ?? 5);
  if (rank !== 0) return rank;
  if (a.startsWith('f:') || a === b) return a < b ? -1 : a > b ? 1 : 0;
  return compareJson(parseOr(a.slice(2)), parseOr(b.slice(2)));
}

function parseOr(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function compareJson(a: unknown, b: unknown): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'object' && typeof b === 'object' && a !== null && b !== null) {
    const left = Object.entries(a);
    const right = Object.entries(b);
    for (let index = 0; index < Math.min(left.length, right.length); index++) {
      const [leftKey, leftValue] = left[index] ?? ['', undefined];
      const [rightKey, rightValue] = right[index] ?? ['', undefined];
      if (leftKey !== rightKey) return leftKey < rightKey ? -1 : 1;
      const order = compareJson(leftValue, rightValue);
      if (order !== 0) return order;
    }
    return left.length - right.length;
  }
  const [x, y] = [textOf(a), textOf(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}

/** Formats a path for conflicts, e.g. .spec.containers[name="web"].image. Kubernetes: fieldpath.Path.String. */
export function formatPath(path: readonly string[]): string {
  return path.map(formatElement).join('');
}

/** One step of such a path. */
export function formatElement(element: string): string {
  const text = element.slice(2);
  if (element.startsWith('f:')) return `.${text}`;
  if (element.startsWith('v:')) return `[=${text}]`;
  if (element.startsWith('i:')) return `[${text}]`;
  const key = Object.entries(parseOr(text) as Readonly<Record<string, unknown>>);
  return `[${key.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`;
}
