import {
  acknowledgement,
  type ByteDuplex,
  concatBytes,
  encodeText,
  frameFlags,
  frameTypes,
  grpcMessage,
  http2Frame,
  type Http2Frame,
  http2Headers,
  http2Preface,
  readHttp2Frames,
} from '../../../base/index.ts';
import { literalHeaders } from './header-block.ts';

const servingStates = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'];
/** Go's names of gRPC's status codes. */
const codeNames =
  'OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss Unauthenticated'.split(
    ' ',
  );
/** A server that sends more frames than this will not answer. */
const framesMax = 100;

/**
 * Calls grpc.health.v1.Health/Check. Resolves with what is wrong, or undefined if the service is serving. Rejects if the
 * other end does not speak HTTP/2. Kubernetes: pkg/probe/grpc.
 */
export async function checkGrpcHealth(
  connection: ByteDuplex,
  address: string,
  service: string,
): Promise<string | undefined> {
  await connection.writer.write(request(address, service));
  let answer: Uint8Array = new Uint8Array();
  let count = 0;
  for await (const frame of readHttp2Frames(connection.reader)) {
    if (++count > framesMax) break;
    const reply = acknowledgement(frame);
    // The server may have answered and hung up already.
    if (reply !== undefined) await connection.writer.write(reply).catch(() => undefined);
    if (frame.type === frameTypes.reset) return rpcError('Internal', 'stream terminated by RST_STREAM');
    if (frame.type !== frameTypes.data && frame.type !== frameTypes.headers) continue;
    if (frame.type === frameTypes.data) answer = concatBytes([answer, contentOf(frame)]);
    if ((frame.flags & frameFlags.endStream) !== 0)
      return verdict(answer, frame.type === frameTypes.headers ? literalHeaders(contentOf(frame)) : new Map());
  }
  throw new Error('EOF');
}

function request(address: string, service: string): Uint8Array {
  const name = encodeText(service).subarray(0, 1024);
  const length = name.length < 128 ? [name.length] : [128 | (name.length & 127), name.length >> 7];
  const headers = http2Headers({
    ':method': 'POST',
    ':scheme': 'http',
    ':path': '/grpc.health.v1.Health/Check',
    ':authority': address,
    'content-type': 'application/grpc',
    'user-agent': 'kube-probe/1.36',
    te: 'trailers',
  });
  return concatBytes([
    encodeText(http2Preface),
    http2Frame(frameTypes.settings, 0, 0),
    http2Frame(frameTypes.headers, frameFlags.endHeaders, 1, headers),
    http2Frame(frameTypes.data, frameFlags.endStream, 1, grpcMessage(service === '' ? [] : [10, ...length, ...name])),
  ]);
}

/** The payload without padding and priority. */
function contentOf({ flags, payload }: Http2Frame): Uint8Array {
  const bare = (flags & frameFlags.padded) === 0 ? payload : payload.subarray(1, payload.length - (payload[0] ?? 0));
  return (flags & frameFlags.priority) === 0 ? bare : bare.subarray(5);
}

function verdict(answer: Uint8Array, trailers: ReadonlyMap<string, string>): string | undefined {
  if (!trailers.has('grpc-status')) return rpcError('Internal', 'server closed the stream without sending trailers');
  const code = codeNames[Number(trailers.get('grpc-status'))] ?? 'Unknown';
  const message = (trailers.get('grpc-message') ?? '').replace(/%([0-7][\da-f])/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  if (code === 'Unimplemented')
    return `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${message}`;
  if (code !== 'OK') return rpcError(code, message);
  // After five bytes of length comes field 1, which is left out if it is 0.
  const state = servingStates[answer[5] === 8 ? (answer[6] ?? 0) : 0] ?? 'UNKNOWN';
  return state === 'SERVING' ? undefined : `service unhealthy (responded with "${state}")`;
}

const rpcError = (code: string, message: string) =>
  `error: health rpc probe failed: rpc error: code = ${code} desc = ${message}`;
