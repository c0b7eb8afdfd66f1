import {
  acknowledgement,
  concatBytes,
  decodeText,
  frameFlags,
  frameTypes,
  grpcMessage,
  http2Frame,
  http2Headers,
  http2Preface,
  readHttp2Frames,
  serverText,
} from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { acceptConnections, defineCommand, flag, printResult } from '../../linux/lib/index.ts';
import { lenient } from './lenient-command.ts';
import { handleStop } from './stop-handlers.ts';

/**
 * Serves grpc.health.v1 until the process ends. It takes every call for Check, and knows one service besides the whole
 * server. Throws NetworkError.
 */
export function serveGrpcHealth(process: Process, port: number, service: string, isServing: () => boolean): void {
  acceptConnections(process, { port }, async (connection) => {
    connection.write(http2Frame(frameTypes.settings, 0, 0));
    let asked = '';
    for await (const frame of readHttp2Frames(connection, http2Preface.length)) {
      await process.step(frame.payload.length);
      const { type, flags, stream, payload } = frame;
      const reply = acknowledgement(frame);
      if (reply !== undefined) connection.write(reply);
      if (type !== frameTypes.data) continue;
      // Five bytes of length, and the number and length of the only field.
      if (payload.length > 0) asked = decodeText(payload.subarray(7));
      if ((flags & frameFlags.endStream) !== 0)
        connection.write(answer(stream, asked === '' || asked === service ? isServing() : undefined));
    }
  });
}

/** Stands in for etcd in the example of the Kubernetes docs on gRPC probes. */
export const etcdHealth = defineCommand(
  lenient({
    summary: 'Answer gRPC health checks in place of etcd. It stores nothing',
    helpFlags: '-h',
    flags: {
      clientUrls: flag.text('--listen-client-urls URLS', 'Listen on the port of the last URL (default: 2379)'),
      showsVersion: flag.boolean('--version', "Print the version of the lab's etcd"),
    },
    async run(process, { clientUrls, showsVersion }) {
      if (showsVersion) return printResult(process, 'etcd Version: 3.6.5 (built into Drydock, not the real etcd)');
      const port = Number(/:(\d+)$/.exec(clientUrls ?? '')?.[1] ?? 2379);
      serveGrpcHealth(process, port, '', () => true);
      handleStop(process, 'clean');
      await process.print(
        serverText("This is not etcd. The lab's stand-in only answers gRPC health checks, on port {0}.\n", port),
      );
      return process.block(process.exited);
    },
  }),
);

function answer(stream: number, isServing: boolean | undefined): Uint8Array {
  const headers = (flags: number, fields: Readonly<Record<string, string>>) =>
    http2Frame(frameTypes.headers, frameFlags.endHeaders | flags, stream, http2Headers(fields));
  const head = { ':status': '200', 'content-type': 'application/grpc' };
  if (isServing === undefined)
    return headers(frameFlags.endStream, { ...head, 'grpc-status': '5', 'grpc-message': 'unknown service' });
  return concatBytes([
    headers(0, head),
    http2Frame(frameTypes.data, 0, stream, grpcMessage([8, isServing ? 1 : 2])),
    headers(frameFlags.endStream, { 'grpc-status': '0' }),
  ]);
}
