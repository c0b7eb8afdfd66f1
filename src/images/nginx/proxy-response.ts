// What nginx changes in the headers that a server behind it has sent. nginx: ngx_http_proxy_module.
import type { HttpResponse } from '../../linux/lib/index.ts';
import { type Header, withoutHeaders } from '../response-headers.ts';
import { inherited, patternOf, wordsOf } from './block.ts';
import { absoluteUrl } from './error-pages.ts';
import { type Exchange, matches } from './exchange.ts';
import type { Directive } from './parse.ts';
import { fill } from './variables.ts';

/** The start of a Location that `proxy_redirect default` replaces, and its replacement. */
export type DefaultRedirect = readonly [string, string] | undefined;

const cookieFlags = ['Secure', 'HttpOnly', 'SameSite=Strict', 'SameSite=Lax', 'SameSite=None'];

/** Hides headers from the client, and rewrites redirects and cookies. A cache keeps the response as it was. */
export async function rewriteHeaders(
  exchange: Exchange,
  response: HttpResponse,
  defaultRedirect: DefaultRedirect,
): Promise<HttpResponse> {
  const namesOf = (directive: string) => wordsOf(exchange.block, directive).map((name) => name.toLowerCase());
  const passed = namesOf('proxy_pass_header');
  const hidden = ['date', 'server', 'x-accel-expires', ...namesOf('proxy_hide_header')];
  const headers: Header[] = [];
  for (const [name, value] of withoutHeaders(response, ...hidden.filter((each) => !passed.includes(each))).headers ??
    []) {
    if (/^location$/i.test(name)) headers.push([name, await rewriteLocation(exchange, value, defaultRedirect)]);
    else headers.push([name, /^set-cookie$/i.test(name) ? await rewriteCookie(exchange, value) : value]);
  }
  return { ...response, headers };
}

/** `proxy_redirect`: a redirect to the server behind nginx leads to nginx instead. */
async function rewriteLocation(exchange: Exchange, url: string, byDefault: DefaultRedirect): Promise<string> {
  const rules = inherited(exchange.block, 'proxy_redirect');
  const [from, to] = byDefault ?? [];
  const usual = from !== undefined && url.startsWith(from) ? to + url.slice(from.length) : undefined;
  let changed = rules.length === 0 ? usual : undefined;
  for (const rule of rules) changed ??= rule.args[0] === 'default' ? usual : await replaceStart(exchange, rule, url);
  return changed === undefined ? url : absoluteUrl(exchange, changed);
}

/** A text replaces the start of the value, a regular expression all of it. Undefined if the rule does not match. */
async function replaceStart(exchange: Exchange, rule: Directive, value: string): Promise<string | undefined> {
  const [from = '', to] = rule.args;
  if (to === undefined) return undefined;
  const pattern = patternOf(rule);
  if (pattern !== undefined) return (await matches(exchange, pattern, value)) ? fill(exchange, to) : undefined;
  const start = await fill(exchange, from);
  return value.startsWith(start) ? (await fill(exchange, to)) + value.slice(start.length) : undefined;
}

/** `proxy_cookie_path`, `proxy_cookie_domain` and `proxy_cookie_flags`. */
async function rewriteCookie(exchange: Exchange, cookie: string): Promise<string> {
  const [pair = '', ...given] = cookie.split(';').map((part) => part.trim());
  let attributes: string[] = [];
  for (const attribute of given) {
    const [, name = '', value = ''] = /^(path|domain)=(.*)/i.exec(attribute) ?? [];
    let changed: string | undefined;
    for (const rule of name === '' ? [] : inherited(exchange.block, `proxy_cookie_${name.toLowerCase()}`))
      changed ??= await (/^path$/i.test(name) ? replaceStart : replaceDomain)(exchange, rule, value);
    attributes.push(changed === undefined ? attribute : `${name}=${changed}`);
  }

  const flags = await flagsFor(exchange, pair.split('=')[0] ?? '');
  const keyOf = (attribute: string) => attribute.toLowerCase().split('=')[0];
  attributes = attributes.filter((attribute) => !flags.includes(`no${keyOf(attribute)}`));
  for (const flag of cookieFlags.filter((each) => flags.includes(each.toLowerCase()))) {
    const at = attributes.findIndex((attribute) => keyOf(attribute) === keyOf(flag));
    attributes[at < 0 ? attributes.length : at] = flag;
  }
  return attributes.join() === given.join() ? cookie : [pair, ...attributes].join('; ');
}

/** A dot at the start does not count, and stays. */
async function replaceDomain(exchange: Exchange, rule: Directive, domain: string): Promise<string | undefined> {
  if (rule.args.length === 1 || patternOf(rule) !== undefined) return replaceStart(exchange, rule, domain);
  const bare = (text = '') => text.replace(/^\./, '');
  const from = await fill(exchange, bare(rule.args[0]));
  if (from.toLowerCase() !== bare(domain).toLowerCase()) return undefined;
  return (domain.startsWith('.') ? '.' : '') + (await fill(exchange, bare(rule.args[1])));
}

/** The flags of the first rule for a cookie, in lower case. */
async function flagsFor(exchange: Exchange, name: string): Promise<readonly string[]> {
  for (const rule of inherited(exchange.block, 'proxy_cookie_flags')) {
    const [wanted = '', ...flags] = rule.args;
    const pattern = patternOf(rule);
    const fits = pattern
      ? await matches(exchange, pattern, name)
      : (await fill(exchange, wanted)).toLowerCase() === name.toLowerCase();
    if (fits) return (await fill(exchange, flags.join(' '))).toLowerCase().split(' ');
  }
  return [];
}
