/** Where variables get their values. */
export interface VariableSource {
  valueOf(name: string): string | undefined;
  /** Called for a variable that has neither a value nor a default. */
  onMissing(name: string): void;
}

/** Replaces `$A`, and `${A}` with its forms `:-`, `-`, `:+`, `+`, `:?` and `?`. `$$` is a dollar sign. */
export function interpolate(text: string, source: VariableSource): string {
  const start = /\$(?:\$|\{|[a-z_]\w*)/gi;
  let result = '';
  let done = 0;
  for (let match = start.exec(text); match !== null; match = start.exec(text)) {
    let inner = match[0].slice(1);
    if (inner === '{') {
      const end = closingBrace(text, start.lastIndex);
      inner = text.slice(start.lastIndex, end);
      start.lastIndex = end + 1;
    }
    result += text.slice(done, match.index) + (match[0] === '$$' ? '$' : expand(inner, source));
    done = start.lastIndex;
  }
  return result + text.slice(done);
}

function expand(inner: string, source: VariableSource): string {
  const [, name, colon, operator, word = ''] = /^([a-z_]\w*)(?:(:?)([-+?])(.*))?$/is.exec(inner) ?? [];
  if (name === undefined) throw invalidFormat();
  const value = source.valueOf(name);
  const isSet = value !== undefined && (value !== '' || !colon);
  if (operator === '+') return isSet ? interpolate(word, source) : '';
  if (isSet) return value;
  if (operator === '?')
    throw new Error(`required variable ${name} is missing a value${word && `: ${interpolate(word, source)}`}`);
  if (operator === undefined) source.onMissing(name);
  return interpolate(word, source);
}

function closingBrace(text: string, from: number): number {
  let depth = 1;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '{') depth++;
    else if (text[at] === '}' && --depth === 0) return at;
  }
  throw invalidFormat();
}

const invalidFormat = () => new Error('invalid interpolation format. You may need to escape any $ with another $.');
