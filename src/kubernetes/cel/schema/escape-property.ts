import { reservedWords } from '../syntax/lexer.ts';

const escapes: Readonly<Record<string, string>> = {
  __: '__underscores__',
  '.': '__dot__',
  '-': '__dash__',
  '/': '__slash__',
};
const unescapes = new Map(Object.entries(escapes).map(([plain, escaped]) => [escaped, plain]));

/** Escapes a property's name for expressions. Returns undefined if they can't use the name. Kubernetes: cel, Escape. */
export function escapeProperty(name: string): string | undefined {
  if (!/^[a-zA-Z_./-][a-zA-Z0-9_./-]*$/.test(name)) return undefined;
  if (reservedWords.has(name)) return `__${name}__`;
  return name.replace(/__|[./-]/g, (part) => escapes[part] ?? part);
}

/**
 * Finds a property by its escaped name. A word that CEL reserves also works without the escape.
 * Kubernetes: DeclTypeProvider.FindStructFieldType.
 */
export function byEscapedName<T>(properties: ReadonlyMap<string, T>, name: string): T | undefined {
  return properties.get(name) ?? (reservedWords.has(name) ? properties.get(`__${name}__`) : undefined);
}

/**
 * Turns an escaped name back into the property's name, or undefined if invalid.
 * Kubernetes: apiserver/pkg/cel, Unescape.
 */
export function unescapeProperty(escaped: string): string | undefined {
  if (!escaped.includes('__')) return escaped;
  let valid = true;
  const name = escaped.replace(/__([^_]+)__/g, (part, contents: string) => {
    const plain = unescapes.get(part);
    if (plain !== undefined) return plain;
    if (!reservedWords.has(contents) || part.length !== escaped.length) valid = false;
    return contents;
  });
  return valid ? name : undefined;
}
