import { concatBytes, encodeBase64, encodeText } from '../../base/index.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import { ProxyError, TlsError } from '../../platform/index.ts';
import { beforeRead } from '../kernel/process/before-read.ts';
import type { Process } from '../kernel/process/process.ts';
import {
  type ClientRequest,
  type ClientResponse,
  EmptyReplyError,
  type HttpUrl,
  hostOf,
  parseUrl,
  proxyFor,
  remoteName,
  resolveLocation,
  sendRequest,
} from '../lib/http/http-client.ts';
import { HttpProtocolError } from '../lib/http/http-message.ts';
import { readPemFile } from '../lib/http/certificate-trust.ts';
import { errorText, hasBusybox } from '../lib/error-messages.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { sizeOf } from '../lib/file-operands.ts';
import { openDownload } from '../lib/http/download-file.ts';
import { parseCount } from '../lib/units.ts';
import { writeTo } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { withTimeout } from '../lib/with-timeout.ts';
import { type RequestSettings, requestFlags, type SaveSettings, saveFlags, turnedOff } from './wget-flags.ts';

interface Settings extends SaveSettings, RequestSettings {
  readonly isQuiet: boolean;
  readonly isTerse: boolean;
  readonly showsHead: boolean;
}

const redirectsMax = 5; // busybox: networking/wget.c, redir_limit

/** wget ends with this message. */
class WgetError extends Error {}

/** wget with busybox's messages. In other images and in the terminal, it treats files as GNU's does. */
export const wget = defineCommand({
  summary: 'Download files over HTTP or HTTPS',
  usage: 'URL...',
  helpFlags: '-h',
  usageExitCode: { gnu: 2, busybox: 1 },
  flags: {
    saving: saveFlags,
    isQuiet: flag.boolean('-q --quiet', 'Report only errors'),
    noVerbose: flag.boolean('--no-verbose', 'Report only the result (not in busybox)'),
    turnedOff,
    showsHead: flag.boolean('-S --server-response', 'Show the headers of each answer'),
    postData: flag.texts('--post-data TEXT', 'Send TEXT with POST'),
    postFile: flag.text('--post-file FILE', 'Send a file with POST'),
    requesting: requestFlags,
  },
  async run(process, { saving, isQuiet, noVerbose, turnedOff, showsHead, postData, postFile, requesting }, operands) {
    if (operands.length === 0) return process.complain('BusyBox wget: missing URL');
    const body = await readBody(process, postData, postFile);
    const isTerse = !hasBusybox(process) && (noVerbose || turnedOff.includes('v'));
    const settings = { ...saving, ...requesting, isQuiet, isTerse, showsHead };
    let status = 0;
    let hasSaved = false;
    for (const url of operands) {
      try {
        await download(process, settings, url, body, hasSaved && settings.path !== undefined);
        hasSaved = true;
      } catch (error) {
        const isBroken =
          error instanceof EmptyReplyError || error instanceof TlsError || error instanceof HttpProtocolError;
        if (!isBroken && !(error instanceof WgetError)) throw error;
        status = await process.complain(`wget: ${isBroken ? 'error getting response' : error.message}`);
        if (hasBusybox(process)) break;
      }
    }
    return status;
  },
});

async function readBody(
  process: Process,
  data: readonly string[],
  file: string | undefined,
): Promise<Uint8Array | undefined> {
  const parts = data.map(encodeText);
  if (file !== undefined) {
    await beforeRead(process, file);
    parts.push(file === '-' ? await process.readAll(0) : process.system.files.readFile(process.path(file)));
  }
  return parts.length === 0 ? undefined : concatBytes(parts);
}

/** What a request sends. With `fromByte`, it asks only for the rest of a file. */
interface Payload {
  readonly body: Uint8Array | undefined;
  readonly fromByte: number;
}

async function download(
  process: Process,
  settings: Settings,
  text: string,
  body: Uint8Array | undefined,
  appends: boolean,
): Promise<void> {
  const report = async (line: string) => (settings.isQuiet ? undefined : process.write(2, `${line}\n`));
  const say = async (line: string) => (settings.isTerse ? undefined : report(line));
  let url = parse(text);
  const wanted = settings.path ?? inFolder(settings.folder, remoteName(url));
  const old =
    wanted === '-' || appends || settings.onlyChecks
      ? undefined
      : process.system.files.find(process.path(wanted))?.node;
  if (old !== undefined && !hasBusybox(process) && settings.keepsOld) {
    const notice = `File '${wanted}' already there; not retrieving.`;
    if (settings.path !== undefined) throw new WgetError(notice);
    return say(notice);
  }
  const payload = { body, fromByte: settings.continues && old?.kind === 'file' ? sizeOf(old) : 0 };
  let response = await request(process, settings, url, payload, say);
  for (let redirects = 1; response.status >= 300 && response.status < 400; redirects++) {
    const location = response.head.headers.get('location');
    response.close();
    if (location === undefined) break;
    if (redirects >= redirectsMax) throw new WgetError('too many redirections');
    url = /^\/(?!\/)/.test(location) ? { ...url, target: location } : parse(resolveLocation(url, location));
    response = await request(process, settings, url, payload, say);
  }
  if (settings.onlyChecks) {
    response.close();
    return report('remote file exists');
  }
  try {
    if (response.status === 416) return await report(`'${wanted}' is already fully retrieved`);
    const name =
      old === undefined || settings.path !== undefined || settings.continues ? wanted : freeName(process, wanted);
    if (settings.folder !== undefined && settings.path === undefined && !hasBusybox(process))
      process.system.files.makeFolders(process.path(settings.folder || '.'));
    await say(name === '-' ? 'writing to stdout' : `saving to '${name}'`);
    // If a server sends the whole file, GNU's wget skips what it has, and busybox's starts again.
    const continues = payload.fromByte > 0 && (response.status === 206 || !hasBusybox(process));
    await save(
      process,
      response,
      name,
      appends || continues,
      continues && response.status !== 206 ? payload.fromByte : 0,
    );
    await report(name === '-' ? 'written to stdout' : `'${name}' saved`);
  } catch (error) {
    throw error instanceof FileError ? new WgetError(`can't open '${wanted}': ${error.message}`) : error;
  } finally {
    response.close();
  }
}

async function save(
  process: Process,
  { body }: ClientResponse,
  name: string,
  appends: boolean,
  skippedBytes: number,
): Promise<void> {
  const output = name === '-' ? undefined : openDownload(process, name, appends);
  let position = 0;
  try {
    for await (const chunk of body) {
      await writeTo(process, output?.file ?? process.file(1), chunk.subarray(Math.max(0, skippedBytes - position)));
      position += chunk.length;
    }
    output?.commit();
  } finally {
    output?.discard();
  }
}

/** For a name that is taken, GNU's wget adds a number, and busybox's gives up. Throws FileError. */
function freeName(process: Process, name: string): string {
  if (hasBusybox(process)) throw new FileError('EEXIST');
  const isTaken = (number: number) => process.system.files.find(process.path(`${name}.${number}`), false) !== undefined;
  // A loop that makes load leaves thousands of copies, so the search doubles its step.
  let number = 0;
  while (isTaken(number + 1)) for (let step = 1; isTaken(number + step); step *= 2) number += step;
  return `${name}.${number + 1}`;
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
  settings: Settings,
  url: HttpUrl,
  payload: Payload,
  say: (line: string) => Promise<void>,
  attempt = 1,
): Promise<ClientResponse> {
  const { body, fromByte } = payload;
  const tries = hasBusybox(process) ? 1 : parseCount(settings.tries, 0) || Infinity;
  const place = hostOf(url);
  try {
    const proxy = settings.usesProxy ? await proxyFor(process, url) : undefined;
    const isAddress = /^[\d.]+$/.test(url.host) || url.host === 'localhost';
    const addresses = isAddress || proxy ? [url.host] : await process.block(process.system.network.lookup(url.host));
    await say(
      `Connecting to ${place} (${proxy ? `through the proxy ${proxy.name}` : `${addresses[0] ?? url.host}:${url.port}`})`,
    );
    const sending = sendRequest(process, {
      method: body === undefined ? 'GET' : 'POST',
      host: url.host,
      port: url.port,
      proxy,
      target: url.target,
      tls: url.scheme === 'https' ? await tlsFor(process, settings, url.host) : undefined,
      headers: headers(settings, url, place, payload),
      body,
    });
    const response = await withTimeout(process, sending, settings.timeoutMs);
    if (response === 'late' && attempt < tries) {
      await process.sleep(Math.min(attempt, 10) * 1000);
      return await request(process, settings, url, payload, say, attempt + 1);
    }
    if (response === 'late') throw new WgetError('download timed out');
    if (settings.showsHead)
      await process.write(2, `  ${[response.head.startLine, ...response.head.rawLines].join('\n  ')}\n`);
    if (response.status >= 400 && !(response.status === 416 && fromByte > 0)) {
      response.close();
      throw new WgetError(`server returned error: ${response.head.startLine}`);
    }
    return response;
  } catch (error) {
    if (error instanceof ProxyError) throw new WgetError(error.message);
    if (!(error instanceof NetworkError)) throw error;
    throw new WgetError(
      error.code === 'ENOTFOUND'
        ? `bad address '${place}'`
        : `can't connect to remote host (${url.host}): ${errorText(error)}`,
    );
  }
}

/** Busybox alone checks no certificates. In Alpine, it leaves TLS to a helper that does. */
async function tlsFor(process: Process, settings: Settings, serverName: string): Promise<ClientRequest['tls']> {
  const file = settings.authoritiesPath ?? process.variable('SSL_CERT_FILE');
  if (settings.isInsecure) return { serverName };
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
  settings: Settings,
  url: HttpUrl,
  place: string,
  { body, fromByte }: Payload,
): readonly (readonly [string, string])[] {
  const given = settings.headers;
  const names = new Set(given.map(([name]) => name.toLowerCase()));
  const own: (readonly [string, string])[] = [
    ['Host', place],
    ['User-Agent', settings.userAgent],
    ['Connection', 'close'],
  ];
  if (fromByte > 0) own.push(['Range', `bytes=${fromByte}-`]);
  if (url.userInfo !== undefined) own.push(['Authorization', `Basic ${encodeBase64(encodeText(url.userInfo))}`]);
  if (body !== undefined)
    own.push(['Content-Type', 'application/x-www-form-urlencoded'], ['Content-Length', String(body.length)]);
  return [...own.filter(([name]) => !names.has(name.toLowerCase())), ...given];
}
