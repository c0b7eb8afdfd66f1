import {
  type ByteDuplex,
  type ByteReader,
  type ByteWriter,
  type Disposable,
  encodeText,
  messageOf,
  pipeBytes,
  StreamClosedError,
  type PortProblem,
} from '../../../../base/index.ts';
import type { Pod } from '../../../../kubernetes/api/index.ts';
import type { KubeletConnection } from '../../../../kubernetes/client/index.ts';
import { newBadRequest } from '../../errors.ts';
import type { HttpDeps } from '../deps.ts';
import type { Upgrade } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { unknownProtocol } from '../http-errors.ts';
import { connectKubelet, podNameOf, readPod } from '../pod-target.ts';
import type { QueryParameters } from '../query.ts';
import { serveSpdy, type SpdyStream } from '../spdy/connection.ts';
import { channelProtocols, createChannels } from './channels.ts';
import { acceptSpdy, chooseStreamProtocol } from './spdy-upgrade.ts';
import { acceptWebSocket, chooseProtocol, webSocketDuplex } from './web-socket.ts';

const portForwardProtocol = 'portforward.k8s.io';
/** SPDY frames in WebSocket messages. This also works through proxies that don't know SPDY. */
const tunnelProtocol = `SPDY/3.1+${portForwardProtocol}`;
/** The second of a connection's streams must come within this time. Kubernetes: portforward, streamCreationTimeout. */
const pairMsMax = 30_000;

/** Serves pods/portforward over SPDY, SPDY in a WebSocket, or WebSocket channels. The caller has authorized it. */
export async function servePortForward(
  deps: HttpDeps,
  { exchange, namespace, name, parameters }: HttpCall,
): Promise<void> {
  const pod = await readPod(deps, namespace, name);
  const { upgrade } = exchange;
  if (upgrade === undefined) throw newBadRequest('Upgrade request required');
  const kubelet = await connectKubelet(deps, pod);
  const target: Target = { kubelet, pod, open: new Set(), isOver: false };
  if (upgrade.protocol === 'spdy/3.1') {
    const protocol = chooseStreamProtocol(upgrade, [portForwardProtocol]);
    return forwardSpdy(deps, acceptSpdy(upgrade, protocol), target);
  }
  if (upgrade.protocol !== 'websocket') throw unknownProtocol(upgrade.protocol);
  const protocol = chooseProtocol(upgrade, [tunnelProtocol, ...channelProtocols]);
  if (protocol === tunnelProtocol)
    return forwardSpdy(deps, webSocketDuplex(await acceptWebSocket(upgrade, protocol)), target);
  return forwardChannels(upgrade, protocol, portsOf(parameters), target);
}

interface Target {
  readonly kubelet: KubeletConnection;
  readonly pod: Pod;
  /** All connections to the pod. They are closed when the client has gone. */
  readonly open: Set<ByteDuplex>;
  isOver: boolean;
}

/** The streams of one connection: data in both directions, and errors for the client. */
interface ForwardStreams {
  readonly data: ByteDuplex;
  readonly error: ByteWriter;
}

async function forward(target: Target, port: number, streams: ForwardStreams): Promise<void> {
  const { kubelet, pod } = target;
  let connection: ByteDuplex;
  try {
    connection = await kubelet.portForward(podNameOf(pod), port);
  } catch (error) {
    const why = messageOf(error);
    const text = `error forwarding port ${port} to pod ${pod.metadata.name}, uid ${pod.metadata.uid}: ${why}`;
    await streams.error.write(encodeText(text)).catch(() => undefined); // the client may have gone
    streams.error.end();
    streams.data.writer.end();
    streams.data.reader.cancel();
    return;
  }
  target.open.add(connection);
  if (target.isOver) closeAll(target);
  const there = pipeBytes(streams.data.reader, connection.writer);
  // When the pod closes its side, the connection ends, as in upstream. What the client still sends is dropped.
  await pipeBytes(connection.reader, streams.data.writer);
  streams.error.end();
  streams.data.reader.cancel();
  await there;
  target.open.delete(connection);
}

/** Closes all connections to the pod, because the client has gone. A pod that only waits would not notice this. */
function closeAll(target: Target): void {
  target.isOver = true;
  for (const { reader, writer } of target.open) {
    reader.cancel();
    writer.abort(new StreamClosedError());
  }
  target.open.clear();
}

/** kubectl names only the cause, so another lab counts as a program. */
function parsePortProblem(port: number, cause: string | undefined): PortProblem | undefined {
  if (cause === undefined) return undefined;
  return { port, cause: cause === 'SharedIpv6' || cause === 'SharedIpv4' ? cause : 'Program' };
}

async function forwardSpdy(deps: HttpDeps, transport: ByteDuplex, target: Target): Promise<void> {
  const { kubelet } = target;
  const pod = { ...target.pod }; // its identity marks the port-forwards of this connection
  const pairs = new Map<string, { data?: SpdyStream; error?: SpdyStream; timeout?: Disposable }>();
  const end = (): void => {
    transport.reader.cancel();
    transport.writer.end();
  };
  const connection = serveSpdy(transport, (stream) => {
    const type = stream.headers.get('streamtype');
    const port = Number(stream.headers.get('port'));
    // Only the built-in kubectl sends this header, on a stream that is refused below.
    const localPort = Number(stream.headers.get('drydock-local-port'));
    if (isPort(localPort) && isPort(port))
      deps.portForwards?.set(localPort, {
        pod,
        port,
        portProblem: parsePortProblem(localPort, stream.headers.get('drydock-port-problem')),
        dial: () => kubelet.portForward(podNameOf(pod), port),
        end,
      });
    if ((type !== 'data' && type !== 'error') || !isPort(port)) {
      stream.writer.abort(new Error('invalid streamType or port header'));
      stream.reader.cancel();
      return;
    }
    // Clients before 1.3 send no request id, and open one connection at a time.
    const id = stream.headers.get('requestid') ?? 'only';
    const pair = pairs.get(id) ?? {};
    if (pair[type] !== undefined) {
      stream.writer.abort(new Error(`${type} stream is there already`));
      return;
    }
    pair[type] = stream;
    pairs.set(id, pair);
    const { data, error } = pair;
    if (data === undefined || error === undefined) {
      pair.timeout = deps.world.clock.schedule(pairMsMax, () => {
        pairs.delete(id);
        stream.writer.abort(new Error('timed out waiting for the other stream'));
      });
      return;
    }
    pairs.delete(id);
    pair.timeout?.dispose();
    void forward(target, port, { data, error: error.writer });
  });
  await connection.closed;
  for (const [localPort, each] of deps.portForwards ?? []) if (each.pod === pod) deps.portForwards?.delete(localPort);
  for (const { timeout } of pairs.values()) timeout?.dispose();
  closeAll(target);
}

/**
 * Each port has two channels: one for data and one for errors. Both start with the port's number. Kubernetes:
 * kubelet/pkg/cri/streaming/portforward/websocket.go.
 */
async function forwardChannels(
  upgrade: Upgrade,
  protocol: string,
  ports: readonly number[],
  target: Target,
): Promise<void> {
  const webSocket = await acceptWebSocket(upgrade, protocol);
  await new Promise<void>((resolve) => {
    const channels = createChannels(webSocket, protocol, resolve);
    let open = ports.length;
    ports.forEach((port, index) => {
      const reader: ByteReader = channels.reader(2 * index);
      const writer = channels.writer(2 * index);
      const error = channels.writer(2 * index + 1);
      const number = Uint8Array.of(port & 0xff, port >> 8);
      const run = async () => {
        await writer.write(number);
        await error.write(number);
        await forward(target, port, { data: { reader, writer }, error });
      };
      const ended = () => {
        if (--open === 0) channels.close();
      };
      run().then(ended, ended);
    });
  });
  closeAll(target);
}

/** Reads ?ports=80&ports=81 or ?ports=80,81. */
function portsOf(parameters: QueryParameters): readonly number[] {
  const texts = [...(parameters.get('ports') ?? []), ...(parameters.get('port') ?? [])]
    .flatMap((text) => text.split(','))
    .filter((text) => text !== '');
  if (texts.length === 0) throw newBadRequest('query parameter "port" is required');
  return texts.map((text) => {
    const quoted = JSON.stringify(text);
    const port = Number(text);
    const wrong = /^\d+$/.test(text) ? port > 65_535 && 'value out of range' : 'invalid syntax';
    if (wrong)
      throw newBadRequest(`unable to parse ${quoted} as a port: strconv.ParseUint: parsing ${quoted}: ${wrong}`);
    if (port < 1) throw newBadRequest(`port ${quoted} must be > 0`);
    return port;
  });
}

function isPort(port: number): boolean {
  return Number.isInteger(port) && port > 0 && port < 65_536;
}
