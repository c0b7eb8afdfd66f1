import { createDeferred } from '../../base/index.ts';
import { FileError, type Process } from '../../linux/kernel/index.ts';
import { type Answer, cancelledCode, inputBytesMax } from './node-messages.ts';

/** How many requests for input a program may have open. */
const requestsMax = 64;
const cancellation = new Error(cancelledCode);

/**
 * The standard input of a program in a child process. Other processes share it, as in `while read`, so the program gets
 * only the bytes that it asks for.
 */
export class ChildInput {
  private readonly process: Process;
  private readonly send: (answer: Answer) => void;
  /** By the id of each open request, what ends it. */
  private readonly cancels = new Map<number, () => void>();
  /** A terminal reports Ctrl-D only once. After a wait has seen it, the next read must get it too. */
  private isAtEnd = false;

  constructor(process: Process, send: (answer: Answer) => void) {
    this.process = process;
    this.send = send;
  }

  /**
   * Waits for input, and takes at most `length` bytes of it. The result is empty at the end of the input. With an id,
   * `cancel` can end the wait.
   */
  async read(length: number, id?: number): Promise<Uint8Array> {
    const file = this.process.file(0);
    const pending = this.isAtEnd ? undefined : file?.read();
    const cancelled = createDeferred<never>();
    if (id !== undefined)
      this.cancels.set(id, () => {
        pending?.cancel();
        cancelled.reject(cancellation);
      });
    const chunk = await this.process.block(Promise.race([pending?.chunk, cancelled.promise]), () => pending?.cancel());
    this.isAtEnd = chunk === undefined && length === 0;
    if (chunk === undefined) return new Uint8Array();

    const taken = chunk.subarray(0, Math.min(length, inputBytesMax));
    if (taken.length < chunk.length) file?.unread(chunk.subarray(taken.length));
    await this.process.step(taken.length);
    return taken;
  }

  /** Answers a request for input. */
  async answer(id: number, length: number): Promise<void> {
    if (this.cancels.size >= requestsMax || this.cancels.has(id) || length < 0)
      return this.send({ type: 'answer', id, error: { code: 'EINVAL' } });
    try {
      const data = Buffer.from(await this.read(length, id)).toString('base64');
      this.send({ type: 'answer', id, data });
    } catch (error) {
      const code = error instanceof FileError ? error.code : error === cancellation ? cancelledCode : 'EIO';
      this.send({ type: 'answer', id, error: { code } });
    } finally {
      this.cancels.delete(id);
    }
  }

  /** Ends a request, if it is still open. */
  cancel(id: number): void {
    this.cancels.get(id)?.();
  }

  /** Call it when the child has ended. Its process may go on as another program. */
  dispose(): void {
    for (const id of this.cancels.keys()) this.cancel(id);
  }
}
