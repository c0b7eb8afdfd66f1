import { concatBytes, decodeText, encodeText, type PortProblem } from '../../../base/index.ts';
import type { Api } from './api.ts';
import type { ByteStream } from '../../shared/index.ts';

/** SPDY frames in the messages of a WebSocket. Kubernetes: client-go/tools/portforward, tunneling. */
const protocol = 'SPDY/3.1+portforward.k8s.io';
const [SYN_STREAM, RST_STREAM, PING] = [1, 3, 6];
const fin = 1;
const dataBytesMax = 32 * 1024;

/** Carries TCP connections to the ports of a pod, all over one WebSocket. */
export interface PodConnections {
  /** Carries one connection until it ends. Rejects with the pod's error. */
  forward(connection: ByteStream, port: number): Promise<void>;
  /** Tells the lab which port of the computer leads to a port of the pod, so that Why? can follow it. */
  announce(localPort: number, port: number, problem: PortProblem | undefined): void;
  /** Resolves when the connection to the server ends, and all streams with it. */
  readonly lost: Promise<void>;
  close(): void;
}

/** Callbacks for the data and the end of a stream from the server. */
interface Stream {
  onData(bytes: Uint8Array): Promise<void> | void;
  onEnd(): void;
}

/** Opens the WebSocket. path: the path of the pod's subresource portforward. Rejects if the server refuses. */
export async function connectToPod(api: Api, path: string): Promise<PodConnections> {
  const socket = await api.socket(path, [protocol]);
  const streams = new Map<number, Stream>();
  let lastId = -1;
  let isFirst = true;
  const sendData = (id: number, bytes: Uint8Array, flags = 0) =>
    socket.send(concatBytes([numbers(id, ((flags << 24) | bytes.length) >>> 0), bytes]));
  const sendControl = (type: number, body: Uint8Array) =>
    socket.send(concatBytes([numbers((0x8003 << 16) | type, body.length), body]));
  const open = (headers: Readonly<Record<string, string>>, stream: Stream): number => {
    const id = (lastId += 2);
    streams.set(id, stream);
    // The stream's number, the number of its parent stream, its priority.
    void sendControl(SYN_STREAM, concatBytes([numbers(id, 0), new Uint8Array(2), headerBlock(headers, isFirst)]));
    isFirst = false;
    return id;
  };
  const end = (id: number) => {
    const stream = streams.get(id);
    streams.delete(id);
    stream?.onEnd();
  };

  const read = async () => {
    let rest: Uint8Array = new Uint8Array();
    for await (const message of socket.messages()) {
      rest = rest.length === 0 ? message : concatBytes([rest, message]);
      while (rest.length >= 8) {
        const view = new DataView(rest.buffer, rest.byteOffset);
        const head = view.getUint32(0);
        const length = view.getUint32(4) & 0xff_ffff;
        if (rest.length < 8 + length) break;
        const body = rest.subarray(8, 8 + length);
        const isOver = ((rest[4] ?? 0) & fin) !== 0;
        rest = rest.subarray(8 + length);
        if (head < 0x8000_0000) {
          if (length > 0) await streams.get(head)?.onData(body);
          if (isOver) end(head);
        } else if ((head & 0xffff) === RST_STREAM) end(view.getUint32(8));
        else if ((head & 0xffff) === PING && view.getUint32(8) % 2 === 0) void sendControl(PING, body);
      }
    }
    for (const id of [...streams.keys()]) end(id);
  };

  return {
    lost: read(),
    close: () => socket.close(),
    announce(localPort, port, problem) {
      const local = {
        'drydock-local-port': String(localPort),
        ...(problem && { 'drydock-port-problem': problem.cause }),
      };
      open({ ...local, port: String(port) }, { onData() {}, onEnd() {} });
    },
    async forward(connection, port) {
      const pair = { port: String(port), requestid: String(lastId) };
      let problem = '';
      let isOver = false;
      const said = new Promise<void>((resolve) => {
        const onData = (bytes: Uint8Array) => void (problem += decodeText(bytes));
        void sendData(open({ ...pair, streamtype: 'error' }, { onData, onEnd: resolve }), new Uint8Array(), fin);
      });
      const done = new Promise<void>((resolve) => {
        const id = open(
          { ...pair, streamtype: 'data' },
          { onData: (bytes) => connection.write(bytes), onEnd: resolve },
        );
        void (async () => {
          for await (const chunk of connection.chunks())
            for (let start = 0; start < chunk.length && !isOver; start += dataBytesMax)
              await sendData(id, chunk.subarray(start, start + dataBytesMax));
          // The server keeps a stream until both sides have ended it.
          await sendData(id, new Uint8Array(), fin);
        })();
      });
      await done;
      isOver = true;
      connection.end();
      await said;
      if (problem !== '') throw new Error(problem);
    },
  };
}

function numbers(...values: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(4 * values.length);
  const view = new DataView(bytes.buffer);
  for (const [index, value] of values.entries()) view.setUint32(4 * index, value);
  return bytes;
}

/** zlib's header, which names SPDY's dictionary. We don't use the dictionary. */
const compressionStart = Uint8Array.of(0x78, 0xbb, 0xe3, 0xc6, 0xa7, 0xc2);
/** An empty block. Go's reader only passes on the data before it when it sees such a block. */
const flush = Uint8Array.of(0, 0, 0, 0xff, 0xff);

/** Headers in a deflate block that is stored, not compressed. */
function headerBlock(headers: Readonly<Record<string, string>>, isFirst: boolean): Uint8Array {
  const entries = Object.entries(headers);
  const texts = entries.flat().flatMap((text) => [numbers(text.length), encodeText(text)]);
  const body = concatBytes([numbers(entries.length), ...texts]);
  const length = [body.length & 0xff, body.length >> 8] as const;
  const start = Uint8Array.of(0, ...length, ...length.map((byte) => byte ^ 0xff));
  return concatBytes([...(isFirst ? [compressionStart] : []), start, body, flush]);
}
