import { indentationAfter } from './enter-rules.ts';

/**
 * The snippet for a suggested value at the end of a line, which begins with `before`. It fills in an empty value, and
 * completes an abbreviation of a fixed one. Anything else, also the whole value, is kept and followed by a new line, so
 * that the suggestion never swallows an Enter. VS Code evaluates the snippet at the key, however fast the typing is.
 */
export function completeOrEndLine(before: string, value: string, lineEnd: string, isFixed: boolean): string {
  const letters = [...(isFixed ? value : '')].map(
    (letter) => `[${escapeSymbols(letter.toLowerCase() + letter.toUpperCase())}]`,
  );
  // With `?`, repeated letters would take exponential time.
  const optional = letters.map((letter) => `(?:${letter}|(?!${letter}))`);
  const abbreviation = `(?!${escapeSymbols(value)}$)${optional.join('')}$`;
  const newLine = lineEnd + indentationAfter(before + value);
  const completed = value.replace(/[$}\\]/g, '\\$&');
  return `\${TM_CURRENT_LINE/^.{${before.length}}(?:${abbreviation}|(.*))/$1\${1:?${newLine}:${completed}}/}`;
}

/** Escapes that mean the same inside and outside a character class, and nothing to the parser of snippets. */
const escapeSymbols = (text: string): string =>
  text.replace(/\W/g, (symbol) => `\\u${symbol.charCodeAt(0).toString(16).padStart(4, '0')}`);
