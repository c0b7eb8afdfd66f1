import type { OpenFile } from '../kernel/process/open-file.ts';
import { openPath } from '../kernel/process/open-path.ts';
import type { Process } from '../kernel/process/process.ts';
import { partLength } from './long-bytes.ts';
import { giveWay } from './cpu-and-memory.ts';
import { UsageError } from './command/index.ts';

/** Output of programs that are working on lines. It is written before the program waits for more input. */
const heldOutput = new WeakMap<Process, string>();

/** Collects what a process prints from now on, because many small writes are slow. */
export function holdOutput(process: Process): void {
  heldOutput.set(process, '');
}

/** Writes what was collected, and stops collecting. */
export async function releaseOutput(process: Process): Promise<void> {
  const text = heldOutput.get(process);
  heldOutput.delete(process);
  if (text !== undefined && text !== '') await printText(process, text);
}

/** Writes text to standard output. Long texts are written in parts, with pauses for the cluster. */
export async function printText(process: Process, text: string): Promise<void> {
  const held = heldOutput.get(process);
  if (held !== undefined) {
    heldOutput.set(process, held + text);
    if (held.length + text.length < partLength) return undefined;
    await releaseOutput(process);
    return holdOutput(process);
  }
  const pause = giveWay(process);
  if (pause !== undefined) await pause;
  if (text.length <= partLength) return process.print(text);
  for (let from = 0; from < text.length;) {
    let to = Math.min(from + partLength, text.length);
    // Do not split a character in two.
    if (/[\ud800-\udbff]/.test(text[to - 1] as string)) to = Math.min(to + 1, text.length);
    await process.print(text.slice(from, to));
    from = to;
    await giveWay(process);
  }
}

/** Writes lines to standard output, many at a time. */
export async function printLines(process: Process, lines: Iterable<string>): Promise<void> {
  let part = '';
  for (const line of lines) {
    part += `${line}\n`;
    if (part.length < 32 * 1024) continue;
    await printText(process, part);
    part = '';
  }
  if (part !== '') await process.print(part);
}

/** Prints one line or several, and resolves with the exit code 0, for `return printResult(…)`. */
export async function printResult(process: Process, lines: string | readonly string[]): Promise<number> {
  await printText(process, typeof lines === 'string' ? `${lines}\n` : lines.map((line) => `${line}\n`).join(''));
  return 0;
}

/** Opens a file for writing, or standard output if the path is `-`. The caller releases it. Throws FileError. */
export function openOutput(process: Process, path: string): OpenFile | undefined {
  return path === '-' ? process.file(1)?.retain() : openPath(process, path, 'write');
}

/** Writes to an open file, and waits until it has room for more. Throws FileError. */
export async function writeTo(process: Process, file: OpenFile | undefined, chunk: Uint8Array): Promise<void> {
  const room = file?.write(chunk);
  if (room !== undefined) await process.block(room);
}

/** True if `--color[=WHEN]` asks for colours on this standard output. Undefined: the option was not given. */
export function wantsColor(process: Process, when: string | undefined): boolean {
  if (when === undefined || /^(?:never|no|none)$/.test(when)) return false;
  if (/^(?:always|yes|force)$/.test(when)) return true;
  if (!/^(?:auto|tty|if-tty|)$/.test(when)) throw new UsageError(`invalid argument '${when}' for '--color'`);
  return process.file(1)?.terminal !== undefined;
}
