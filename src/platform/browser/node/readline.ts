import { EventEmitter, on } from './events.ts';

/** The lines of a stream. There is no prompt and no editing. */
class Interface extends EventEmitter {
  private readonly stopReading: () => void;
  private isClosed = false;

  constructor(input: NodeJS.ReadableStream) {
    super();
    const decoder = new TextDecoder();
    let rest = '';
    let endedInReturn = false;
    const onData = (chunk: string | Uint8Array) => {
      const text = typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
      const lines = (rest + (endedInReturn ? text.replace(/^\n/, '') : text)).split(/\r\n|\n|\r/);
      endedInReturn = text.endsWith('\r');
      rest = lines.pop() ?? '';
      for (const line of lines) this.emit('line', line);
    };
    const onEnd = () => {
      if (rest !== '') this.emit('line', rest);
      this.close();
    };
    const onError = (error: unknown) => this.emit('error', error);
    input.on('data', onData).on('end', onEnd).on('error', onError).resume();
    this.stopReading = () => input.off('data', onData).off('end', onEnd).off('error', onError).pause();
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.stopReading();
    this.emit('close');
  }

  async *[Symbol.asyncIterator](): AsyncIterator<string> {
    if (this.isClosed) return;
    for await (const [line] of on(this, 'line', { close: ['close'] })) yield line as string;
  }
}

/** Reads a stream line by line. */
export function createInterface(source: NodeJS.ReadableStream | { readonly input: NodeJS.ReadableStream }): Interface {
  return new Interface('input' in source ? source.input : source);
}
