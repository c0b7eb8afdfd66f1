import { fail, Quit, Unsupported } from '../errors.ts';
import type { ViState } from '../state.ts';
import { splitLines, TextBuffer } from '../text/buffer.ts';
import type { ExCall, ExCommand } from './ex-line.ts';

/** The `:` commands that read or write files, or end the editor. */
export const fileCommands: readonly ExCommand[] = [
  { names: 'w[rite]', range: 'file', run: write },
  { names: 'up[date] wa[ll]', range: 'file', run: update },
  { names: 'wq', range: 'file', run: (vi, call) => write(vi, call).then(() => quit(0)) },
  { names: 'x[it] exi[t] xa[ll] wqa[ll]', range: 'file', run: (vi, call) => update(vi, call).then(() => quit(0)) },
  { names: 'q[uit] qa[ll] quita[ll]', run: quitIfSaved },
  { names: 'cq[uit]', run: () => quit(1) },
  { names: 'e[dit]', run: edit },
  { names: 'r[ead]', range: 'gap', run: read },
];

function quit(exitCode: number): never {
  throw new Quit(exitCode);
}

function quitIfSaved(vi: ViState, { line, isForced }: ExCall): void {
  line.expectEnd();
  if (vi.isModified && !isForced) fail('No write since last change (:q! overrides)');
  quit(0);
}

/** `%` stands for the open file, which is also the default. */
function readFileName({ file }: ViState, { line }: ExCall): string {
  const typed = line.takeArgument();
  if (/^[!>+]/.test(typed)) throw new Unsupported(`'${typed}' in place of a file name`);
  if (/(?<!\\)\s/.test(typed)) fail('E172: Only one file name allowed');
  return typed.replace(/\\(.)|%/g, (_, escaped?: string) => escaped ?? file.name) || file.name;
}

async function write(vi: ViState, call: ExCall): Promise<void> {
  const { buffer, file } = vi;
  const { first, last, isForced } = call;
  const name = readFileName(vi, call);
  const isWhole = first === 0 && last === buffer.lastRow;
  if (!isWhole && name === file.name && !isForced) fail('E140: Use ! to write partial buffer');
  const { wrote, message } = await file.save(buffer.text(first, last), name, isForced, vi.settings.fileformat);
  if (wrote === 'nothing') fail(message);
  if (wrote === 'file') vi.savedVersion = isWhole ? buffer.version : -1;
  vi.message = message;
}

async function update(vi: ViState, call: ExCall): Promise<void> {
  if (vi.isModified) await write(vi, call);
  else readFileName(vi, call);
}

function edit(vi: ViState, call: ExCall): void {
  const name = readFileName(vi, call) || fail('E32: No file name');
  if (vi.isModified && !call.isForced) fail('No write since last change (:e! overrides)');
  const row = name === vi.file.name ? vi.cursor.row : 0;
  const file = vi.file.open(name, false);
  vi.buffer = new TextBuffer(file.decoded.text);
  vi.file = file;
  vi.savedVersion = vi.buffer.version;
  vi.settings.fileformat = file.decoded.format;
  vi.cursor = vi.buffer.firstNonBlank(row);
}

function read(vi: ViState, call: ExCall): void {
  if (call.isForced) throw new Unsupported("':r!'");
  const { text } = vi.file.open(readFileName(vi, call), true).decoded;
  vi.buffer.replaceLines(call.last + 1, 0, splitLines(text));
  vi.cursor = vi.buffer.firstNonBlank(call.last + 1);
}
