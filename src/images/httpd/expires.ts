// ExpiresActive, ExpiresByType and ExpiresDefault. Apache: mod_expires.
import { httpDate, type HttpResponse } from '../../linux/lib/index.ts';
import { headerOf, withHeaders, withoutHeaders } from '../response-headers.ts';
import { type Directive, isOn, named, setting } from './parse.ts';

/** How long a client may keep a response: from the request, or from the file's last change. */
interface Lifetime {
  readonly base: 'access' | 'modification';
  readonly seconds: number;
}

const daySeconds = 86_400;
/** Apache reads only the first letters of a unit. */
const unitSeconds = Object.entries({
  y: 365 * daySeconds,
  mo: 30 * daySeconds,
  w: 7 * daySeconds,
  d: daySeconds,
  h: 3600,
  mi: 60,
  s: 1,
});

/** Adds Expires and `max-age` to a response that is no error, and that has no Expires yet. */
export function withExpiry(response: HttpResponse, directives: readonly Directive[], nowMs: number): HttpResponse {
  if (!isOn(directives, 'expiresactive') || response.status >= 400 || headerOf(response, 'expires')) return response;
  const type = headerOf(response, 'content-type')?.split(';')[0]?.trim().toLowerCase() ?? '';
  const codeFor = (wanted: string) =>
    named(directives, 'expiresbytype').findLast(({ args }) => args[0]?.toLowerCase() === wanted)?.args[1];
  const code = codeFor(type) ?? codeFor(type.replace(/\/.*/, '/*')) ?? setting(directives, 'expiresdefault');
  const lifetime = readLifetime(code ?? '');
  if (lifetime === undefined) return response;

  const baseMs = lifetime.base === 'access' ? nowMs : Date.parse(headerOf(response, 'last-modified') ?? '');
  if (Number.isNaN(baseMs)) return response;
  const endMs = Math.max(nowMs, baseMs + lifetime.seconds * 1000);
  const maxAge = `max-age=${Math.round((endMs - nowMs) / 1000)}`;
  const old = headerOf(response, 'cache-control');
  return withHeaders(withoutHeaders(response, 'cache-control'), [
    ['Cache-Control', old ? `${old}, ${maxAge}` : maxAge],
    ['Expires', httpDate(endMs)],
  ]);
}

/** Reads `A3600` or `access plus 1 hour 30 minutes`. Undefined for any other text. */
export function readLifetime(code: string): Lifetime | undefined {
  const spelledOut = code.replace(/^([AM])(\d+)$/, '$1 $2 seconds').toLowerCase();
  const [, base, terms] = /^([anm])[a-z]*(?: +p[a-z]*)?((?: +\d{1,9} +[a-z]+){0,7}) *$/.exec(spelledOut) ?? [];
  if (terms === undefined) return undefined;

  let seconds = 0;
  for (const [, count, word = ''] of terms.matchAll(/(\d+) +([a-z]+)/g)) {
    const unit = unitSeconds.find(([start]) => word.startsWith(start));
    if (unit === undefined) return undefined;
    seconds += Number(count) * unit[1];
  }
  return { base: base === 'm' ? 'modification' : 'access', seconds: Math.min(seconds, 2 ** 31 - 1) };
}
