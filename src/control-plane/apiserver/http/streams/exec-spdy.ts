import { createDeferred, StreamClosedError } from '../../../../base/index.ts';
import { newStatusError } from '../../../../kubernetes/api/index.ts';
import type { HttpDeps } from '../deps.ts';
import type { Upgrade } from '../exchange.ts';
import { serveSpdy, type SpdyStream } from '../spdy/connection.ts';
import { statusBytes } from './remote-status.ts';
import type { RemoteStreams, StreamOptions } from './remote-streams.ts';
import { acceptSpdy, chooseStreamProtocol } from './spdy-upgrade.ts';

/** The versions of the remote command protocol. A client that names none uses the first version. */
const protocols = ['v4.channel.k8s.io', 'v3.channel.k8s.io', 'v2.channel.k8s.io', 'channel.k8s.io'];
/** The client must open its streams within this time. Kubernetes: --streaming-connection-idle-timeout. */
const openMsMax = 30_000;
/** After the end, the client must close the connection within this time. */
const lingerMsMax = 10_000;

/** Exec and attach over SPDY: the client opens one stream for each of error, stdin, stdout, stderr and resize. */
export async function openSpdyStreams(
  upgrade: Upgrade,
  options: StreamOptions,
  deps: HttpDeps,
): Promise<RemoteStreams> {
  const protocol = chooseStreamProtocol(upgrade, protocols);
  const withStatus = protocol === 'v4.channel.k8s.io';
  const withResize = options.tty && (withStatus || protocol === 'v3.channel.k8s.io');
  const awaited = new Set(['error']);
  if (options.stdin) awaited.add('stdin');
  if (options.stdout) awaited.add('stdout');
  if (options.stderr) awaited.add('stderr');
  if (withResize) awaited.add('resize');

  const streams = new Map<string, SpdyStream>();
  const complete = createDeferred<void>();
  const connection = serveSpdy(acceptSpdy(upgrade, protocol), (stream) => {
    const type = stream.headers.get('streamtype') ?? '';
    if (!awaited.has(type) || streams.has(type)) {
      stream.writer.abort(new StreamClosedError(`unexpected stream type ${type}`));
      return;
    }
    streams.set(type, stream);
    if (streams.size === awaited.size) complete.resolve();
  });
  void connection.closed.then(() => complete.reject(new StreamClosedError()));
  const tooLate = deps.world.clock.schedule(openMsMax, () => {
    complete.reject(newStatusError(504, 'Timeout', 'timed out waiting for client to create streams'));
    connection.close();
  });
  try {
    await complete.promise;
  } finally {
    tooLate.dispose();
  }
  return {
    stdin: streams.get('stdin')?.reader,
    stdout: streams.get('stdout')?.writer,
    stderr: streams.get('stderr')?.writer,
    resize: streams.get('resize')?.reader,
    async finish(status) {
      const bytes = statusBytes(status, withStatus);
      const error = streams.get('error')?.writer;
      if (bytes.length > 0) await error?.write(bytes);
      for (const stream of streams.values()) stream.writer.end();
      connection.close();
      const tooLong = deps.world.clock.schedule(lingerMsMax, () => upgrade.socket.destroy());
      void connection.closed.then(() => tooLong.dispose());
    },
  };
}
