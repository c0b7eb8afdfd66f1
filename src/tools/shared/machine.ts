import type { ByteDuplex, Disposable, PortProblem, Message, Translate, ServerTranslator } from '../../base/index.ts';
import type { Clock, Random, TreeListener } from '../../platform/index.ts';

/** Everything that kubectl needs from the computer. Commands use files, terminals and the network only through this. */
export interface Machine {
  readonly clock: Clock;
  readonly random: Pick<Random, 'next' | 'uuid'>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly platform: 'linux' | 'darwin' | 'win32' | (string & {});
  /** The processor's name in Go, e.g. amd64 */
  readonly architecture: string;
  readonly processId: number;
  readonly homeFolder: string;
  readonly workingFolder: string;
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  readonly files: Files;
  /** Set on the user's computer. Watches what is below a folder of `files`. */
  watchTree?(folder: string, listener: TreeListener): Promise<Disposable>;
  /** Set in the lab's interactive terminal. */
  readonly guard?: ClusterGuard;
  /** Is told each text of the user that a command reads, for the hint about pasted characters. */
  readonly onUserText?: (bytes: Uint8Array, name: string) => void;
  /**
   * The server to use if no kubeconfig names one. Upstream has http://localhost:8080. It is unset on the user's
   * computer, where that port may be anybody's.
   */
  readonly defaultServer?: string;
  /** True in a container of the lab, where the lab's kubeconfig and its registry are out of reach. */
  readonly isContainer?: boolean;
  /** Why a server must not be dialled from here. For a tool that connects without `connect`. */
  refusalOf?(url: string): Promise<string | undefined>;
  /** Set in a container: such a tool must open its TCP connections with this. A failure is an error of the stream. */
  readonly openStream?: (host: string, port: number) => ByteDuplex;
  /** Set in the lab's terminal. True if `connect` reaches this server in the lab's simulated network. */
  isTunnelled?(server: ServerAddress): boolean;
  /** Returns a client for one server. It connects at its first request. */
  connect(server: ServerAddress): HttpClient;
  /**
   * Runs a program in this process's terminal, unless input or capture is set. Rejects if the program does not exist.
   */
  run(program: ProgramCall): Promise<ProgramEnd>;
  /** Listens for TCP connections. Rejects with the system's text. */
  listen(host: string, port: number, onConnection: (connection: ByteStream) => void): Promise<Listener>;
  /** Set on the user's computer. Finds out who has a port of its loopback. */
  checkPort?(port: number): Promise<PortProblem | undefined>;
  /** Answers HTTP requests; host may be the path of a Unix socket. Rejects with the system's text. */
  serve(host: string, port: number, answer: (request: ServedRequest) => Promise<HttpAnswer>): Promise<Listener>;
  /** Checks if a private key belongs to a certificate, both PEM. Returns Go's error text, or undefined if they fit. */
  keyPairProblem(certificate: string, key: string): string | undefined;
  /** Calls run when the user presses Ctrl-C. The process then does not end by itself. */
  onInterrupt(run: () => void): Disposable;
}

/** Keeps a learner from changing a real cluster by accident. */
export interface ClusterGuard {
  /** The CAs (PEM) of the labs. Every other server is foreign. */
  readonly authorities: readonly string[];
  /** Why a request must not be sent. Undefined: it may. It can ask the user. */
  refusalOf(request: ForeignRequest): Promise<string | undefined>;
  /** Tells all terminals that this port of 127.0.0.1 leads to the lab with this CA, until the command ends. */
  registerLabProxy(port: number, authority: string): Promise<void>;
  /** True if this port of 127.0.0.1 is registered for one of the labs now. */
  isLabProxy(port: number): Promise<boolean>;
}

/** A request to another cluster than the lab. */
export interface ForeignRequest {
  readonly context: string;
  readonly url: string;
  readonly isWrite: boolean;
  /** True if a flag has chosen the cluster. */
  readonly isExplicit: boolean;
}

/** A place to write text and bytes to: stdout or stderr. */
export interface Output {
  readonly isTerminal: boolean;
  readonly columns: number;
  readonly rows: number;
  /** Translates a hint for whoever reads this stream. See withLanguage. */
  readonly t: Translate;
  /** Set if `t` is not English. Translates the hints in a text of the server. */
  readonly translateServerTexts?: ServerTranslator;
  /** Set if `write` translates: the same stream without that. */
  readonly verbatim?: Pick<Output, 'write'>;
  /** Resolves when the next text can be written. */
  write(data: string | Uint8Array): Promise<void>;
  onResize(run: () => void): Disposable;
}

export interface Input {
  readonly isTerminal: boolean;
  /** Set if the user sits at a terminal whose keys don't arrive here. Show it where a command needs them. */
  readonly keyboardAdvice?: Message | undefined;
  readAll(): Promise<Uint8Array>;
  chunks(): AsyncIterable<Uint8Array>;
  /** Until disposed, passes on each key at once, even Ctrl-C. */
  rawMode(): Disposable;
}

/** Files. Relative paths start at the working folder. Errors are Go's, e.g. `open x: no such file or directory`. */
export interface Files {
  read(path: string): Promise<Uint8Array>;
  /**
   * Creates or replaces a file. If that fails, the old one stays whole. `content`, the default, ends like `> path`: it
   * follows a link, needs a writable file and keeps its mode. `name` ends like `mv new path`: it replaces a link or a
   * read-only file, and sets `mode`. Choose what the original tool does.
   */
  write(path: string, data: string | Uint8Array, mode?: number, replaces?: 'content' | 'name'): Promise<void>;
  /** Follows links. Resolves with undefined if nothing exists at the path. */
  stat(path: string): Promise<FileFacts | undefined>;
  /** Names in a folder, sorted. */
  list(folder: string): Promise<readonly string[]>;
  makeFolder(folder: string): Promise<void>;
  makeTemporaryFolder(prefix: string): Promise<string>;
  remove(path: string): Promise<void>;
  join(...parts: readonly string[]): string;
  isAbsolute(path: string): boolean;
  /** The absolute path. Each part is relative to the parts before it. */
  resolve(...parts: readonly string[]): string;
  /** The absolute path with all links resolved. */
  realPath(path: string): Promise<string>;
  /** The target of a link, exactly as the link stores it. Resolves with undefined if the path is not a link. */
  linkTarget(path: string): Promise<string | undefined>;
  /** Set if these paths are not the computer's own. Resolves with its path, or undefined if it has no such place. */
  readonly computerPath?: (path: string) => Promise<string | undefined>;
  /** The reverse of `computerPath`, and set with it. Resolves with undefined if these files lack that place. */
  readonly mountedPath?: (computerPath: string) => Promise<string | undefined>;
}

export interface FileFacts {
  readonly isFolder: boolean;
  readonly sizeBytes: number;
  readonly mode: number;
  readonly modifiedMs: number;
  /** The time of the last change, which no program can set. Only a real disk has it. */
  readonly changedMs?: number;
}

/** A server's address, with the certificates for TLS as PEM: its authority's, and ours. */
export interface ServerAddress {
  readonly url: string;
  readonly certificateAuthority?: string;
  readonly clientCertificate?: string;
  readonly clientKey?: string;
  readonly serverName?: string;
  readonly insecure?: boolean;
  readonly proxyUrl?: string;
  /** True for a chart repository. Its CA does not show another cluster, because it may run in the lab. */
  readonly isRepository?: boolean;
}

export interface HttpRequest {
  readonly method: string;
  /** Path and query, e.g. /api/v1/pods?limit=500 */
  readonly path: string;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly body?: string | Uint8Array;
  /** How long to wait for the headers of the answer; 0: no limit. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** A request to a server that runs here. signal aborts when the client has closed the connection. */
export interface ServedRequest extends HttpRequest {
  readonly signal: AbortSignal;
}

export interface HttpAnswer {
  readonly status: number;
  /** e.g. `200 OK` */
  readonly statusText: string;
  /** By lower-case name. The values of a repeated header are joined by line breaks. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Uint8Array>;
}

/** Requests to one server. Rejects with ConnectionError. */
export interface HttpClient extends Disposable {
  send(request: HttpRequest): Promise<HttpAnswer>;
  /** Opens a WebSocket. Rejects with UpgradeRefused if the server gives an ordinary answer. */
  openSocket(path: string, protocols: readonly string[], headers: HttpRequest['headers']): Promise<MessageSocket>;
}

/** An open WebSocket. */
export interface MessageSocket {
  readonly protocol: string;
  /** True if one side has closed it. Messages sent after that are lost. */
  readonly isClosed: boolean;
  /** Resolves when the next message can be sent. */
  send(message: Uint8Array): Promise<void>;
  messages(): AsyncIterable<Uint8Array>;
  close(): void;
}

/** The server gave no answer. The message is Go's, e.g. `dial tcp 127.0.0.1:8080: connect: connection refused`. */
export class ConnectionError extends Error {}

/** The server did not open a WebSocket, but gave an ordinary answer. */
export class UpgradeRefused extends Error {
  readonly status: number;
  readonly body: string;
  constructor(status: number, body: string) {
    super(`unable to upgrade connection: ${body}`);
    this.status = status;
    this.body = body;
  }
}

export interface ProgramCall {
  readonly command: string;
  readonly args: readonly string[];
  /** Added to this process's own variables. Undefined removes one. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Text for its standard input. By default it reads this process's own. */
  readonly input?: string;
  /** True: collects its output instead of printing it. */
  readonly capture?: boolean;
  /** With capture: collects only its standard output. The user sees its standard error at once. */
  readonly showErrors?: boolean;
}

export interface ProgramEnd {
  /** 128 + the signal's number if a signal ended the program. */
  readonly exitCode: number;
  readonly output: string;
  readonly errors: string;
}

export interface ByteStream {
  readonly remoteAddress: string;
  /** Resolves when the next data can be written. */
  write(data: Uint8Array): Promise<void>;
  chunks(): AsyncIterable<Uint8Array>;
  /** Ends our side of the stream: no more data follows. */
  end(): void;
  destroy(): void;
}

export interface Listener extends Disposable {
  readonly host: string;
  readonly port: number;
}
