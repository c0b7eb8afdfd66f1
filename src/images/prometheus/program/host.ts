import type { Disposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { GetRequest, GetResponse } from '../../shared/go-client.ts';
import type { ApiRequest, ApiResponse } from '../api/index.ts';
import type { DataFolder, RunWork } from '../storage/index.ts';

/** What a program needs from its container. All its promises reject, and all its timers stop, when the program ends. */
export interface Host {
  /** Without the program's name. */
  readonly args: readonly string[];
  /** The version of the image, such as 3.5.0. */
  readonly version: string;
  readonly clock: Pick<Clock, 'nowMs' | 'elapsedMs' | 'speed'>;
  readonly run: RunWork;
  /** Runs a task beside the others. If it fails, the program ends. */
  spawn(task: () => Promise<void>): void;
  schedule(delayMs: number, run: () => void): Disposable;
  sleep(delayMs: number): Promise<void>;
  variable(name: string): string | undefined;
  /** Throws Go's error: `open /a: no such file or directory`. */
  readFile(path: string): string;
  /** Makes a folder. Returns Go's words if no file can be created in it, such as `permission denied`. */
  writeError(folder: string): string | undefined;
  openFolder(folder: string): DataFolder;
  /** The paths that fit a pattern, in order. Only the last part of the pattern may have `*`, `?` or `[…]`. */
  findFiles(pattern: string): Promise<readonly string[]>;
  /** Writes to standard output (1) or standard error (2). */
  write(descriptor: 1 | 2, text: string): void;
  /** Sends a GET request. Rejects with Go's errors, such as `dial tcp 10.0.0.1:80: connect: connection refused`. */
  get(request: GetRequest): Promise<GetResponse>;
  /** Serves HTTP at an address such as `:9090`. `run` throws when the client has left. Throws Go's error. */
  serve(address: string, answer: (request: ApiRequest, run: RunWork) => Promise<ApiResponse>): void;
  onSignal(name: 'HUP' | 'TERM' | 'INT', handler: () => void): void;
  /** Says how much memory the program holds. */
  useMemory(bytes: number): void;
  machine(): MachineFacts;
}

/** What the kernel knows of the machine. */
export interface MachineFacts {
  readonly hostname: string;
  readonly kernelRelease: string;
  readonly bootedAtMs: number;
  readonly cpus: number;
  readonly memoryBytes: number;
  /** Of all containers together. The time also counts those that have ended. */
  readonly used: { readonly cpuMs: number; readonly memoryBytes: number };
  /** Of the container's network. Undefined: nobody counts. */
  readonly traffic: { readonly receivedBytes: number; readonly sentBytes: number } | undefined;
}
