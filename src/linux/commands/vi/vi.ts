import { displayWidth } from '../../../base/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import { giveWay } from '../../lib/cpu-and-memory.ts';
import { keysOf, screenSize } from '../../lib/full-screen.ts';
import { ViEditor } from './editor.ts';
import { EditedFile } from './edited-file.ts';
import { defineCommand, flag, unsupported } from '../../lib/command/index.ts';

const help = 'i a o Esc | h j k l w b 0 $ gg G | x r dw cw D dd yy p J u | / n | :w :q :wq :q!';

/** It has the most used keys, and no regular expressions. */
export const vi = defineCommand({
  summary: 'Edit a text file in the terminal',
  usage: '[+LINE | +/TEXT] [FILE]',
  details: `Press i to type. Press Esc, then :wq to save and quit, or :q! to quit. Keys:\n${help}`,
  helpFlags: '-h',
  flags: {
    isReadOnly: flag.boolean('-R', 'Open the file read-only'),
    noSwapFile: flag.noEffect('-n', 'there is never a swap file'),
    lacking: flag.notSimulated('-b, -C, -N, -X, -Z, -l, -o, -O, -p, --clean, --noplugin'),
  },
  async run(process, { isReadOnly }, operands) {
    const jumps = operands.filter((operand) => operand.startsWith('+'));
    const [name = '', other] = operands.filter((operand) => !operand.startsWith('+'));
    if (other !== undefined) await process.complain(`vi: warning: this lab's vi opens only the first file, ${name}`);
    for (const jump of jumps) if (!/^\+(?:\d*|\/.+)$/.test(jump)) throw unsupported(jump);
    if (process.file(0)?.terminal === undefined)
      return process.complain('vi: this is not a terminal. Use -it, as in: kubectl exec -it POD -- vi FILE');
    const session = new Session(process, new EditedFile(process, name, isReadOnly));
    for (const jump of jumps)
      for (const key of jump === '+' ? 'G' : `${jump.replace(/^\+(?=\d)/, '+:').slice(1)}\r`) await session.press(key);
    await process.print(`\x1b[?1049h${session.screen()}`);
    for await (const key of keysOf(process)) {
      if (await session.press(key)) break;
      await process.print(session.screen());
      await giveWay(process);
    }
    await process.print('\x1b[?1049l');
    return 0;
  },
});

/** An editor with its file and its screen. */
class Session {
  private readonly process: Process;
  private readonly editor: ViEditor;
  private readonly file: EditedFile;
  private saved: readonly string[];
  private topRow = 0;
  private shown: readonly string[] = [];

  constructor(process: Process, file: EditedFile) {
    this.process = process;
    this.file = file;
    this.editor = new ViEditor(file.decoded.text);
    this.editor.status = 'i: type text   Esc, then :wq: save and quit   :q!: quit   :help';
    this.saved = this.editor.text.lines;
  }

  /** Returns true if vi ends. */
  async press(key: string): Promise<boolean> {
    const { editor } = this;
    const typed = editor.press(key);
    if (typed === undefined || typed === '') return false;
    const [, command, force, name = this.file.name] = /^(wq|w|q|x)(!?)(?: +(\S+))?$/.exec(typed) ?? [];
    const isChanged = editor.text.lines !== this.saved;
    if (command === undefined) editor.status = typed === 'help' ? help : `This lab's vi does not have ':${typed}'`;
    else if (command !== 'q')
      return ((command === 'x' && !isChanged) || (await this.save(name, force === '!'))) && command !== 'w';
    else if (isChanged && force === '') editor.status = 'No write since last change (:q! overrides)';
    else return true;
    return false;
  }

  /** What brings the terminal up to date: the rows that have changed, and the cursor. Long lines scroll sideways. */
  screen(): string {
    const { text, mode, status } = this.editor;
    const { columns, rows } = screenSize(this.process);
    this.topRow = Math.min(Math.max(this.topRow, text.row - rows + 2), text.row);
    const from =
      cellsOf(text.line.slice(0, Math.min(text.column, columns))).length < columns
        ? 0
        : Math.max(0, text.column - (columns >> 3));
    const clip = (line: string) =>
      cellsOf(line.slice(0, 2 * columns))
        .slice(0, columns - 1)
        .join('');
    const about = `${mode === 'insert' ? '-- INSERT -- ' : ''}${this.file.name || 'No file'}${text.lines === this.saved ? '' : ' [Modified]'} ${text.row + 1}/${text.lines.length}`;
    const next = Array.from({ length: rows - 1 }, (_, row) => clip(text.lines[this.topRow + row]?.slice(from) ?? '~'));
    next.push(clip(status || about));
    const changes = next.map((line, row) => (line === this.shown[row] ? '' : `\x1b[${row + 1};1H${line}\x1b[K`));
    this.shown = next;
    const [row, before] =
      mode === 'command' ? [rows, status] : [text.row - this.topRow + 1, text.line.slice(from, text.column)];
    return `${changes.join('')}\x1b[${row};${cellsOf(before).length + 1}H`;
  }

  private async save(name: string, isForced: boolean): Promise<boolean> {
    const { editor } = this;
    const { wrote, message } = await this.file.save(editor.text.whole, name, isForced);
    editor.status = message;
    if (wrote === 'file') this.saved = editor.text.lines;
    return wrote !== 'nothing';
  }
}

/** What each column of the terminal shows of a text. The second column of a wide character is empty. */
function cellsOf(text: string): readonly string[] {
  const cells: string[] = [];
  for (const letter of text) {
    if (letter === '\t') cells.push(...' '.repeat(8 - (cells.length % 8)));
    else if (displayWidth(letter) === 2) cells.push(letter, '');
    else cells.push(/[\p{Cc}\p{Cs}]/u.test(letter) ? '?' : letter);
  }
  return cells;
}
