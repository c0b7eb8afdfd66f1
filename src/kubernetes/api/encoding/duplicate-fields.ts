/** The most duplicates that are reported. Kubernetes: sigs.k8s.io/json, saveStrictError. */
const duplicatesMax = 100;

const quote = 0x22;
const backslash = 0x5c;
const openObject = 0x7b;
const closeObject = 0x7d;
const openList = 0x5b;
const closeList = 0x5d;
const comma = 0x2c;

/** An object or list around the current position of the scan. */
interface Level {
  /** The keys so far. undefined for a list. */
  readonly keys: Set<string> | undefined;
  /** The key or index of the current value. */
  at: string | number;
  /** True if the next string is a key. */
  expectsKey: boolean;
}

/**
 * Finds fields that appear twice in one object of a JSON text, e.g. spec.replicas. JSON.parse silently keeps the last
 * one. The text must be valid JSON, otherwise the result is meaningless. It reads the text once and creates no values.
 */
export function duplicateFields(text: string): readonly string[] {
  const found = new Set<string>();
  scanKeys(text, (path, isDuplicate) => {
    if (isDuplicate && found.size < duplicatesMax) found.add(path());
  });
  return [...found];
}

/**
 * Reports duplicate fields, and the given unknown fields, in the order of the JSON text.
 * Kubernetes: sigs.k8s.io/json, strict errors.
 */
export function strictErrorsInOrder(text: string, unknownFields: readonly string[]): readonly string[] {
  const unknown = new Set(unknownFields);
  const found = new Set<string>();
  scanKeys(text, (path, isDuplicate) => {
    if (found.size >= duplicatesMax) return;
    const own = path();
    if (unknown.has(own)) found.add(`unknown field ${JSON.stringify(own)}`);
    else if (isDuplicate) found.add(`duplicate field ${JSON.stringify(own)}`);
  });
  return [...found];
}

/** Calls onKey for every key of every object, in order. */
function scanKeys(text: string, onKey: (path: () => string, isDuplicate: boolean) => void): void {
  const levels: Level[] = [];
  let level: Level | undefined;
  const path = () => pathOf(levels);
  for (let index = 0; index < text.length; index++) {
    switch (text.charCodeAt(index)) {
      case quote: {
        const end = endOfString(text, index);
        if (level?.expectsKey === true && level.keys !== undefined) {
          const key = keyText(text, index, end);
          level.at = key;
          level.expectsKey = false;
          onKey(path, level.keys.has(key));
          level.keys.add(key);
        }
        index = end;
        break;
      }
      case openObject:
        levels.push((level = { keys: new Set(), at: '', expectsKey: true }));
        break;
      case openList:
        levels.push((level = { keys: undefined, at: 0, expectsKey: false }));
        break;
      case closeObject:
      case closeList:
        levels.pop();
        level = levels.at(-1);
        break;
      case comma:
        if (level === undefined) break;
        if (level.keys === undefined) level.at = Number(level.at) + 1;
        else level.expectsKey = true;
        break;
    }
  }
}

/** Finds the index of the closing quote. */
function endOfString(text: string, start: number): number {
  for (let index = start + 1; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === quote) return index;
    if (code === backslash) index++;
  }
  return text.length;
}

function keyText(text: string, start: number, end: number): string {
  const raw = text.slice(start + 1, end);
  return raw.includes('\\') ? (JSON.parse(text.slice(start, end + 1)) as string) : raw;
}

function pathOf(levels: readonly Level[]): string {
  let path = '';
  for (const { at } of levels) path += typeof at === 'number' ? `[${at}]` : path === '' ? at : `.${at}`;
  return path;
}
