import { FileError } from '../../../files/inodes.ts';
import type { Process } from '../../../process/process.ts';
import { complainAbout, hasBusybox } from '../../error-messages.ts';
import { linesOf } from '../../input.ts';

/** The lines of sed's files. It reads one line ahead, to know the last one. */
export class LineInput {
  /** The number of the line that was taken last. */
  number = 0;
  /** True if the input has no line end after its last line. */
  isOpenEnded = false;
  private status = 0;
  private next: string | undefined;
  private readonly lines: AsyncGenerator<string, undefined>;

  private constructor(process: Process, paths: readonly string[], end: string) {
    this.lines = this.readAll(process, paths, end);
  }

  /** `end` is the character that ends a line. Files that can't be read are reported when they are reached. */
  static async open(process: Process, paths: readonly string[], end: string): Promise<LineInput> {
    const input = new LineInput(process, paths, end);
    input.next = (await input.lines.next()).value;
    return input;
  }

  get isAtEnd(): boolean {
    return this.next === undefined;
  }

  async take(): Promise<string> {
    const line = this.next ?? '';
    this.number++;
    this.next = (await this.lines.next()).value;
    return line;
  }

  /** Resolves with sed's exit code. */
  async close(): Promise<number> {
    await this.lines.return(undefined);
    return this.status;
  }

  private async *readAll(process: Process, paths: readonly string[], end: string): AsyncGenerator<string, undefined> {
    for (const path of paths) {
      try {
        this.isOpenEnded = false;
        yield* linesOf(process, path, end, () => (this.isOpenEnded = true));
      } catch (error) {
        this.status = await (hasBusybox(process) || !(error instanceof FileError)
          ? complainAbout(process, path, error)
          : process.complain(`sed: can't read ${path}: ${error.message}`, 2));
      }
    }
    return undefined;
  }
}

/** Prints text, and the pattern space as a line. If the input lacks its last line end, so does the output. */
export function createOutput(
  input: LineInput,
  end: string,
  write: (text: string) => Promise<void>,
): Record<'print' | 'printSpace', (text: string) => Promise<void>> {
  let owedEnd = '';
  const print = (text: string, owed = ''): Promise<void> => {
    const whole = owedEnd + text;
    owedEnd = owed;
    return write(whole);
  };
  return { print, printSpace: (text) => (input.isOpenEnded && input.isAtEnd ? print(text, end) : print(text + end)) };
}
