import { escapeHtml } from '../../../base/index.ts';

/** Markup that is safe to send. Only the `html` template makes it. */
class Html {
  readonly #markup: string;

  constructor(markup: string) {
    this.#markup = markup;
  }

  toString(): string {
    return this.#markup;
  }
}

export type { Html };

/** What a template can hold. `false` and `undefined` print nothing, and a list prints each item. */
export type HtmlValue = Html | string | number | false | undefined | readonly HtmlValue[];

/**
 * A template that escapes every value, except the result of another such template. The caller puts attributes in
 * quotes, and begins each URL with a fixed part.
 */
export function html(parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html {
  return new Html(parts.map((part, index) => part + toMarkup(values[index])).join(''));
}

function toMarkup(value: HtmlValue): string {
  if (value instanceof Html) return value.toString();
  if (Array.isArray(value)) return value.map(toMarkup).join('');
  if (value === false || value === undefined) return '';
  return escapeHtml(String(value)).replaceAll("'", '&#39;');
}
