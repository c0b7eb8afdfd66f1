import type { ServerHttp2Stream } from 'node:http2';
import { Code, ConnectError } from '@connectrpc/connect';
import { messageOf, serverText } from '../../../../base/index.ts';
import { StoreError } from '../../store.ts';
import { decodeMessage, encodeMessage } from '../descriptors.ts';
import type { MessageName } from '../messages.ts';
import { encodeResponse, prefixBytes, withPrefix } from './encode-response.ts';
import { toGrpcError } from './errors.ts';
import { type Room, smallBytes } from './room.ts';
import type { Weigh } from './served.ts';

/*
 * gRPC calls with one request and one response, directly on HTTP/2. Connect's router needs several times as long for
 * each call, and has no limit for all calls together.
 */

/** etcd: --max-request-bytes and gRPC's overhead. */
const requestBytesMax = 2 * 1024 * 1024;

const headers = { ':status': 200, 'content-type': 'application/grpc' };
const responding = { waitForTrailers: true, sendDate: false };
const succeeded = { 'grpc-status': '0' };

/** A longer list is encoded in slices, each in a turn of its own. */
const sliceLength = 1000;

export interface UnaryMethod {
  readonly requestName: MessageName;
  readonly responseName: MessageName;
  readonly handle: (request: never, weigh: Weigh) => Promise<object>;
}

/** Reads a call's request, and sends the response or the error. Never rejects. */
export async function answerUnary(stream: ServerHttp2Stream, method: UnaryMethod, room: Room): Promise<void> {
  if (!room.take('calls')) return refuse(stream, new StoreError('too-many-requests'));
  let [wantedBytes, heldBytes] = [0, 0];
  const weigh = (bytes: number) => {
    wantedBytes += bytes;
    if (wantedBytes <= smallBytes) return;
    if (!room.take('bytes', wantedBytes - heldBytes)) throw noRoom(room, wantedBytes);
    heldBytes = wantedBytes;
  };
  try {
    const bytes = await readMessage(stream, weigh);
    if (heldBytes > 0) await room.turn();
    const response = await method.handle(decode(method.requestName, bytes) as never, weigh);
    if (heldBytes > 0) await sendInSlices(stream, method.responseName, response, room);
    else if (isOpen(stream)) respond(stream).end(encodeResponse(method.responseName, response));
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
    let isDone = false; // cheaper than removing the listeners
    const onEnd = () => isDone || reject(new ConnectError('grpc: the request is not complete', Code.Internal));
    const onData = (chunk: Buffer) => {
      if (isDone) return;
      chunks.push(chunk);
      receivedBytes += chunk.length;
      try {
        if (end === 0 && receivedBytes >= prefixBytes) onLength((end = prefixBytes + lengthOf(joined(chunks))));
        if (end === 0 || receivedBytes < end) return;
        resolve(joined(chunks).subarray(prefixBytes, end));
      } catch (error) {
        reject(error);
      }
      isDone = true;
      chunks.length = 0;
    };
    stream.on('data', onData).on('end', onEnd).on('close', onEnd);
  });
}

function noRoom(room: Room, bytes: number): Error {
  if (room.couldHave('bytes', bytes)) return new StoreError('too-many-requests');
  return new ConnectError(
    serverText(
      'etcdserver: the answer is too large for the lab. Ask for fewer keys, e.g. with --limit. If this was a write, it has been done',
    ),
    Code.ResourceExhausted,
  );
}

/** Protobuf joins messages that follow each other into one. */
function* slicesOf(message: object): Iterable<object> {
  const [name, list] = Object.entries(message).find(([, value]) => Array.isArray(value)) ?? [];
  if (name === undefined) return yield message;
  yield { ...message, [name]: [] };
  for (let start = 0; start < list.length; start += sliceLength)
    yield { [name]: list.slice(start, start + sliceLength) };
}

async function sendInSlices(stream: ServerHttp2Stream, name: MessageName, response: object, room: Room): Promise<void> {
  const parts: Uint8Array[] = [];
  for (const slice of slicesOf(response)) {
    await room.turn();
    if (!isOpen(stream)) return;
    parts.push(encodeMessage(name, slice));
  }
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  respond(stream).write(withPrefix(new Uint8Array(), length));
  for (const part of parts) stream.write(part);
  stream.end();
}

function respond(stream: ServerHttp2Stream): ServerHttp2Stream {
  stream.respond(headers, responding);
  return stream.on('wantTrailers', sendSuccess);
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
