import { encodeMessage } from '../descriptors.ts';
import type { MessageName, Sent } from '../messages.ts';

/** A message starts with one byte for "compressed", and four for its length. */
export const prefixBytes = 5;

/** The tags of the fields `header` in a response, and `revision` in a header. */
const headerTag = 0x0a;
const revisionTag = 0x18;
const varintBytesMax = 8;

type Header = Sent<'ResponseHeader'>;

/** The last header, and its bytes without the revision. */
let last: { readonly header: Header; readonly bytes: Uint8Array } | undefined;

/**
 * A response with gRPC's prefix. Most writes are answered with only a header, in which only the revision changes. The
 * library would need a tenth of a put's time for it.
 */
export function encodeResponse(name: MessageName, response: { readonly header?: Header }): Buffer {
  const { header } = response;
  if (!header?.revision || Object.keys(response).length > 1) return withPrefix(encodeMessage(name, response));
  const { clusterId, memberId, raftTerm } = header;
  const before = last?.header;
  if (
    last === undefined ||
    before?.clusterId !== clusterId ||
    before?.memberId !== memberId ||
    before?.raftTerm !== raftTerm
  )
    last = { header, bytes: encodeMessage('ResponseHeader', { clusterId, memberId, raftTerm }) };
  const start = prefixBytes + 2;
  const bytes = Buffer.allocUnsafe(start + last.bytes.length + 1 + varintBytesMax);
  bytes.set(last.bytes, start);
  let end = start + last.bytes.length;
  bytes[end++] = revisionTag;
  for (let rest = Number(header.revision); rest > 0; rest = Math.floor(rest / 128))
    bytes[end++] = (rest % 128) + (rest < 128 ? 0 : 128);
  bytes.writeUIntBE(end - prefixBytes, 0, prefixBytes);
  bytes[prefixBytes] = headerTag;
  bytes[prefixBytes + 1] = end - start;
  return bytes.subarray(0, end);
}

/** The first part of a message, with gRPC's prefix. restBytes: the length of the parts that follow. */
export function withPrefix(part: Uint8Array, restBytes = 0): Buffer {
  const bytes = Buffer.allocUnsafe(prefixBytes + part.length);
  bytes.writeUIntBE(part.length + restBytes, 0, prefixBytes);
  bytes.set(part, prefixBytes);
  return bytes;
}
