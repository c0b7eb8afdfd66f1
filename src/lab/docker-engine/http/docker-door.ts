import { once } from 'node:events';
import { chmod, mkdir } from 'node:fs/promises';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import path from 'node:path';
import type { TLSSocket } from 'node:tls';
import { type Disposable, messageOf, serverText } from '../../../base/index.ts';
import { realClock } from '../../../platform/real/index.ts';
import { retryWhileBusy, rm, system } from '../../../platform/real/systems/index.ts';
import type { Engine } from '../engine.ts';
import { ApiCall } from './api-call.ts';

const connectionsMax = 512;
const lingerMs = 30_000;
/** Systems cut the path of a socket at about this length. */
const socketPathBytesMax = 100;

export interface DoorOptions {
  readonly authorityPem: string;
  readonly server: { readonly certificatePem: string; readonly keyPem: string };
  /** The engine's folder on this machine. */
  readonly folder: string | undefined;
  /** True if a client with these groups may use Docker. */
  admit(groups: readonly string[]): boolean;
  log(line: string): void;
  /** Called for each request. */
  engine(): Promise<Engine>;
}

export interface DockerDoor extends Disposable {
  /** tcp://127.0.0.1:PORT */
  readonly host: string;
  /** Undefined on Windows, and where the folder can't have a socket. */
  readonly socket: string | undefined;
}

/** Serves the Engine API and the registry: with TLS and client certificates, and on a socket of this user alone. */
export async function openDoor(options: DoorOptions): Promise<DockerDoor> {
  const connections = new Set<Socket>();
  const serve = <T extends http.Server>(server: T, admit: (socket: TLSSocket) => boolean) => {
    const answer = async (request: http.IncomingMessage, response: http.ServerResponse, socket?: Socket) => {
      const isAdmitted = request.headers.origin === undefined && admit(request.socket as TLSSocket);
      const call = new ApiCall(request, response, socket);
      if (!isAdmitted)
        return call.send(403, { message: serverText("only the lab's administrator may use its Docker") });
      await import('./answer-call.ts').then(
        ({ answerCall }) => answerCall(options.engine, call),
        (error: unknown) => call.send(500, { message: messageOf(error) }), // a tab could not download it
      );
    };
    server.maxConnections = connectionsMax;
    server.on('connection', (socket: Socket) =>
      connections.add(socket.once('close', () => connections.delete(socket))),
    );
    server.on('request', answer);
    server.on('upgrade', (request: http.IncomingMessage, socket: Socket, head: Buffer) => {
      // A client ends its input, and reads on. While the body is still to come, `socket` only wraps the connection.
      socket.allowHalfOpen = request.socket.allowHalfOpen = true;
      socket
        .on('error', () => undefined)
        .on('finish', () => linger(socket))
        .unshift(head);
      const response = new http.ServerResponse(request);
      try {
        response.assignSocket(socket);
      } catch {
        return void socket.destroy(); // the answer to an earlier request still uses it
      }
      void answer(
        request,
        response.once('finish', () => socket.end()),
        socket,
      );
    });
    return server;
  };
  const { certificatePem: cert, keyPem: key } = options.server;
  const secure = serve(
    https.createServer({ ca: options.authorityPem, cert, key, requestCert: true, rejectUnauthorized: true }),
    (socket) => options.admit([socket.getPeerCertificate()?.subject?.O ?? []].flat()),
  );
  const local = serve(http.createServer(), () => true);
  await once(secure.listen(0, '127.0.0.1'), 'listening');
  const host = `tcp://127.0.0.1:${(secure.address() as AddressInfo).port}`;
  const withoutSocket = (error: unknown) =>
    void options.log(`docker: no local socket, only ${host}: ${messageOf(error)}`);
  return {
    host,
    socket: options.folder === undefined ? undefined : await listenIn(options.folder, local).catch(withoutSocket),
    dispose() {
      for (const server of [secure, local]) server.close();
      for (const socket of connections) socket.destroy();
    },
  };
}

/** Waits for the client to close. If it wrote to a closed connection, its system would drop the unread answer. */
function linger(socket: Socket): void {
  socket.removeAllListeners('readable').on('data', () => undefined);
  const timer = realClock.schedule(lingerMs, () => socket.destroy());
  socket.once('close', () => timer.dispose());
}

async function listenIn(folder: string, server: http.Server): Promise<string | undefined> {
  const socket = path.resolve(folder, 'docker.sock');
  if (system.socketPrefix !== undefined) return undefined;
  if (Buffer.byteLength(socket) > socketPathBytesMax)
    throw new Error(`the path ${socket} has over ${socketPathBytesMax} bytes`);
  await retryWhileBusy(async () => {
    await mkdir(folder, { recursive: true });
    await chmod(folder, 0o700);
    await rm(socket, { force: true }); // of a host that was killed
  });
  await once(server.listen(socket), 'listening');
  return socket;
}
