import crypto from 'node:crypto';
import dns from 'node:dns';
import type { PyCallable } from 'pyodide/ffi';
import { type SpawnRequest, callBytesMax } from '../../nodejs/call-frames.ts';
import { tell } from '../../nodejs/preload/channel.ts';
import { signalOther } from '../../nodejs/preload/children.ts';
import { call } from '../../nodejs/preload/fs/call-runtime.ts';
import { place } from '../../nodejs/preload/place.ts';
import type { EmscriptenModule } from './emscripten.ts';
import { endpointOf, openEndpoint } from './endpoint.ts';
import { type ChildRequest, openPipe, spawnChild } from './pipes.ts';
import { DatagramSocket, StreamSocket } from './sockets.ts';
import { waitFor, wake } from './waiting.ts';

/** The number of Python's main thread, which handles the signals. */
const mainThread = 1;
/** How long an ending program waits for its sockets to send the rest. */
const lingerMs = 2000;

/** The functions that lib/_drydock calls as `host.js`. None of them blocks on another program, except pip's. */
export function createHost(module: EmscriptenModule): object {
  return { ...threadFunctions(module), ...socketFunctions(module), ...processFunctions(module), ...codeFunctions };
}

function threadFunctions(module: EmscriptenModule): object {
  return {
    /** descriptors: numbers with spaces between them. subject: a number that Python gives to `wake`. */
    wait: (thread: number, descriptors: string, timeMs: number, subject = thread) =>
      waitFor(
        [thread, subject, ...(descriptors.match(/\d+/g) ?? []).flatMap((one) => endpointOf(module, Number(one)) ?? [])],
        timeMs,
      ),
    wake,
    startThread(run: PyCallable) {
      const kept = run.copy() as PyCallable;
      setImmediate(() => void kept.callPromising().finally(() => kept.destroy()));
    },
  };
}

function socketFunctions(module: EmscriptenModule): object {
  const socketOf = (descriptor: number) => endpointOf(module, descriptor) as StreamSocket;
  const datagramsOf = (descriptor: number) => endpointOf(module, descriptor) as DatagramSocket;
  return {
    openSocket: (isDatagram: boolean) => openEndpoint(module, isDatagram ? new DatagramSocket() : new StreamSocket()),
    openPipe: (isDuplex: boolean) => openPipe(module, isDuplex),
    /** -1 for a file. */
    state: (descriptor: number, wanted: number) => endpointOf(module, descriptor)?.state(wanted) ?? -1,
    errorOf: (descriptor: number) => socketOf(descriptor).error,
    clearError: (descriptor: number) => void Object.assign(socketOf(descriptor), { error: undefined }),
    peek: (descriptor: number, length: number) => plain(socketOf(descriptor).peek(length)),
    bind: (descriptor: number, host: string, port: number) => socketOf(descriptor).bind(host, port),
    connect: (descriptor: number, host: string, port: number) => socketOf(descriptor).connect(host, port),
    accept(descriptor: number) {
      const accepted = socketOf(descriptor).accept();
      return accepted && openEndpoint(module, accepted);
    },
    shutdown: (descriptor: number) => void socketOf(descriptor).streams.sink?.end(),
    localAddress: (descriptor: number) => socketOf(descriptor).localAddress?.(),
    peerAddress: (descriptor: number) => socketOf(descriptor).peerAddress?.(),
    sendDatagram: (descriptor: number, bytes: Uint8Array, host: string, port: number) =>
      datagramsOf(descriptor).send(bytes, host, port),
    receiveDatagram: (descriptor: number) => datagramsOf(descriptor).receive(),
    /** Resolves with the addresses, or with the code of an error. */
    lookup: (name: string) =>
      new Promise((resolve) =>
        dns.lookup(name, { family: 4, all: true }, (error, found) =>
          resolve(error?.code ?? found.map(({ address }) => address)),
        ),
      ),
  };
}

function processFunctions(module: EmscriptenModule): object {
  const signals: string[] = [];
  const listeners = new Map<string, () => void>();
  const exits = new Map<number, number | string>();
  return {
    /** A signal without a listener ends the process, even while it computes. */
    handleSignal(name: string, isHandled: boolean) {
      const listener =
        listeners.get(name) ??
        (() => {
          signals.push(name);
          wake(mainThread);
        });
      listeners.set(name, listener);
      if (!isHandled) process.off(name, listener);
      else if (!process.listeners(name as NodeJS.Signals).includes(listener)) process.on(name, listener);
    },
    takeSignal: () => signals.shift(),
    kill: signalOther,
    reportVariable: (name: string, isSet: boolean) => tell({ type: 'variable', name, isSet, seesAll: true }),
    /** onExit: the number under which Python's threads wait for children. */
    spawn: (request: string, onExit: number) =>
      spawnChild(module, JSON.parse(request) as ChildRequest, (pid, end) => {
        exits.set(pid, end);
        wake(onExit);
      }),
    takeExit(pid: number) {
      const end = exits.get(pid);
      exits.delete(pid);
      return end;
    },
    /** Returns the code of an error, or nothing if the runtime will run the program when this one has ended. */
    exec(json: string) {
      const request: SpawnRequest = { ...JSON.parse(json), stdio: [], isDetached: false, printedBytes: 0 };
      return codeOfFailure(() => call('exec', place.workingFolder, Buffer.from(JSON.stringify(request))));
    },
    /** Resolves when the sockets have sent what was written to them. */
    async flush() {
      const sinks = module.FS.streams.flatMap(
        (stream) => (stream && endpointOf(module, stream.fd)?.streams.sink) ?? [],
      );
      const endMs = performance.now() + lingerMs;
      do await waitFor([], 1);
      while (sinks.some((sink) => sink.writableLength > 0 && !sink.destroyed) && performance.now() < endMs);
    },
    exit: (code: number) => process.exit(code),
  };
}

const codeFunctions = {
  /** Undefined if the file is large, or can't be read. */
  readSmall(path: string): Uint8Array | undefined {
    let bytes: Uint8Array | undefined;
    codeOfFailure(() => (bytes = call('readSmall', path)));
    return plain(bytes);
  },
  loadBytecode: (key: string) => plain(call('loadBytecode', key)),
  saveBytecode: (key: string, bytes: Uint8Array) => bytes.length > callBytesMax || call('saveBytecode', key, bytes),
  listProject: (project: string) => JSON.stringify(call('listProject', project)),
  fetchFile: (project: string, name: string) => plain(call('fetchFile', project, name)),
  // Pyodide has no OpenSSL. Passwords need these two.
  pbkdf2: (hash: string, word: Uint8Array, salt: Uint8Array, rounds: number, length: number) =>
    plain(crypto.pbkdf2Sync(word, salt, rounds, length, hash)),
  scrypt: (word: Uint8Array, salt: Uint8Array, N: number, r: number, p: number, length: number) =>
    plain(crypto.scryptSync(word, salt, length, { N, r, p, maxmem: 2 ** 27 })),
};

/** Pyodide does not know Node.js's Buffer. */
function plain<T>(value: T): T {
  return (value instanceof Buffer ? new Uint8Array(value.buffer, value.byteOffset, value.length) : value) as T;
}

function codeOfFailure(work: () => unknown): string | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? 'EIO';
  }
}
