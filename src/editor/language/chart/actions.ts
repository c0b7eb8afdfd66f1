/** The actions of a template, `{{ … }}`. Unlike the engine's parser, this also reads a text that is being typed. */
import type { TextRange } from '../problem.ts';

export interface Action extends TextRange {
  /** What is between the braces, and where that begins. */
  readonly body: string;
  readonly bodyStart: number;
  readonly isComment: boolean;
}

/** The names that lead from the top object to a value. `0` is an item of a list. Undefined: not known. */
export type Path = readonly string[] | undefined;

/** What `.` and the variables mean at some place. `$` is one of the variables. */
export interface Scope {
  readonly dot: Path;
  readonly variables: ReadonlyMap<string, Path>;
}

/** `.Values.image.tag`, `$name.port` or `.` */
export const chainPattern = /(?<![\w)$.])(?:\$\w*|(?=\.))(?:\.\w*)*/g;

/** All actions, in order. One that is not closed ends with its line. */
export function actionsOf(text: string): readonly Action[] {
  const actions: Action[] = [];
  /** The position of a word, or the end of the text. */
  const find = (word: string, from: number) => (text.indexOf(word, from) + 1 || text.length + 1) - 1;
  let close = -1;
  for (let start = find('{{', 0); start < text.length;) {
    const bodyStart = start + (text[start + 2] === '-' ? 3 : 2);
    const isComment = /^\s*\/\*/.test(text.slice(bodyStart, bodyStart + 8));
    const from = isComment ? find('*/', bodyStart) : bodyStart;
    if (close < from) close = find('}}', from);
    const next = find('{{', from);
    const isClosed = close < next;
    const bodyEnd = isClosed ? close : bodyStart + text.slice(bodyStart, next).search(/\n|$/);
    const body = text.slice(bodyStart, bodyEnd).replace(/(?<=\s)-$/, '');
    actions.push({ start, end: isClosed ? close + 2 : bodyEnd, body, bodyStart, isComment });
    start = next;
  }
  return actions;
}

/** Each action that is no comment, with the scope in which it runs. A named template is taken to get the top object. */
export function* withScopes(actions: readonly Action[]): Generator<readonly [Action, Scope]> {
  const top: Scope = { dot: [], variables: new Map([['$', []]]) };
  const outer: Scope[] = [];
  let scope = top;
  for (const action of actions) {
    if (action.isComment) continue;
    const [, isElse, word = '', names = '', value = ''] =
      /^(else\b\s*)?(?:(if|with|range|define|block|end)\b\s*)?(?:(\$[\w$,\s]*):=\s*)?(.*)$/s.exec(action.body.trim()) ??
      [];
    if (isElse) scope = outer.at(-1) ?? top;
    yield [action, scope];
    const path = /^[$.][\w.]*$/.test(value) ? pathOf(value, scope) : undefined;
    const item = word === 'range' ? path && [...path, '0'] : path;
    const declared = (names.match(/\$\w+/g) ?? []).map((name, at, all): [string, Path] => [
      name,
      at === all.length - 1 ? item : undefined,
    ]);
    if (word !== '' && word !== 'end' && !isElse) outer.push(scope);
    if (word === 'end') scope = outer.pop() ?? top;
    else if (word === 'define' || word === 'block') scope = top;
    else {
      const variables =
        declared.length === 0 ? scope.variables : new Map([...scope.variables, ...declared].slice(-variablesMax));
      scope = { dot: word === 'with' || word === 'range' ? item : scope.dot, variables };
    }
  }
}

const variablesMax = 200;

/** Where a chain such as `.image.tag` leads. */
export function pathOf(chain: string, { dot, variables }: Scope): Path {
  const [first = '', ...names] = chain.split('.');
  const start = first === '' ? dot : variables.get(first);
  return start && [...start, ...names.filter((name) => name !== '')];
}

/** The body of an action with spaces in its strings, so that their words are not taken for code. */
export function withoutStrings(body: string): string {
  return body.replace(/"(?:[^"\\]|\\.)*"?|`[^`]*`?/gs, (text) => `"${' '.repeat(text.length - 1)}`);
}

/** The template as YAML of the same length. An action becomes a word, or spaces if it begins its line. */
export function withoutActions(text: string): string {
  let plain = '';
  let isLineStart = true;
  for (const { start, end } of actionsOf(text)) {
    const between = text.slice(plain.length, start);
    const line = between.slice(between.lastIndexOf('\n') + 1);
    isLineStart = (isLineStart || line !== between) && line.trim() === '';
    plain += between + text.slice(start, end).replace(/[^\r\n]/g, isLineStart ? ' ' : 'x');
  }
  return plain + text.slice(plain.length);
}
