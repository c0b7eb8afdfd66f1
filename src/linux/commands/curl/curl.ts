import { StreamClosedError, concatBytes, decodeText, encodeText, serverText } from '../../../base/index.ts';
import { NetworkError } from '../../kernel/net/errors.ts';
import { TlsError } from '../../../platform/index.ts';
import type { Process, Program } from '../../kernel/process/process.ts';
import { type ClientResponse, type HttpUrl, hostOf, parseUrl, resolveLocation } from '../../lib/http/http-client.ts';
import { HttpProtocolError } from '../../lib/http/http-message.ts';
import { allChunks, partsOfBytes } from '../../lib/long-bytes.ts';
import { execCommand } from '../../lib/other-commands.ts';
import { printResult } from '../../lib/output.ts';
import { defineCommand, flag, UsageError } from '../../lib/command/index.ts';
import { withTimeout } from '../../lib/with-timeout.ts';
import { GzipError, recodeBytes } from '../../lib/zlib.ts';
import { readBody } from './body.ts';
import { CurlError, connectionReset } from './error.ts';
import { connectionFlags, type CurlSettings, outputFlags, requestFlags, retryFlags } from './flags.ts';
import { cookieFlag } from './headers.ts';
import { type Outcome, Output, dumpHead, headText, writeOut } from './output.ts';
import { type Progress, request, timedOut, verboseHead } from './request.ts';

/** curl over the pod network, only with HTTP/1.1. */
export const curl = defineCommand({
  summary: 'Send HTTP or HTTPS requests, and print the answers',
  usage: 'URL...',
  helpFlags: '-h',
  refuse(process, message) {
    const problem = message.replace(/^unrecognized option(?:: | '-)(.+?)'?$/, 'option -$1: is unknown');
    return process.complain(`curl: ${problem}\ncurl: try 'curl --help' for more information`, 2);
  },
  flags: {
    request: requestFlags,
    output: outputFlags,
    connection: connectionFlags,
    retry: retryFlags,
    cookies: cookieFlag,
    cookieJar: flag.text('-c --cookie-jar FILE', 'Not supported in this lab'),
    namedUrls: flag.texts('--url URL', 'Another way to give a URL'),
    showsVersion: flag.boolean('-V --version', 'Say which curl this is'),
    literalUrl: flag.noEffect('-g --globoff, --path-as-is', 'a URL is always sent as it is written'),
    curlrc: flag.noEffect('-q --disable', 'no .curlrc is ever read'),
  },
  async run(process, { request, output, connection, retry, cookies, cookieJar, namedUrls, showsVersion }, operands) {
    const readsJar = cookies.some((cookie) => process.system.files.find(process.path(cookie))?.node.kind === 'file');
    if (readsJar || cookieJar !== undefined)
      throw new UsageError(
        serverText("This lab's curl has no cookie files. Read Set-Cookie with -i, and send it with -b NAME=VALUE."),
      );
    if (showsVersion)
      return printResult(process, 'curl, as the lab has it: HTTP/1.1 over the pod network\nProtocols: http https');
    const urls = [...namedUrls, ...operands];
    if (urls.length === 0) throw new UsageError('(2) no URL specified');
    const settings = { request, output, connection, retry };
    let code = 0;
    for (const [index, url] of urls.entries()) code = await transferWithRetries(process, settings, url, index);
    return code;
  },
});

async function transferWithRetries(
  process: Process,
  settings: CurlSettings,
  url: string,
  index: number,
): Promise<number> {
  const retries = settings.retry.count;
  const endMs = process.system.nowMs() + settings.retry.totalMs;
  for (let attempt = 0; ; attempt++) {
    const { outcome, failure } = await tryTransfer(process, settings, url, index);
    if (failure !== undefined && settings.output.showsErrors)
      await process.write(2, `curl: (${failure.code}) ${failure.message}\n`);
    const problem =
      attempt < retries && process.system.nowMs() < endMs
        ? transientProblem(settings, outcome.status, failure)
        : undefined;
    if (problem === undefined) {
      const exitCode = failure?.code ?? 0;
      await writeOut(process, settings.output.format, outcome, exitCode);
      return exitCode;
    }
    const seconds = settings.retry.delaySeconds(attempt);
    const left = retries - attempt;
    if (settings.output.showsWarnings)
      await process.write(
        2,
        `Warning: Problem : ${problem}. Will retry in ${seconds} second${seconds === 1 ? '' : 's'}. ${left} retr${left === 1 ? 'y' : 'ies'} left.\n`,
      );
    await process.sleep(seconds * 1000);
  }
}

async function tryTransfer(
  process: Process,
  settings: CurlSettings,
  url: string,
  index: number,
): Promise<{ readonly outcome: Outcome; readonly failure?: CurlError }> {
  const startMs = process.system.nowMs();
  const progress: Progress = { startMs, stage: 'Resolving', sizeBytes: 0 };
  const timeoutMs = settings.connection.transferMs;
  try {
    const outcome = await withTimeout(process, transfer(process, settings, url, index, progress), timeoutMs);
    if (outcome !== 'late') return { outcome };
    throw timedOut(progress, timeoutMs ?? 0);
  } catch (error) {
    if (!(error instanceof CurlError)) throw error;
    return { outcome: { status: error.status, sizeBytes: 0, startMs, url, remoteIp: '' }, failure: error };
  }
}

const transientStatuses: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504]);

/** Why --retry tries again, in curl's words. Undefined: it does not. curl: tool_operate.c, retrycheck. */
function transientProblem(settings: CurlSettings, status: number, failure: CurlError | undefined): string | undefined {
  if (failure?.code === 28 || failure?.code === 6) return 'timeout';
  if (failure?.code === 7 && settings.retry.ifRefused) return 'connection refused';
  return transientStatuses.has(status) ? 'HTTP error' : undefined;
}

async function transfer(
  process: Process,
  settings: CurlSettings,
  text: string,
  index: number,
  progress: Progress,
): Promise<Outcome> {
  let url = readUrl(text);
  const { data, putsDataInUrl, redirectsMax, redirectMethod } = settings.request;
  const { targets, showsHead, headPath, decompresses, isVerbose, fails } = settings.output;
  const body = await readBody(process, data);
  if (putsDataInUrl && body !== undefined) {
    url = { ...url, target: `${url.target}${url.target.includes('?') ? '&' : '?'}${decodeText(body.bytes)}` };
  }
  let sendsBody = body !== undefined && !putsDataInUrl;
  let { method } = settings.request;
  const output = new Output(process, targets[index], url);
  for (let redirects = 0; ; redirects++) {
    const response = await request(process, settings, url, method, sendsBody ? body : undefined, progress);
    if (isVerbose) await process.write(2, verboseHead('<', [response.head.startLine, ...response.head.rawLines]));
    await dumpHead(process, headPath, response, index === 0 && redirects === 0);
    const location = response.head.headers.get('location');
    const isRedirect = response.status >= 300 && response.status < 400;
    if (redirectsMax !== undefined && isRedirect && location !== undefined) {
      if (showsHead) await output.write(encodeText(headText(response)));
      response.close();
      if (redirectsMax >= 0 && redirects >= redirectsMax)
        throw new CurlError(47, `Maximum (${redirectsMax}) redirects followed`);
      url = readUrl(resolveLocation(url, location));
      if (response.status === 303 || ((response.status === 301 || response.status === 302) && method === 'POST')) {
        method = redirectMethod;
        sendsBody = false;
      }
      continue;
    }
    if (fails === 'before-body' && response.status >= 400) {
      response.close();
      throw httpError(response);
    }
    try {
      if (showsHead) await output.write(encodeText(headText(response)));
      for await (const chunk of decompresses ? decompressed(process, response) : response.body) {
        progress.sizeBytes += chunk.length;
        await output.write(chunk);
      }
      if (response.status !== 304 || showsHead) output.commit();
    } catch (error) {
      if (error instanceof HttpProtocolError) throw new CurlError(18, error.message);
      if (error instanceof GzipError) throw new CurlError(61, 'Error while processing content unencoding');
      if (error instanceof NetworkError || error instanceof TlsError || error instanceof StreamClosedError)
        throw connectionReset();
      throw error;
    } finally {
      output.close();
      response.close();
    }
    if (isVerbose) await process.write(2, `* Connection #0 to host ${url.host} left intact\n`);
    if (fails === 'after-body' && response.status >= 400) throw httpError(response);
    return {
      status: response.status,
      sizeBytes: progress.sizeBytes,
      startMs: progress.startMs,
      url: redirects === 0 ? text : `${url.scheme}://${hostOf(url)}${url.target}`,
      remoteIp: settings.connection.destination(url).host,
      redirect: isRedirect && location !== undefined ? resolveLocation(url, location) : '',
      contentType: response.head.headers.get('content-type') ?? '',
    };
  }
}

function readUrl(text: string): HttpUrl {
  const url = parseUrl(text);
  if (url === undefined) throw new CurlError(3, 'URL rejected: No host part in the URL');
  return url;
}

const httpError = ({ status }: ClientResponse) =>
  new CurlError(22, `The requested URL returned error: ${status}`, status);

async function* decompressed(process: Process, { head, body }: ClientResponse): AsyncGenerator<Uint8Array> {
  if (head.headers.get('content-encoding') !== 'gzip') return yield* body;
  const bytes = concatBytes(await allChunks(body));
  if (bytes.length > 0) yield* partsOfBytes(await recodeBytes(process, bytes, 'decompress'));
}

/** The /entrypoint.sh of curlimages/curl. Options go to curl, and everything else is a command. */
export const curlEntrypoint: Program = (process) => {
  const args = process.args.slice(1);
  const command =
    args[0] === undefined || args[0].startsWith('-') || args[0].includes('://') ? ['curl', ...args] : args;
  return execCommand(process, command, () => `/entrypoint.sh: exec: line 12: ${command[0]}: not found`);
};
