import { goQuote } from '../base/index.ts';

/** The parts of a URL, or the error message of Go's net/url. */
export type GoUrl =
  | {
      readonly scheme: string;
      readonly host: string;
      readonly user: string | undefined;
      /** Still escaped. After a scheme without a slash it is the opaque part. */
      readonly path: string;
      readonly query: string;
      readonly fragment: string;
    }
  | { readonly problem: string };

const controlCharacter = /[\u0000-\u001f\u007f]/;

/** Parses a URL like Go, because clients see Go's error messages. Go: net/url.Parse. */
export function parseGoUrl(text: string): GoUrl {
  return parse(text, false);
}

/** Like parseGoUrl, but takes only an absolute URL, an absolute path or `*`. Go: net/url.ParseRequestURI. */
export function parseRequestUri(text: string): GoUrl {
  return parse(text, true);
}

/** Splits a valid host into its name, without the brackets of an IPv6 address, and its port. Go: URL.Hostname, Port. */
export function splitUrlHost(host: string): { readonly hostname: string; readonly port: string } {
  const port = /:(\d*)$/.exec(host);
  return { hostname: host.slice(0, port?.index).replace(/^\[(.*)\]$/, '$1'), port: port?.[1] ?? '' };
}

function parse(text: string, isRequest: boolean): GoUrl {
  const fail = (why: string): GoUrl => ({ problem: `parse ${goQuote(text)}: ${why}` });
  const hash = text.indexOf('#');
  let rest = hash < 0 ? text : text.slice(0, hash);
  const fragment = hash < 0 ? '' : text.slice(hash + 1);
  if (controlCharacter.test(isRequest ? text : rest)) return fail('net/url: invalid control character in URL');
  if (isRequest && text === '') return fail('empty url');
  const scheme = /^([a-zA-Z][a-zA-Z0-9+.-]*):/.exec(rest)?.[1]?.toLowerCase() ?? '';
  if (scheme !== '') rest = rest.slice(scheme.length + 1);
  else if (rest.startsWith(':')) return fail('missing protocol scheme');
  const mark = rest.indexOf('?');
  const query = mark < 0 ? '' : rest.slice(mark + 1);
  if (mark >= 0) rest = rest.slice(0, mark);
  if (!rest.startsWith('/')) {
    if (scheme !== '') return { scheme, host: '', user: undefined, path: rest, query, fragment: unescape(fragment) };
    if (isRequest && text !== '*') return fail('invalid URI for request');
    if (rest.split('/')[0]?.includes(':')) return fail('first path segment in URL cannot contain colon');
  }
  let authority = '';
  let user: string | undefined;
  if (rest.startsWith('//') && (scheme !== '' || !rest.startsWith('///'))) {
    const slash = rest.indexOf('/', 2);
    authority = slash < 0 ? rest.slice(2) : rest.slice(2, slash);
    rest = slash < 0 ? '' : rest.slice(slash);
    const at = authority.lastIndexOf('@');
    if (at >= 0) {
      user = authority.slice(0, at);
      authority = authority.slice(at + 1);
      if (!/^[A-Za-z0-9\-._:~!$&'()*+,;=%@]*$/.test(user)) return fail('net/url: invalid userinfo');
    }
  }
  const problem = hostProblem(authority) ?? escapeProblem(user ?? '') ?? escapeProblem(rest) ?? escapeProblem(fragment);
  if (problem !== undefined) return fail(problem);
  return { scheme, host: authority, user, path: rest, query, fragment: unescape(fragment) };
}

function hostProblem(host: string): string | undefined {
  if (host.startsWith('[')) {
    const end = host.lastIndexOf(']');
    if (end < 0) return "missing ']' in host";
    return portProblem(host.slice(end + 1));
  }
  const colon = host.lastIndexOf(':');
  const bad = colon < 0 ? undefined : portProblem(host.slice(colon));
  if (bad !== undefined) return bad;
  const character = /[ <>"\\^`{}|]/.exec(host)?.[0];
  if (character !== undefined) return `invalid character ${goQuote(character)} in host name`;
  // A host may escape only the percent sign and bytes that are not ASCII.
  return escapeProblem(host, /%(?!25|[89a-f][0-9a-f]).{0,2}/i);
}

function portProblem(text: string): string | undefined {
  return text === '' || /^:[0-9]*$/.test(text) ? undefined : `invalid port ${goQuote(text)} after host`;
}

function escapeProblem(text: string, badEscape = /%(?![0-9a-f]{2}).{0,2}/i): string | undefined {
  const bad = badEscape.exec(text)?.[0];
  return bad === undefined ? undefined : `invalid URL escape ${goQuote(bad)}`;
}

function unescape(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
