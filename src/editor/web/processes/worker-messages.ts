import type { ChildMessage, HostMessage } from '../../../images/nodejs/node-messages.ts';
import type { ProgramFile } from '../../../platform/index.ts';

/** The calls of `call-frames.ts` that a Worker makes. It can't wait for an answer, so they only inform the runtime. */
export type Notice = readonly ['stat' | 'readSmall', path: string] | readonly ['handleSignal', string, boolean];

/** What a Worker asks of its streams. A stream has at most one read and one write under way. */
export type StreamRequest =
  /** Asks for the connections of a port that the runtime has opened. */
  | { readonly type: 'serve'; readonly listener: number }
  | { readonly type: 'unserve'; readonly listener: number }
  /** Opens the stream of an answered `connect`. The request's id names it. */
  | { readonly type: 'join'; readonly stream: number; readonly port: number }
  | { readonly type: 'read'; readonly stream: number }
  | { readonly type: 'write'; readonly stream: number; readonly bytes: Uint8Array }
  | { readonly type: 'end'; readonly stream: number }
  | { readonly type: 'close'; readonly stream: number; readonly isReset: boolean };

/** The answer to a read or a write. A read gives no bytes at the stream's end. */
export interface StreamAnswer {
  readonly type: 'read' | 'write';
  readonly stream: number;
  readonly bytes?: Uint8Array | undefined;
  readonly isBroken?: boolean;
}

/** A connection to a port of the program. */
export interface Accepted {
  readonly type: 'accept';
  readonly listener: number;
  readonly stream: number;
  readonly ip: string;
  readonly port: number;
}

/** Messages from the Worker of a `node` process. They stand for what the desktop sends through pipes and sockets. */
export type FromWorker =
  | { readonly type: 'runtime'; readonly message: ChildMessage }
  | { readonly type: 'print'; readonly descriptor: 1 | 2; readonly bytes: Uint8Array }
  | { readonly type: 'notice'; readonly call: Notice }
  | { readonly type: 'exit'; readonly code: number }
  | StreamRequest;

/** Messages to that Worker. `code` comes before the runtime's `start`. */
export type ToWorker =
  | { readonly type: 'runtime'; readonly message: HostMessage }
  | { readonly type: 'code'; readonly files: readonly ProgramFile[] }
  | Accepted
  | StreamAnswer;
