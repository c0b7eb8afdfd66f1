import { concatBytes, encodeBase64, encodeText } from '../../../../base/index.ts';
import { NetworkError } from '../../../network/index.ts';
import { TlsError } from '../../../../platform/index.ts';
import type { Process, Program } from '../../process/process.ts';
import {
  type ClientRequest,
  type ClientResponse,
  EmptyReplyError,
  type HttpUrl,
  hostOf,
  parseUrl,
  sendRequest,
} from '../http/http-client.ts';
import { HttpProtocolError, splitHeader } from '../http/http-message.ts';
import { readPemFile } from '../http/certificate-trust.ts';
import { errorText, hasBusybox } from '../error-messages.ts';
import { openOutput, writeTo } from '../output.ts';
import { type LongOptions, type Options, optionsOf } from '../parse-options.ts';
import { withTimeout } from '../with-timeout.ts';

const longNames: LongOptions = {
  continue: 'c',
  quiet: 'q',
  'server-response': 'S',
  'output-document': 'O',
  'directory-prefix': 'P',
  proxy: 'Y',
  'user-agent': 'U',
  timeout: 'T',
  tries: 't',
  header: ':',
  'post-data': ':',
  'post-file': ':',
  'no-verbose': '',
  spider: '',
  'no-check-certificate': '',
  'ca-certificate': ':',
};

const redirectsMax = 5; // busybox: networking/wget.c, redir_limit

/** wget ends with this message. */
class WgetError extends Error {}

/** wget with busybox's options and messages. */
export const wget: Program = async (process) => {
  const options = optionsOf(process, 'cqSO:P:Y:U:T:t:', longNames);
  if (options.operands.length === 0) return process.complain('BusyBox wget: missing URL');
  try {
    const body = await readBody(process, options);
    for (const url of options.operands) await download(process, options, url, body);
    return 0;
  } catch (error) {
    if (error instanceof WgetError) return process.complain(`wget: ${error.message}`);
    if (error instanceof EmptyReplyError || error instanceof TlsError || error instanceof HttpProtocolError)
      return process.complain('wget: error getting response');
    throw error;
  }
};

async function readBody(process: Process, options: Options): Promise<Uint8Array | undefined> {
  const file = options.value('post-file');
  const parts = options.values('post-data').map(encodeText);
  if (file !== undefined)
    parts.push(file === '-' ? await process.readAll(0) : process.system.files.readFile(process.path(file)));
  return parts.length === 0 ? undefined : concatBytes(parts);
}

async function download(process: Process, options: Options, text: string, body: Uint8Array | undefined): Promise<void> {
  const say = (line: string) => (options.has('q') ? Promise.resolve() : process.write(2, `${line}\n`));
  let url = parse(text);
  const name = options.value('O') ?? inFolder(options.value('P'), url.target.split('?')[0]?.split('/').pop() ?? '');
  let response = await request(process, options, url, body, say);
  for (let redirects = 1; response.status >= 300 && response.status < 400; redirects++) {
    const location = response.head.headers.get('location');
    response.close();
    if (location === undefined) break;
    if (redirects >= redirectsMax) throw new WgetError('too many redirections');
    url = location.startsWith('/') ? { ...url, target: location } : parse(location);
    response = await request(process, options, url, body, say);
  }
  if (options.has('spider')) {
    response.close();
    return say('remote file exists');
  }
  await say(name === '-' ? 'writing to stdout' : `saving to '${name}'`);
  const output = openOutput(process, name);
  try {
    for await (const chunk of response.body) await writeTo(process, output, chunk);
  } finally {
    output?.release();
    response.close();
  }
  await say(name === '-' ? 'written to stdout' : `'${name}' saved`);
}

function parse(text: string): HttpUrl {
  const url = parseUrl(text);
  if (url === undefined) throw new WgetError(`bad address '${text}'`);
  if (url.scheme !== 'http' && url.scheme !== 'https') throw new WgetError(`not an http or ftp url: ${text}`);
  return url;
}

function inFolder(folder: string | undefined, name: string): string {
  const file = name === '' ? 'index.html' : name;
  return folder === undefined ? file : `${folder.replace(/\/$/, '')}/${file}`;
}

/** Sends one request. Throws WgetError if there is no answer, or an error as the answer. */
async function request(
  process: Process,
  options: Options,
  url: HttpUrl,
  body: Uint8Array | undefined,
  say: (line: string) => Promise<void>,
): Promise<ClientResponse> {
  const place = hostOf(url);
  const seconds = options.value('T');
  try {
    const isAddress = /^[\d.]+$/.test(url.host) || url.host === 'localhost';
    const addresses = isAddress ? [url.host] : await process.block(process.system.network.lookup(url.host));
    await say(`Connecting to ${place} (${addresses[0] ?? url.host}:${url.port})`);
    const sending = sendRequest(process, {
      method: body === undefined ? 'GET' : 'POST',
      host: url.host,
      port: url.port,
      target: url.target,
      tls: url.scheme === 'https' ? await tlsFor(process, options, url.host) : undefined,
      headers: headers(options, url, place, body),
      body,
    });
    const response = await withTimeout(process, sending, seconds === undefined ? undefined : Number(seconds) * 1000);
    if (response === 'late') throw new WgetError('download timed out');
    if (options.has('S'))
      await process.write(2, `  ${[response.head.startLine, ...response.head.rawLines].join('\n  ')}\n`);
    if (response.status >= 400) {
      response.close();
      throw new WgetError(`server returned error: ${response.head.startLine}`);
    }
    return response;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new WgetError(
      error.code === 'ENOTFOUND'
        ? `bad address '${place}'`
        : `can't connect to remote host (${url.host}): ${errorText(error)}`,
    );
  }
}

/** Busybox alone checks no certificates. In Alpine, it leaves TLS to a helper that does. */
async function tlsFor(process: Process, options: Options, serverName: string): Promise<ClientRequest['tls']> {
  const file = options.value('ca-certificate') ?? process.variable('SSL_CERT_FILE');
  if (options.has('no-check-certificate')) return { serverName };
  if (file === undefined && hasBusybox(process) && readPemFile(process, '/etc/alpine-release') === undefined) {
    await process.write(2, 'wget: note: TLS certificate validation not implemented\n');
    return { serverName };
  }
  return {
    serverName,
    authoritiesPem: file === undefined ? undefined : readPemFile(process, file),
    check({ peer, distrust }) {
      if (distrust === undefined && peer?.nameFor(serverName) !== undefined) return;
      process.post(2, 'ssl_client: SSL_connect: certificate verify failed\n');
      throw new WgetError('error getting response: Connection reset by peer');
    },
  };
}

/** The request's headers. A header of the command line replaces wget's own. */
function headers(
  options: Options,
  url: HttpUrl,
  place: string,
  body: Uint8Array | undefined,
): readonly (readonly [string, string])[] {
  const given = options
    .values('header')
    .map((line) => (line.includes(':') ? splitHeader(line) : ([line, ''] as const)));
  const names = new Set(given.map(([name]) => name.toLowerCase()));
  const own: (readonly [string, string])[] = [
    ['Host', place],
    ['User-Agent', options.value('U') ?? 'Wget'],
    ['Connection', 'close'],
  ];
  if (url.userInfo !== undefined) own.push(['Authorization', `Basic ${encodeBase64(encodeText(url.userInfo))}`]);
  if (body !== undefined)
    own.push(['Content-Type', 'application/x-www-form-urlencoded'], ['Content-Length', String(body.length)]);
  return [...own.filter(([name]) => !names.has(name.toLowerCase())), ...given];
}
