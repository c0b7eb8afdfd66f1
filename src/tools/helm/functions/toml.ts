import { type GoMap, type GoValue, mapOf, printText, sortedKeys } from '../../../formats/template/index.ts';

/** A value as Helm's `toToml` writes it: plain keys first, and tables indented. Go: BurntSushi/toml. */
export function tomlText(value: GoValue): string {
  if (value === null) throw new Error('reflect: call of reflect.Value.Type on zero Value');
  if (isTableList(value)) throw new Error('toml: top-level values must be Go maps or structs');
  const map = mapOf(value);
  return map === undefined ? inline(value) : block(map, []).replace(/^\n/, '');
}

function isTableList(value: GoValue): value is GoMap[] {
  if (!Array.isArray(value)) return false;
  if (value.includes(null)) throw new Error('toml: cannot encode array with nil element');
  return value.length > 0 && value.every((item) => mapOf(item) !== undefined);
}

/** The keys that have a value, those of tables last. */
function keysOf(map: GoMap): string[] {
  const isNested = (key: string) => Number(mapOf(map[key]) !== undefined || isTableList(map[key]));
  return sortedKeys(map)
    .filter((key) => map[key] !== null)
    .sort((one, other) => isNested(one) - isNested(other));
}

function block(map: GoMap, above: readonly string[]): string {
  const margin = '  '.repeat(above.length);
  const entries = keysOf(map).map((key) => {
    const [value, path] = [map[key], [...above, keyText(key)]];
    if (isTableList(value))
      return value.map((item) => `\n${margin}[[${path.join('.')}]]\n${block(item, path)}`).join('');
    const table = mapOf(value);
    if (table === undefined) return `${margin}${keyText(key)} = ${inline(value)}\n`;
    return `${above.length === 0 ? '\n' : ''}${margin}[${path.join('.')}]\n${block(table, path)}`;
  });
  return entries.join('');
}

function inline(value: GoValue): string {
  if (typeof value === 'string') return JSON.stringify(value).replaceAll('\x7f', '\\u007f');
  if (typeof value === 'number')
    return printText([value])
      .replace(/^-?\d+$/, '$&.0')
      .replace(/^\+/, '')
      .toLowerCase();
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  const map = mapOf(value);
  if (map === undefined) return printText([value]);
  const entries = keysOf(map).map((key) => `${keyText(key)} = ${inline(map[key])}`);
  return `{${entries.join(', ')}}`;
}

const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : inline(key));
