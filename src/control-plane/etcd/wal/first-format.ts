import { crc32c } from '../../../base/index.ts';
import type { Frame } from './record.ts';

/*
 * The first format of the files. We still read it but no longer write it:
 *   u32 payload length | u32 CRC-32C of the payload | u8 type | u32 number of the fdatasync | … like today's payloads
 */
const headerBytes = 8;
/** The length of the number after the type. */
export const batchBytes = 4;
const typeMax = 3;
const payloadBytesMax = 64 * 1024 * 1024;

/** The record at offset. Undefined if it is damaged or no record starts there. */
export function firstFormatFrameAt(file: Uint8Array, view: DataView, offset: number): Frame | undefined {
  const start = offset + headerBytes;
  if (start + 1 + batchBytes > file.length) return undefined;
  const type = file[start] as number;
  if (type === 0 || type > typeMax) return undefined;
  const length = view.getUint32(offset);
  const end = start + length;
  if (length <= batchBytes || length > payloadBytesMax || end > file.length) return undefined;
  return crc32c(file, start, end) === view.getUint32(offset + 4) ? { start, end } : undefined;
}
