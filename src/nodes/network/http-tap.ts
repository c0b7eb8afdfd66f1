// Reads the status of plain HTTP/1 responses from the wire, so that it is known for a server in any language.
import { decodeText } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

/** One request and how it ended. */
export interface HttpExchange {
  readonly method: string;
  /** Without its query, which may hold a secret. */
  readonly path: string;
  /** Absent if the client has given up waiting. */
  readonly status?: number;
}

/** A client that leaves sooner has cancelled its request, and has not timed out. */
const patienceMsMin = 900;
const requestLineBytesMax = 272;
const statusOffset = 'HTTP/1.1 '.length;

/** Watches one connection. It copies and decodes nothing, and looks only at the first bytes of each response. */
export class HttpTap {
  private request: Uint8Array | undefined;
  private sentAtMs = 0;
  private isHttp = true;
  private readonly clock: Clock;
  private readonly onEnd: (request: Uint8Array, status: number | undefined) => void;

  /** onEnd gets the first chunk of a request, for `parseExchange`. */
  constructor(clock: Clock, onEnd: HttpTap['onEnd']) {
    this.clock = clock;
    this.onEnd = onEnd;
  }

  clientWrote(chunk: Uint8Array): void {
    if (!this.isHttp || this.request !== undefined) return;
    this.request = chunk;
    this.sentAtMs = this.clock.nowMs();
  }

  serverWrote(chunk: Uint8Array): void {
    const { request } = this;
    if (request === undefined) return;
    const status = statusOf(chunk);
    if (status === 100) return;
    this.request = undefined;
    if (status === undefined) this.isHttp = false;
    else this.onEnd(request, status);
  }

  /** The client has closed a direction. A response that still comes is reported too. */
  clientLeft(): void {
    if (this.request !== undefined && this.clock.nowMs() - this.sentAtMs >= patienceMsMin)
      this.onEnd(this.request, undefined);
  }
}

/** Undefined unless the chunk begins with a request line. */
export function parseExchange(request: Uint8Array, status: number | undefined): HttpExchange | undefined {
  const line = decodeText(request.subarray(0, requestLineBytesMax));
  const [, method, path] = /^([A-Z]{3,7}) (\/[!->@-~]{0,252})/.exec(line) ?? [];
  return method && path ? { method, path, ...(status !== undefined && { status }) } : undefined;
}

/** A segment of a path that is a number, a UUID or a long hexadecimal id. */
const idSegment = /\/(\d+|[\da-f-]{24,})(?=\/|$)/gi;

/** A path without its ids, so that /orders/7 and /orders/8 are one route. */
export const routeOf = (path: string): string => path.replace(idSegment, '/:id');

function statusOf(chunk: Uint8Array): number | undefined {
  if (chunk.length < statusOffset + 3 || chunk[0] !== 0x48 /* H */ || chunk[4] !== 0x2f /* slash */) return undefined;
  let status = 0;
  for (let at = statusOffset; at < statusOffset + 3; at++) status = status * 10 + (chunk[at] ?? 0) - 0x30;
  return status >= 100 && status < 600 ? status : undefined;
}
