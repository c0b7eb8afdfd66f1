import { encodeBase64, encodeText } from '../../../base/index.ts';
import { type ClientRequest, type HttpUrl, hostOf } from '../../lib/http/http-client.ts';
import { splitHeader } from '../../lib/http/http-message.ts';
import { flag, unsupported } from '../../lib/command/index.ts';
import { type Body, jsonFlag } from './body.ts';

/** Makes the headers of a request. */
export type HeaderSource = (url: HttpUrl, body: Body | undefined) => ClientRequest['headers'];

export const cookieFlag = flag.texts('-b --cookie NAME=VALUE', 'Send this cookie');
export const gzipFlag = flag.boolean('--compressed', 'Ask for gzip, and unpack the answer');

/** A header of -H replaces curl's own. Without a value, it only removes it. */
export const headerFlags = flag.group(
  {
    lines: flag.texts('-H --header NAME:VALUE', 'Send this header. Without a value, remove it'),
    credentials: flag.text('-u --user USER:PASSWORD', 'Log in with basic authentication'),
    userAgent: flag.text('-A --user-agent TEXT', 'The User-Agent header'),
    referer: flag.text('-e --referer URL', 'The Referer header'),
    cookies: cookieFlag,
    json: jsonFlag,
    acceptsGzip: gzipFlag,
  },
  ({ lines, credentials, userAgent, referer, cookies, json, acceptsGzip }): HeaderSource => {
    if (lines.some((line) => line.startsWith('@'))) throw unsupported('-H with a file');
    const given = lines.map(splitHeader).filter(([name]) => name !== '');
    const names = new Set(given.map(([name]) => name.toLowerCase()));
    return (url, body) => {
      const user = credentials ?? url.userInfo;
      const own = Object.entries({
        Host: hostOf(url),
        Authorization: user === undefined ? undefined : `Basic ${encodeBase64(encodeText(user))}`,
        'User-Agent': userAgent ?? 'curl/8.11.1',
        Accept: json.length > 0 ? 'application/json' : '*/*',
        'Accept-Encoding': acceptsGzip ? 'gzip' : undefined,
        Cookie: cookies.filter((cookie) => cookie.includes('=')).join('; ') || undefined,
        Referer: referer,
        'Content-Length': body && String(body.bytes.length),
        'Content-Type': body?.type,
      }).flatMap(([name, value]) =>
        value === undefined || names.has(name.toLowerCase()) ? [] : [[name, value] as const],
      );
      return [...own, ...given.filter(([, value]) => value !== '')];
    };
  },
);
