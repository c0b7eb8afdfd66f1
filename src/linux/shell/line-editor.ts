import { serverText } from '../../base/index.ts';
import type { TerminalControl } from '../kernel/process/open-file.ts';
import type { Process } from '../kernel/process/process.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';
import { type Completer, type Completion, formatChoices } from './editing/choices.ts';
import { DraftEditor } from './editing/draft-editor.ts';
import { type Action, actionsByKey } from './editing/key-bindings.ts';
import { type Key, KeyReader } from './editing/key-reader.ts';
import { PromptOutput } from './editing/prompt-output.ts';
import type { History } from './history.ts';

/** The maximum length of one command that is read line by line, in characters. */
export const commandLengthMax = 1024 * 1024;

/** A paste without brackets has ended when no input has come for so long. */
const pasteGapMs = 300;

const tooLongNotice = serverText(
  'The input is longer than {0} characters, so it was thrown away. Put it in a file.\n',
  commandLengthMax,
);

/** How the editing of a line has ended: by Enter, by Ctrl-C, or by Ctrl-D or a closed terminal. */
export type LineOutcome =
  { readonly kind: 'line'; readonly text: string } | { readonly kind: 'interrupted' } | { readonly kind: 'end' };

/** Reads lines from a terminal, with the keys of bash's Emacs mode. Only `wake` may be called while a method waits. */
export class LineEditor {
  /** It may hold colours and line breaks. A change shows with the next `edit`. */
  prompt = '';
  private readonly process: Process;
  private readonly terminal: TerminalControl;
  private readonly tooLongNotice: () => string;
  private readonly completer: Completer | undefined;
  private readonly keys: KeyReader;
  private readonly editor: DraftEditor;
  private readonly output: PromptOutput;
  private isWoken = false;
  private lastAction: Action | undefined;

  constructor(process: Process, terminal: TerminalControl, history: History, completer?: Completer) {
    this.process = process;
    this.terminal = terminal;
    this.tooLongNotice = () => process.system.spec.translateHint?.(tooLongNotice) ?? tooLongNotice;
    this.completer = completer;
    this.keys = new KeyReader(process, 3 * commandLengthMax);
    this.editor = new DraftEditor(history, commandLengthMax);
    this.output = new PromptOutput(process, terminal);
    const resizes = terminal.onResize(() => {
      this.output.noteResize();
      this.keys.wake();
    });
    process.onExit(() => resizes.dispose());
  }

  /** True if the next line has already come, as in a paste without brackets. */
  get hasNextLine(): boolean {
    return this.keys.hasLine;
  }

  /** Reads one line. For a caller that does nothing else in the meantime. */
  async readLine(prompt: string): Promise<LineOutcome> {
    await this.open(prompt);
    let outcome = await this.edit();
    while (outcome === undefined) outcome = await this.edit();
    this.release();
    return outcome;
  }

  /** Takes the terminal, with the keys that were typed ahead, and starts an empty line. */
  async open(prompt: string): Promise<void> {
    this.prompt = prompt;
    this.editor.reset('');
    this.lastAction = undefined;
    this.terminal.mode = 'raw';
    if (this.terminal.hasInput && !this.keys.hasLine) await this.keys.wait(0);
  }

  /** Gives the terminal to a program: in canonical mode, and with the keys that were typed ahead. */
  release(): void {
    this.keys.giveBack();
    this.terminal.mode = 'canonical';
    this.terminal.echoes = true;
  }

  /** Lets the user edit until the line ends. Returns undefined after `wake`; the next call then goes on. */
  async edit(): Promise<LineOutcome | undefined> {
    while (true) {
      for (let key = this.keys.next(); key !== undefined; key = this.keys.next()) {
        const outcome = await this.handleKey(key);
        await giveWay(this.process);
        if (outcome !== undefined) return outcome;
      }
      if (this.keys.isEnded) return this.hangUp();
      const { columns, rows } = this.terminal;
      if (!this.isWoken) await this.output.show(this.editor.view(this.prompt));
      if (this.isWoken) break;
      if (columns === this.terminal.columns && rows === this.terminal.rows) await this.keys.wait();
    }
    this.isWoken = false;
    return undefined;
  }

  /** Makes `edit` return, after the keys that have already come. */
  wake(): void {
    this.isWoken = true;
    this.keys.wake();
  }

  /** Replaces the draft, also during a search. Returns false, and tells the user, if the text is too long. */
  async setDraft(text: string): Promise<boolean> {
    this.editor.reset('');
    return this.paste(text);
  }

  /** Ends the line as Enter does. */
  async accept(): Promise<LineOutcome> {
    await this.output.leave(this.editor.view(this.prompt));
    return { kind: 'line', text: this.editor.draft.text };
  }

  /** Ends the line as Ctrl-C does. */
  async interrupt(): Promise<LineOutcome> {
    const view = this.editor.view(this.prompt);
    await this.output.leave({ ...view, text: `${view.text}^C` });
    return { kind: 'interrupted' };
  }

  /** Prints whole lines above the prompt. */
  printAbove(lines: string): Promise<void> {
    return this.output.printAbove(lines);
  }

  /** Throws away the rest of a paste without brackets, so that its lines don't run as commands, and says so. */
  async refuseLongInput(): Promise<LineOutcome> {
    do this.keys.discard();
    while (await this.keys.wait(pasteGapMs));
    await this.output.printAbove(this.tooLongNotice());
    return { kind: 'interrupted' };
  }

  private async handleKey(key: Key): Promise<LineOutcome | undefined> {
    const { editor, lastAction } = this;
    this.lastAction = undefined;
    if (key.kind === 'paste too long') await this.output.printAbove(this.tooLongNotice());
    else if (key.kind === 'paste') await this.paste(key.text);
    else if (key.kind === 'text' || lastAction === 'quoted-insert' || this.isPastedTab(key.sequence)) {
      if (!editor.insert(key.kind === 'text' ? key.text : key.sequence)) return this.refuseLongInput();
    } else {
      const action = actionsByKey.get(key.sequence);
      this.lastAction = action;
      if (action === 'interrupt') return this.interrupt();
      if (action === 'end-of-file' && editor.view('').text === '') return this.end();
      editor.perform(action);
      if (action === 'accept-line') return this.accept();
      if (action === 'clear-screen') await this.output.clear();
      if (action === 'complete') await this.complete(lastAction === 'complete');
    }
    return undefined;
  }

  /** Nobody types so fast that other keys come together with a Tab. */
  private isPastedTab(sequence: string): boolean {
    return sequence === '\t' && this.keys.hasMoreThanTabs;
  }

  private async paste(text: string): Promise<boolean> {
    const fits = this.editor.insert(text.replace(/\r\n?/g, '\n').replace(/[\0-\x08\x0b-\x1f\x7f-\x9f]/g, ''));
    if (!fits) await this.output.printAbove(this.tooLongNotice());
    return fits;
  }

  private async end(): Promise<LineOutcome> {
    await this.output.show(this.editor.view(this.prompt));
    await this.output.close();
    return { kind: 'end' };
  }

  /** Input from a file may lack its last line break. But a learner who closes the terminal wants nothing to run. */
  private hangUp(): Promise<LineOutcome> {
    const runsDraft = this.editor.draft.text !== '' && this.process.system.spec.profile.prompt === 'plain';
    return runsDraft ? this.accept() : this.end();
  }

  /** Completes the word at the cursor. If that adds nothing, a repeated Tab lists the choices. */
  private async complete(isRepeated: boolean): Promise<void> {
    const { draft } = this.editor;
    await this.output.show(this.editor.view(this.prompt));
    const completion = await this.findCompletion(draft.text.slice(0, draft.cursor));
    if (completion === undefined) return;
    const { from, replacement, choices } = completion;
    if (replacement !== draft.text.slice(from, draft.cursor)) {
      const doublesBlank = replacement.endsWith(' ') && draft.text[draft.cursor] === ' ';
      draft.replace(from, draft.cursor + (doublesBlank ? 1 : 0), replacement);
    } else if (isRepeated && choices.length > 0) {
      await this.output.leave(this.editor.view(this.prompt));
      await this.output.printAbove(formatChoices(choices, this.output.size.columns));
    }
  }

  /** Asks the completer, and gives up as soon as the user presses another key. */
  private async findCompletion(text: string): Promise<Completion | undefined> {
    if (this.completer === undefined) return undefined;
    const abort = new AbortController();
    let isDone = false;
    const completion = this.completer(text, abort.signal);
    const finish = () => {
      isDone = true;
      if (!abort.signal.aborted) this.keys.wake();
    };
    completion.then(finish, finish);
    while (!isDone && !this.isWoken && !this.keys.isEnded && !this.keys.hasMoreThanTabs) await this.keys.wait();
    if (isDone) return completion;
    abort.abort();
    return undefined;
  }
}
