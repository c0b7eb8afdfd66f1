import { newStatusError, type StatusError } from '../../../kubernetes/api/index.ts';
import { newBadRequest } from '../errors.ts';
import type { Exchange } from './exchange.ts';

/** The largest body of a request: 3 MiB. Kubernetes: genericapiserver, MaxRequestBodyBytes. */
const requestBodyBytesMax = 3 * 1024 * 1024;

/**
 * Reads the whole body of a request. Rejects with 413 if it is larger than bytesMax, and with 400 if the client has
 * stopped sending. If the body is only a little too large, it is read and dropped, because a client that still sends
 * may never see the answer.
 */
export function readBody(exchange: Exchange, bytesMax = requestBodyBytesMax): Promise<Buffer> {
  const droppedBytesMax = 4 * bytesMax;
  if (Number(exchange.headers['content-length'] ?? 0) > droppedBytesMax) return Promise.reject(tooLarge(bytesMax));
  const { body } = exchange;
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let length = 0;
    const onData = (chunk: Buffer) => {
      length += chunk.length;
      if (length > droppedBytesMax) {
        finish();
        body.resume();
        reject(tooLarge(bytesMax));
      } else if (length > bytesMax) chunks.length = 0;
      else chunks.push(chunk);
    };
    const onEnd = () => {
      finish();
      if (length > bytesMax) reject(tooLarge(bytesMax));
      else resolve(chunks.length === 1 && chunks[0] !== undefined ? chunks[0] : Buffer.concat(chunks, length));
    };
    const onGone = () => {
      finish();
      reject(newBadRequest('unexpected EOF'));
    };
    const finish = () => {
      body.off('data', onData);
      body.off('end', onEnd);
      body.off('close', onGone);
      body.off('aborted', onGone);
      exchange.onAbandoned = undefined;
    };
    body.on('data', onData);
    body.on('end', onEnd);
    body.on('close', onGone);
    body.on('aborted', onGone);
    exchange.onAbandoned = () => {
      onGone();
      body.destroy();
    };
  });
}

function tooLarge(bytesMax: number): StatusError {
  return newStatusError(413, 'RequestEntityTooLarge', `Request entity too large: limit is ${bytesMax}`);
}
