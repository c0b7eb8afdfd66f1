import { closest, type Translate } from '../../../base/index.ts';
import { type Problem, problemsMax, quote, type TextRange, withMeant } from '../problem.ts';
import { actionsOf, chainPattern, type Path, pathOf, withoutStrings, withScopes } from './actions.ts';
import type { Named, Names } from './names.ts';

/** All that the templates of one chart can name. */
export interface Vocabulary {
  readonly top: Named;
  readonly templates: Names;
  readonly functions: Names;
}

/** A word in an action, and what could stand in its place. */
export interface TemplateWord {
  readonly range: TextRange;
  readonly text: string;
  readonly kind: 'field' | 'template' | 'function';
  readonly choices: Names;
}

/** The word at an offset, which may be empty. Undefined outside of actions. */
export function templateWordAt(
  text: string,
  offset: number,
  { top, templates, functions }: Vocabulary,
): TemplateWord | undefined {
  for (const [{ body, bodyStart }, scope] of withScopes(actionsOf(text))) {
    const at = offset - bodyStart;
    if (at < 0) break;
    if (at > body.length) continue;
    const word = (kind: TemplateWord['kind'], start: number, rest: RegExp, choices: Names = new Map()) => {
      const end = at + (rest.exec(body.slice(at))?.[0].length ?? 0);
      return { kind, choices, text: body.slice(start, end), range: { start: bodyStart + start, end: bodyStart + end } };
    };
    const before = body.slice(Math.max(0, at - 500), at);
    const name = /\b(?:include|template)\s+"([^"]*)$/.exec(before)?.[1];
    if (name !== undefined) return word('template', at - name.length, /^[^"\s]*/, templates);
    if (!withoutStrings(`${body.slice(0, at)}x`).endsWith('x')) return word('field', at, /^/); // in a string
    const [chain = ''] = /[\w$.)]*$/.exec(before) ?? [];
    const start = at - (chain.length - chain.lastIndexOf('.') - 1);
    if (chain.includes('.'))
      return word('field', start, /^\w*/, valueAt(top, pathOf(chain.slice(0, chain.lastIndexOf('.')), scope))?.fields);
    if (!chain.startsWith('$')) return word('function', start, /^\w*/, functions);
    const nothing: Named = { detail: '', markdown: '' };
    const variables = [...scope.variables].map(
      ([variable, path]) => [variable, valueAt(top, path) ?? nothing] as const,
    );
    return word('field', start, /^\w*/, new Map(variables));
  }
  return undefined;
}

/**
 * The fields below `.Values` that are almost the name of one in values.yaml. Helm takes them for empty values, and says
 * nothing. Other names are not reported: the user of a chart may set them.
 */
export function mistypedValues(text: string, top: Named, translate: Translate): readonly Problem[] {
  const problems: Problem[] = [];
  for (const [{ body, bodyStart }, scope] of withScopes(actionsOf(text)))
    for (const { 0: chain, index } of withoutStrings(body).matchAll(chainPattern)) {
      let path = pathOf(chain.split('.', 1).join(''), scope);
      for (const { 0: name, index: at } of chain.matchAll(/(?<=\.)\w+/g)) {
        const fields = valueAt(top, path)?.fields;
        if (path === undefined || fields === undefined) break;
        const meant = path[0] === 'Values' && !fields.has(name) ? closest(name, fields.keys()) : undefined;
        path = [...path, name];
        if (meant === undefined || !isSlip(name, meant)) continue;
        const range = { start: bodyStart + index + at, end: bodyStart + index + at + name.length };
        const message = withMeant(
          translate('`values.yaml` has no {0}, so this is empty', quote(name)),
          meant,
          translate,
        );
        const fix =
          meant === undefined
            ? undefined
            : { title: translate('Change to {0}', meant), edits: [{ range, newText: meant }] };
        if (problems.push({ range, severity: 'warning', code: 'template', message, fix }) >= problemsMax)
          return problems;
      }
    }
  return problems;
}

/** True if two names differ only by case, by the order of their letters, or by one letter in a long name. */
function isSlip(name: string, meant: string): boolean {
  const [short = '', long = ''] = [name, meant]
    .map((word) => [...word.toLowerCase()].sort().join(''))
    .sort((a, b) => a.length - b.length);
  return (
    short === long || (short.length > 3 && [...long].some((_, at) => long.slice(0, at) + long.slice(at + 1) === short))
  );
}

function valueAt(top: Named, path: Path): Named | undefined {
  return path?.reduce<Named | undefined>((value, name) => value?.fields?.get(name), top);
}
