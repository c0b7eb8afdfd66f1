import { type ByteDuplex, decodeText, encodeText } from '../../../base/index.ts';

export interface HttpGetRequest {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly headers: readonly { readonly name: string; readonly value: string }[];
}

export interface HttpGetAnswer {
  readonly statusCode: number;
  readonly location: string | undefined;
  /** The first bytes of the body. */
  readonly body: string;
}

/** How much of an answer is read, in bytes. Kubernetes: probe/http, maxRespBodyLength. */
const answerBytesMax = 10 * 1024;

/** Sends one HTTP/1.1 GET and then closes the connection. Rejects if the answer is not HTTP. */
export async function httpGet(connection: ByteDuplex, request: HttpGetRequest): Promise<HttpGetAnswer> {
  const hasHeader = (name: string) => request.headers.some((header) => header.name.toLowerCase() === name);
  const lines = [
    `GET ${request.path.startsWith('/') ? request.path : `/${request.path}`} HTTP/1.1`,
    ...(hasHeader('host') ? [] : [`Host: ${request.host}:${request.port}`]),
    ...(hasHeader('user-agent') ? [] : ['User-Agent: kube-probe/1.36']),
    ...(hasHeader('accept') ? [] : ['Accept: */*']),
    ...request.headers.map((header) => `${header.name}: ${header.value}`),
    'Connection: close',
  ];
  try {
    await connection.writer.write(encodeText(`${lines.join('\r\n')}\r\n\r\n`));
    let text = '';
    let answer = parseAnswer(text, false);
    while (answer === undefined && text.length < answerBytesMax) {
      const chunk = await connection.reader.read();
      text += chunk === undefined ? '' : decodeText(chunk);
      answer = parseAnswer(text, chunk === undefined);
      if (chunk === undefined) break;
    }
    answer ??= parseAnswer(text, true);
    if (answer === undefined)
      throw new Error(
        text === ''
          ? 'EOF'
          : `net/http: HTTP/1.x transport connection broken: malformed HTTP response "${text.split(/\r?\n/)[0]}"`,
      );
    return answer;
  } finally {
    connection.reader.cancel();
    connection.writer.end();
  }
}

/** Parses an answer. Returns undefined if more text must arrive first. */
function parseAnswer(text: string, isWhole: boolean): HttpGetAnswer | undefined {
  // As in Go, a line may end without \r. Courses make small servers from echo and nc.
  const headEnd = /\r?\n\r?\n/.exec(text);
  if (headEnd === null) return undefined;
  const [statusLine = '', ...headerLines] = text.slice(0, headEnd.index).split(/\r?\n/);
  const match = /^HTTP\/1\.[01] (\d{3})/.exec(statusLine);
  if (match === null) return undefined;
  const header = (name: string) =>
    headerLines
      .find((line) => line.toLowerCase().startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trim();
  const body = text.slice(headEnd.index + headEnd[0].length);
  const length = header('content-length');
  const isChunked = header('transfer-encoding')?.toLowerCase() === 'chunked';
  const isComplete =
    isWhole || (length !== undefined && body.length >= Number(length)) || (isChunked && body.endsWith('0\r\n\r\n'));
  return isComplete ? { statusCode: Number(match[1]), location: header('location'), body } : undefined;
}
