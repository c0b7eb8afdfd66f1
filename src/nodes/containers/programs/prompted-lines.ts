import type { Process } from '../process/process.ts';
import { LineEditor } from '../shell/line-editor.ts';
import { linesOf } from './input.ts';

/** The lines of standard input. On a terminal they have a prompt and can be edited, and Ctrl-C gives undefined. */
export async function* promptedLines(process: Process, prompt: () => string): AsyncGenerator<string | undefined> {
  const terminal = process.file(0)?.terminal;
  if (terminal === undefined) return yield* linesOf(process, '-');
  const editor = new LineEditor(process, () => []);
  while (true) {
    terminal.mode = 'raw';
    const line = await editor.readLine(prompt());
    terminal.mode = 'canonical';
    if (line === undefined) return;
    yield line === 'interrupted' ? undefined : line;
  }
}
