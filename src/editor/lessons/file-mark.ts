/** A part of a text, in UTF-16 units. If it is empty, it is a place for the cursor. */
export interface TextSpan {
  readonly start: number;
  readonly end: number;
}

/** A line is read only so far to each side of a mark. */
const contextLengthMax = 500;

/**
 * What a link such as `files/web.yaml#replicas` selects, so that typing replaces the right thing. For a key of YAML or
 * JSON that is its value, or the `# ` that comments it out. Any other mark selects itself. Undefined if it is missing.
 */
export function findMark(file: string, text: string, mark: string): TextSpan | undefined {
  const first = text.indexOf(mark);
  if (mark === '' || first < 0) return undefined;
  const itself = { start: first, end: first + mark.length };
  if (!/\.(?:ya?ml|json)$/.test(file)) return itself;
  const [key = mark] = mark.split(/:(?: |$)/);
  let commentSign: TextSpan | undefined;
  for (let at = first; at >= 0; at = text.indexOf(mark, at + mark.length)) {
    const keyEnd = at + key.length;
    const [rest = ''] = text.slice(keyEnd, keyEnd + contextLengthMax).split(/[\r\n]/, 1);
    const colon = /^(?:": *|:(?: +|$))/.exec(rest)?.[0];
    if (colon === undefined || /[\w./-]/.test(text[at - 1] ?? '')) continue;
    const before =
      text
        .slice(Math.max(0, at - contextLengthMax), at)
        .split('\n')
        .at(-1) ?? '';
    const hash = before.indexOf('#');
    const isFlow = file.endsWith('.json') || before.includes('{');
    if (hash < 0) return valueSpan(rest.slice(colon.length), keyEnd + colon.length, isFlow);
    const start = at - before.length + hash;
    if (/^ *# [ -]*$/.test(before)) commentSign ??= { start, end: start + 2 };
  }
  return commentSign ?? itself;
}

/** The scalar with which the rest of a line begins, without its quotes. A list or a map gets only the cursor. */
function valueSpan(rest: string, start: number, isFlow: boolean): TextSpan {
  const quoted = /^"(?:[^"\\]|\\.)*"|^'[^']*'/.exec(rest)?.[0];
  if (quoted !== undefined) return { start: start + 1, end: start + quoted.length - 1 };
  const [value = ''] = /^[[{|>#]/.test(rest) ? [] : rest.split(isFlow ? /[,}]/ : ' #');
  return { start, end: start + value.trimEnd().length };
}
