import type http from 'node:http';
import { createGunzip } from 'node:zlib';
import { messageOf } from '../../../base/index.ts';
import { openDownload } from '../outbound/download.ts';
import type { PipConfig } from './pip-config.ts';

/** A machine without a network waits no longer than this. */
const silenceMsMax = 15_000;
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
  const download = await openDownload(address, {
    environment,
    proxy: config.proxy,
    caFile: config.cert,
    trustedHosts: config.trustedHosts,
    headers: { accept, 'accept-encoding': accept === '*/*' ? 'identity' : 'gzip' },
    silenceMsMax,
  });
  if (download === undefined) return undefined;
  const { url, response } = download;
  return { url, contentType: response.headers['content-type'] ?? '', body: await bodyOf(response, url) };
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
