import { type KubernetesObject, newStatusError, StatusError } from '../../../../kubernetes/api/index.ts';
import { createDeferred, type Deferred, type Disposable, messageOf, toDisposable } from '../../../../base/index.ts';
import { LargeNumberError, parseExactJson } from '../../../../formats/index.ts';
import {
  type ApiRequest,
  methodOf,
  clusterAheadMs,
  clusterTimeHeader,
  parseOrText,
  parseWarnings,
  requestPath,
  toStatusError,
  type Transport,
  type WatchEvent,
  type WatchSink,
} from '../../../../kubernetes/client/index.ts';
import {
  type HttpAnswer,
  type HttpClient,
  type HttpRequest,
  type MessageSocket,
  UpgradeRefused,
} from '../../../../tools/shared/index.ts';
import { runtime } from '../../runtime/runtime.ts';
import { JsonLines } from './json-lines.ts';
import type { ClusterCredentials } from './kubeconfig.ts';

/** A Transport that uses HTTPS. Everything that the extension sends to a cluster goes through it. */
export interface HttpsTransport extends Transport, Disposable {
  /** accept: another form of the answer than whole objects. */
  request(request: ApiRequest, accept?: string): Promise<unknown>;
  watch(request: Omit<ApiRequest, 'verb'>, sink: WatchSink, accept?: string): Disposable;
  /**
   * Sends a GET for a path that is not a resource, e.g. /version. Returns text if the answer is not JSON. Rejects with
   * StatusError.
   */
  get(path: string, accept?: string): Promise<unknown>;
  /** Sends JSON to a path of the lab that is not a resource. Rejects with StatusError. */
  post(path: string, body: unknown): Promise<unknown>;
  /** Passes on a request of a built-in tool, and parses nothing. An error status is an answer too. */
  relay(request: RelayedRequest): Promise<RelayedAnswer>;
  /** Reads an answer as a stream of text, e.g. a log that continues. onClose is called once, at the end. */
  stream(path: string, sink: TextSink): Disposable;
  /** Opens a WebSocket, for exec or port-forward. Rejects with StatusError. */
  openSocket(path: string, protocols: readonly string[]): Promise<MessageSocket>;
  /** The time from which ages are counted: this machine's, or the cluster's if that is ahead. */
  nowMs(): number;
}

/** A request that can be sent between threads. */
export type RelayedRequest = Omit<HttpRequest, 'signal' | 'timeoutMs'>;

/** A whole answer, which can be sent between threads. */
export interface RelayedAnswer extends Omit<HttpAnswer, 'body'> {
  readonly text: string;
}

/** Receives a stream of text. */
export interface TextSink {
  /** The next text comes when the result has resolved. */
  onText(text: string): unknown;
  onClose(error: StatusError | undefined): void;
}

/** The maximum size of one answer, in bytes. It protects the memory of the extension host. */
const answerBytesMax = 64 * 1024 * 1024;
const requestTimeoutMs = 35_000;
const json = 'application/json';
const userAgent = { 'user-agent': 'drydock-vscode' };

/** Creates the transport to a lab. */
export function createHttpsTransport(credentials: ClusterCredentials): HttpsTransport {
  return transportOver(runtime().connectToLab(credentials));
}

/** Speaks Kubernetes' API through a client that has the credentials. Disposes the client at its end. */
export function transportOver(client: HttpClient): HttpsTransport {
  let isDisposed = false;
  let aheadMs = 0;
  const checkOpen = () => {
    if (isDisposed) throw unavailable('the connection to the cluster is closed');
  };
  const send = async (request: HttpRequest): Promise<HttpAnswer> => {
    checkOpen();
    const answer = await client.send({ ...request, headers: { ...userAgent, ...request.headers } });
    aheadMs = clusterAheadMs(answer.headers[clusterTimeHeader], Date.now());
    if (answer.status >= 300) throw toStatusError(answer.status, parseOrText(await textOf(answer)));
    return answer;
  };
  const exchange = async (
    request: HttpRequest,
    onWarning?: ApiRequest['onWarning'],
    parse: (text: string) => unknown = JSON.parse,
  ): Promise<unknown> => {
    try {
      const answer = await send({ ...request, timeoutMs: requestTimeoutMs });
      for (const warning of parseWarnings(answer.headers['warning'])) onWarning?.(warning);
      const text = await textOf(answer);
      return answer.headers['content-type']?.includes('json') && text !== '' ? parse(text) : text;
    } catch (error) {
      throw asStatusError(error);
    }
  };
  /** silentMsMax: a connection that is silent for so long is dead. 0: no limit. */
  const follow = (path: string, accept: string, silentMsMax: number, sink: TextSink): Disposable => {
    const stop = new AbortController();
    const { signal } = stop;
    const read = async () => {
      const { body } = await send({ method: 'GET', path, headers: { accept }, timeoutMs: silentMsMax, signal });
      const decoder = new TextDecoder();
      for await (const bytes of body) {
        if (signal.aborted) return;
        await sink.onText(decoder.decode(bytes, { stream: true }));
      }
    };
    void read()
      .then(() => undefined, asStatusError)
      .then((error) => signal.aborted || sink.onClose(error));
    return toDisposable(() => stop.abort());
  };

  return {
    nowMs: () => Date.now() + aheadMs,
    // One object may be shown as YAML, and saved again. A list only fills the views, so one number must not spoil it.
    request: async (request, accept = json) =>
      exchange(toHttpRequest(request, accept), request.onWarning, request.verb === 'get' ? parseExactJson : undefined),
    get: (path, accept = json) => exchange({ method: 'GET', path, headers: { accept } }),
    post: (path, body) => exchange({ method: 'POST', path, headers: {}, body: JSON.stringify(body) }),
    async relay(request) {
      checkOpen();
      const headers = { ...request.headers, ...userAgent };
      const answer = await client.send({ ...request, headers, timeoutMs: requestTimeoutMs });
      const { status, statusText } = answer;
      return { status, statusText, headers: { ...answer.headers }, text: await textOf(answer) };
    },
    watch(request, sink, accept = json) {
      const seconds = request.query?.timeoutSeconds;
      const silentMsMax = seconds ? seconds * 1000 + requestTimeoutMs : 0;
      return readEvents(sink, (text) => follow(requestPath(request, true), accept, silentMsMax, text));
    },
    stream: (path, sink) => follow(path, '*/*', 0, sink),
    async openSocket(path, protocols) {
      checkOpen();
      return client.openSocket(path, protocols, userAgent).catch((error: unknown) => {
        throw asStatusError(error);
      });
    },
    dispose() {
      isDisposed = true;
      client.dispose();
    },
  };
}

function toHttpRequest(request: ApiRequest, accept: string): HttpRequest {
  const { verb, body, command, patchType = 'application/merge-patch+json' } = request;
  return {
    method: methodOf(verb),
    path: requestPath(request),
    headers: {
      accept,
      ...(body === undefined ? {} : { 'content-type': verb === 'patch' ? patchType : json }),
      ...(command === undefined ? {} : { 'kubectl-command': inAscii(command) }),
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  };
}

async function textOf({ body }: HttpAnswer): Promise<string> {
  const chunks: Uint8Array[] = [];
  let lengthBytes = 0;
  for await (const chunk of body) {
    lengthBytes += chunk.length;
    if (lengthBytes > answerBytesMax) throw new Error('the answer is too long');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** Reads a stream of text as the events of a watch. The stream waits while too much of it is not parsed yet. */
function readEvents(sink: WatchSink, open: (text: TextSink) => Disposable): Disposable {
  let paused: Deferred<void> | undefined;
  const flow = { pause: () => (paused = createDeferred<void>()), resume: () => paused?.resolve() };
  const lines = new JsonLines((values) => deliver(values, sink, stop), flow);
  const stream = open({
    onText(text) {
      lines.push(text);
      return paused?.promise;
    },
    onClose: (error) => lines.end(() => sink.onClose(error)),
  });
  const stop = () => {
    lines.close();
    stream.dispose();
    flow.resume();
  };
  return toDisposable(stop);
}

/** Passes events on. An ERROR event ends the watch with its Status. Kubernetes: watch.Event of type ERROR. */
function deliver(values: readonly unknown[], sink: WatchSink, stop: () => void): void {
  const events: WatchEvent[] = [];
  for (const value of values) {
    const event = value as { readonly type: string; readonly object: KubernetesObject };
    if (event.type === 'ERROR') {
      if (events.length > 0) sink.onEvents(events);
      stop();
      return sink.onClose(toStatusError(500, event.object));
    }
    events.push({ type: event.type as WatchEvent['type'], object: withoutManagedFields(event.object) });
  }
  if (events.length > 0) sink.onEvents(events);
}

/** Removes managedFields. No watcher uses them, and they are half of an object's size. */
function withoutManagedFields(object: KubernetesObject): KubernetesObject {
  if (object.metadata?.managedFields === undefined) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

function asStatusError(error: unknown): StatusError {
  if (error instanceof UpgradeRefused) return toStatusError(error.status, parseOrText(error.body));
  if (error instanceof LargeNumberError) return newStatusError(400, 'BadRequest', error.message);
  return error instanceof StatusError ? error : unavailable(messageOf(error));
}

const unavailable = (message: string) => newStatusError(503, 'ServiceUnavailable', message);

/** Headers can't have other characters. Whoever shows the command decodes it again. */
const inAscii = (text: string) => encodeURI(text).replaceAll('%20', ' ');
