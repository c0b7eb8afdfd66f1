/** What programs that use the whole terminal share. */
import type { Process } from '../kernel/process/process.ts';

/** Moves the cursor to the top and empties the screen. */
export const clearScreen = '\x1b[H\x1b[J';

/** An escape sequence, or one character. */
const keyPattern = /\x1b\[[\d;]{0,8}[A-Z~]|./gsu;

/** The keys that the user presses, until the input ends. The terminal neither shows nor edits them while the process runs. */
export async function* keysOf(process: Process): AsyncGenerator<string, void> {
  for await (const batch of keyBatchesOf(process)) yield* batch;
}

/** Like keysOf, with the keys that have arrived together in one list. */
export async function* keyBatchesOf(process: Process): AsyncGenerator<readonly string[], void> {
  const terminal = process.file(0)?.terminal;
  if (terminal !== undefined) {
    const { mode } = terminal;
    terminal.mode = 'raw';
    process.onExit(() => {
      terminal.mode = mode;
    });
  }
  const decoder = new TextDecoder();
  for (let chunk = await process.read(); chunk !== undefined; chunk = await process.read())
    yield decoder.decode(chunk, { stream: true }).match(keyPattern) ?? [];
}

/** The size of the process's terminal. A client may send any numbers. */
export function screenSize(
  process: Process,
  terminal = process.file(1)?.terminal,
): { readonly columns: number; readonly rows: number } {
  const { columns = 0, rows = 0 } = terminal ?? {};
  return { columns: columns < 10 ? 80 : Math.min(columns, 500), rows: rows < 3 ? 24 : Math.min(rows, 200) };
}
