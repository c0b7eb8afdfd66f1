import { messageOf } from '../../../base/index.ts';
import { formatText, fromJson, goFunction, type GoValue, type Templates } from '../../../formats/template/index.ts';
import type { Values, Warn } from '../chart/chart.ts';
import type { ChartHost } from '../chart/host.ts';
import { copyValues } from '../chart/tables.ts';
import { marked } from '../chart/template-error.ts';
import type { Functions } from './go-types.ts';
import { libraryFunctions } from './library.ts';
import { type Spend, spendOnAll } from '../chart/work-limit.ts';

/**
 * Answers `lookup` with an object, or with a list if the name is empty. Returns undefined if there is none. If it throws,
 * the template fails.
 */
export type Lookup = (apiVersion: string, kind: string, namespace: string, name: string) => object | undefined;

export interface ChartFunctionOptions {
  readonly host: ChartHost;
  /** Without it, `lookup` finds nothing. */
  readonly lookup?: Lookup;
  /** As in `helm lint`: `required` and `fail` only warn. */
  readonly isLint?: boolean;
  readonly warn?: Warn;
}

/** How deeply `include` and `tpl` may call each other. */
const nestingMax = 100;

/** All functions of a chart's templates. `root` gives the set that they are made for. */
export function chartFunctions(root: () => Templates, spend: Spend, options: ChartFunctionOptions): Functions {
  const { host, lookup, isLint, warn } = options;
  /** The sets of the running calls. `tpl` works in a copy, so that what its text defines is gone afterwards. */
  const running: Templates[] = [];
  const current = () => running.at(-1) ?? root();
  const run = (templates: Templates, name: string, data: GoValue): string => {
    if (running.length >= nestingMax)
      throw new Error(marked(`rendering template has a nested reference name: ${name}: unable to execute template`));
    running.push(templates);
    try {
      return templates.execute(name, data);
    } finally {
      running.pop();
    }
  };
  const refuse = (message: string, warning: string): string => {
    if (!isLint) throw new Error(marked(message));
    warn?.(`${warning}: ${message}`);
    return '';
  };
  return {
    ...libraryFunctions(host, spend),
    include: goFunction(['string', 'any'], (name, data) => run(current(), name, data)),
    tpl: goFunction(['string', 'any'], (text, data) => {
      if (!text.includes('{{')) return text.replaceAll('<no value>', '');
      spend(text.length * 4);
      const templates = current().copy();
      let words = 'cannot parse template';
      try {
        templates.parse('gotpl', text);
        words = 'error during tpl function execution for';
        return run(templates, 'gotpl', data).replaceAll('<no value>', '');
      } catch (error) {
        throw new Error(formatText('%s %q: %s', [words, text, messageOf(error)]));
      }
    }),
    required: goFunction(['string', 'any'], (message, value) =>
      value === null || value === '' ? refuse(message, 'missing required value') : value,
    ),
    fail: goFunction(['string'], (message) => refuse(message, 'fail')),
    lookup: goFunction(['string', 'string', 'string', 'string'], (...question) => {
      const found = fromJson(lookup?.(...question) ?? {});
      spendOnAll(found, spend);
      return copyValues(found as Values);
    }),
  };
}
