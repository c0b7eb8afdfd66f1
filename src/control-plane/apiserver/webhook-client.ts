import { decodeText, encodeText } from '../../base/index.ts';
import { LargeNumberError, parseExactJson } from '../../formats/index.ts';
import { isJsonObject, type WebhookClientConfig } from '../../kubernetes/api/index.ts';
import { notAnObjectText } from './errors.ts';
import { authoritiesIn, type ClusterAddress, type Outbound, type OutboundResult } from './outbound-types.ts';
import { parseObject } from './parse-object.ts';
import { resolveService } from './service-resolver.ts';
import type { ResourceCache } from './watchcache/index.ts';

/** The JSON of an answer, or upstream's message for the error. */
export type WebhookAnswer =
  | { readonly done: true; readonly object: object }
  /** isMisconfigured says that the webhook could not be called at all. */
  | { readonly done: false; readonly message: string; readonly isMisconfigured?: true };

export interface WebhookCall {
  readonly config: WebhookClientConfig;
  /** The review. It is encoded only once. */
  readonly body: object;
  readonly timeoutMs: number;
  /** True if the URL contains the timeout, as for admission. */
  readonly tellsTimeout: boolean;
}

/** Sends reviews to webhooks, by URL or through a Service. Never rejects. */
export interface WebhookClient {
  call(call: WebhookCall): Promise<WebhookAnswer>;
}

const certificate = /-----BEGIN CERTIFICATE-----[\s\S]+-----END CERTIFICATE-----/;
/** The port of a Service if its reference has none. */
const defaultPort = 443;
/** Twice the size of the largest object, because JSON can be longer. Upstream has no limit. */
const answerBytesMax = 16 * 1024 * 1024;
/** Kubernetes: client-go/rest, maxUnstructuredResponseTextBytes. */
const shownAnswerLengthMax = 2048;

/** Calls webhooks like upstream's client. Kubernetes: apiserver/pkg/util/webhook, ClientManager. */
export function createWebhookClient(outbound: Outbound, services: ResourceCache): WebhookClient {
  return {
    async call({ config, body, timeoutMs, tellsTimeout }) {
      const target = targetOf(config, services);
      if (!target.done) return { ...target, isMisconfigured: true };
      const caBundle = authoritiesIn(config.caBundle);
      if (caBundle !== undefined && !certificate.test(caBundle))
        return {
          ...failed('unable to load root certificates: unable to parse bytes as PEM block'),
          isMisconfigured: true,
        };
      const url = tellsTimeout ? `${target.url}?timeout=${Math.ceil(timeoutMs / 1000)}s` : target.url;
      const failedPost = (why: string) => failed(`Post ${JSON.stringify(url)}: ${why}`);
      if (target.unreachable !== undefined) return failedPost(target.unreachable);
      const result = await outbound.send({
        method: 'POST',
        url,
        timeoutMs,
        answerBytesMax,
        body: encodeText(JSON.stringify(body)),
        headers: requestHeaders,
        ...(target.at === undefined ? {} : { at: target.at }),
        ...(caBundle === undefined ? {} : { caBundle }),
      });
      if (result.done) return read(result);
      // If reading the body fails, Go's error does not contain the URL.
      return (result.message.startsWith('unexpected error when reading') ? failed : failedPost)(result.message);
    },
  };
}

const failed = (message: string) => ({ done: false, message }) as const;

const requestHeaders = {
  'content-type': 'application/json',
  accept: 'application/json, */*',
  'user-agent': 'kube-apiserver-admission',
};

type Target =
  | { readonly done: true; readonly url: string; readonly at?: ClusterAddress; readonly unreachable?: string }
  | { readonly done: false; readonly message: string };

function targetOf({ url, service }: WebhookClientConfig, services: ResourceCache): Target {
  if (service !== undefined) {
    const { namespace, name, path = '', port = defaultPort } = service;
    const resolved = resolveService(services, namespace, name, port);
    const whole = `https://${name}.${namespace}.svc:${port}${path === '' ? '/' : path}`;
    return resolved.done
      ? { done: true, url: whole, at: resolved.at }
      : { done: true, url: whole, unreachable: resolved.message };
  }
  if (!url) return failed('webhook configuration must have either service or URL');
  const parsed = URL.parse(url);
  if (parsed === null) return failed(`Unparsable URL: parse ${JSON.stringify(url)}: invalid URL`);
  // A configuration must not have a query or a fragment.
  return { done: true, url: `${parsed.protocol}//${parsed.host}${parsed.pathname}` };
}

function read({ code, headers, body }: Extract<OutboundResult, { done: true }>): WebhookAnswer {
  const contentType = headers['content-type'];
  const text = decodeText(body);
  if (code < 200 || code > 206) {
    const isText = /^\s*(?:text\/|;|$)/i.test(contentType ?? '');
    return failed(
      messageOfStatus(text) ?? responseMessage(code, isText ? text.slice(0, shownAnswerLengthMax).trim() : 'unknown'),
    );
  }
  if (body.length === 0)
    return failed(`0-length response with status code: ${code} and content type: ${contentType ?? 'application/json'}`);
  const object = parsed(text);
  if (object instanceof LargeNumberError) return failed(object.message);
  return isJsonObject(object) ? { done: true, object } : failed(notAnObjectText(object));
}

/** Upstream reads text that is not JSON as YAML. In YAML, any text is a string. Returns a LargeNumberError. */
function parsed(text: string): unknown {
  try {
    return parseExactJson(text);
  } catch (error) {
    return error instanceof LargeNumberError ? error : text;
  }
}

/** The message, if the server answers with a Kubernetes Status. */
function messageOfStatus(text: string): string | undefined {
  const { kind, status, message } = (text.startsWith('{') ? parseObject(text) : undefined) ?? {};
  return kind === 'Status' && status === 'Failure' && typeof message === 'string' ? message : undefined;
}

const messagesByCode: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  406: 'the server was unable to respond with a content type that the client supports',
  409: 'the server reported a conflict',
  422: 'the server rejected our request due to an error in our request',
  429: 'the server has received too many requests and has asked us to try again later',
  503: 'the server is currently unable to handle the request',
  504: 'the server was unable to return a response in the time allotted, but may still be processing the request',
};

/** Kubernetes: apimachinery/pkg/api/errors, NewGenericServerResponse. */
function responseMessage(code: number, serverMessage: string): string {
  if (code === 403 || code === 415 || (code === 406 && serverMessage !== '' && serverMessage !== 'unknown'))
    return serverMessage;
  return (
    messagesByCode[code] ??
    (code >= 500
      ? `an error on the server (${JSON.stringify(serverMessage)}) has prevented the request from succeeding`
      : `the server responded with the status code ${code} but did not return more information`)
  );
}
