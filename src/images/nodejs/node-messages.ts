import type { DnsRecord } from '../../linux/kernel/net/index.ts';
import type { User } from '../../linux/kernel/index.ts';
import type { ChildExit } from './call-frames.ts';

/** Messages from the runtime to a Node.js child, as JSON over the child's message channel. */
export type HostMessage =
  | StartMessage
  /**
   * Calls the program's own signal handlers. Used if the machine does not have the signal or Node.js would react to it
   * itself.
   */
  | { readonly type: 'signal'; readonly name: NodeJS.Signals }
  | Answer;

/** The answer to the child's request with the same id. */
export interface Answer {
  readonly type: 'answer';
  readonly id: number;
  readonly port?: number;
  readonly addresses?: readonly string[];
  readonly records?: readonly DnsRecord[];
  /** What was read, as base64. Missing at the end of a pipe. */
  readonly data?: string;
  readonly exit?: ChildExit;
  readonly error?: { readonly code: string };
}

export interface StartMessage {
  readonly type: 'start';
  /** Where the image has node. Forks and workers start it from there. */
  readonly execPath: string;
  /** The arguments after `node`. */
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The local time zone, as the C library would find it. */
  readonly timeZone: { readonly id: string; readonly abbreviation: string };
  readonly pid: number;
  readonly parentPid: number;
  readonly user: User;
  readonly hostname: string;
  readonly ip: string;
  /** The addresses of the pod's name servers. */
  readonly nameservers: readonly string[];
  /** What to put before a relative path. It may end with `/.`, which the program must not see. */
  readonly workingFolder: string;
  /** The machine's folder with a copy of the container's modules. */
  readonly codeFolder: string;
  /** Those of the descriptors 0, 1 and 2 that are a terminal. */
  readonly terminals: readonly number[];
  /** The names of local sockets begin with this on Windows, where they are not files. */
  readonly socketPrefix: string | undefined;
  /** Every connection from the runtime to the child starts with this token. The child closes all others. */
  readonly token: string;
  readonly ignoresSignals: boolean;
  /** The limit for heap and buffers together. A program that uses more is killed. */
  readonly memoryBytesMax: number;
}

/** The fields of each message from a child. Both the check and the type come from here, so none goes unchecked. */
const fields = {
  /** Node.js has started, and waits for the program. */
  loaded: { heapBytes: 'number' },
  /** isConfined: Node.js keeps the program inside its folder. */
  ready: { isConfined: 'boolean' },
  outOfMemory: {},
  /** The first read of a variable. seesAll: the child also reports those that are set. */
  variable: { name: 'string', isSet: 'boolean', seesAll: 'boolean' },
  /** How many processors were busy since the last report, and the program's memory. */
  usage: { cores: 'number', memoryBytes: 'number' },
  /** Waits for standard input, and takes at most so many bytes, which may be none. At its end, the data is empty. */
  input: { id: 'number', length: 'number' },
  /** If that request is still open, it gets the error `cancelledCode`. */
  cancelInput: { id: 'number' },
  read: { id: 'number', descriptor: 'number' },
  write: { id: 'number', descriptor: 'number', data: 'string' },
  /** The program will write no more to a pipe. */
  end: { descriptor: 'number' },
  release: { descriptor: 'number' },
  wait: { id: 'number', pid: 'number' },
  /** isShared: the program is a worker of `cluster`, so others may listen on the same port. */
  listen: { id: 'number', port: 'number', address: 'string', isShared: 'boolean' },
  listening: { id: 'number', realPort: 'number' },
  /** Closes a listener, or a connection that the program no longer needs. */
  close: { id: 'number' },
  connect: { id: 'number', host: 'string', port: 'number' },
  /** The child has connected for an answered `connect`, from this port of the machine. */
  connected: { id: 'number', localPort: 'number' },
  lookup: { id: 'number', name: 'string' },
  query: { id: 'number', name: 'string', recordType: 'string', server: 'string' },
  /** Opens a UDP socket. Its id names it in `datagram`, `receive` and `close`. */
  bind: { id: 'number', port: 'number', address: 'string' },
  datagram: { socket: 'number', data: 'string', ip: 'string', port: 'number' },
  /** Asks for the next datagram. */
  receive: { id: 'number', socket: 'number' },
} as const;

type Types = { number: number; string: string; boolean: boolean };
type Typed<Fields> = { readonly [Name in keyof Fields]: Types[Fields[Name] & keyof Types] };

/** Messages from a Node.js child to the runtime. */
export type ChildMessage = {
  [Type in keyof typeof fields]: { readonly type: Type } & Typed<(typeof fields)[Type]>;
}[keyof typeof fields];

/**
 * The length of the first part of every connection to a child: token, and the peer's address and port, padded with
 * spaces.
 */
export const connectionHeadBytes = 96;

/** The most bytes of standard input that one read takes. Linux: the size of a pipe. */
export const inputBytesMax = 64 * 1024;

/** The error of a request that the child has taken back. */
export const cancelledCode = 'ECANCELED';

/** How often a child reports what it uses, in the machine's time. */
export const usagePeriodMs = 1000;

/** Node.js's own variable for the descriptor on which a forked child gets messages. */
export const pipeVariable = 'NODE_CHANNEL_FD';

/**
 * Checks a message of the child. Returns undefined if it is invalid: the learner's program can write to the channel
 * too.
 */
export function parseChildMessage(value: unknown): ChildMessage | undefined {
  if (typeof value !== 'object' || value === null || !('type' in value)) return undefined;
  const { type } = value;
  if (typeof type !== 'string' || !Object.hasOwn(fields, type)) return undefined;
  const record = value as unknown as Readonly<Record<string, unknown>>;
  const wanted = Object.entries(fields[type as ChildMessage['type']]);
  return wanted.every(([name, kind]) => typeof record[name] === kind) ? (value as ChildMessage) : undefined;
}
