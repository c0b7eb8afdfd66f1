import { readFileSync } from 'node:fs';

/** VS Code's context keys, by name. */
export type ContextKeys = Readonly<Record<string, string | number | boolean | undefined>>;

export interface MenuItem {
  readonly command?: string;
  readonly when?: string;
  readonly group?: string;
}

export const menus: Readonly<Record<string, readonly MenuItem[]>> = JSON.parse(
  readFileSync(new URL('../../package.json', import.meta.url), 'utf8'),
).contributes.menus;

/** A key, perhaps compared: `a`, `a == b`, `a > 0` or `a =~ /b/`. */
const term = /([\w.]+)(?: (==|!=|>) ([\w.-]+)| =~ \/((?:\\.|[^/])*)\/(i?))?/g;

/** Evaluates a `when` of package.json. Throws if it uses more of VS Code's syntax than is known here. */
export function holds(when: string | undefined, keys: ContextKeys): boolean {
  const logic = (when ?? 'true').replace(term, (_, key: string, operator, word, pattern, flags) => {
    const value = key === 'true' || keys[key];
    if (pattern !== undefined) return String(new RegExp(pattern, flags).test(String(value ?? '')));
    if (operator === '>') return String(Number(value) > Number(word));
    return String(operator === undefined ? Boolean(value) : (value === word) === (operator === '=='));
  });
  return new Function(`return ${logic}`)();
}
