import { EventEmitter } from 'node:events';
import { Readable } from 'node:stream';
import type { Http2Session } from './session.ts';
import type { Headers, Http2Stream } from './stream.ts';

/** Node.js' `Http2ServerRequest`, as far as Connect uses it. It closes with its stream, not with its body's end. */
export class Http2ServerRequest extends Readable {
  readonly httpVersion = '2.0';
  readonly stream: Http2Stream;
  readonly headers: Headers;
  readonly socket: Http2Session['socket'];
  readonly method: string;
  readonly url: string;
  readonly authority: string;

  constructor(stream: Http2Stream, headers: Headers) {
    super({ autoDestroy: false });
    this.stream = stream;
    this.headers = headers;
    this.socket = (stream.session as Http2Session).socket;
    this.method = String(headers[':method']);
    this.url = String(headers[':path']);
    this.authority = String(headers[':authority']);
    stream.on('data', (bytes) => this.push(bytes) || stream.pause());
    stream.once('end', () => this.push(null)).once('close', () => this.destroy());
  }

  override _read(): void {
    this.stream.resume();
  }
}

/** Node.js' `Http2ServerResponse`, as far as Connect uses it. */
export class Http2ServerResponse extends EventEmitter {
  readonly stream: Http2Stream;
  private trailers: Headers = {};

  constructor(stream: Http2Stream) {
    super();
    this.stream = stream;
    stream.on('wantTrailers', () => stream.sendTrailers(this.trailers));
    for (const event of ['drain', 'finish', 'close']) stream.on(event, () => this.emit(event));
  }

  writeHead(status: number, headers?: Headers): this {
    if (!this.stream.destroyed) this.stream.respond({ ...headers, ':status': status }, { waitForTrailers: true });
    return this;
  }

  write(bytes: Uint8Array, encoding: BufferEncoding, done?: (error?: Error | null) => void): boolean {
    return this.stream.write(bytes, encoding, done);
  }

  addTrailers(trailers: Headers): void {
    this.trailers = { ...this.trailers, ...trailers };
  }

  end(): this {
    this.stream.end();
    return this;
  }
}
