import type { ServerHttp2Stream } from 'node:http2';
import { Code, ConnectError } from '@connectrpc/connect';
import { messageOf } from '../../../base/index.ts';
import { StoreError } from '../../store.ts';
import { decodeMessage, encodeMessage } from '../descriptors.ts';
import type { MessageName } from '../messages.ts';
import { toGrpcError } from './errors.ts';
import { type Room, smallBytes } from './room.ts';

/*
 * gRPC calls with one request and one response, directly on HTTP/2. Connect's router needs several times as long for
 * each call, and has no limit for all calls together.
 */

/** etcd: --max-request-bytes and gRPC's overhead. */
const requestBytesMax = 2 * 1024 * 1024;
/** A message starts with one byte for "compressed", and four for its length. */
const prefixBytes = 5;

const headers = { ':status': 200, 'content-type': 'application/grpc' };
const responding = { waitForTrailers: true, sendDate: false };
const succeeded = { 'grpc-status': '0' };

export interface UnaryCall {
  readonly requestName: MessageName;
  readonly responseName: MessageName;
  readonly handle: (request: never) => Promise<object>;
}

/** Reads a call's request, and sends the response or the error. Never rejects. */
export async function answerUnary(stream: ServerHttp2Stream, call: UnaryCall, room: Room): Promise<void> {
  if (!room.take('calls')) return refuse(stream, new StoreError('too-many-requests'));
  let heldBytes = 0;
  const hold = (bytes: number) => {
    if (bytes <= smallBytes) return;
    if (!room.take('bytes', bytes)) throw new StoreError('too-many-requests');
    heldBytes += bytes;
  };
  try {
    const bytes = await readMessage(stream, hold);
    if (bytes.length > smallBytes) await room.turn();
    const body = encodeMessage(call.responseName, await call.handle(decode(call.requestName, bytes) as never));
    hold(body.length);
    if (isOpen(stream)) send(stream, body);
  } catch (error) {
    refuse(stream, error);
  }
  // A client that cancels its calls gets their room back only now. Otherwise it could pile up any amount of work.
  const giveBack = () => {
    room.give('calls');
    room.give('bytes', heldBytes);
  };
  if (isOpen(stream)) stream.on('close', giveBack);
  else giveBack();
}

/** Ends a call with an error, before anything else was sent. */
export function refuse(stream: ServerHttp2Stream, error: unknown): void {
  if (!isOpen(stream) || stream.headersSent) return;
  const { code, rawMessage } = toGrpcError(error);
  const status = { 'grpc-status': String(code), 'grpc-message': encodeURIComponent(rawMessage) };
  stream.respond({ ...headers, ...status }, { endStream: true });
  stream.resume();
}

function isOpen(stream: ServerHttp2Stream): boolean {
  return !stream.closed && !stream.destroyed;
}

/** onLength is called as soon as the message's length is known. It may throw. */
function readMessage(stream: ServerHttp2Stream, onLength: (bytes: number) => void): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let [receivedBytes, end] = [0, 0];
    const onEnd = () => reject(new ConnectError('grpc: the request is not complete', Code.Internal));
    const stop = () => stream.off('data', onData).off('end', onEnd).off('close', onEnd);
    const onData = (chunk: Buffer) => {
      chunks.push(chunk);
      receivedBytes += chunk.length;
      try {
        if (end === 0 && receivedBytes >= prefixBytes) onLength((end = prefixBytes + lengthOf(joined(chunks))));
        if (end === 0 || receivedBytes < end) return;
        resolve(joined(chunks).subarray(prefixBytes, end));
      } catch (error) {
        reject(error);
      }
      stop();
    };
    stream.on('data', onData).on('end', onEnd).on('close', onEnd);
  });
}

function send(stream: ServerHttp2Stream, body: Uint8Array): void {
  const message = Buffer.allocUnsafe(prefixBytes + body.length);
  message.writeUIntBE(body.length, 0, prefixBytes);
  message.set(body, prefixBytes);
  stream.respond(headers, responding);
  stream.on('wantTrailers', sendSuccess);
  stream.end(message);
}

function sendSuccess(this: ServerHttp2Stream): void {
  this.sendTrailers(succeeded);
}

function joined(chunks: readonly Buffer[]): Buffer {
  return chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
}

function lengthOf(message: Buffer): number {
  if (message[0] !== 0) throw new ConnectError('grpc: compressed messages are not supported', Code.Unimplemented);
  const length = message.readUInt32BE(1);
  if (length <= requestBytesMax) return length;
  throw new ConnectError(
    `grpc: received message larger than max (${length} vs. ${requestBytesMax})`,
    Code.ResourceExhausted,
  );
}

function decode(name: MessageName, bytes: Uint8Array): object {
  try {
    return decodeMessage(name, bytes);
  } catch (error) {
    throw new ConnectError(`grpc: error unmarshalling request: ${messageOf(error)}`, Code.Internal);
  }
}
