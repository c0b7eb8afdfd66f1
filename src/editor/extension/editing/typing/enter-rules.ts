/** Where the line after Enter begins, if the text before the cursor matches. */
export interface EnterRule {
  readonly beforeText: RegExp;
  /** The width of the line's dashes: the fields of a list item stand below its first one. */
  readonly spaces: number;
  /** True if the line opens a map, a list or a block scalar, whose content is one level deeper. */
  readonly opens: boolean;
}

const key = String.raw`(?:"[^"]*"|'[^']*'|[^\s"'#{[]\S*):`;
const anchorOrTag = String.raw`(?: +[&!]\S+){0,2}`;
const blockScalar = String.raw`[|>][+\-\d]{0,2}`;
const lineEnd = '(?: +#.*| *)$';
/** In `-   name: web` and `- - name: web`, the key stands four columns after the first dash. */
const dashes: readonly (readonly [pattern: string, width: number])[] = [
  ['', 0],
  ['- ', 2],
  ['- [- ] ', 4],
];

/**
 * The first rule that matches counts. Without one, the indentation stays. They are patterns, because VS Code applies
 * those at once, while an answer of the extension could come after the next key. The snippet for Enter in package.json
 * has the same rules.
 */
export const enterRules: readonly EnterRule[] = [
  ...dashes.map(([dash, spaces]) => rule(`${dash}${key}${anchorOrTag}(?: +${blockScalar})?${lineEnd}`, spaces, true)),
  ...dashes.slice(1).map(([dash, spaces]) => rule(`${dash}${key} `, spaces, false)),
  rule(`-${anchorOrTag}(?: +${blockScalar})?${lineEnd}`, 2, false),
];

/** The indentation of the line after this one. */
export function indentationAfter(line: string, indentSize = 2): string {
  const { spaces = 0, opens = false } = enterRules.find(({ beforeText }) => beforeText.test(line)) ?? {};
  return ' '.repeat(line.length - line.trimStart().length + spaces + (opens ? indentSize : 0));
}

/** Whether the last of these lines belongs to a block scalar. Undefined if they don't reach up to a top-level key. */
export function isInBlockScalar(lines: readonly string[]): boolean | undefined {
  const opensScalar = new RegExp(` ${blockScalar}${lineEnd}`);
  let column = Infinity;
  for (const line of lines.toReversed()) {
    const indentation = line.search(/\S/);
    if (indentation < 0 || indentation >= column) continue;
    if (opensScalar.test(line)) return true;
    if (indentation === 0) return false;
    column = indentation;
  }
  return undefined;
}

function rule(pattern: string, spaces: number, opens: boolean): EnterRule {
  return { beforeText: new RegExp(`^ *${pattern}`), spaces, opens };
}
