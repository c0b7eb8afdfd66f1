import { type WebSocket, WebSocketServer } from 'ws';
import { type ByteDuplex, createBytePipe, StreamClosedError } from '../../../../base/index.ts';
import { newBadRequest } from '../../errors.ts';
import type { Upgrade } from '../exchange.ts';

/** The longest message that is sent. Upstream copies 32 KiB at a time, and clients have buffers of that size. */
export const messageBytes = 32 * 1024;
/** The longest message that is accepted. Kubernetes' clients send at most about 64 KiB at a time. */
const messageBytesMax = 16 * 1024 * 1024;
/** If more bytes than this are unread, the socket is paused. */
const unreadBytesMax = 256 * 1024;

const settings = {
  noServer: true,
  perMessageDeflate: false,
  maxPayload: messageBytesMax,
  clientTracking: false,
  skipUTF8Validation: true,
};

/**
 * The client's first sub-protocol that the server knows, or '' if the client names none. A protocol with a bearer token
 * does not count. Throws 400 if the client names only unknown ones.
 */
export function chooseProtocol(upgrade: Upgrade, known: readonly string[]): string {
  const wanted = (upgrade.request.headers['sec-websocket-protocol'] ?? '')
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '' && !item.startsWith('base64url.bearer.authorization.k8s.io.'));
  if (wanted.length === 0) return '';
  const chosen = wanted.find((item) => known.includes(item));
  if (chosen === undefined)
    throw newBadRequest(
      `unable to negotiate protocol: client supports [${wanted.join(' ')}], server accepts [${known.join(' ')}]`,
    );
  return chosen;
}

/** Switches the connection to WebSocket. If the client's handshake is invalid, sends an error and rejects. */
export function acceptWebSocket(upgrade: Upgrade, protocol: string): Promise<WebSocket> {
  const { request, socket, head } = upgrade;
  upgrade.taken = true;
  const server = new WebSocketServer(settings);
  // The library would refuse the slash in SPDY/3.1+portforward.k8s.io, so it never sees the protocols.
  if (protocol !== '') server.on('headers', (headers) => headers.push(`Sec-WebSocket-Protocol: ${protocol}`));
  delete request.headers['sec-websocket-protocol'];
  return new Promise((resolve, reject) => {
    const onClose = () => reject(new StreamClosedError('WebSocket handshake failed'));
    socket.once('close', onClose);
    server.handleUpgrade(request, socket, head, (webSocket) => {
      socket.off('close', onClose);
      webSocket.on('error', () => webSocket.terminate());
      webSocket.binaryType = 'nodebuffer';
      resolve(webSocket);
    });
  });
}

/** Sends a ping, and resolves when the client answers or sends anything. Rejects if the socket is closed. */
export function answeredPing(webSocket: WebSocket): Promise<void> {
  if (webSocket.readyState !== webSocket.OPEN) return Promise.reject(new StreamClosedError());
  return new Promise((resolve, reject) => {
    const settle = (outcome: () => void) => () => {
      webSocket.off('pong', onAnswer).off('message', onAnswer).off('close', onClose);
      outcome();
    };
    const onAnswer = settle(resolve);
    const onClose = settle(() => reject(new StreamClosedError()));
    webSocket.on('pong', onAnswer).on('message', onAnswer).on('close', onClose);
    webSocket.ping();
  });
}

/** Sends bytes in messages of at most messageBytes, made by encode. Resolves and rejects like sendMessage(). */
export async function sendPieces(
  webSocket: WebSocket,
  chunk: Uint8Array,
  pieceBytes: number,
  encode: (piece: Uint8Array) => Uint8Array | string,
): Promise<void> {
  for (let at = 0; at === 0 || at < chunk.length; at += pieceBytes)
    await sendMessage(webSocket, encode(chunk.length <= pieceBytes ? chunk : chunk.subarray(at, at + pieceBytes)));
}

/** The last message that each socket is sending. Later messages wait for it. */
const sending = new WeakMap<WebSocket, Promise<void>>();

/**
 * Sends a message; a string is sent as text. Resolves when the system has taken it. Rejects if the socket is closed.
 * Each message is written separately, so it has its own TLS record. Clients that wait with select(), for example in
 * Python, would not notice a second message in the same record.
 */
export function sendMessage(webSocket: WebSocket, message: Uint8Array | string): Promise<void> {
  const sent = (sending.get(webSocket) ?? resolved).then(() => sendNow(webSocket, message));
  sending.set(
    webSocket,
    sent.catch(() => undefined),
  );
  return sent;
}

/** Closes the connection properly after everything is sent. */
export function closeAfterSending(webSocket: WebSocket): void {
  void (sending.get(webSocket) ?? resolved).then(() => webSocket.close(1000));
}

function sendNow(webSocket: WebSocket, message: Uint8Array | string): Promise<void> {
  if (webSocket.readyState !== webSocket.OPEN) return Promise.reject(new StreamClosedError());
  return new Promise((resolve, reject) => {
    const onClose = () => reject(new StreamClosedError());
    webSocket.once('close', onClose);
    webSocket.send(message, { binary: typeof message !== 'string', compress: false }, (error) => {
      webSocket.off('close', onClose);
      if (error === undefined || error === null) resolve();
      else reject(new StreamClosedError());
    });
  });
}

const resolved = Promise.resolve();

/** Calls onMessage for each message, in order. If it returns a promise, the next message and the socket wait for it. */
export function readMessages(
  webSocket: WebSocket,
  onMessage: (message: Buffer) => Promise<void> | undefined,
  onClose: () => void,
): void {
  let queue: Promise<void> | undefined;
  let queued = 0;
  webSocket.on('message', (data) => {
    const message = data as Buffer;
    if (queue === undefined) {
      const waiting = onMessage(message);
      if (waiting === undefined) return;
      queue = waiting;
    } else {
      queue = queue.then(() => onMessage(message));
    }
    queued++;
    webSocket.pause();
    const release = () => {
      if (--queued > 0) return;
      queue = undefined;
      if (webSocket.readyState === webSocket.OPEN) webSocket.resume();
    };
    queue.then(release, release);
  });
  webSocket.on('close', () => {
    if (queue === undefined) onClose();
    else queue.then(onClose, onClose);
  });
}

/** A stream of bytes over a WebSocket with binary messages. Its clients read messages of any size. */
export function webSocketDuplex(webSocket: WebSocket): ByteDuplex {
  const { reader, writer } = createBytePipe(unreadBytesMax);
  readMessages(
    webSocket,
    (message) => writer.write(message).catch(() => undefined),
    () => writer.end(),
  );
  return {
    reader: {
      read: () => reader.read(),
      cancel() {
        reader.cancel();
        webSocket.terminate();
      },
    },
    writer: {
      write: (chunk) => sendMessage(webSocket, chunk),
      end: () => closeAfterSending(webSocket),
      abort: () => webSocket.terminate(),
    },
  };
}
