import { type FieldError, forbidden, invalid, newInvalidError } from '../../../../kubernetes/api/index.ts';
import type { ByteReader } from '../../../../base/index.ts';
import type { LogOptions } from '../../../../kubernetes/client/index.ts';
import { toByteWriter } from '../../../../platform/real/index.ts';
import { newBadRequest } from '../../errors.ts';
import type { HttpDeps } from '../deps.ts';
import { methodNotAllowed } from '../http-errors.ts';
import type { Exchange, Upgrade } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { chooseContainer, kubeletOf, podNameOf, readPod } from '../pod-target.ts';
import { booleanParameter, integerParameter, type QueryParameters, textParameter } from '../query.ts';
import { respondText } from '../respond.ts';
import { acceptWebSocket, chooseProtocol, closeAfterSending, messageBytes, sendPieces } from './web-socket.ts';

const logProtocols = ['binary.k8s.io', 'base64.binary.k8s.io'];
const rfc3339 = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d+)?(Z|[+-]\d{2}:\d{2})$/;

/** Serves pods/log as plain text, in a body or in WebSocket messages. The caller has checked the permission. */
export async function serveLog(deps: HttpDeps, { exchange, namespace, name, parameters }: HttpCall): Promise<void> {
  if (exchange.method !== 'GET') throw methodNotAllowed();
  const options = logOptions(parameters, name);
  const pod = await readPod(deps, namespace, name);
  const container = chooseContainer(pod, parameters);
  const nodeName = pod.spec?.nodeName;
  // A pod without a node has no log yet. As upstream, the answer is empty and has code 200.
  if (nodeName === undefined || nodeName === '') return respondText(exchange, 200, '');
  const kubelet = await kubeletOf(
    deps,
    nodeName,
    (address) => `Get "https://${address}/containerLogs/${namespace}/${name}/${container}"`,
  );
  const reader = await kubelet.readLog(podNameOf(pod), container, options);
  exchange.onClose(() => reader.cancel());
  if (exchange.upgrade?.protocol === 'websocket') return sendAsMessages(exchange.upgrade, reader);
  await sendAsBody(exchange, reader);
}

/** Kubernetes: PodLogOptions and its validation. */
function logOptions(parameters: QueryParameters, podName: string): LogOptions {
  const tailLines = integerParameter(parameters, 'tailLines');
  const limitBytes = integerParameter(parameters, 'limitBytes');
  const sinceSeconds = integerParameter(parameters, 'sinceSeconds');
  const sinceTime = textParameter(parameters, 'sinceTime') || undefined;
  const errors: FieldError[] = [];
  if (tailLines !== undefined && tailLines < 0)
    errors.push(invalid('tailLines', tailLines, 'must be greater than or equal to 0'));
  if (limitBytes !== undefined && limitBytes < 1)
    errors.push(invalid('limitBytes', limitBytes, 'must be greater than 0'));
  if (sinceSeconds !== undefined && sinceTime !== undefined)
    errors.push(forbidden('', 'at most one of `sinceTime` or `sinceSeconds` may be specified'));
  else if (sinceSeconds !== undefined && sinceSeconds < 1)
    errors.push(invalid('sinceSeconds', sinceSeconds, 'must be greater than 0'));
  if (errors.length > 0) throw newInvalidError('', 'PodLogOptions', podName, errors);
  if (sinceTime !== undefined && !rfc3339.test(sinceTime)) {
    const quoted = JSON.stringify(sinceTime);
    throw newBadRequest(`parsing time ${quoted} as "2006-01-02T15:04:05Z07:00": cannot parse ${quoted} as "2006"`);
  }
  return {
    follow: booleanParameter(parameters, 'follow') ?? false,
    previous: booleanParameter(parameters, 'previous') ?? false,
    timestamps: booleanParameter(parameters, 'timestamps') ?? false,
    ...(tailLines === undefined ? {} : { tailLines }),
    ...(limitBytes === undefined ? {} : { limitBytes }),
    ...(sinceSeconds === undefined ? {} : { sinceSeconds }),
    ...(sinceTime === undefined ? {} : { sinceTime }),
  };
}

async function sendAsBody(exchange: Exchange, reader: ByteReader): Promise<void> {
  const body = exchange.respondStream(200, { 'content-type': 'text/plain' });
  const writer = toByteWriter(body);
  try {
    for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) await writer.write(chunk);
    body.end();
  } catch {
    // The client has gone, or the log was interrupted. An incomplete answer tells the client about it.
    reader.cancel();
    body.destroy();
  }
}

async function sendAsMessages(upgrade: Upgrade, reader: ByteReader): Promise<void> {
  const protocol = chooseProtocol(upgrade, logProtocols);
  const base64 = protocol.startsWith('base64');
  const pieceBytes = base64 ? (messageBytes >> 2) * 3 : messageBytes;
  const webSocket = await acceptWebSocket(upgrade, protocol);
  try {
    for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
      await sendPieces(webSocket, chunk, pieceBytes, (piece) =>
        base64 ? Buffer.from(piece).toString('base64') : piece,
      );
    }
    closeAfterSending(webSocket);
  } catch {
    reader.cancel();
    webSocket.terminate();
  }
}
