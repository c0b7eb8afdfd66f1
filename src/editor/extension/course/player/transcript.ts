import { stepsBetween } from '../../../../base/index.ts';
import type { ReplayEntry } from '../../../protocol/index.ts';
import type { PrintedOutput, Terminal } from './player-terminals.ts';

/** Of a command's output and of an edit, the panel gets so many of the last characters. */
const shownLengthMax = 4000;

/** The commands, edits and output of the step that is being played. */
export class Transcript {
  private readonly terminal: Terminal;
  /** `position` is the number of commands before the edit. */
  private edits: { readonly position: number; readonly entry: ReplayEntry }[] = [];
  /** How many commands of earlier steps still ran when this one began. They are left out. */
  private earlierCount = 0;

  constructor(terminal: Terminal) {
    this.terminal = terminal;
  }

  /** Of a command that was repeated, it has only the last try. */
  get entries(): readonly ReplayEntry[] {
    const { printed } = this;
    const editsAt = (index: number): readonly ReplayEntry[] =>
      this.edits.filter(({ position }) => position === index).map(({ entry }) => entry);
    const commands = printed.flatMap(({ command: { run, edit }, output }, index): readonly ReplayEntry[] => {
      const isRepeated = printed[index + 1]?.command.run === run && editsAt(index + 1).length === 0;
      const change = edit === undefined ? '' : `${changedLines(edit.replace, edit.with)}\n`;
      const entry = { kind: 'command', title: run, text: lastPart(change + output) } as const;
      return isRepeated ? editsAt(index) : [...editsAt(index), entry];
    });
    return [...commands, ...editsAt(printed.length)];
  }

  addEdit(file: string, before: string, after: string): void {
    const entry = { kind: 'edit', title: file, text: lastPart(changedLines(before, after)) } as const;
    this.edits.push({ position: this.printed.length, entry });
  }

  clear(): void {
    this.terminal.clear();
    this.earlierCount = this.terminal.printed?.length ?? 0;
    this.edits = [];
  }

  private get printed(): readonly PrintedOutput[] {
    return this.terminal.printed?.slice(this.earlierCount) ?? [];
  }
}

const lastPart = (text: string): string =>
  (text.length > shownLengthMax ? `…${text.slice(-shownLengthMax)}` : text).trimEnd();

/** The removed and added lines, marked with - and +, each change below the two lines before it. */
function changedLines(before: string, after: string): string {
  const comparison = stepsBetween(linesOf(before), linesOf(after));
  let result = comparison.next();
  while (!result.done) result = comparison.next();
  const lines = result.value;
  return lines
    .filter((_, index) => lines.slice(index, index + 3).some((line) => !line.startsWith(' ')))
    .map((line) => `${line[0]} ${line.slice(1)}`)
    .join('\n');
}

const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.trimEnd().split(/\r?\n/));
