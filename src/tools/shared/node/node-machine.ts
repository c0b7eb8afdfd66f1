import type net from 'node:net';
import { constants, homedir } from 'node:os';
import { toDisposable, type Translate } from '../../../base/index.ts';
import { checkComputerPort, realClock, realRandom, watchTree } from '../../../platform/real/index.ts';
import { callOf, platform } from '../../../platform/real/systems/index.ts';
import { createRejectingClient, LabUnreachable } from '../lab-client.ts';
import type { ByteStream, HttpClient, Machine, ServerAddress } from '../machine.ts';
import { createNodeFiles } from './files.ts';
import { createHttpClient } from './http-client.ts';
import { listenProblem, serveHttp } from './http-server.ts';
import { keyPairProblem } from './key-pair.ts';
import { isNodeServer } from './node-server.ts';
import { maskedEnvironment } from './proxy-password.ts';
import { inheritedInput, standardInput } from './standard-input.ts';
import { toInput, toOutput } from './terminal.ts';
import { writeAndDrain } from './write-and-drain.ts';

/** This processor's name in Go. */
export const goArchitecture: string =
  ({ x64: 'amd64', ia32: '386' } as Partial<Record<string, string>>)[process.arch] ?? process.arch;

/** The machine that kubectl runs on, by means of Node.js. */
export function createNodeMachine(workingFolder: string = process.cwd()): Machine {
  return {
    clock: realClock,
    random: realRandom,
    environment: maskedEnvironment,
    platform,
    architecture: goArchitecture,
    processId: process.pid,
    homeFolder: process.env['HOME'] || homedir(),
    workingFolder,
    input: toInput(
      () => standardInput().stream,
      () => standardInput().keyboardAdvice,
    ),
    output: toOutput(process.stdout),
    errors: toOutput(process.stderr),
    files: createNodeFiles(workingFolder),
    watchTree: async (folder, listener) => watchTree(folder, listener),
    connect(server) {
      return connectFromComputer(server, this.errors.t);
    },
    async run({ command, args, environment = {}, input, capture = false, showErrors = false }) {
      const { spawn } = await import('node:child_process');
      return new Promise((resolve, reject) => {
        const out = capture ? 'pipe' : 'inherit';
        const call = callOf(command, args);
        const child = spawn(call.command, call.args, {
          stdio: [input === undefined ? inheritedInput() : 'pipe', out, showErrors ? 'inherit' : out],
          env: { ...process.env, ...environment },
          shell: call.shell,
        });
        let output = '';
        let errors = '';
        child.stdout?.setEncoding('utf8').on('data', (text: string) => (output += text));
        child.stderr?.setEncoding('utf8').on('data', (text: string) => (errors += text));
        child.on('error', reject);
        child.on('close', (code, signal) =>
          resolve({ exitCode: code ?? 128 + (signal === null ? 0 : constants.signals[signal]), output, errors }),
        );
        child.stdin?.on('error', () => undefined).end(input); // it may end without reading
      });
    },
    async listen(host, port, onConnection) {
      const { createServer } = await import('node:net');
      return new Promise((resolve, reject) => {
        const sockets = new Set<net.Socket>();
        const server = createServer({ allowHalfOpen: true }, (socket) => {
          sockets.add(socket);
          socket.on('close', () => sockets.delete(socket));
          onConnection(toByteStream(socket));
        });
        server.once('error', (error: NodeJS.ErrnoException) => {
          const at = host.includes(':') ? `tcp6 [${host}]` : `tcp4 ${host}`;
          reject(listenProblem(error, `${at}:${port}`));
        });
        server.listen(port, host, () => {
          const address = server.address() as net.AddressInfo;
          resolve({
            host,
            port: address.port,
            dispose() {
              server.close();
              for (const socket of sockets) socket.destroy();
            },
          });
        });
      });
    },
    checkPort: checkComputerPort,
    serve: serveHttp,
    keyPairProblem,
    onInterrupt(run) {
      process.on('SIGINT', run);
      process.on('SIGTERM', run);
      return toDisposable(() => {
        process.off('SIGINT', run);
        process.off('SIGTERM', run);
      });
    },
  };
}

/** Outside the lab's terminal, only a lab's CA shows that an address means a simulated node. */
function connectFromComputer(server: ServerAddress, t: Translate): HttpClient {
  if (!server.certificateAuthority || !isNodeServer(server)) return createHttpClient(server);
  const reason = t(
    "{0} is on a simulated node, which only the lab's terminal reaches. Run this command there, or in: drydock shell",
    server.url,
  );
  return createRejectingClient(new LabUnreachable(reason));
}

/** A socket as a stream of bytes. */
export function toByteStream(socket: net.Socket): ByteStream {
  socket.on('error', () => undefined); // readers and writers notice the end of the stream themselves
  return {
    remoteAddress: `${socket.remoteAddress ?? ''}:${socket.remotePort ?? 0}`,
    write: (data) => writeAndDrain(socket, data),
    async *chunks() {
      try {
        // The other side may still wait for the answer after it has ended its own.
        yield* socket.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>;
      } catch {
        // A broken connection is treated like a closed one.
      } finally {
        if (!socket.readableEnded) socket.destroy();
      }
    },
    // Not while TLS hands over what has arrived: it would drop the rest of it.
    end: () => void setImmediate(() => socket.end()),
    destroy: () => void socket.destroy(),
  };
}
