import { fail } from './errors.ts';
import { visibleForm } from './text/characters.ts';
import { checkSize, viLengthMax } from './text/limits.ts';

/** What a terminal sends for the keys that have names. */
export const keys = {
  escape: '\x1b',
  enter: '\r',
  backspace: '\b',
  up: '\x1b[A',
  down: '\x1b[B',
  right: '\x1b[C',
  left: '\x1b[D',
  home: '\x1b[H',
  end: '\x1b[F',
  insert: '\x1b[2~',
  delete: '\x1b[3~',
  pageUp: '\x1b[5~',
  pageDown: '\x1b[6~',
  pasteStart: '\x1b[200~',
  pasteEnd: '\x1b[201~',
} as const;

/** A letter with Ctrl. */
export const control = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) & 31);

/** True for Esc and Ctrl-C. */
export const isCancel = (key: string): boolean => key === keys.escape || key === control('c');

/** True for a key that is an escape sequence. */
export const isSpecialKey = (key: string): boolean => key.startsWith('\x1b[');

/** A whole paste, with its brackets, is one key. Returns its text, or undefined for any other key. */
export const pastedText = (key: string): string | undefined =>
  key.startsWith(keys.pasteStart) ? key.slice(keys.pasteStart.length, -keys.pasteEnd.length) : undefined;

/** Keys as a message quotes them. */
export const quoteKeys = (typed: string): string => `'${Array.from(typed.slice(0, 20), visibleForm).join('')}'`;

/** Where typed keys come from. */
export interface Keyboard {
  /** Rejects with Quit when the input has ended. */
  read(): Promise<string>;
  /** Call it in every loop that may be long. It lets the cluster work, and rejects with Interrupted after Ctrl-C. */
  pause(): Promise<void> | undefined;
}

interface Replay {
  readonly text: string;
  offset: number;
  count: number;
}

const nestingMax = 50;
const replayedKey = /\x1b\[200~.*?(?:\x1b\[201~|$)|\x1b\[[\d;]{0,8}[A-Z~]|./suy;

/** Gives out the keys of macros, `.` and `:normal` before those of the keyboard. */
export class KeyInput {
  /** The keys of the current command, for `.`. */
  log = '';
  recording: { readonly register: string; text: string } | undefined;
  /** How many calls of `runOn` are under way. */
  depth = 0;
  private readonly keyboard: Keyboard;
  private replays: Replay[] = [];

  constructor(keyboard: Keyboard) {
    this.keyboard = keyboard;
  }

  get hasReplay(): boolean {
    return this.replays.length > 0;
  }

  /** True if the next key comes from the user. */
  get isTyped(): boolean {
    return !this.hasReplay && this.depth === 0;
  }

  async next(): Promise<string> {
    await this.keyboard.pause();
    const { isTyped, recording } = this;
    const key = isTyped ? await this.keyboard.read() : this.nextReplayed();
    // Beyond the limit these stop growing, and `replay` refuses them.
    if (isTyped && recording !== undefined && recording.text.length < 2 * viLengthMax) recording.text += key;
    if (this.log.length < 2 * viLengthMax) this.log += key;
    return key;
  }

  /** The argument of `f`, `r` and the like. Throws ViError if the user cancels. */
  async character(): Promise<string> {
    const key = await this.next();
    return isCancel(key) || isSpecialKey(key) ? fail() : key;
  }

  /** Puts keys in front of all others. */
  replay(text: string, count = 1): void {
    checkSize(text.length);
    if (this.replays.length >= nestingMax) fail('E169: Command too recursive');
    if (text !== '' && count > 0) this.replays.push({ text, offset: 0, count });
  }

  dropReplays(): void {
    this.replays = [];
  }

  /** Calls `step` until it has used up the given keys. If it reads more, it gets Esc. */
  async runOn(text: string, count: number, step: () => Promise<unknown>): Promise<void> {
    if (this.depth >= nestingMax) fail('E169: Command too recursive');
    const { replays, log } = this;
    this.replays = [];
    this.depth++;
    try {
      this.replay(text, count);
      while (this.hasReplay) await step();
    } finally {
      this.depth--;
      this.replays = replays;
      this.log = log;
    }
  }

  private nextReplayed(): string {
    const replay = this.replays.at(-1);
    if (replay === undefined) return keys.escape;
    replayedKey.lastIndex = replay.offset;
    const key = replayedKey.exec(replay.text)?.[0] ?? keys.escape;
    replay.offset = (replay.offset + key.length) % replay.text.length;
    if (replay.offset === 0 && --replay.count === 0) this.replays.pop();
    return key;
  }
}
