import type { Clock } from '../../../../platform/index.ts';
import type { Upgrade } from '../exchange.ts';
import { channelProtocols, createChannels } from './channels.ts';
import { statusBytes } from './remote-status.ts';
import type { RemoteStreams, StreamOptions } from './remote-streams.ts';
import { acceptWebSocket, answeredPing, chooseProtocol } from './web-socket.ts';

const stdinChannel = 0;
const stdoutChannel = 1;
const stderrChannel = 2;
const errorChannel = 3;
const resizeChannel = 4;
const pingRounds = 4;
const pingPeriodMs = 5;

/** Exec and attach over a WebSocket's channels. Kubernetes: kubelet/pkg/cri/streaming/remotecommand/websocket.go. */
export async function openWebSocketStreams(
  upgrade: Upgrade,
  options: StreamOptions,
  clock: Clock,
): Promise<RemoteStreams> {
  const protocol = chooseProtocol(upgrade, channelProtocols);
  const withStatus = protocol.startsWith('v4') || protocol.startsWith('v5');
  const webSocket = await acceptWebSocket(upgrade, protocol);
  const channels = createChannels(webSocket, protocol, () => {});
  const stdin = options.stdin ? channels.reader(stdinChannel) : undefined;
  const resize = options.tty ? channels.reader(resizeChannel) : undefined;
  const stdout = options.stdout ? channels.writer(stdoutChannel) : undefined;
  const stderr = options.stderr ? channels.writer(stderrChannel) : undefined;
  const error = channels.writer(errorChannel);
  // Up to 1.32, kubectl reads messages in one thread and makes its streams in another. Until they are there, it drops
  // everything: "Unknown stream id 1, discarding message". A real program starts later than that, but a simulated one
  // may already have ended. On a busy machine, the second thread may be interrupted for some milliseconds while the
  // first one answers. So the server waits for several answers, with pauses that also become longer on such a machine.
  // Input comes only after the streams are there.
  let hasInput = false;
  webSocket.once('message', () => {
    hasInput = true;
  });
  for (let round = 0; withStatus && round < pingRounds && !hasInput; round++) {
    await answeredPing(webSocket);
    if (!hasInput) await clock.sleep(pingPeriodMs);
  }
  // As upstream, an empty message tells the client that the streams are ready.
  await (stdout ?? stderr ?? error).write(new Uint8Array(0));
  return {
    stdin,
    stdout,
    stderr,
    resize,
    async finish(status) {
      const bytes = statusBytes(status, withStatus);
      if (bytes.length > 0) await error.write(bytes);
      channels.close();
    },
  };
}
