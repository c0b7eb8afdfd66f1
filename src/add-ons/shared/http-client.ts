import { encodeBase64, encodeText } from '../../base/index.ts';
import { type Process, readAllBytesMax } from '../../linux/kernel/index.ts';
import { createGet, type GetRequest, type GetResponse } from '../../images/shared/index.ts';

const defaultTimeoutMs = 60_000;

/** Sends requests from a container. Both methods reject with the errors of Go's net/http. */
export interface HttpClient {
  /** Resolves at the response's head. The caller aborts the signal to close the connection. */
  open(request: GetRequest): Promise<GetResponse>;
  /** Reads a whole response of at most 32 MiB. The default timeout is one minute. */
  fetch(request: Omit<GetRequest, 'signal'>, timeoutMs?: number): Promise<{ status: number; body: string }>;
}

/** Makes the client of a process. */
export function createHttpClient(process: Process): HttpClient {
  const open = createGet(process);
  return {
    open,
    async fetch(request, timeoutMs = defaultTimeoutMs) {
      const stop = new AbortController();
      const timer = process.system.clock.schedule(timeoutMs, () => stop.abort(new Error('context deadline exceeded')));
      try {
        const response = await open({ ...request, signal: stop.signal });
        let body = '';
        for await (const part of readStrings(response)) {
          body += part;
          if (body.length > readAllBytesMax) throw new Error('http: response body too large');
        }
        return { status: response.status, body };
      } finally {
        timer.dispose();
        stop.abort();
      }
    },
  };
}

/** The header for basic authentication. */
export function basicAuthorization(user: string, password: string): readonly [string, string] {
  return ['Authorization', `Basic ${encodeBase64(encodeText(`${user}:${password}`))}`];
}

async function* readStrings(response: GetResponse): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for (let part = await response.read(); part !== undefined; part = await response.read())
    yield decoder.decode(part, { stream: true });
}
