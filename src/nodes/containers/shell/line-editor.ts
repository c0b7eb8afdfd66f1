import { decodeText } from '../../../base/index.ts';
import type { Process } from '../process/process.ts';

/** How many lines an interactive shell remembers. */
const historyLinesMax = 500;
const lineLettersMax = 16 * 1024;

/** Terminals send these keys in several ways. */
const sameKeys = new Map<string, string>(
  Object.entries({
    enter: ['\r', '\n'],
    erase: ['\b', '\x7f'],
    home: ['\x01', '\x1b[H', '\x1bOH', '\x1b[1~'],
    end: ['\x05', '\x1b[F', '\x1bOF', '\x1b[4~'],
    up: ['\x1b[A', '\x1bOA'],
    down: ['\x1b[B', '\x1bOB'],
    right: ['\x1b[C', '\x1bOC'],
    left: ['\x1b[D', '\x1bOD'],
  }).flatMap(([name, keys]) => keys.map((key) => [key, name])),
);

/** Reads lines from a terminal in raw mode. Supports echo, erase, the arrow keys, Ctrl-A C D E K L U W, and history. */
export class LineEditor {
  private readonly process: Process;
  private readonly history: string[] = [];
  private readonly complete: (line: string) => readonly string[];
  private pending = '';

  /** complete: returns possible words for the end of a line. */
  constructor(process: Process, complete: (line: string) => readonly string[]) {
    this.process = process;
    this.complete = complete;
  }

  /**
   * Reads the next line. Returns 'interrupted' after Ctrl-C, and undefined at the end: Ctrl-D on an empty line, or a
   * closed terminal.
   */
  async readLine(prompt: string): Promise<string | 'interrupted' | undefined> {
    await this.process.write(2, prompt);
    const letters: string[] = [];
    let cursor = 0;
    let recalled = this.history.length;
    let draft = '';
    const show = async (text: string) => this.process.write(2, text);
    const redraw = async (next: readonly string[], nextCursor: number) => {
      let same = 0;
      while (same < letters.length && letters[same] === next[same]) same++;
      let text = cursor > same ? '\b'.repeat(cursor - same) : letters.slice(cursor, same).join('');
      text += next.slice(same).join('');
      const extra = letters.length - next.length;
      if (extra > 0) text += ' '.repeat(extra) + '\b'.repeat(extra);
      text += '\b'.repeat(next.length - nextCursor);
      letters.splice(0, letters.length, ...next);
      cursor = nextCursor;
      await show(text);
    };
    const recall = async (index: number) => {
      if (index < 0 || index > this.history.length) return;
      if (recalled === this.history.length) draft = letters.join('');
      recalled = index;
      const line = [...(this.history[index] ?? draft)];
      await redraw(line, line.length);
    };
    const remove = (from: number, to: number) => redraw([...letters.slice(0, from), ...letters.slice(to)], from);
    while (true) {
      const key = await this.nextKey();
      if (key === undefined) return letters.length > 0 ? letters.join('') : undefined;
      switch (sameKeys.get(key) ?? key) {
        case 'enter': {
          await show('\n');
          const line = letters.join('');
          if (line.trim() !== '' && this.history.at(-1) !== line) this.history.push(line);
          if (this.history.length > historyLinesMax) this.history.shift();
          return line;
        }
        case '\x03':
          await show('^C\n');
          return 'interrupted';
        case '\x04':
          if (letters.length === 0) return undefined;
          if (cursor < letters.length) await remove(cursor, cursor + 1);
          break;
        case 'erase':
          if (cursor > 0) await remove(cursor - 1, cursor);
          break;
        case '\x1b[3~':
          if (cursor < letters.length) await remove(cursor, cursor + 1);
          break;
        case 'home':
          await redraw([...letters], 0);
          break;
        case 'end':
          await redraw([...letters], letters.length);
          break;
        case '\x0b':
          await remove(cursor, letters.length);
          break;
        case '\x15':
          await remove(0, cursor);
          break;
        case '\x17': {
          let from = cursor;
          while (from > 0 && letters[from - 1] === ' ') from--;
          while (from > 0 && letters[from - 1] !== ' ') from--;
          await remove(from, cursor);
          break;
        }
        case '\x0c':
          await show(`\x1b[H\x1b[J${prompt}${letters.join('')}${'\b'.repeat(letters.length - cursor)}`);
          break;
        case 'up':
          await recall(recalled - 1);
          break;
        case 'down':
          await recall(recalled + 1);
          break;
        case 'left':
          if (cursor > 0) await redraw([...letters], cursor - 1);
          break;
        case 'right':
          if (cursor < letters.length) await redraw([...letters], cursor + 1);
          break;
        case '\t': {
          const added = this.completion(letters.slice(0, cursor).join(''));
          if (added !== '')
            await redraw([...letters.slice(0, cursor), ...added, ...letters.slice(cursor)], cursor + [...added].length);
          break;
        }
        default:
          if (key.startsWith('\x1b') || key < ' ' || letters.length >= lineLettersMax) break;
          await redraw([...letters.slice(0, cursor), key, ...letters.slice(cursor)], cursor + 1);
      }
    }
  }

  /** The text that can be added to the last word because all possible words have it. */
  private completion(line: string): string {
    const word = lastWord(line);
    const choices = this.complete(line).filter((choice) => choice.startsWith(word));
    const first = choices[0];
    if (first === undefined) return '';
    let length = first.length;
    for (const choice of choices) while (!choice.startsWith(first.slice(0, length))) length--;
    const whole = first.slice(word.length, length);
    return choices.length === 1 && !first.endsWith('/') ? `${whole} ` : whole;
  }

  /** Reads one key: a character, a control character or an escape sequence. */
  private async nextKey(): Promise<string | undefined> {
    if (this.pending === '') {
      const chunk = await this.process.read(0);
      if (chunk === undefined) return undefined;
      this.pending = decodeText(chunk);
    }
    const key = /^(?:\x1b(?:\[[0-9;]*[A-Za-z~]|O[A-Za-z])|[\s\S])/u.exec(this.pending)?.[0] ?? '';
    this.pending = this.pending.slice(key.length);
    // Some terminals send CR LF.
    if (key === '\r' && this.pending.startsWith('\n')) this.pending = this.pending.slice(1);
    return key;
  }

  /** Returns keys that the user pressed too early. They are for the command that runs next. */
  takePending(): string {
    const { pending } = this;
    this.pending = '';
    return pending;
  }
}

/** The text after the last blank of a line. */
export function lastWord(line: string): string {
  return line.slice(Math.max(line.lastIndexOf(' '), line.lastIndexOf('\t')) + 1);
}
