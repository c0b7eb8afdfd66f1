/** One end of a connection. A Unix socket has its path as `address`, and no port. */
export interface Endpoint {
  readonly address: string;
  readonly port?: number;
}

/** An open connection. A socket has at most one read and one write under way. A failure has Node.js' `code`. */
export interface Connection {
  readonly local?: Endpoint;
  readonly remote?: Endpoint;
  /** The next bytes, or undefined after the peer's end. */
  read(): Promise<Uint8Array | undefined>;
  /** Resolves when there is room for more. The caller may then reuse the bytes. */
  write(bytes: Uint8Array): Promise<void>;
  /** Sends nothing more, and reads on. */
  end(): void;
  /** Called once, last. What was written still arrives, unless this is a reset. */
  close(isReset: boolean): void;
  /** Whether the connection keeps its program alive. At first it does. */
  setRef?(isRef: boolean): void;
}

/** An open port. */
export interface Listener {
  readonly local: Endpoint;
  /** Frees the port. Its connections stay open. */
  close(): void;
  /** Whether the port keeps its program alive. At first it does. */
  setRef?(isRef: boolean): void;
}

/** The transport below `node:net`. An address may be a name, and `listen` takes `::` for all and port 0 for any. */
export interface NetDriver {
  listen(at: Endpoint, accept: (connection: Connection) => void): Promise<Listener>;
  connect(to: Endpoint): Promise<Connection>;
}

const problems = {
  EADDRINUSE: 'address already in use',
  EADDRNOTAVAIL: 'address not available',
} as Readonly<Record<string, string>>;

/** An error of a system call, worded as by Node.js: "connect ECONNREFUSED 127.0.0.1:80". */
export function systemError(syscall: string, code: string, at?: Endpoint): Error {
  const problem = syscall === 'listen' && code in problems ? `: ${problems[code]}` : '';
  const place = at === undefined ? '' : ` ${at.address}${at.port ? `:${at.port}` : ''}`;
  return Object.assign(new Error(`${syscall} ${code}${problem}${place}`), { code, syscall, ...at });
}

/** An error with one of Node.js' codes. */
export function codedError(code: string, message: string, Kind: ErrorConstructor = Error): Error & { code: string } {
  return Object.assign(new Kind(message), { code });
}
