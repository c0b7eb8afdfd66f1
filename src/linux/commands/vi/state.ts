import type { EditedFile } from './edited-file.ts';
import { type Keyboard, KeyInput } from './keys.ts';
import { defaultOptions, effectiveOptions, type ViOptions } from './options.ts';
import { type Position, TextBuffer } from './text/buffer.ts';
import { cellOf } from './text/characters.ts';
import type { Shape } from './text/region.ts';
import { Registers } from './text/registers.ts';

/** What is typed before a command, as in `"a3`. */
export interface Prefix {
  /** 1 if none was typed. */
  readonly count: number;
  readonly hasCount: boolean;
  readonly register: string;
}

/** Visual mode. The cursor is the other end. */
export interface Selection {
  readonly shape: Shape;
  readonly anchor: Position;
}

/** The size of a selection. For characters on several lines, `cells` counts from the start of the last one. */
export interface Extent {
  readonly shape: Shape;
  readonly rowsBelow: number;
  readonly cells: number;
}

/** What the commands that repeat something remember. */
interface Repeatable {
  change?: { readonly prefix: Prefix; readonly keys: string; readonly extent: Extent | undefined };
  find?: { readonly command: string; readonly character: string };
  pattern?: string;
  searchedBackward?: boolean;
  substitution?: { readonly pattern: string; readonly replacement: string; readonly flags: string };
  macro?: string;
  selection?: { readonly shape: Shape; readonly isReversed: boolean; readonly wantedCell: number | undefined };
}

/** What the editor needs of its file. */
export type ViFile = Pick<EditedFile, 'name' | 'decoded' | 'save' | 'open'>;

/** A row of a table of commands. It throws ViError if it fails. */
export type ViCommand = (vi: ViState, prefix: Prefix) => unknown;

/** All the state of one editor. Editors share nothing. */
export class ViState {
  file: ViFile;
  buffer: TextBuffer;
  savedVersion = 0;
  readonly keyboard: Keyboard;
  readonly input: KeyInput;
  readonly registers = new Registers();
  readonly settings: ViOptions = { ...defaultOptions };
  readonly settingsBeforePaste: Partial<ViOptions> = {};
  readonly last: Repeatable = {};
  readonly history: Record<'commands' | 'searches', string[]> = { commands: [], searches: [] };
  /** The first and last row on the screen, and the rows that it has room for. */
  readonly view = { top: 0, bottom: 22, height: 23 };
  /** Runs one command of normal mode, for `:normal` and Ctrl-O. */
  readonly runCommand: () => Promise<void>;
  mode: 'normal' | 'insert' | 'replace' = 'normal';
  /** During Ctrl-O: the input depth of the insert mode that waits. */
  suspendedInsertDepth: number | undefined;
  selection: Selection | undefined;
  /** The cell that `j` and `k` aim for. Undefined: the cursor's. */
  wantedCell: number | undefined;
  message = '';
  /** A pod with a hostPath may have written the vimrc, so that can't edit or write files as the user. */
  isReadingVimrc = false;
  /** The line that is being typed after `:` or `/`, split at its cursor. */
  prompt: { readonly before: string; readonly after: string } | undefined;

  /** Throws ViError if the file has too many lines. */
  constructor(file: ViFile, keyboard: Keyboard, runCommand: (vi: ViState) => Promise<void>) {
    this.file = file;
    this.buffer = new TextBuffer(file.decoded.text);
    this.settings.fileformat = file.decoded.format;
    this.keyboard = keyboard;
    this.input = new KeyInput(keyboard);
    this.runCommand = () => runCommand(this);
  }

  get options(): Readonly<ViOptions> {
    return effectiveOptions(this.settings);
  }

  get isModified(): boolean {
    return this.buffer.version !== this.savedVersion;
  }

  get cursor(): Position {
    return this.buffer.cursor;
  }

  set cursor(position: Position) {
    this.buffer.cursor = position;
    this.wantedCell = undefined;
  }

  /** The first cell of the character at a position. */
  cellAt({ row, column }: Position): number {
    return cellOf(this.buffer.line(row), column, this.settings.tabstop);
  }
}
