import { createHash, randomBytes } from 'node:crypto';
import type { IncomingMessage, RequestOptions } from 'node:http';
import type { Duplex, Writable } from 'node:stream';
import { type HttpRequest, type MessageSocket, UpgradeRefused } from '../machine.ts';

/*
 * A client for WebSockets, without compression. The package `ws` reads and writes the frames. The handshake is ours:
 * ws refuses the slash in port-forward's subprotocol, and it connects with https.request, whose agent VS Code replaces.
 */

/** The parts of ws that read and write frames. It exports them, but @types/ws leaves them out. */
interface Framing {
  readonly Receiver: new (options: { readonly maxPayload: number }) => Writable;
  readonly Sender: new (socket: Duplex) => FrameSender;
}

interface FrameSender {
  send(data: Buffer, options: { binary: boolean; fin: boolean; mask: boolean }, onWritten: () => void): void;
  pong(data: Buffer, mask: boolean): void;
  close(code: number, reason: undefined, mask: boolean): void;
}

/** Largest message, in bytes. API servers never send larger ones. */
const messageBytesMax = 64 * 1024 * 1024;
/** If more messages than this wait to be read, the socket pauses, so that the server has to wait. */
const waitingMax = 64;
const normalClosure = 1000;

/** Opens a WebSocket. Rejects with UpgradeRefused, or with the error of the connection. RFC 6455. */
export async function openWebSocket(
  options: RequestOptions,
  path: string,
  protocols: readonly string[],
  headers: HttpRequest['headers'],
): Promise<MessageSocket> {
  const framing = (await import('ws')) as unknown as Framing;
  const key = randomBytes(16).toString('base64');
  return new Promise((resolve, reject) => {
    const request = new (process.getBuiltinModule('node:http').ClientRequest)({
      ...options,
      path,
      headers: {
        ...(headers as Record<string, string>),
        connection: 'Upgrade',
        upgrade: 'websocket',
        'sec-websocket-key': key,
        'sec-websocket-version': '13',
        'sec-websocket-protocol': protocols.join(', '),
      },
    });
    request.on('upgrade', (answer: IncomingMessage, socket: Duplex, head: Buffer) => {
      const proof = createHash('sha1').update(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64');
      if (answer.headers['sec-websocket-accept'] !== proof) {
        socket.destroy();
        return reject(new Error('the server is no WebSocket server'));
      }
      resolve(toMessageSocket(framing, socket, head, answer.headers['sec-websocket-protocol'] ?? ''));
    });
    request.on('response', (answer) => {
      let text = '';
      answer.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      answer.on('close', () => reject(new UpgradeRefused(answer.statusCode ?? 0, text)));
    });
    request.on('error', reject);
    request.end();
  });
}

function toMessageSocket({ Receiver, Sender }: Framing, socket: Duplex, head: Buffer, protocol: string): MessageSocket {
  const receiver = new Receiver({ maxPayload: messageBytesMax });
  const sender = new Sender(socket);
  const waiting: Uint8Array[] = [];
  let wake: (() => void) | undefined;
  let isClosed = false;
  const notify = () => {
    wake?.();
    wake = undefined;
  };
  const finish = () => {
    isClosed = true;
    notify();
  };
  const close = () => {
    if (!isClosed) {
      sender.close(normalClosure, undefined, true);
      socket.end();
    }
    finish();
  };
  receiver.on('message', (message: Buffer) => {
    waiting.push(message);
    if (waiting.length > waitingMax) socket.pause();
    notify();
  });
  receiver.on('ping', (data: Buffer) => sender.pong(data, true));
  receiver.on('conclude', close);
  receiver.on('error', () => socket.destroy()); // these bytes are not a frame, so the rest can't be read either
  socket.on('data', (chunk: Buffer) => receiver.write(chunk));
  socket.on('error', finish);
  socket.on('end', finish);
  socket.on('close', finish);
  receiver.write(head);
  return {
    protocol,
    get isClosed() {
      return isClosed;
    },
    async send({ buffer, byteOffset, length }) {
      if (isClosed) return;
      const data = Buffer.from(buffer, byteOffset, length); // ws copies a Buffer, but would mask other arrays in place
      await new Promise<void>((resolve) => sender.send(data, { binary: true, fin: true, mask: true }, () => resolve()));
    },
    async *messages() {
      for (;;) {
        const next = waiting.shift();
        if (next !== undefined) {
          if (socket.isPaused() && waiting.length < waitingMax / 4) socket.resume();
          yield next;
        } else if (isClosed) return;
        else await new Promise<void>((resume) => (wake = resume));
      }
    },
    close,
  };
}
