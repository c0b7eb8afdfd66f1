import { readFile } from 'node:fs/promises';
import http from 'node:http';
import https from 'node:https';
import tls from 'node:tls';
import { createGunzip } from 'node:zlib';
import { messageOf } from '../../../base/index.ts';
import type { PipConfig } from './pip-config.ts';

/** A machine without a network waits no longer than this. */
const silenceMsMax = 15_000;
const requestMsMax = 10 * 60_000;
const redirectsMax = 5;
/** The limit for a listing, and for a package. */
const bodyBytesMax = 64 * 1024 * 1024;

export interface IndexAnswer {
  /** The address after all redirects. */
  readonly url: URL;
  readonly contentType: string;
  readonly body: Buffer;
}

/**
 * Makes a GET request with pip's certificates and proxy. Resolves with undefined for the status 404. A login in the
 * address goes only to that server, and into no message.
 */
export async function requestFromIndex(
  address: URL,
  accept: string,
  config: PipConfig,
  environment: NodeJS.ProcessEnv,
): Promise<IndexAnswer | undefined> {
  let url = address;
  for (let count = 0; count <= redirectsMax; count++) {
    const response = await send(url, accept, config, environment);
    const { statusCode = 0, headers } = response;
    if (statusCode === 200)
      return { url, contentType: headers['content-type'] ?? '', body: await bodyOf(response, url) };
    response.destroy();
    if (statusCode === 404) return undefined;
    if (statusCode < 300 || statusCode > 399 || headers.location === undefined)
      throw new Error(`${url.host} answers with status ${statusCode}`);
    url = withLogin(new URL(headers.location, url), url);
  }
  throw new Error(`${address.host} redirects too often`);
}

/** Gives an address the login of another one, if both name the same server. */
export function withLogin(url: URL, from: URL): URL {
  return url.origin === from.origin && url.username === ''
    ? Object.assign(new URL(url), { username: from.username, password: from.password })
    : url;
}

async function send(url: URL, accept: string, config: PipConfig, environment: NodeJS.ProcessEnv) {
  const isLocal = ['127.0.0.1', 'localhost', '[::1]'].includes(url.hostname);
  const isTrusted = config.trustedHosts.some((host) => host === url.host || host === url.hostname);
  if (url.protocol !== 'https:' && !(url.protocol === 'http:' && (isLocal || isTrusted)))
    throw new Error(`${url.host || url.protocol} does not use HTTPS, and pip's trusted-host does not name it`);
  const client = url.protocol === 'https:' ? https : http;
  const proxyEnv = config.proxy === undefined ? environment : { HTTP_PROXY: config.proxy, HTTPS_PROXY: config.proxy };
  const options: https.RequestOptions = {
    agent: new client.Agent(isLocal ? {} : { proxyEnv }),
    headers: { accept, 'accept-encoding': accept === '*/*' ? 'identity' : 'gzip' },
    rejectUnauthorized: !isTrusted,
    timeout: silenceMsMax,
    signal: AbortSignal.timeout(requestMsMax),
    ...(url.protocol === 'https:' ? { secureContext: await authoritiesOf(config.cert) } : {}),
  };
  return new Promise<http.IncomingMessage>((resolve, reject) => {
    const request = client.get(url, options, resolve);
    request.on('timeout', () => request.destroy(new Error('no answer')));
    request.on('error', (error: NodeJS.ErrnoException) =>
      reject(new Error(`${url.host} can't be reached (${error.code ?? error.message})`)),
    );
  });
}

/** Reading a file of authorities takes tens of milliseconds, so each is read once. */
const contexts = new Map<string | undefined, tls.SecureContext>();

/** Without a file: those of Node.js and, where it can read them, of the system, as in pip. */
async function authoritiesOf(file: string | undefined): Promise<tls.SecureContext> {
  try {
    const context =
      contexts.get(file) ??
      tls.createSecureContext(file === undefined ? usualAuthorities() : { ca: await readFile(file) });
    contexts.set(file, context);
    return context;
  } catch (error) {
    throw new Error(`the certificates that pip is configured with can't be read: ${messageOf(error)}`);
  }
}

function usualAuthorities(): tls.SecureContextOptions {
  if (typeof tls.getCACertificates !== 'function') return {};
  return { ca: [...tls.getCACertificates('default'), ...tls.getCACertificates('system')] };
}

async function bodyOf(response: http.IncomingMessage, url: URL): Promise<Buffer> {
  const body = response.headers['content-encoding'] === 'gzip' ? response.compose(createGunzip()) : response;
  const chunks: Buffer[] = [];
  let totalBytes = 0;
  try {
    for await (const chunk of body as AsyncIterable<Buffer>) {
      totalBytes += chunk.length;
      if (totalBytes > bodyBytesMax) throw new Error(`it is larger than ${bodyBytesMax / 1024 ** 2} MiB`);
      chunks.push(chunk);
    }
  } catch (error) {
    throw new Error(`the download from ${url.host} was stopped: ${messageOf(error)}`);
  }
  return Buffer.concat(chunks);
}
