import type { WebSocket } from 'ws';
import { type ByteReader, type ByteWriter, createBytePipe } from '../../../../base/index.ts';
import { closeAfterSending, messageBytes, readMessages, sendPieces } from './web-socket.ts';

/** In these sub-protocols, the first byte of a message is the number of its channel. Kubernetes: util/wsstream. */
export const channelProtocols = [
  'v5.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
  'channel.k8s.io',
  'base64.channel.k8s.io',
] as const;

/** In v5, the client ends a channel with the message [255, channel]. */
const closeChannel = 255;
const unreadBytesMax = 256 * 1024;

export interface Channels {
  /** The client's data on a channel. Call this at once, before the first message can arrive. */
  reader(channel: number): ByteReader;
  writer(channel: number): ByteWriter;
  /** Closes the connection after everything is sent. */
  close(): void;
  /** Closes the connection at once. */
  destroy(): void;
}

/** Numbered channels over a WebSocket. onClose is called once, when the connection is closed. */
export function createChannels(webSocket: WebSocket, protocol: string, onClose: () => void): Channels {
  const base64 = protocol.includes('base64');
  const incoming = new Map<number, ByteWriter>();
  const deliver = (channel: number, payload: Buffer): Promise<void> | undefined => {
    // Nobody reads this channel, so the data is dropped.
    if (payload.length === 0) return undefined;
    return incoming
      .get(channel)
      ?.write(payload)
      .catch(() => undefined); // if the reader has gone, the data is dropped
  };
  readMessages(
    webSocket,
    (message) => {
      const [first] = message;
      if (first === undefined) return undefined;
      if (first === closeChannel && !base64) {
        incoming.get(message[1] ?? closeChannel)?.end();
        return undefined;
      }
      return base64
        ? deliver(first - 0x30, Buffer.from(message.toString('latin1', 1), 'base64'))
        : deliver(first, message.subarray(1));
    },
    () => {
      for (const writer of incoming.values()) writer.end();
      onClose();
    },
  );

  // Each message also has the channel's number, and base64 makes four bytes from three.
  const pieceBytes = base64 ? ((messageBytes - 1) >> 2) * 3 : messageBytes - 1;
  const encode = (channel: number, chunk: Uint8Array): Uint8Array | string => {
    if (base64) return String(channel) + Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).toString('base64');
    const message = Buffer.allocUnsafe(1 + chunk.length);
    message[0] = channel;
    message.set(chunk, 1);
    return message;
  };
  return {
    reader(channel) {
      const { reader, writer } = createBytePipe(unreadBytesMax);
      incoming.set(channel, writer);
      return reader;
    },
    writer: (channel) => ({
      write: (chunk) => sendPieces(webSocket, chunk, pieceBytes, (piece) => encode(channel, piece)),
      // These protocols can't end a channel towards the client. Closing the connection ends all of them.
      end: () => {},
      abort: () => {},
    }),
    close: () => closeAfterSending(webSocket),
    destroy: () => webSocket.terminate(),
  };
}
