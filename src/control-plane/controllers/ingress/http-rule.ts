import { literally, serverText } from '../../../base/index.ts';
import type {
  GatewayListener,
  HeaderChanges,
  HttpFilter,
  HttpMatch,
  PathChange,
} from '../../../kubernetes/api/index.ts';
import { portVariable } from './nginx-config.ts';
import { headerVariable, isPattern, quoted, type Route, type Test } from './route.ts';

/** A rule asks for something that the lab's nginx can't do. */
export class UnsupportedRule extends Error {}

/** The listener that a rule is for, and the ports of its Gateway. */
export interface Place {
  readonly listener: GatewayListener;
  readonly ports: readonly number[];
}

/** The part of a route that one match and the filters of its rule decide. Throws UnsupportedRule. */
export function readRule(
  match: HttpMatch,
  filters: readonly HttpFilter[],
  place: Place,
): Omit<Route, 'host' | 'backends'> {
  const { type = 'PathPrefix', value: path = '/' } = match.path ?? {};
  if (type === 'RegularExpression')
    throw new UnsupportedRule(serverText('The lab matches paths only by Exact and PathPrefix.'));
  const lines: string[] = [];
  const last: string[] = [];
  const headers: (readonly [string, string])[] = [];
  for (const filter of filters) {
    const { requestRedirect: redirect = {}, urlRewrite: rewrite = {} } = filter;
    if (filter.type === 'RequestHeaderModifier') {
      headers.push(...requestHeaders(filter.requestHeaderModifier ?? {}));
      lines.push(...addedValueLines(filter.requestHeaderModifier ?? {}));
    } else if (filter.type === 'ResponseHeaderModifier')
      lines.push(...responseLines(filter.responseHeaderModifier ?? {}));
    else if (filter.type === 'URLRewrite') {
      if (rewrite.hostname !== undefined) headers.push(['Host', plain(rewrite.hostname)]);
      if (rewrite.path !== undefined) last.push(`${rewriting(path, rewrite.path)} break;`);
    } else if (filter.type === 'RequestRedirect') {
      const { lines: before, target } = redirectTarget(path, redirect.path);
      last.push(...before, redirecting(redirect, target, place));
    } else throw new UnsupportedRule(serverText('The lab has no filter {0}.', filter.type));
  }
  return {
    path,
    match: type === 'Exact' ? 'exact' : 'segments',
    tests: testsOf(match),
    headers,
    lines: [...lines, ...last],
  };
}

function testsOf({ method, headers = [], queryParams = [] }: HttpMatch): readonly Test[] {
  const test = (
    variable: string | undefined,
    { name, type, value }: { name: string; type?: string; value: string },
  ): Test => {
    const pattern = `^(?:${type === 'RegularExpression' ? value : literally(value)})$`;
    if (variable === undefined || !isPattern(pattern))
      throw new UnsupportedRule(serverText("The lab can't match {0} with {1}.", name, value));
    return [variable, pattern];
  };
  return [
    ...(method === undefined ? [] : [test('$request_method', { name: 'the method', value: method })]),
    ...headers.map((header) => test(headerVariable(header.name), header)),
    ...queryParams.map((param) => test(/^\w+$/.test(param.name) ? `$arg_${param.name}` : undefined, param)),
  ];
}

function requestHeaders({ set = [], add = [], remove = [] }: HeaderChanges): readonly (readonly [string, string])[] {
  return [
    ...set.map(({ name, value }) => [headerName(name), plain(value)] as const),
    ...add.map(({ name }, index) => [headerName(name), `$added_${index}`] as const),
    ...remove.map((name) => [headerName(name), ''] as const),
  ];
}

/** Sets the variable of each added header: the request's own value, if it has one, and then the new one. */
function addedValueLines({ add = [] }: HeaderChanges): readonly string[] {
  return add.flatMap(({ name, value }, index) => {
    const own = headerVariable(name);
    const set = (text: string): string => `set $added_${index} ${quoted(text)};`;
    return [set(plain(value)), ...(own === undefined ? [] : [`if (${own} != "") { ${set(`${own},${value}`)} }`])];
  });
}

function responseLines({ set = [], add = [], remove = [] }: HeaderChanges): readonly string[] {
  return [
    ...[...set.map(({ name }) => name), ...remove].map((name) => `proxy_hide_header ${headerName(name)};`),
    ...[...set, ...add].map(({ name, value }) => `add_header ${headerName(name)} ${quoted(plain(value))} always;`),
  ];
}

function newPath({ type, replaceFullPath = '/', replacePrefixMatch = '/' }: PathChange): string {
  const wanted = plain(type === 'ReplaceFullPath' ? replaceFullPath : replacePrefixMatch);
  if (!/^(?:\/[^?]*)?$/.test(wanted)) throw new UnsupportedRule(`${wanted} is not a path.`);
  return wanted;
}

/** A `rewrite` without its end. */
function rewriting(prefix: string, change: PathChange): string {
  const wanted = newPath(change);
  if (change.type === 'ReplaceFullPath') return `rewrite ^ ${quoted(wanted || '/')}`;
  const [from, to] = [literally(prefix.replace(/\/$/, '')), wanted.replace(/\/$/, '')];
  return to === ''
    ? `rewrite ${quoted(`(?s)^${from}/?(.*)`)} "/$1"`
    : `rewrite ${quoted(`(?s)^${from}(.*)`)} ${quoted(`${to}$1`)}`;
}

/** The path and query of a redirect. They come from the request as it was sent, because `$uri` is decoded. */
function redirectTarget(prefix: string, change: PathChange | undefined): { lines: readonly string[]; target: string } {
  if (change === undefined) return { lines: [], target: '$request_uri' };
  const wanted = newPath(change);
  if (change.type === 'ReplaceFullPath') return { lines: [], target: `${wanted || '/'}$is_args$args` };
  const to = wanted.replace(/\/$/, '');
  const segments = prefix.split('/').filter((segment) => segment !== '').length;
  const rest = to === '' ? '(?:/([^?]*))?' : '(/[^?]*)?';
  const pattern = `^(?:https?://[^/]*)?(?:/+[^/?]+){${segments}}${rest}(?:[?]|$)`;
  return {
    lines: [`if ($request_uri ~ ${quoted(pattern)}) { set $rest $1; }`],
    target: `${to || '/'}$rest$is_args$args`,
  };
}

/** Without a port, the scheme decides it. Without both, the listener does. */
function redirecting(
  redirect: NonNullable<HttpFilter['requestRedirect']>,
  target: string,
  { listener, ports }: Place,
): string {
  const { scheme = listener.protocol.toLowerCase(), hostname, statusCode = 302 } = redirect;
  const usual = scheme === 'https' ? 443 : 80;
  const port = redirect.port ?? (redirect.scheme === undefined ? listener.port : usual);
  const portText =
    ports.includes(port) && hostname === undefined ? portVariable(port) : port === usual ? '' : `:${port}`;
  if (![301, 302, 303, 307, 308].includes(statusCode)) throw new UnsupportedRule(`${statusCode} is not a redirect.`);
  return `return ${statusCode} ${quoted(`${plain(scheme)}://${hostname === undefined ? '$host' : plain(hostname)}${portText}${target}`)};`;
}

function headerName(name: string): string {
  if (!/^[\w-]+$/.test(name)) throw new UnsupportedRule(serverText("The lab can't change the header {0}.", name));
  return name;
}

/** nginx would take a $ for the start of a variable. */
function plain(text: string): string {
  if (text.includes('$')) throw new UnsupportedRule(serverText('The lab accepts no $ in {0}.', text));
  return text;
}
