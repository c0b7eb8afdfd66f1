import type { ByteReader, ByteWriter } from '../../../../base/index.ts';
import type { RemoteStatus } from './remote-status.ts';

/** The standard streams that the client wants. */
export interface StreamOptions {
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
}

/** The client's side of a remote process, for any protocol. */
export interface RemoteStreams {
  readonly stdin: ByteReader | undefined;
  readonly stdout: ByteWriter | undefined;
  readonly stderr: ByteWriter | undefined;
  /** Terminal sizes as JSON, one after the other. */
  readonly resize: ByteReader | undefined;
  /** Sends the result after all output, and closes the connection. */
  finish(status: RemoteStatus): Promise<void>;
}
