import type { WebSocket } from 'ws';
import type { HttpDeps } from '../deps.ts';
import type { Upgrade } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { runWatch, type WatchForm, type WatchOutput } from '../serve-watch.ts';
import { acceptWebSocket, chooseProtocol, closeAfterSending, sendMessage } from './web-socket.ts';

/** A watch for browsers. Each event is a message. Kubernetes: handlers, WatchServer.HandleWS. */
export function respondWatchMessages(deps: HttpDeps, call: HttpCall, upgrade: Upgrade, form: WatchForm): Promise<void> {
  const protocol = chooseProtocol(upgrade, []);
  return runWatch(deps, call, form, () =>
    messageOutput(
      acceptWebSocket(upgrade, protocol),
      upgrade,
      form.negotiated.encoding === 'protobuf' ? frames : lines,
    ),
  );
}

type Split = (bytes: Uint8Array) => Iterable<string | Uint8Array>;

function messageOutput(opening: Promise<WebSocket>, upgrade: Upgrade, split: Split): WatchOutput {
  opening.catch(() => upgrade.socket.destroy());
  const use = (run: (webSocket: WebSocket) => void) => void opening.then(run, () => undefined);
  let unread = 0;
  return {
    write(bytes) {
      use((webSocket) => {
        // A chunk may contain several events. Each becomes a message.
        for (const event of split(bytes)) {
          unread += event.length;
          const sent = () => {
            unread -= event.length;
          };
          sendMessage(webSocket, event).then(sent, sent);
        }
      });
    },
    unreadBytes: () => unread,
    end: () => use(closeAfterSending),
    destroy: () => upgrade.socket.destroy(),
  };
}

/** For JSON, messages are text. */
function lines(bytes: Uint8Array): readonly string[] {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    .toString('utf8')
    .split('\n')
    .filter((line) => line !== '');
}

/** For protobuf, messages are bytes, without the length of the frame. */
function* frames(bytes: Uint8Array): Generator<Uint8Array, void> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 + view.getUint32(at);
    yield bytes.subarray(at + 4, end);
    at = end;
  }
}
