import { formatDuration, parseExactJson } from '../../../formats/index.ts';
import {
  type KubernetesList,
  type KubernetesObject,
  newStatusError,
  StatusError,
} from '../../../kubernetes/api/index.ts';
import {
  clusterAheadMs,
  clusterTimeHeader,
  methodOf,
  parseWarnings,
  requestPath,
  type Transport,
} from '../../../kubernetes/client/index.ts';
import type { ClientConfig } from '../config/client-config.ts';
import { ServerUnreachable } from '../errors.ts';
import {
  ConnectionError,
  type HttpAnswer,
  type Machine,
  type MessageSocket,
  UpgradeRefused,
  withRetryAfter,
} from '../../shared/index.ts';
import { connectToServer } from './connect.ts';
import { startDeadline } from './deadline.ts';
import type { RequestLog } from './request-log.ts';

/** The options of a request. */
export interface RequestOptions {
  /** Gets the server's warnings in place of the user. */
  readonly onWarning?: ((text: string) => void) | undefined;
  /** Query parameters; undefined ones are left out, lists are repeated. */
  readonly query?: Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;
  /** Texts and bytes are sent as they are, other values as JSON. */
  readonly body?: unknown;
  readonly contentType?: string | undefined;
  readonly accept?: string | undefined;
  readonly signal?: AbortSignal;
  /** True for long requests (watches, followed logs): they may be silent for any time. */
  readonly endless?: boolean;
  /** The longest sum of the waits that the server asks for with Retry-After. Default: that of --request-timeout. */
  readonly retryMsMax?: number;
}

/**
 * Sends requests to the API server as this user, with kubectl's headers. All functions reject with StatusError,
 * ServerUnreachable or CommandError.
 */
export interface Api {
  /** Resolves with the parsed JSON of the answer. */
  request<T = KubernetesObject>(method: string, path: string, options?: RequestOptions): Promise<T>;
  get<T = KubernetesObject>(path: string, options?: RequestOptions): Promise<T>;
  /** Resolves with the answer's text. */
  text(method: string, path: string, options?: RequestOptions): Promise<string>;
  /**
   * Resolves when the answer begins. Its body can be read piece by piece. Rejects if the server answers with an error.
   */
  open(method: string, path: string, options?: RequestOptions): Promise<HttpAnswer>;
  /** Yields each event of a watch, until the server, the signal or --request-timeout ends it. */
  watch(path: string, options?: RequestOptions): AsyncIterable<WatchLine>;
  socket(path: string, protocols: readonly string[]): Promise<MessageSocket>;
  /** The same server, for code that names resources instead of paths. */
  readonly transport: Pick<Transport, 'request'>;
  readonly config: ClientConfig;
  /** The time from which ages are counted: this machine's, or the cluster's if that is ahead. */
  nowMs(): number;
  close(): void;
}

export interface WatchLine {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: KubernetesObject;
}

export interface ApiOptions {
  readonly machine: Machine;
  readonly config: ClientConfig;
  /** The command's name for a header of each request, e.g. `kubectl create deployment`. */
  readonly command: string;
  readonly version: string;
  /** Set with -v=6 and more. */
  readonly log: RequestLog | undefined;
}

/** Makes the client for the API server. It connects at the first request. */
export function createApi(
  { machine, config, command, version, log }: ApiOptions,
  onWarning: (text: string) => void,
): Api {
  const http = connectToServer(machine, config);
  const host = config.server.url.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
  const basePath = config.server.url.replace(/^https?:\/\/[^/]*/, '');
  const common = {
    'user-agent': `kubectl/${version} (${machine.platform}/${machine.architecture}) drydock`,
    'kubectl-command': command,
    'kubectl-session': machine.random.uuid(),
    ...config.headers,
  };

  let aheadMs = 0;
  const failure =
    (method: string, path: string) =>
    (error: unknown): never => {
      if (!(error instanceof ConnectionError)) throw error;
      const verb = method.charAt(0) + method.slice(1).toLowerCase();
      throw new ServerUnreachable(host, `${verb} ${JSON.stringify(config.server.url + path)}`, error);
    };
  const open = async (method: string, path: string, options: RequestOptions = {}): Promise<HttpAnswer> => {
    const { body } = options;
    const timeoutMs = options.endless === true ? 0 : config.timeoutMs;
    const shownPath = withQuery(path, {
      ...options.query,
      ...(timeoutMs === 0 ? {} : { timeout: formatDuration(timeoutMs) }),
    });
    const isRaw = typeof body === 'string' || body instanceof Uint8Array;
    const headers = {
      accept: options.accept ?? 'application/json',
      ...common,
      ...(body === undefined ? {} : { 'content-type': options.contentType ?? 'application/json' }),
    };
    const bytes = body === undefined ? undefined : isRaw ? body : JSON.stringify(body);
    const fail = failure(method, shownPath);
    const send = async () => {
      const logAnswer = log?.begin(method, config.server.url + shownPath, headers, bytes);
      const answer = await http.send({
        method,
        path: basePath + shownPath,
        headers,
        ...(bytes === undefined ? {} : { body: bytes }),
        ...(options.signal === undefined ? {} : { signal: options.signal }),
        timeoutMs,
      });
      logAnswer?.(answer);
      return answer;
    };
    const waitMsMax = Math.min(timeoutMs || Infinity, options.retryMsMax ?? Infinity);
    const answer = await withRetryAfter(send, { clock: machine.clock, waitMsMax, signal: options.signal }).catch(fail);
    aheadMs = clusterAheadMs(answer.headers[clusterTimeHeader], machine.clock.nowMs());
    for (const warning of parseWarnings(answer.headers['warning'])) (options.onWarning ?? onWarning)(warning);
    if (answer.status >= 200 && answer.status < 300) return answer;
    const text = await readText(answer, fail);
    log?.body(text);
    throw statusOf(text, answer.status, method, path);
  };
  const text = async (method: string, path: string, options?: RequestOptions) => {
    const answer = await open(method, path, options);
    const all = await readText(answer, failure(method, path));
    log?.body(all);
    return all;
  };
  const request = async <T>(method: string, path: string, options?: RequestOptions): Promise<T> =>
    parseExactJson(await text(method, path, options)) as T;

  return {
    config,
    nowMs: () => machine.clock.nowMs() + aheadMs,
    open,
    text,
    request,
    get: (path, options) => request('GET', path, options),
    async *watch(path, options = {}) {
      const deadline = startDeadline(machine.clock, config.timeoutMs || undefined);
      const signal =
        options.signal === undefined ? deadline.signal : AbortSignal.any([options.signal, deadline.signal]);
      try {
        const query = { ...options.query, watch: true };
        yield* watchLines(await open('GET', path, { ...options, query, signal, endless: true }));
      } catch (error) {
        if (!signal.aborted) throw error; // Ctrl-C or the timeout may come before the answer
      } finally {
        deadline.dispose();
      }
    },
    async socket(path, protocols) {
      try {
        return await http.openSocket(basePath + path, protocols, common);
      } catch (error) {
        if (error instanceof UpgradeRefused)
          throw statusIn(error.body) ?? new Error(`unable to upgrade connection: ${error.body.trim()}`);
        return failure('GET', path)(error);
      }
    },
    transport: {
      request: ({ body, patchType, onWarning, ...rest }) =>
        request<KubernetesObject | KubernetesList>(methodOf(rest.verb), requestPath(rest), {
          body,
          contentType: patchType,
          onWarning,
        }),
    },
    close: () => http.dispose(),
  };
}

async function* watchLines({ body }: HttpAnswer): AsyncIterable<WatchLine> {
  let partial = '';
  const decoder = new TextDecoder();
  for await (const chunk of body) {
    const lines = (partial + decoder.decode(chunk, { stream: true })).split('\n');
    partial = lines.pop() ?? '';
    for (const line of lines) if (line !== '') yield parseExactJson(line) as WatchLine;
  }
}

function withQuery(path: string, query: RequestOptions['query'] = {}): string {
  const parameters = new URLSearchParams();
  for (const name of Object.keys(query).sort()) {
    const value = query[name];
    if (Array.isArray(value)) for (const item of value as readonly string[]) parameters.append(name, item);
    else if (value !== undefined) parameters.append(name, String(value));
  }
  const text = parameters.toString();
  return text === '' ? path : `${path}${path.includes('?') ? '&' : '?'}${text}`;
}

async function readText(answer: HttpAnswer, fail: (error: unknown) => never): Promise<string> {
  const decoder = new TextDecoder();
  let text = '';
  try {
    for await (const chunk of answer.body) text += decoder.decode(chunk, { stream: true });
  } catch (error) {
    fail(error);
  }
  return text + decoder.decode();
}

/** The Status in a text, as an error. Returns undefined if the text is not a Status. */
function statusIn(text: string): StatusError | undefined {
  try {
    const status = JSON.parse(text) as { readonly kind?: string };
    if (status.kind === 'Status') return new StatusError(status as ConstructorParameters<typeof StatusError>[0]);
  } catch {
    // the text is not JSON
  }
  return undefined;
}

/** The error for an answer that is not a success. Kubernetes: client-go/rest, newUnstructuredResponseError. */
function statusOf(text: string, status: number, method: string, path: string): Error {
  const told = statusIn(text);
  if (told !== undefined) return told;
  const resource = /\/([a-z0-9.-]+)(?:\/[^/]+)?$/.exec(path.replace(/\?.*/, ''))?.[1] ?? '';
  if (status === 401)
    return newStatusError(401, 'Unauthorized', 'the server has asked for the client to provide credentials');
  if (status === 403) return newStatusError(403, 'Forbidden', text.trim() || 'unknown');
  if (status === 404) return newStatusError(404, 'NotFound', 'the server could not find the requested resource');
  if (status === 405)
    return newStatusError(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource');
  if (status === 429)
    return newStatusError(
      429,
      'TooManyRequests',
      'the server has received too many requests and has asked us to try again later',
    );
  if (status === 503)
    return newStatusError(503, 'ServiceUnavailable', 'the server is currently unable to handle the request');
  return newStatusError(
    status,
    status >= 500 ? 'InternalError' : '',
    `an error on the server (${JSON.stringify(text.trim() || 'unknown')}) has prevented the request from succeeding${method === 'GET' && resource !== '' ? ` (get ${resource})` : ''}`,
  );
}
