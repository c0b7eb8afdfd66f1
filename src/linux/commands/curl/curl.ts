import { StreamClosedError, concatBytes, decodeText, encodeText } from '../../../base/index.ts';
import { NetworkError } from '../../kernel/net/errors.ts';
import { TlsError } from '../../../platform/index.ts';
import type { Process, Program } from '../../kernel/process/process.ts';
import { type ClientResponse, type HttpUrl, hostOf, parseUrl, resolveLocation } from '../../lib/http/http-client.ts';
import { HttpProtocolError } from '../../lib/http/http-message.ts';
import { allChunks, partsOfBytes } from '../../lib/long-bytes.ts';
import { execCommand } from '../../lib/other-commands.ts';
import { printResult } from '../../lib/output.ts';
import { UsageError, unsupported } from '../../lib/command/index.ts';
import { type LongOptions, type NoEffect, type Options, optionsOf } from '../../lib/parse-options.ts';
import { withTimeout } from '../../lib/with-timeout.ts';
import { GzipError, recodeBytes } from '../../lib/zlib.ts';
import { readBody } from './body.ts';
import { CurlError, connectionReset } from './error.ts';
import { type Outcome, Output, dumpHead, headText, writeOut } from './output.ts';
import { type Progress, destination, request, timedOut, verboseHead } from './request.ts';

const redirectsMax = 50; // curl: CURLOPT_MAXREDIRS

const longNames: LongOptions = {
  silent: 's',
  'show-error': 'S',
  include: 'i',
  head: 'I',
  verbose: 'v',
  output: 'o',
  'write-out': 'w',
  request: 'X',
  header: 'H',
  data: 'd',
  location: 'L',
  'max-time': 'm',
  fail: 'f',
  insecure: 'k',
  user: 'u',
  'user-agent': 'A',
  'remote-name': 'O',
  get: 'G',
  json: ':',
  'data-binary': ':',
  'data-raw': ':',
  'connect-timeout': ':',
  retry: ':',
  'retry-delay': ':',
  'retry-connrefused': '',
  'http1.1': '',
  'no-progress-meter': 'N',
  cacert: ':',
  cert: 'E',
  key: ':',
  cookie: 'b',
  'connect-to': ':',
  'path-as-is': '',
  version: 'V',
  'data-urlencode': ':',
  'no-buffer': 'N',
  referer: 'e',
  'fail-with-body': '',
  compressed: '',
  resolve: ':',
  ipv4: '4',
  'retry-max-time': ':',
  url: ':',
  'max-redirs': ':',
  'dump-header': 'D',
  disable: 'q',
  globoff: 'g',
  interface: ':',
  noproxy: ':',
};

const noEffect: NoEffect = {
  'N #': 'output is never buffered, and there is no progress meter',
  'g path-as-is': 'a URL is always sent as it is written',
  q: 'no .curlrc is ever read',
  '4 http1.1': 'the lab has only IPv4 and HTTP/1.1',
};

/** curl over the pod network, only with HTTP/1.1. */
export const curl: Program = async (process) => {
  let options: Options;
  try {
    options = optionsOf(process, 'sSiIvo:w:X:H:d:D:Lm:fku:A:OGNVe:4#gqE:b:', longNames, noEffect);
    for (const { value } of options.inOrder(
      'm',
      'connect-timeout',
      'retry',
      'retry-delay',
      'retry-max-time',
      'max-redirs',
    ))
      if (Number.isNaN(Number(value))) throw new UsageError(`expected a proper numerical parameter, not '${value}'`);
    for (const { name, value } of options.inOrder('b', 'H', 'w'))
      if (name === 'b' ? process.system.files.find(process.path(value))?.node.kind === 'file' : value.startsWith('@'))
        throw unsupported(`-${name} with a file`);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return usageError(
      process,
      error.message.replace(/^unrecognized option(?:: | '-)(.+?)'?$/, 'option -$1: is unknown'),
    );
  }
  if (options.has('V'))
    return printResult(process, 'curl, as the lab has it: HTTP/1.1 over the pod network\nProtocols: http https');
  const urls = [...options.values('url'), ...options.operands];
  if (urls.length === 0) return usageError(process, '(2) no URL specified');
  let code = 0;
  for (const [index, url] of urls.entries()) code = await transferWithRetries(process, options, url, index);
  return code;
};

const usageError = (process: Process, text: string) =>
  process.complain(`curl: ${text}\ncurl: try 'curl --help' for more information`, 2);

async function transferWithRetries(process: Process, options: Options, url: string, index: number): Promise<number> {
  const retries = Number(options.value('retry') ?? '0');
  const endMs = process.system.nowMs() + (Number(options.value('retry-max-time')) * 1000 || Infinity);
  for (let attempt = 0; ; attempt++) {
    const { outcome, failure } = await tryTransfer(process, options, url, index);
    if (failure !== undefined && (!options.has('s') || options.has('S')))
      await process.write(2, `curl: (${failure.code}) ${failure.message}\n`);
    const problem =
      attempt < retries && process.system.nowMs() < endMs
        ? transientProblem(options, outcome.status, failure)
        : undefined;
    if (problem === undefined) {
      const exitCode = failure?.code ?? 0;
      await writeOut(process, options, outcome, exitCode);
      return exitCode;
    }
    const seconds = Number(options.value('retry-delay') ?? String(2 ** attempt));
    const left = retries - attempt;
    if (!options.has('s'))
      await process.write(
        2,
        `Warning: Problem : ${problem}. Will retry in ${seconds} second${seconds === 1 ? '' : 's'}. ${left} retr${left === 1 ? 'y' : 'ies'} left.\n`,
      );
    await process.sleep(seconds * 1000);
  }
}

async function tryTransfer(
  process: Process,
  options: Options,
  url: string,
  index: number,
): Promise<{ readonly outcome: Outcome; readonly failure?: CurlError }> {
  const startMs = process.system.nowMs();
  const progress: Progress = { startMs, stage: 'Resolving', sizeBytes: 0 };
  const timeoutMs = Number(options.value('m')) * 1000 || undefined;
  try {
    const outcome = await withTimeout(process, transfer(process, options, url, index, progress), timeoutMs);
    if (outcome !== 'late') return { outcome };
    throw timedOut(progress, timeoutMs ?? 0);
  } catch (error) {
    if (!(error instanceof CurlError)) throw error;
    return { outcome: { status: error.status, sizeBytes: 0, startMs, url, remoteIp: '' }, failure: error };
  }
}

const transientStatuses: ReadonlySet<number> = new Set([408, 429, 500, 502, 503, 504]);

/** Why --retry tries again, in curl's words. Undefined: it does not. curl: tool_operate.c, retrycheck. */
function transientProblem(options: Options, status: number, failure: CurlError | undefined): string | undefined {
  if (failure?.code === 28 || failure?.code === 6) return 'timeout';
  if (failure?.code === 7 && options.has('retry-connrefused')) return 'connection refused';
  return transientStatuses.has(status) ? 'HTTP error' : undefined;
}

async function transfer(
  process: Process,
  options: Options,
  text: string,
  index: number,
  progress: Progress,
): Promise<Outcome> {
  let url = readUrl(text);
  const body = await readBody(process, options);
  if (options.has('G') && body !== undefined) {
    url = { ...url, target: `${url.target}${url.target.includes('?') ? '&' : '?'}${decodeText(body.bytes)}` };
  }
  let sendsBody = body !== undefined && !options.has('G');
  let method = options.value('X') ?? (options.has('I') ? 'HEAD' : sendsBody ? 'POST' : 'GET');
  const output = new Output(process, options, index, url);
  const showsHead = options.has('i', 'I');
  for (let redirects = 0; ; redirects++) {
    const response = await request(process, options, url, method, sendsBody ? body : undefined, progress);
    if (options.has('v'))
      await process.write(2, verboseHead('<', [response.head.startLine, ...response.head.rawLines]));
    await dumpHead(process, options, response, index === 0 && redirects === 0);
    const location = response.head.headers.get('location');
    const isRedirect = response.status >= 300 && response.status < 400;
    if (options.has('L') && isRedirect && location !== undefined) {
      if (showsHead) await output.write(encodeText(headText(response)));
      response.close();
      const most = Number(options.value('max-redirs') ?? redirectsMax);
      if (most >= 0 && redirects >= most) throw new CurlError(47, `Maximum (${most}) redirects followed`);
      url = readUrl(resolveLocation(url, location));
      if (response.status === 303 || ((response.status === 301 || response.status === 302) && method === 'POST')) {
        method = options.value('X') ?? 'GET';
        sendsBody = false;
      }
      continue;
    }
    if (options.has('f') && response.status >= 400) {
      response.close();
      throw httpError(response);
    }
    try {
      if (showsHead) await output.write(encodeText(headText(response)));
      for await (const chunk of options.has('compressed') ? decompressed(process, response) : response.body) {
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
    if (options.has('v')) await process.write(2, `* Connection #0 to host ${url.host} left intact\n`);
    if (options.has('fail-with-body') && response.status >= 400) throw httpError(response);
    return {
      status: response.status,
      sizeBytes: progress.sizeBytes,
      startMs: progress.startMs,
      url: redirects === 0 ? text : `${url.scheme}://${hostOf(url)}${url.target}`,
      remoteIp: destination(options, url).host,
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
