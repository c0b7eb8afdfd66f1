import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { type ByteDuplex, type ByteWriter, concatBytes, decodeText, encodeText } from '../../../base/index.ts';
import { toByteReader, toByteWriter } from '../../../platform/real/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { Progress } from '../images/pull-and-push.ts';
import { parseAs, type Shape } from '../json-shapes.ts';

const bodyBytesMax = 256 * 1024;

/**
 * Handlers by method and path. `*` stands for a name, which may have slashes. A handler returns the answer's JSON, or
 * nothing for an answer that is empty or that it has written itself.
 */
export type Routes = Readonly<Record<string, (engine: Engine, call: ApiCall, name: string, part: string) => unknown>>;

/** One request with its answer. */
export class ApiCall {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Without the API's version. */
  readonly path: string;
  readonly version: string | undefined;
  readonly query: URLSearchParams;
  /** Resolves when the client is gone, or the answer is complete. */
  readonly closed: Promise<void>;
  /** Set when an answer of unknown length has begun. */
  writer: ByteWriter | undefined;
  /** The connection, if the client has asked to take it over. */
  private readonly socket: Socket | undefined;
  private readonly readNames = new Set<string>();

  constructor(request: IncomingMessage, response: ServerResponse, socket?: Socket) {
    this.request = request;
    this.response = response;
    this.socket = socket;
    const [, version, path = '', query] = /^(?:\/v(\d+\.\d+))?([^?]*)(.*)/.exec(request.url ?? '') ?? [];
    [this.version, this.path, this.query] = [version, path, new URLSearchParams(query)];
    this.closed = new Promise((resolve) => (socket ?? response).once('close', () => resolve()));
  }

  text(name: string): string {
    return this.texts(name)[0] ?? '';
  }

  /** All values of a parameter that can be repeated. */
  texts(name: string): readonly string[] {
    this.readNames.add(name);
    return this.query.getAll(name);
  }

  /** The parameters that nothing has asked for yet, as name=value. */
  get unreadParameters(): readonly string[] {
    return [...this.query].filter(([name]) => !this.readNames.has(name)).map((pair) => pair.join('='));
  }

  flag(name: string): boolean {
    return !['', '0', 'no', 'false', 'none'].includes(this.text(name).toLowerCase());
  }

  number(name: string): number | undefined {
    const text = this.text(name);
    if (text === '' || text === 'all') return undefined;
    return Number.isFinite(Number(text)) ? Number(text) : refuse(400, `${name} must be a number`);
  }

  /** The body in parts. A reader that stops early leaves the connection open for the answer. */
  get chunks(): AsyncIterable<Uint8Array> {
    return this.request.iterator({ destroyOnReturn: false });
  }

  async bytes(): Promise<Uint8Array> {
    // Before Node.js 26, a request for an upgrade ends empty, and its body is the beginning of the connection.
    const socket = this.request.complete && this.request.readableLength === 0 ? this.socket : undefined;
    const wanted = socket === undefined ? Infinity : Number(this.request.headers['content-length'] ?? 0);
    const parts: Uint8Array[] = [];
    let length = 0;
    for await (const chunk of wanted === 0 ? [] : (socket?.iterator({ destroyOnReturn: false }) ?? this.chunks)) {
      parts.push(chunk);
      length += chunk.length;
      if (length >= wanted) break;
      if (length > bodyBytesMax) refuse(413, `the request is larger than ${bodyBytesMax / 1024} KiB`);
    }
    const bytes = concatBytes(parts);
    if (length > wanted) socket?.unshift(bytes.subarray(wanted));
    return bytes.subarray(0, wanted);
  }

  async body<T>(shape: Shape<T>): Promise<T> {
    return parseAs(shape, decodeText(await this.bytes()), 'the body');
  }

  /** Sends the whole answer. */
  send(status: number, body?: unknown, headers: Readonly<Record<string, string | number>> = {}): void {
    const bytes = body instanceof Uint8Array ? body : encodeText(body === undefined ? '' : `${JSON.stringify(body)}\n`);
    const type = body === undefined ? {} : { 'Content-Type': 'application/json' };
    this.response.writeHead(status, { ...type, 'Content-Length': bytes.length, ...headers }).end(bytes);
    this.socket?.end();
  }

  /** Begins an answer of unknown length. */
  stream(type = 'application/json'): ByteWriter {
    if (this.writer === undefined) this.response.setHeader('Content-Type', type).flushHeaders();
    return (this.writer ??= toByteWriter(this.response));
  }

  readonly progress: Progress = (line) => this.stream().write(encodeText(`${JSON.stringify(line)}\r\n`));

  /** Begins the streams of a program. Read the body first. */
  hijack(tty: boolean): ByteDuplex {
    const { socket } = this;
    const type = `application/vnd.docker.${tty ? 'raw' : 'multiplexed'}-stream`;
    socket?.write(`HTTP/1.1 101 UPGRADED\r\nContent-Type: ${type}\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n`);
    this.writer = socket === undefined ? this.stream(type) : toByteWriter(socket);
    // A program that closes its input must not end its output.
    return { reader: { ...toByteReader(socket ?? this.request), cancel() {} }, writer: this.writer };
  }
}
