import { CST, Lexer } from 'yaml';

/** The flow collections around a word. */
export interface FlowContext {
  readonly position: 'key' | 'value';
  /** The closing brackets that are not typed yet. */
  readonly missingBrackets: string;
}

/** Undefined unless the word starts a plain scalar inside `{ }` or `[ ]`. */
export function flowContextOf(text: string, word: string): FlowContext | undefined {
  const expected: string[] = [];
  let indicator = '';
  let position: FlowContext['position'] | undefined;
  for (const token of new Lexer().lex(text)) {
    if (position !== undefined && (expected.length === 0 || token === CST.FLOW_END)) break;
    if (token === '{' || token === '[') expected.push(token === '{' ? '}' : ']');
    else if (token === '}' || token === ']') expected.pop();
    else if (token === CST.FLOW_END) expected.length = 0;
    else if (token.startsWith(word)) {
      if (expected.length === 0) return undefined;
      position = expected.at(-1) === '}' && indicator !== ':' ? 'key' : 'value';
    }
    if (token === '{' || token === ',' || token === ':') indicator = token;
  }
  return position && { position, missingBrackets: expected.reverse().join('') };
}
