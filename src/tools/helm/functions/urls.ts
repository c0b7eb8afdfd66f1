import { gather, type GoMap, goFunction, spread } from '../../../formats/template/index.ts';
import { parseGoUrl, splitUrlHost } from '../../../formats/index.ts';
import { type Functions, kindOf } from './go-types.ts';

/** URLs and the names of hosts. */
export const urlFunctions: Functions = {
  urlParse: goFunction(['string'], parseUrl),
  urlJoin: goFunction(['map'], joinUrl),
  /** Helm asks DNS only with --enable-dns. */
  getHostByName: goFunction(['string'], () => ''),
};

const decoded = (text: string) =>
  gather(spread(text).replace(/%([\da-f]{2})/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16))));

/** Escapes all but letters, digits, `-_.~` and the signs that this part of a URL may have. */
const encoded = (text: string, signs: string) =>
  spread(text).replace(/[^\w.~-]/g, (sign) =>
    signs.includes(sign) ? sign : `%${sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );

const userText = (user: string) =>
  (user.includes(':') ? (/^(.*?):(.*)$/s.exec(user)?.slice(1) ?? []) : [user])
    .map((part) => encoded(decoded(part), '$&+,;='))
    .join(':');

function parseUrl(text: string): GoMap {
  const url = parseGoUrl(text);
  if ('problem' in url) throw new Error(`unable to parse url: ${url.problem}`);
  const { scheme, host, user = '', query, fragment } = url;
  const isOpaque = scheme !== '' && !url.path.startsWith('/');
  return {
    scheme,
    host,
    hostname: splitUrlHost(host).hostname,
    path: isOpaque ? '' : decoded(url.path),
    opaque: isOpaque ? url.path : '',
    query,
    fragment,
    userinfo: userText(user),
  };
}

function joinUrl(parts: GoMap): string {
  const part = (key: string) => {
    const { [key]: value = '' } = parts;
    if (typeof value === 'string') return value;
    throw new Error(`unable to parse ${key} key, must be of type string, but ${kindOf(value)} found`);
  };
  const marked = (before: string, text: string, after = '') => text && before + text + after;
  const [scheme, host, path] = [
    part('scheme'),
    encoded(part('host'), `!$&'()*+,;=:[]<>"`),
    encoded(part('path'), '$&+,/:;=@'),
  ];
  const authority = marked('', userText(part('userinfo')), '@') + host;
  const slashes = authority !== '' || (scheme !== '' && path !== '') ? '//' : '';
  const joint = host !== '' && /^[^/]/.test(path) ? '/' : scheme + authority === '' && /^[^/]*:/.test(path) ? './' : '';
  const middle = part('opaque') || slashes + authority + joint + path;
  return (
    marked('', scheme, ':') +
    middle +
    marked('?', part('query')) +
    marked('#', encoded(part('fragment'), '$&+,/:;=?@!()*'))
  );
}
