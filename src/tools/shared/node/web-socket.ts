import { createHash, randomBytes } from 'node:crypto';
import type { IncomingMessage, RequestOptions } from 'node:http';
import type { Duplex } from 'node:stream';
import { concatBytes } from '../../../base/index.ts';
import { type HttpRequest, type MessageSocket, UpgradeRefused } from '../machine.ts';
import { writeAndDrain } from './write-and-drain.ts';

/*
 * A client for WebSockets, without compression. The package `ws`, which the rest of Drydock uses, would take a tenth of
 * kubectl's size limit, mostly for code that only servers need.
 */

/** Largest message, in bytes. API servers never send larger ones. */
const messageBytesMax = 64 * 1024 * 1024;
/** If more messages than this wait to be read, the socket pauses, so that the server has to wait. */
const waitingMax = 64;
const continuation = 0;
const binary = 2;
const close = 8;
const ping = 9;
const pong = 10;

/** Opens a WebSocket. Rejects with UpgradeRefused, or with the error of the connection. RFC 6455. */
export function openWebSocket(
  options: RequestOptions,
  path: string,
  protocols: readonly string[],
  headers: HttpRequest['headers'],
): Promise<MessageSocket> {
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
      resolve(toMessageSocket(socket, head, answer.headers['sec-websocket-protocol'] ?? ''));
    });
    request.on('response', (answer) => {
      let text = '';
      answer.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      answer.on('end', () => reject(new UpgradeRefused(answer.statusCode ?? 0, text)));
    });
    request.on('error', reject);
    request.end();
  });
}

function toMessageSocket(socket: Duplex, head: Buffer, protocol: string): MessageSocket {
  const waiting: Uint8Array[] = [];
  let wake: (() => void) | undefined;
  let unread: Buffer = head;
  /** What has arrived since. It is joined to the rest only when the frame is complete. */
  let arrived: Buffer[] = [];
  let missingBytes = 0;
  let parts: Buffer[] = [];
  let isClosed = false;
  const notify = () => {
    wake?.();
    wake = undefined;
  };
  const finish = () => {
    isClosed = true;
    notify();
  };
  /** Removes the next complete frame from the received bytes. Returns false if there is none. */
  const takeFrame = (): boolean => {
    const frame = readFrame(unread);
    missingBytes = typeof frame === 'number' ? frame : 0;
    if (typeof frame === 'number') return false;
    unread = unread.subarray(frame.end);
    if (frame.code === ping) socket.write(toFrame(pong, frame.payload));
    else if (frame.code === close) {
      if (!isClosed) socket.end(toFrame(close, frame.payload.subarray(0, 2)));
      finish();
    } else if (frame.code <= binary && (frame.code !== continuation || parts.length > 0)) {
      parts.push(frame.payload);
      if (frame.isLast) waiting.push(concatBytes(parts.splice(0)));
    }
    return true;
  };
  const take = () => {
    try {
      while (takeFrame());
    } catch {
      parts = [];
      socket.destroy(); // these bytes are not a frame, so the rest can't be read either
    }
    if (waiting.length > waitingMax) socket.pause();
    notify();
  };
  socket.on('data', (chunk: Buffer) => {
    arrived.push(chunk);
    missingBytes -= chunk.length;
    if (missingBytes > 0) return;
    unread = unread.length === 0 && arrived.length === 1 ? chunk : Buffer.concat([unread, ...arrived]);
    arrived = [];
    take();
  });
  socket.on('error', finish);
  socket.on('end', finish);
  socket.on('close', finish);
  take();
  return {
    protocol,
    get isClosed() {
      return isClosed;
    },
    send: async (message) => (isClosed ? undefined : writeAndDrain(socket, toFrame(binary, message))),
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
    close() {
      if (!isClosed) socket.end(toFrame(close, Buffer.from([0x03, 0xe8]))); // status 1000: normal closure
      finish();
    },
  };
}

/**
 * Reads the frame at the start of the bytes. If it is not complete, returns how many bytes are missing at least.
 * Throws if it is too long.
 */
function readFrame(bytes: Buffer) {
  if (bytes.length < 2) return 1;
  const [first, second] = [bytes.readUInt8(0), bytes.readUInt8(1)];
  let length = second & 0x7f;
  let start = 2;
  if (length >= 126) {
    start = length === 126 ? 4 : 10;
    if (bytes.length < start) return 1;
    length = start === 4 ? bytes.readUInt16BE(2) : Number(bytes.readBigUInt64BE(2));
  }
  if (length > messageBytesMax) throw new Error('the message is too long');
  const end = start + length;
  if (bytes.length < end) return end - bytes.length;
  return { code: first & 0x0f, isLast: first >= 0x80, payload: bytes.subarray(start, end), end };
}

/** Puts a whole message into one frame. It is masked, as clients must do. */
function toFrame(code: number, payload: Uint8Array): Buffer {
  const mask = randomBytes(4);
  const { length } = payload;
  const start = length < 126 ? 2 : length < 65_536 ? 4 : 10;
  const frame = Buffer.allocUnsafe(start + 4 + length);
  frame[0] = 0x80 | code;
  frame[1] = 0x80 | (start === 2 ? length : start === 4 ? 126 : 127);
  if (start === 4) frame.writeUInt16BE(length, 2);
  if (start === 10) frame.writeBigUInt64BE(BigInt(length), 2);
  mask.copy(frame, start);
  for (let index = 0; index < length; index++)
    frame[start + 4 + index] = (payload[index] as number) ^ (mask[index & 3] as number);
  return frame;
}
