import { readFileSync } from 'node:fs';
import { ClientRequest, type IncomingMessage } from 'node:http';
import type { LookupFunction } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSecureContext, type SecureContext } from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import { codeOf, messageOf } from '../../../base/index.ts';
import { ProxyError } from '../../proxy.ts';
import { createRoute, type Route } from './agent-route.ts';
import { findProxy, isLoopback, lowerCaseFirst } from './find-proxy.ts';
import { trustedAuthorities } from './system-certificates.ts';

const redirectsMax = 5;
const retryDelaysMs = [0, 250, 750];
const transientStatuses = [500, 502, 503, 504];

/** The settings of a package manager, and the limits of one download. */
export interface DownloadSettings {
  readonly environment: NodeJS.ProcessEnv;
  /** Wins over the environment's. */
  readonly proxy?: string | undefined;
  /** A file of authorities that replace the system's. */
  readonly caFile: string | undefined;
  /** pip's hosts that need neither HTTPS nor a valid certificate. */
  readonly trustedHosts?: readonly string[];
  readonly headers: Readonly<Record<string, string>>;
  readonly silenceMsMax: number;
  /** Makes the request a POST. */
  readonly body?: Uint8Array | undefined;
  /** The statuses which mean that there is no such file. Default: 404. */
  readonly missingStatuses?: readonly number[];
  /** Called before each request, also after a redirect. It rejects to forbid it, and may choose its IP addresses. */
  readonly checkServer?: (url: URL, hasProxy: boolean) => Promise<LookupFunction | undefined>;
}

export interface Download {
  /** The address after all redirects. */
  readonly url: URL;
  /** The caller must read or destroy it. */
  readonly response: IncomingMessage;
}

/** The server has answered, but not with the file. */
export class DownloadStatusError extends Error {}

/**
 * Makes a request, follows redirects, and asks a busy server again. Resolves with undefined for a missing file. A
 * login in the address goes only to that server, and into no message.
 */
export async function openDownload(address: URL, settings: DownloadSettings): Promise<Download | undefined> {
  const delaysMs = [...retryDelaysMs];
  let url = address;
  for (let redirects = 0; redirects <= redirectsMax;) {
    const proxy = isLoopback(url) ? undefined : findProxy(settings.proxy, url, lowerCaseFirst(settings.environment));
    const lookup = await settings.checkServer?.(url, proxy !== undefined);
    const route = createRoute(url, { proxy, lookup, authorities: () => readAuthorities(settings) });
    const response = await send(url, route, settings);
    const { statusCode = 0, headers } = response;
    if (statusCode === 200) return { url, response };
    response.destroy();
    route.checkStatus(statusCode);
    if ((settings.missingStatuses ?? [404]).includes(statusCode)) return undefined;
    if (transientStatuses.includes(statusCode) && delaysMs.length > 0) await sleep(delaysMs.shift());
    else if (statusCode >= 300 && statusCode <= 399 && headers.location !== undefined) {
      url = withLogin(new URL(headers.location, url), url);
      redirects++;
    } else throw new DownloadStatusError(`${url.host} answers with status ${statusCode}${route.via}`);
  }
  throw new Error(`${address.host} redirects too often`);
}

/** Gives an address the login of another one, if both name the same server. */
export function withLogin(url: URL, from: URL): URL {
  return url.origin === from.origin && url.username === ''
    ? Object.assign(new URL(url), { username: from.username, password: from.password })
    : url;
}

/** Disposes the route when the response has ended. */
function send(url: URL, route: Route, settings: DownloadSettings): Promise<IncomingMessage> {
  const { trustedHosts, silenceMsMax } = settings;
  const isTrusted = trustedHosts?.some((host) => host === url.host || host === url.hostname);
  if (url.protocol !== 'https:' && !(url.protocol === 'http:' && (isLoopback(url) || isTrusted))) {
    const exception = trustedHosts === undefined ? '' : ", and pip's trusted-host does not name it";
    throw new Error(`${url.host || url.protocol} does not use HTTPS${exception}`);
  }
  const request = new ClientRequest({
    ...urlToHttpOptions(url),
    method: settings.body ? 'POST' : 'GET',
    agent: route.agent,
    path: route.targetPrefix + url.pathname + url.search,
    headers: { ...settings.headers, ...route.headers },
    ...(url.protocol === 'https:' && { rejectUnauthorized: !isTrusted, secureContext: secureContextFor(settings) }),
  });
  return new Promise((resolve, reject) => {
    const fail = (error: Error) => {
      clearTimeout(waiting);
      route.dispose();
      reject(describeFailure(error, url, route));
    };
    let body: IncomingMessage | undefined;
    const giveUp = () => {
      body?.destroy(new Error(`${url.host} has sent nothing for ${silenceMsMax / 1000} seconds`));
      fail(new Error('no answer'));
    };
    const waiting = setTimeout(giveUp, silenceMsMax); // a request's own timer starts only when it is connected
    request.on('response', (response) => {
      clearTimeout(waiting);
      body = response;
      resolve(response.once('close', route.dispose));
    });
    request.setTimeout(silenceMsMax, giveUp).on('error', fail).end(settings.body);
  });
}

function describeFailure(error: Error, { host }: URL, { via }: Route): Error {
  if (error instanceof ProxyError) return error;
  const cause = codeOf(error) || error.message;
  if (!/CERT|SIGNATURE|INVALID_CA/.test(cause)) return new Error(`${host} can't be reached (${cause})${via}`);
  const advice = /SELF_SIGNED|UNABLE_TO/.test(cause)
    ? '. If your network has its own CA, install it in the system, or name its file in NODE_EXTRA_CA_CERTS'
    : '';
  return new Error(`the certificate of ${host} is not trusted: ${cause}${via}${advice}`);
}

/** Parsing authorities takes tens of milliseconds, so the last context is kept. */
let last: { readonly pem: string; readonly context: SecureContext } | undefined;

function secureContextFor(settings: DownloadSettings): SecureContext {
  const ca = readAuthorities(settings);
  const pem = ca.join('\n');
  if (last?.pem !== pem) last = { pem, context: createSecureContext({ ca }) };
  return last.context;
}

function readAuthorities({ caFile, environment }: DownloadSettings): string[] {
  if (caFile === undefined) return trustedAuthorities(environment);
  try {
    return [readFileSync(caFile, 'latin1')];
  } catch (error) {
    throw new Error(`the configured certificates can't be read: ${messageOf(error)}`);
  }
}
