import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type ByteDuplex, type Disposable, dialFailure } from '../../base/index.ts';
import type { ToolNetworkCalls } from '../../formats/messages/index.ts';
import { realClock, toNodeDuplex } from '../../platform/real/index.ts';
import { type Listener, listenProblem } from '../shared/index.ts';

/** Where to listen. The protocol is Go's name for it, for messages. */
export interface ListenAddress {
  readonly host: string;
  readonly port: number;
  readonly protocol: 'tcp' | 'tcp4';
}

/** client-go gives up after this time, long before the kernel does. */
const dialMsMax = 30_000;

/** Connects from the container. Rejects with an error that has Node.js' code, such as ECONNREFUSED. */
export async function dialInContainer(network: ToolNetworkCalls, host: string, port: number): Promise<Socket> {
  const connecting = network.connect(host, port);
  const dialled = new AbortController();
  const late = realClock.sleep(dialMsMax, dialled.signal).then(() => undefined);
  const result = await Promise.race([connecting, late]).finally(() => dialled.abort());
  if (result === undefined) {
    void connecting.then((tooLate) => ('id' in tooLate ? network.close(tooLate.id) : undefined));
    throw errorWithCode('ETIMEDOUT');
  }
  if ('errorCode' in result) throw errorWithCode(result.errorCode);
  return toSocket(network, result.id);
}

/** Like dialInContainer, but returns at once. If it can't connect, the stream fails with Go's text. */
export function openStreamInContainer(network: ToolNetworkCalls, host: string, port: number): ByteDuplex {
  const connected = network.connect(host, port).then((result) => {
    if ('id' in result) return result.id;
    throw new Error(
      dialFailure(result.errorCode, `${host}:${port}`) ?? `dial tcp ${host}:${port}: ${result.errorCode}`,
    );
  });
  const ignore = () => undefined;
  connected.catch(ignore); // the first read or write reports it
  return {
    reader: { read: async () => network.receive(await connected), cancel: ignore },
    writer: {
      write: async (chunk) => network.send(await connected, chunk),
      end: () => void connected.then((id) => network.endSending(id), ignore),
      abort: () => void connected.then((id) => network.close(id), ignore),
    },
  };
}

/** Listens on a port of the container's network, which has only IPv4. Rejects with Go's text. */
export async function listenInContainer(
  network: ToolNetworkCalls,
  { host, port, protocol }: ListenAddress,
  onConnection: (socket: Socket) => void,
): Promise<Listener> {
  if (port < 0 || port > 65_535) throw new Error(`listen tcp: address ${port}: invalid port`);
  if (host === '::1') throw listenProblem(errorWithCode('EADDRNOTAVAIL'), `tcp6 [${host}]:${port}`);
  const result = await network.listen(port, host);
  if ('errorCode' in result) throw listenProblem(errorWithCode(result.errorCode), `${protocol} ${host}:${port}`);
  void (async () => {
    for (let next = await network.accept(result.id); next !== undefined; next = await network.accept(result.id)) {
      const [remoteAddress, remotePort] = next.remoteAddress.split(':');
      onConnection(Object.assign(toSocket(network, next.id), { remoteAddress, remotePort: Number(remotePort) }));
    }
  })();
  return { host, port: result.port, dispose: () => void network.close(result.id) };
}

const errorWithCode = (code: string): NodeJS.ErrnoException => Object.assign(new Error(code), { code });

/** A connection as a stream, with the methods of a socket that Node.js' HTTP calls. */
function toSocket(network: ToolNetworkCalls, id: number): Socket {
  let idleMsMax = 0;
  let idleTimer: Disposable | undefined;
  const noteTraffic = <T>(result: T): T => {
    idleTimer?.dispose();
    idleTimer = idleMsMax > 0 ? realClock.schedule(idleMsMax, () => stream.emit('timeout')) : undefined;
    return result;
  };
  const setIdleLimit = (limitMs: number) => {
    idleMsMax = limitMs;
    return noteTraffic(stream);
  };
  const reset = (): never => {
    throw errorWithCode('ECONNRESET');
  };
  const stream: Duplex = toNodeDuplex({
    reader: { read: () => network.receive(id).then(noteTraffic, reset), cancel: () => undefined },
    writer: {
      write: (chunk) => network.send(id, chunk).then(noteTraffic, reset),
      end: () => void network.endSending(id),
      abort() {
        setIdleLimit(0);
        void network.close(id);
      },
    },
  });
  const ignore = () => stream;
  const methods = {
    setTimeout: setIdleLimit,
    setNoDelay: ignore,
    setKeepAlive: ignore,
    ref: ignore,
    unref: ignore,
  };
  return Object.assign(stream, methods) as unknown as Socket;
}
