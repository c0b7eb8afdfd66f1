import { cancelledCode } from '../../nodejs/node-messages.ts';
import { ask, tell } from '../../nodejs/preload/channel.ts';
import type { EmscriptenModule } from './emscripten.ts';
import { Endpoint, openEndpoint, readable } from './endpoint.ts';
import { wake } from './waiting.ts';

/** Replaces the descriptors 0, 1 and 2. */
export function openStandardStreams(module: EmscriptenModule, terminals: readonly number[]): void {
  const streams = [
    new StandardInput(0),
    new StandardStream(1).attach(undefined, process.stdout),
    new StandardStream(2).attach(undefined, process.stderr),
  ];
  for (const stream of streams)
    openEndpoint(module, stream, stream.number, terminals.includes(stream.number) ? { tty: { ops: {} } } : {});
}

/** Standard input, output or error. A child gets the runtime's own descriptor. */
export class StandardStream extends Endpoint {
  override readonly mode = 0o010600;
  readonly number: number;

  constructor(number: number) {
    super();
    this.number = number;
  }

  /** Returns the descriptor for a child. */
  share(): number {
    return this.number;
  }

  protected override close(): void {} // Node.js keeps these open
}

/** Other processes share this input. So a read takes only the bytes that it asks for, and `select` takes none. */
class StandardInput extends StandardStream {
  /** The id of the request that has no answer yet. */
  private request: number | undefined;
  private isReady = false;
  /** What the runtime has given to a read. It is empty at the end of the input. */
  private taken: Buffer | undefined;

  override state(wanted: number): number {
    if (this.error !== undefined || this.isReady || this.taken !== undefined) return wanted;
    if (wanted & readable) this.ask(0);
    return wanted & ~readable;
  }

  override read(target: Buffer): number | string {
    const { taken } = this;
    if (target.length === 0) return 0;
    if (taken === undefined) {
      this.ask(target.length);
      return this.error ?? 'EAGAIN';
    }
    const count = taken.copy(target);
    this.taken = count < taken.length ? taken.subarray(count) : undefined;
    return count;
  }

  override share(): number {
    if (this.request !== undefined) tell({ type: 'cancelInput', id: this.request });
    this.isReady = false;
    return super.share();
  }

  private ask(length: number): void {
    this.isReady = false;
    this.request ??= ask(
      (id) => ({ type: 'input', id, length }),
      ({ data = '', error }) => {
        this.request = undefined;
        if (error !== undefined) return error.code === cancelledCode ? wake(this) : this.fail(error.code);
        if (length === 0) this.isReady = true;
        else this.taken = Buffer.from(data, 'base64');
        wake(this);
      },
    );
  }
}
