/** A key that is given twice has a list. */
export type ParsedQuery = Record<string, string | string[]>;

/** Reads `a=1&b=2`. What is no text gives an empty query, such as the `null` of a URL without one. */
export function parse(text?: unknown): ParsedQuery {
  const query = Object.create(null) as ParsedQuery;
  if (typeof text !== 'string') return query;
  for (const [key, value] of new URLSearchParams(`&${text}`)) {
    const before = query[key];
    query[key] = before === undefined ? value : [before, value].flat();
  }
  return query;
}

/** Writes `a=1&b=2`. */
export function stringify(query?: unknown): string {
  if (typeof query !== 'object' || query === null) return '';
  const write = (value: unknown) =>
    ['string', 'number', 'bigint', 'boolean'].includes(typeof value) ? encodeURIComponent(String(value)) : '';
  return Object.entries(query)
    .flatMap(([key, values]) => [values].flat().map((value) => `${write(key)}=${write(value)}`))
    .join('&');
}

/** Unlike decodeURIComponent, keeps a percent sign that starts no byte. */
const decodeLeniently = (text: string): string =>
  new URLSearchParams(`a=${text.replace(/[+&]/g, encodeURIComponent)}`).get('a') ?? '';

const encode = encodeURIComponent;

export { decodeLeniently as unescape, encode as escape };
