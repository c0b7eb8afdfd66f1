import type { IncomingMessage } from 'node:http';
import { codeOf, messageOf, type Translate } from '../../../base/index.ts';
import { realClock } from '../../../platform/real/clock.ts';
import { sendToSite } from '../../extension/views/objects/host-proxy.ts';
import type { CookieJar } from './cookie-jar.ts';
import type { AnswerPart, PageRequest } from './exchange.ts';
import { formatNoticePage, type PageNotice } from './notice-page.ts';

/** They describe the connection to the lab, or are the jar's. */
const droppedHeaders = ['connection', 'keep-alive', 'transfer-encoding', 'set-cookie'];

/** Sends a page's request to the lab, and yields the parts of its answer. `signal` ends the connection. */
export async function* answerRequest(
  request: PageRequest,
  cookies: CookieJar,
  t: Translate,
  signal: AbortSignal,
): AsyncGenerator<AnswerPart> {
  const url = new URL(request.url);
  try {
    const answer = await send(url, request, cookies, signal);
    for (const cookie of answer.headers['set-cookie'] ?? []) cookies.store(url, cookie, realClock.nowMs());
    const headers = Object.entries(answer.headers)
      .filter(([name]) => !droppedHeaders.includes(name))
      .map(([name, value]): [string, string] => [name, String(value)]);
    const status = answer.statusCode ?? 0;
    if (status < 200 || status > 599) throw new Error(`HTTP ${status}`); // a Response can't have it
    yield { kind: 'head', status, headers };

    // A message would carry the whole pool of which a Buffer is a part.
    for await (const bytes of answer) yield { kind: 'bytes', bytes: new Uint8Array(bytes) };
    yield { kind: 'end' };
  } catch (error) {
    yield { kind: 'failed', html: formatNoticePage([describeFailure(url, error, t)]) };
  }
}

function send(url: URL, request: PageRequest, cookies: CookieJar, signal: AbortSignal): Promise<IncomingMessage> {
  const { method, body } = request;
  const { origin, host } = request.headers;
  const hasBody = method !== 'GET' && method !== 'HEAD';
  // As with SameSite=Lax, a form on another site gets no cookies.
  const isForeignForm = hasBody && origin !== undefined && origin.replace(/^https?:\/\//, '') !== host;
  const cookie = isForeignForm ? '' : cookies.headerFor(url, realClock.nowMs());
  const headers = {
    ...request.headers,
    ...(cookie !== '' && { cookie }),
    ...(hasBody && { 'content-length': String(body.length) }),
  };
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const outgoing = sendToSite(url, { method, url: url.pathname + url.search, headers });
    signal.addEventListener('abort', () => outgoing.destroy());
    outgoing.on('response', resolve).on('error', reject).end(body);
  });
}

function describeFailure({ host }: URL, error: unknown, t: Translate): PageNotice {
  if (codeOf(error) === 'ECONNREFUSED')
    return {
      title: t('Nothing answers at {0}', host),
      advice: t(
        'In Drydock’s tab, check that the Service has a ready pod, or that the port-forward or the container still runs. Then reload this page.',
      ),
    };
  return {
    title: t('The request to {0} has failed', host),
    advice: t('Check the app in Drydock’s tab, and then reload this page. The error was: {0}', messageOf(error)),
  };
}
