import { newStatusError } from '../../../api/index.ts';
import type { ByteReader } from '../../../base/index.ts';
import { toByteWriter } from '../../../world/real/index.ts';
import type { HttpDeps } from '../deps.ts';
import { methodNotAllowed } from '../errors.ts';
import type { Exchange } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { chooseContainer, dialError, kubeletOf, podNameOf, readPod } from '../pod-target.ts';
import { logOptions } from '../query.ts';
import { respondText } from '../respond.ts';
import { acceptWebSocket, chooseProtocol, closeAfterSending, messageBytes, sendPieces } from './web-socket.ts';

const logProtocols = ['binary.k8s.io', 'base64.binary.k8s.io'];

/** Serves pods/log as plain text, in a body or in WebSocket messages. The caller has checked the permission. */
export async function serveLog(deps: HttpDeps, { exchange, namespace, name, parameters }: HttpCall): Promise<void> {
  if (exchange.method !== 'GET') throw methodNotAllowed();
  const { container: wanted, ...options } = logOptions(parameters, name);
  const pod = await readPod(deps, namespace, name);
  const container = chooseContainer(pod, wanted);
  const nodeName = pod.spec?.nodeName;
  // A pod without a node has no log yet. As upstream, the answer is empty and has code 200.
  if (nodeName === undefined || nodeName === '') return respondText(exchange, 200, '');
  const kubelet = await kubeletOf(
    deps,
    nodeName,
    (address) => `Get "https://${address}/containerLogs/${namespace}/${name}/${container}": ${dialError(address)}`,
  );
  const reader = await kubelet.readLog(podNameOf(pod), container, options);
  exchange.onClose(() => reader.cancel());
  if (exchange.upgrade?.protocol === 'websocket') return sendAsMessages(exchange, reader);
  await sendAsBody(exchange, reader);
}

async function sendAsBody(exchange: Exchange, reader: ByteReader): Promise<void> {
  const body = exchange.respondStream(200, { 'content-type': 'text/plain', 'cache-control': 'no-cache, private' });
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

async function sendAsMessages(exchange: Exchange, reader: ByteReader): Promise<void> {
  const { upgrade } = exchange;
  if (upgrade === undefined) throw newStatusError(400, 'BadRequest', 'Upgrade request required');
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
