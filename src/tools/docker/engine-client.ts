import { concatBytes, decodeText } from '../../base/index.ts';
import {
  type ByteStream,
  ConnectionError,
  type HttpAnswer,
  type HttpClient,
  type Machine,
  type ServerAddress,
  UpgradeRefused,
} from '../shared/index.ts';
import type { InspectedContainer, ListedContainer } from './engine-answers.ts';

/** Everything that docker needs from the computer. */
export interface DockerMachine extends Machine {
  /** Sends a POST that turns its connection into a stream of bytes. Rejects with UpgradeRefused. */
  upgrade(server: ServerAddress, path: string, body: string): Promise<ByteStream>;
}

/** Empty texts, false and undefined are left out. A list repeats its name. */
export type Query = Readonly<Record<string, string | number | boolean | undefined | readonly string[]>>;

export interface EngineCall {
  readonly query?: Query;
  /** Bytes are a tar archive. Everything else is sent as JSON. */
  readonly body?: object | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal | undefined;
}

/** The version of the Engine API that this client speaks. */
export const clientApiVersion = '1.43';

/** `minikube docker-env` sets it. The engine then loads each image that gets a name into the nodes too. */
export const loadIntoNodesVariable: string = 'DRYDOCK_LOAD_INTO_NODES';

/** The engine has refused a request. */
export class DaemonError extends Error {
  readonly status: number;
  constructor(status: number, body: string) {
    const reason = body.startsWith('{') ? (JSON.parse(body) as { readonly message: string }).message : body;
    super(`Error response from daemon: ${reason.trim()}`);
    this.status = status;
  }
}

/** Requests to the Docker Engine API. It looks for the engine at the first request. All reject with DaemonError. */
export class EngineClient {
  private readonly machine: DockerMachine;
  private readonly findServer: () => Promise<ServerAddress>;
  private server: Promise<ServerAddress> | undefined;
  private http: HttpClient | undefined;

  constructor(machine: DockerMachine, findServer: () => Promise<ServerAddress>) {
    this.machine = machine;
    this.findServer = findServer;
  }

  get<T>(path: string, query: Query = {}): Promise<T> {
    return this.json('GET', path, { query });
  }

  post<T>(path: string, query: Query = {}, body?: object): Promise<T> {
    return this.json('POST', path, { query, body });
  }

  delete<T>(path: string, query: Query = {}): Promise<T> {
    return this.json('DELETE', path, { query });
  }

  /** The details of a container, by its name or ID. */
  inspect(container: string): Promise<InspectedContainer> {
    return this.get(`/containers/${container}/json`);
  }

  containers(query: Query): Promise<readonly ListedContainer[]> {
    return this.get('/containers/json', query);
  }

  async json<T>(method: string, path: string, call: EngineCall): Promise<T> {
    return readJsonAnswer(await this.open(method, path, call));
  }

  /** Resolves when the headers of the answer have arrived. */
  async open(
    method: string,
    path: string,
    { query = {}, body, headers, signal }: EngineCall = {},
  ): Promise<HttpAnswer> {
    const server = await this.address();
    this.http ??= this.machine.connect(server);
    const isArchive = body instanceof Uint8Array;
    const toNodes = this.machine.environment[loadIntoNodesVariable] ? { 'x-drydock-load-into-nodes': '1' } : {};
    const answer = await this.http
      .send({
        method,
        path: targetOf(path, query),
        headers: { 'content-type': isArchive ? 'application/x-tar' : 'application/json', ...toNodes, ...headers },
        ...(body === undefined ? {} : { body: isArchive ? body : JSON.stringify(body) }),
        ...(signal && { signal }),
      })
      .catch((error: unknown) => {
        throw error instanceof ConnectionError ? new Error(`error during connect: ${error.message}`) : error;
      });
    if (answer.status >= 400) throw new DaemonError(answer.status, decodeText(await readAnswer(answer)));
    return answer;
  }

  /** Opens the streams of a container or of an exec. */
  async hijack(path: string, query: Query, body?: object): Promise<ByteStream> {
    try {
      return await this.machine.upgrade(await this.address(), targetOf(path, query), JSON.stringify(body) ?? '');
    } catch (error) {
      throw error instanceof UpgradeRefused ? new DaemonError(error.status, error.body) : error;
    }
  }

  /** Closes the connections. The next request looks for the engine again. */
  disconnect(): void {
    this.http?.dispose();
    this.http = undefined;
    this.server = undefined;
  }

  private address(): Promise<ServerAddress> {
    this.server ??= this.findServer();
    return this.server;
  }
}

/** Resolves with undefined if the engine answers that the object does not exist. */
export async function ifFound<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof DaemonError && error.status === 404) return undefined;
    throw error;
  }
}

/** The whole body. */
export async function readAnswer({ body }: HttpAnswer): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) chunks.push(chunk);
  return concatBytes(chunks);
}

/** The whole body as JSON. An empty body is an empty object. */
export async function readJsonAnswer<T>(answer: HttpAnswer): Promise<T> {
  return JSON.parse(decodeText(await readAnswer(answer)) || '{}') as T;
}

/** The lines of a stream, without their line breaks. */
export async function* streamLines(chunks: AsyncIterable<Uint8Array>): AsyncIterable<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of chunks) {
    const lines = decoder.decode(chunk, { stream: true }).split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() as string;
    yield* lines;
  }
  if (rest !== '') yield rest;
}

function targetOf(path: string, query: Query): string {
  const pairs = Object.entries(query).flatMap(([name, values]) =>
    [values]
      .flat()
      .flatMap((value) => (value || value === 0 ? `${name}=${encodeURIComponent(value === true ? 1 : value)}` : [])),
  );
  const escaped = encodeURI(path).replace(/[?#]/g, encodeURIComponent);
  return `/v${clientApiVersion}${escaped}${pairs.length === 0 ? '' : `?${pairs.join('&')}`}`;
}
