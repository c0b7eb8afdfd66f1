import { Transform, type TransformCallback } from 'node:stream';
import { Z_FINISH, Z_FULL_FLUSH, Z_NO_FLUSH, type Z_FlushMode } from 'pako';
import { ZlibEngine, type ZlibMode, type ZlibOptions } from './engine.ts';
import { takeTurns } from './take-turns.ts';

/** A stream of node:zlib. It stops inside a chunk of input while nobody reads, so a small input can't fill the memory. */
export class ZlibStream extends Transform {
  readonly #engine: ZlibEngine;
  /** A flush is an empty chunk, so that it waits for the writes before it. */
  readonly #flushes = new WeakMap<Uint8Array, Z_FlushMode>();
  #resume: (() => void) | undefined;

  constructor(mode: ZlibMode, options: ZlibOptions) {
    super();
    this.#engine = new ZlibEngine(mode, options);
  }

  get bytesWritten(): number {
    return this.#engine.bytesWritten;
  }

  /** Calls back when all that was written before has come out. */
  flush(kind: Z_FlushMode | (() => void) = Z_FULL_FLUSH, callback = (): void => undefined): void {
    if (typeof kind === 'function') this.flush(Z_FULL_FLUSH, kind);
    else if (this.writableFinished) process.nextTick(callback);
    else if (this.writableEnded) this.once('end', callback);
    else {
      const marker = Buffer.alloc(0);
      this.#flushes.set(marker, kind);
      this.write(marker, callback);
    }
  }

  override _transform(chunk: Buffer, _encoding: BufferEncoding, done: TransformCallback): void {
    this.#run(chunk, this.#flushes.get(chunk) ?? Z_NO_FLUSH, done);
  }

  override _flush(done: TransformCallback): void {
    this.#run(Buffer.alloc(0), Z_FINISH, done);
  }

  override _read(size: number): void {
    this.#resume?.();
    super._read(size);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#resume?.();
    done(error);
  }

  #run(input: Buffer, flush: Z_FlushMode, done: TransformCallback): void {
    this.#pushOutput(input, flush).then(
      () => process.nextTick(done),
      (error: unknown) => process.nextTick(done, error),
    );
  }

  async #pushOutput(input: Buffer, flush: Z_FlushMode): Promise<void> {
    for await (const chunk of takeTurns(this.#engine.process(input, flush))) {
      // A listener may read or destroy during the push, so the promise must exist before it.
      const wanted = new Promise<void>((resolve) => (this.#resume = resolve));
      if (this.destroyed) return;
      if (!this.push(chunk)) await wanted;
    }
    if (this.#engine.hasTrailingBytes) this.push(null);
  }
}
