import type { Process } from '../../kernel/process/process.ts';
import { programName } from '../../lib/error-messages.ts';

/** Asks a question of -i, and resolves with true for yes. It reads only one line of standard input. */
export async function ask(process: Process, question: string): Promise<boolean> {
  await process.write(2, `${programName(process)}: ${question}? `);
  return /y/i.test(await readAnswer(process));
}

/** Reads a line of standard input, and resolves with its first character, or '' if the input has ended. */
export async function readAnswer(process: Process): Promise<string> {
  let first: number | undefined;
  for (let chunk = await process.read(); chunk !== undefined; chunk = await process.read()) {
    first ??= chunk[0];
    const end = chunk.indexOf(10);
    if (end < 0) continue;
    if (end + 1 < chunk.length) process.file(0)?.unread(chunk.subarray(end + 1));
    break;
  }
  return first === undefined ? '' : String.fromCharCode(first);
}
