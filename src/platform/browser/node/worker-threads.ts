/** Threads on web Workers. A browser shares no memory with them, and has no limits for their heap or stack. */
import { readWorkerData, startBundleWorker, type WebWorker } from '../bundles.ts';
import { DesktopOnlyError } from '../refusals.ts';
import { EventEmitter } from './events.ts';

interface WebPort {
  postMessage(message: unknown, transfer?: readonly unknown[]): void;
  close(): void;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
}

interface WorkerOptions {
  readonly workerData?: unknown;
  readonly transferList?: readonly unknown[];
  readonly eval?: boolean;
}

interface ThreadStart {
  readonly threadPort: WebPort;
  readonly workerData: unknown;
}

/** One end of the channel between a thread and its parent. Messages wait for the first listener. */
class Port extends EventEmitter {
  protected readonly port: WebPort;

  constructor(port: WebPort) {
    super();
    this.port = port;
    this.on('newListener', (name) => {
      if (name === 'message') port.onmessage ??= ({ data }) => this.emit('message', data);
    });
  }

  postMessage(message: unknown, transfer: readonly unknown[] = []): void {
    this.port.postMessage(message, transfer);
  }
}

/** Runs a bundle of the site, which the last part of `file` names. It ends by an error or by `terminate`, never by itself. */
export class Worker extends Port {
  private readonly worker: WebWorker;
  private exited: Promise<number> | undefined;

  constructor(file: string, { workerData, transferList = [], eval: isSource }: WorkerOptions = {}) {
    if (isSource) throw new DesktopOnlyError('A thread from source text');
    const { port1, port2: threadPort } = new MessageChannel() as unknown as Record<'port1' | 'port2', WebPort>;
    super(port1);
    const start: ThreadStart = { threadPort, workerData };
    this.worker = startBundleWorker(file, start, [threadPort, ...transferList]);
    this.worker.onerror = (event) => {
      event.preventDefault();
      void this.terminate();
      this.emit('error', new Error(event.message ?? `${file} could not be loaded`));
    };
  }

  terminate(): Promise<number> {
    this.worker.terminate();
    this.port.onmessage = () => {};
    this.port.close();
    this.exited ??= Promise.resolve().then(() => {
      this.emit('exit', 1);
      return 1;
    });
    return this.exited;
  }

  /** Nothing ends a tab, so this has no meaning there. */
  unref(): void {}
}

const ownStart = readWorkerData() as Partial<ThreadStart> | undefined;

export const parentPort = ownStart?.threadPort === undefined ? null : new Port(ownStart.threadPort);
export const workerData = ownStart?.workerData ?? null;
export const isMainThread = parentPort === null;
