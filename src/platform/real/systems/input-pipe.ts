import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { removeSync } from './retrying-fs.ts';

/** A pipe for the standard input of a program. This process keeps both ends, to get back what the program leaves. */
export interface InputPipe {
  /** For `stdio` of spawn(). */
  readonly programEnd: net.Socket | number;
  readonly writer: net.Socket;
  /** Call it once, when the program has ended. Closes the pipe, and resolves with the bytes that were not read. */
  takeRest(): Promise<Uint8Array>;
}

/** Node.js has no pipe(2), so this connects to a listener that exists only for that moment. */
export const openInputPipe: () => Promise<InputPipe> = process.platform === 'win32' ? openNamedPipe : openSocketPair;

async function openSocketPair(): Promise<InputPipe> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'drydock-')); // only its owner may enter it
  const address = path.join(folder, 'in');
  const [reader, writer] = await connectOnce(address, () => net.connect(address)).finally(() => removeSync(folder));
  return {
    programEnd: reader,
    writer,
    takeRest() {
      // The start of a program makes the socket block, for this process too.
      (reader as { _handle?: { setBlocking(isBlocking: boolean): void } })._handle?.setBlocking(false);
      writer.end();
      return buffer(reader).finally(() => writer.destroy());
    },
  };
}

/** Most programs of Windows can't read from the overlapped handle of a socket, so they get the pipe as a file. */
async function openNamedPipe(): Promise<InputPipe> {
  const address = `\\\\.\\pipe\\drydock-${randomUUID()}`;
  const [writer, descriptor] = await connectOnce(address, () => fs.openSync(address, 'r+'));
  writer.once('finish', () => writer.destroy()); // the reader sees the end only when the pipe is closed
  return {
    programEnd: descriptor,
    writer,
    takeRest() {
      writer.end();
      return buffer(fs.createReadStream('', { fd: descriptor }));
    },
  };
}

/** Resolves with the listener's end, which reads nothing yet, and with the end that `connect` has made. */
async function connectOnce<End>(address: string, connect: () => End): Promise<readonly [net.Socket, End]> {
  const server = net.createServer({ pauseOnConnect: true, allowHalfOpen: true });
  try {
    await once(server.listen(address), 'listening');
    const end = connect();
    if (end instanceof net.Socket) end.on('error', (error) => server.listening && server.emit('error', error));
    const [accepted] = (await once(server, 'connection')) as [net.Socket];
    return [accepted.on('error', () => undefined), end];
  } finally {
    server.close();
  }
}
