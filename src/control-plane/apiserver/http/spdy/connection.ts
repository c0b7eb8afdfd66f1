import {
  type ByteDuplex,
  type ByteReader,
  type ByteWriter,
  createBytePipe,
  StreamClosedError,
} from '../../../../base/index.ts';
import { controlFrame, dataFrame, flagFin, FrameParser, FrameType, numbers, resetCancel } from './frames.ts';
import { emptyHeaderBlock, HeaderReader } from './header-block.ts';

/** If a stream has more unread bytes, the whole connection waits. SPDY clients have no window for a single stream. */
const unreadBytesMax = 1024 * 1024;
const dataBytesMax = 64 * 1024;
const streamsMax = 10_000;

/** A stream that the client has opened. */
export interface SpdyStream {
  readonly headers: ReadonlyMap<string, string>;
  readonly reader: ByteReader;
  readonly writer: ByteWriter;
}

export interface SpdyConnection {
  /** Sends a goodbye, and ends the connection after everything is sent. */
  close(): void;
  /** Resolves when the connection is closed by either side. */
  readonly closed: Promise<void>;
}

interface StreamState {
  readonly id: number;
  readonly incoming: ByteWriter;
  readonly reader: ByteReader;
  localClosed: boolean;
  remoteClosed: boolean;
  reset: boolean;
}

/**
 * The server's part of SPDY/3.1, as far as kubectl needs it. The client opens streams, data goes in both directions,
 * and each side may end its direction. Send windows are ignored, as in upstream; TCP's flow control is enough.
 */
export function serveSpdy(transport: ByteDuplex, onStream: (stream: SpdyStream) => void): SpdyConnection {
  const streams = new Map<number, StreamState>();
  const headerReader = new HeaderReader();
  let replied = false;
  let over = false;

  const send = (frame: Uint8Array): Promise<void> =>
    over ? Promise.reject(new StreamClosedError()) : transport.writer.write(frame);
  // If the connection is closed, nobody needs this.
  const sendQuietly = (frame: Uint8Array) => void send(frame).catch(() => undefined);
  const forget = (stream: StreamState) => {
    if (stream.localClosed && stream.remoteClosed) streams.delete(stream.id);
  };

  const writerOf = (stream: StreamState): ByteWriter => ({
    async write(chunk) {
      for (let start = 0; start < chunk.length; start += dataBytesMax) {
        if (stream.localClosed) throw new StreamClosedError();
        await send(dataFrame(stream.id, chunk.subarray(start, start + dataBytesMax), false));
      }
    },
    end() {
      if (stream.localClosed) return;
      stream.localClosed = true;
      sendQuietly(dataFrame(stream.id, new Uint8Array(0), true));
      forget(stream);
    },
    abort() {
      reset(stream, true);
    },
  });

  const reset = (stream: StreamState, tellClient: boolean) => {
    if (stream.reset) return;
    stream.reset = true;
    if (tellClient && !(stream.localClosed && stream.remoteClosed))
      sendQuietly(controlFrame(FrameType.rstStream, 0, numbers(stream.id, resetCancel)));
    stream.localClosed = true;
    stream.remoteClosed = true;
    stream.incoming.abort(new StreamClosedError('stream reset'));
    streams.delete(stream.id);
  };

  const open = async (body: Buffer, fin: boolean) => {
    const id = body.readUInt32BE(0);
    if (streams.has(id) || streams.size >= streamsMax) throw new Error(`SPDY stream ${id} can't be opened`);
    const { reader, writer: incoming } = createBytePipe(unreadBytesMax);
    const stream: StreamState = { id, incoming, reader, localClosed: false, remoteClosed: false, reset: false };
    streams.set(id, stream);
    if (fin) endIncoming(stream);
    const headers = await headerReader.read(body.subarray(10));
    if (over || stream.reset) return;
    sendQuietly(controlFrame(FrameType.synReply, 0, Buffer.concat([numbers(id), emptyHeaderBlock(!replied)])));
    replied = true;
    onStream({ headers, reader, writer: writerOf(stream) });
  };

  const endIncoming = (stream: StreamState) => {
    if (stream.remoteClosed) return;
    stream.remoteClosed = true;
    stream.incoming.end();
    forget(stream);
  };

  const parser = new FrameParser({
    onControl(type, flags, body) {
      switch (type) {
        case FrameType.synStream:
          open(body, (flags & flagFin) !== 0).catch(fail);
          break;
        case FrameType.rstStream: {
          const stream = streams.get(body.readUInt32BE(0));
          if (stream !== undefined) reset(stream, false);
          break;
        }
        case FrameType.ping:
          // The client's pings have odd numbers, and are sent back unchanged.
          if (body.readUInt32BE(0) % 2 === 1) sendQuietly(controlFrame(FrameType.ping, 0, body));
          break;
      }
    },
    onData(streamId, piece, fin) {
      const stream = streams.get(streamId);
      if (stream === undefined || stream.remoteClosed) return undefined;
      if (piece.length === 0) {
        if (fin) endIncoming(stream);
        return undefined;
      }
      // If nobody reads the stream any more, its data is dropped.
      return stream.incoming
        .write(piece)
        .catch(() => undefined)
        .then(() => {
          if (fin) endIncoming(stream);
        });
    },
  });

  const finish = () => {
    over = true;
    headerReader.close();
    for (const stream of streams.values()) {
      stream.localClosed = true;
      stream.remoteClosed = true;
      stream.incoming.abort(new StreamClosedError());
    }
    streams.clear();
  };
  const fail = () => {
    transport.writer.abort(new StreamClosedError('SPDY protocol error'));
    transport.reader.cancel();
  };

  const run = async () => {
    try {
      for (let chunk = await transport.reader.read(); chunk !== undefined; chunk = await transport.reader.read()) {
        await parser.push(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length));
      }
    } catch {
      fail();
    }
    finish();
    transport.writer.end();
  };

  return {
    closed: run(),
    close() {
      if (over) return;
      sendQuietly(controlFrame(FrameType.goAway, 0, numbers(0, 0)));
      over = true;
      transport.writer.end();
      // The client's own goodbye is still read, until it closes the connection.
    },
  };
}
