import { formatText, fromJson } from '../../../formats/template/index.ts';

/** A JSON value as Go's fmt prints it: `%v` as in `map[app:web]`, `%#v` as source, `%q` in quotes. */
export function goText(value: unknown, verb: '%v' | '%#v' | '%q'): string {
  return formatText(verb, [fromJson(value)]);
}
