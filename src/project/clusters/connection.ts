import { type Disposable, jsonEqual, messageOf, toDisposable } from '../../base/index.ts';
import { newStatusError, StatusError } from '../../kubernetes/api/index.ts';
import {
  createClient,
  createInformerFactory,
  type InformerFactory,
  requestPath,
  toStatusError,
  type Transport,
  type WatchSink,
} from '../../kubernetes/client/index.ts';
import { type ClientConfig, type Kubectl, kubectlWith } from '../../tools/kubectl/index.ts';
import type { HttpClient, Machine } from '../../tools/shared/index.ts';
import type { LogTransport } from '../logs/index.ts';

/** An API server, with sockets, discovery and watches that stay between runs. */
export interface Connection extends Disposable {
  readonly config: ClientConfig;
  /** Its requests have no command, so lessons and the timeline don't count them. */
  readonly transport: LogTransport;
  /** A kubectl whose requests have this command, or none if it is empty. `write` gets what it tells, such as warnings. */
  kubectl(command: string, write: (text: string) => void): Kubectl;
  /** The watches. After one has failed, they are new ones, so that nobody waits for the end of a back-off. */
  informers(): InformerFactory;
}

/** Keeps one connection, and replaces it when the server or the credentials have changed. */
export function keepConnection(
  machine: Machine,
  readConfig: () => Promise<ClientConfig>,
): Disposable & { connect(): Promise<Connection> } {
  const loginOf = ({ server, headers, namespace }: ClientConfig): unknown => [server, headers, namespace];
  let connection: Connection | undefined;
  return {
    async connect() {
      const config = await readConfig();
      if (connection !== undefined && jsonEqual(loginOf(connection.config), loginOf(config))) return connection;
      connection?.dispose();
      connection = openConnection(machine, config);
      return connection;
    },
    dispose: () => connection?.dispose(),
  };
}

/** Dials at the first request. */
function openConnection(machine: Machine, config: ClientConfig): Connection {
  const http = machine.connect(config.server);
  const open = (command: string, write: (text: string) => void): Kubectl => {
    const errors = Object.assign(Object.create(machine.errors, { isTerminal: { value: false } }), {
      write: async (text: string | Uint8Array) => write(String(text)),
    });
    return kubectlWith({ ...machine, errors, connect: () => sharedClient(http) }, config, command);
  };
  const { api, mapper } = open('', () => undefined);
  const transport: LogTransport = {
    request: api.transport.request,
    watch: (request, sink) => watch(api, request, sink),
    stream: (path, sink) => stream(api, path, sink),
  };

  let informers: InformerFactory | undefined;
  let hasFailed = false;
  return {
    config,
    transport,
    kubectl: (command, write) => ({ ...open(command, write), mapper }),
    informers() {
      if (informers !== undefined && !hasFailed) return informers;
      informers?.dispose();
      hasFailed = false;
      informers = createInformerFactory({
        client: createClient(transport),
        clock: machine.clock,
        onError: () => (hasFailed = true),
      });
      informers.start();
      return informers;
    },
    dispose() {
      informers?.dispose();
      http.dispose();
    },
  };
}

/** Leaves the sockets open for the next user. */
function sharedClient(http: HttpClient): HttpClient {
  return {
    send({ headers: { 'kubectl-command': command, ...headers }, ...request }) {
      return http.send({ ...request, headers: command ? { ...headers, 'kubectl-command': command } : headers });
    },
    openSocket: (...args) => http.openSocket(...args),
    dispose: () => undefined,
  };
}

function watch(api: Kubectl['api'], ...[request, sink]: Parameters<Transport['watch']>): Disposable {
  return readUntilDisposed(sink, async (signal) => {
    for await (const { type, object } of api.watch(requestPath(request), { signal })) {
      if (signal.aborted) return;
      if (type === 'ERROR') throw toStatusError(500, object);
      sink.onEvents([{ type, object }]);
    }
  });
}

function stream(api: Kubectl['api'], ...[path, sink]: Parameters<LogTransport['stream']>): Disposable {
  return readUntilDisposed(sink, async (signal) => {
    const { body } = await api.open('GET', path, { accept: '*/*', endless: true, signal });
    const decoder = new TextDecoder();
    for await (const bytes of body) await sink.onText(decoder.decode(bytes, { stream: true }));
  });
}

function readUntilDisposed(sink: Pick<WatchSink, 'onClose'>, read: (signal: AbortSignal) => Promise<void>): Disposable {
  const stop = new AbortController();
  const asStatusError = (error: unknown): StatusError =>
    error instanceof StatusError ? error : newStatusError(503, 'ServiceUnavailable', messageOf(error));
  void read(stop.signal)
    .then(() => undefined, asStatusError)
    .then((error) => stop.signal.aborted || sink.onClose(error));
  return toDisposable(() => stop.abort());
}
