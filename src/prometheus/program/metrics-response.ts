import { encodeText, metricsType } from '../../base/index.ts';
import type { ApiResponse } from '../api/index.ts';
import type { Work } from '../storage/index.ts';

const partLength = 64 * 1024;

/** Makes the answer to /metrics from the parts of its text. */
export function* metricsResponse(texts: Iterable<string>): Work<ApiResponse> {
  const parts: Uint8Array[] = [];
  let part = '';
  let count = 0;
  for (const text of texts) {
    if (++count % 50 === 0) yield;
    part += text;
    if (part.length < partLength) continue;
    parts.push(encodeText(part));
    part = '';
  }
  return { status: 200, headers: [['Content-Type', metricsType]], parts: [...parts, encodeText(part)] };
}

/** An answer of plain text. */
export function textResponse(text: string, status = 200): ApiResponse {
  return { status, headers: [['Content-Type', 'text/plain; charset=utf-8']], parts: [encodeText(text)] };
}
