import type { Problem } from '../problem.ts';

/** `${N}`, `$(N)` or `$NAME`: envsubst or a pipeline puts a value there before the manifest is applied. */
const placeholder = /\$(?:\{[A-Za-z_]|\([A-Za-z_]|[A-Z_])/;
const inQuotedValue = new RegExp(`"[^"\\s]{0,200}${placeholder.source}`);
/** In an environment variable or a command, these forms belong to Kubernetes or to the shell. */
const inField = new RegExp(`^[ -]*(?!value:)[\\w./][\\w./-]*: +[^\\s$]*${placeholder.source}`, 'm');
const codesOfValues: ReadonlySet<string> = new Set(['wrong-type', 'bad-value', 'rule', 'not-there']);

/** True if a problem only says that a placeholder is no good value. Such messages quote the value. */
export function isAboutPlaceholder({ code, message }: Problem): boolean {
  return codesOfValues.has(code) && inQuotedValue.test(message);
}

/** True if a field of a document has a placeholder, so that the API server cannot try it yet. */
export const hasPlaceholder = (text: string): boolean => text.includes('$') && inField.test(text);
