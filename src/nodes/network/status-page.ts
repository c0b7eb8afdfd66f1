// The little HTTP that the status ports of the cluster's components need.
import { type ByteDuplex, concatBytes, decodeText, encodeText, metricsType } from '../../base/index.ts';

export interface PageRequest {
  /** Without the query. */
  readonly path: string;
  readonly bearerToken: string | undefined;
}

export interface Page {
  /** For example `200 OK`. */
  readonly status: string;
  readonly headers: readonly string[];
  readonly body: string;
}

const headLengthMax = 32 * 1024;

/** A page of plain text. */
export function textPage(body: string, status = '200 OK'): Page {
  return { status, headers: ['Content-Type: text/plain; charset=utf-8'], body };
}

/** A page of metrics, or Go's answer to an unknown path if there is no text. */
export function metricsPage(body: string | undefined): Page {
  if (body === undefined) return textPage('404 page not found\n', '404 Not Found');
  return { status: '200 OK', headers: [`Content-Type: ${metricsType}`], body };
}

/** Answers one request, and closes the connection. Never rejects. */
export async function answerPage(
  { reader, writer }: ByteDuplex,
  answer: (request: PageRequest) => Page | Promise<Page>,
): Promise<void> {
  try {
    let head = '';
    // A TLS handshake does not begin with a letter, and its client waits for an answer.
    while (!/\n\r?\n|^[^A-Z]/.test(head) && head.length < headLengthMax) {
      const chunk = await reader.read();
      if (chunk === undefined) break;
      head += decodeText(chunk.subarray(0, headLengthMax));
    }
    const path = /^[A-Z]+ ([^\s?]+)/.exec(head)?.[1];
    const bearerToken = /^authorization: *bearer +(\S+)/im.exec(head)?.[1];
    const page =
      path === undefined ? textPage('400 Bad Request', '400 Bad Request') : await answer({ path, bearerToken });
    const body = encodeText(page.body);
    const lines = [`HTTP/1.1 ${page.status}`, ...page.headers, 'X-Content-Type-Options: nosniff', 'Connection: close'];
    await writer.write(
      concatBytes([encodeText(`${lines.join('\r\n')}\r\nContent-Length: ${body.length}\r\n\r\n`), body]),
    );
    writer.end();
    while ((await reader.read()) !== undefined);
  } catch {
    writer.end(); // the client has gone
  }
}
