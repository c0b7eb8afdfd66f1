import type { Header } from '../response-headers.ts';
import type { Directive } from './parse.ts';

/** Applies directives `Header` or `RequestHeader` in their order. Apache: mod_headers. */
export function editHeaders(given: readonly Header[], directives: readonly Directive[]): readonly Header[] {
  let headers = given;
  for (const { args } of directives) {
    const [word = '', written = '', value = ''] = args.slice(/^(?:always|onsuccess)$/i.test(args[0] ?? '') ? 1 : 0);
    const action = word.toLowerCase();
    const name = written.replace(/:$/, '');
    const isNamed = ([each]: Header) => each.toLowerCase() === name.toLowerCase();
    const old = headers.find(isNamed)?.[1];
    const isDone = action === 'setifempty' || (action === 'merge' && old?.split(/, */).includes(value));
    if (old !== undefined && isDone) continue;
    if (action !== 'add') headers = headers.filter((header) => !isNamed(header));
    const appends = old !== undefined && (action === 'append' || action === 'merge');
    if (action !== 'unset') headers = [...headers, [name, appends ? `${old}, ${value}` : value]];
  }
  return headers;
}
