// The flags and variables of mod_rewrite that the lab knows.
import { ownValue } from '../../base/index.ts';
import type { Directive } from './parse.ts';

const shortFlags: Readonly<Record<string, string>> = {
  forbidden: 'f',
  gone: 'g',
  last: 'l',
  nocase: 'nc',
  noescape: 'ne',
  ornext: 'or',
  passthrough: 'pt',
  proxy: 'p',
  qsappend: 'qsa',
  qsdiscard: 'qsd',
  redirect: 'r',
};

/** The variables besides `HTTP:name` and `HTTP_NAME`, which are headers. */
export const rewriteVariables = [
  'DOCUMENT_ROOT',
  'HTTPS',
  'QUERY_STRING',
  'REMOTE_ADDR',
  'REQUEST_FILENAME',
  'REQUEST_METHOD',
  'REQUEST_SCHEME',
  'REQUEST_URI',
  'SCRIPT_FILENAME',
  'SERVER_NAME',
  'SERVER_PORT',
  'THE_REQUEST',
] as const;

/** The flags of a RewriteRule or RewriteCond by their short names in lower case, each with its value or ''. */
export function flagsOf({ args }: Directive): ReadonlyMap<string, string> {
  const flags = (args[2] ?? '').toLowerCase().match(/[^[\], ]+/g) ?? [];
  return new Map(
    flags.map((flag) => {
      const [name = '', value = ''] = flag.split('=');
      return [ownValue(shortFlags, name) ?? name, value];
    }),
  );
}

/** The first flag, variable, map or comparison of a directive that the lab does not know. */
export function unsupportedInRewrite(directive: Directive): string | undefined {
  const { name, args } = directive;
  const flags = flagsOf(directive);
  const flag = [...flags.keys()].find((each) => each !== 'end' && !Object.values(shortFlags).includes(each));
  if (flag !== undefined) return `[${flag.toUpperCase()}]`;
  const [first = '', second = ''] = args;
  if (name === 'rewritecond' && (first === 'expr' || /^!?(?:[<>]|-(?:[FUxhL]$|eq|ne|[gl][te]))/.test(second)))
    return `${first} ${second}`;
  if (flags.has('p') && !/^(?:http|ws):/i.test(second)) return second;
  const isKnown = (variable: string) =>
    /^%\{HTTP[:_]/i.test(variable) || rewriteVariables.some((each) => variable === `%{${each}}`);
  return (name === 'rewritecond' ? first : second).match(/[$%]\{[^{}]*\}/g)?.find((variable) => !isKnown(variable));
}
