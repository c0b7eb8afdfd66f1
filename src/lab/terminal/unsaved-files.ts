import { realpathSync } from 'node:fs';
import path from 'node:path';
import { createDeferred, createTurns, decodeText, encodeText } from '../../base/index.ts';
import { showInvisible } from '../../formats/index.ts';
import type { UnsavedFile } from '../../formats/messages/index.ts';
import { computerPathAt, type Process, type Terminal } from '../../nodes/containers/index.ts';
import type { TerminalContext } from './context.ts';

const texts = {
  en: {
    question: (name: string) => `${name} has unsaved changes in the editor. Save it first? [Y/n] `,
    saved: (name: string) => `Saved ${name}.`,
    readsOld: (name: string) =>
      `${name} is not saved, so this command reads its old content. Save it, and run the command again.`,
  },
  ko: {
    question: (name: string) => `${name} 파일에 저장하지 않은 내용이 있습니다. 먼저 저장할까요? [Y/n] `,
    saved: (name: string) => `${name} 파일을 저장했습니다.`,
    readsOld: (name: string) =>
      `${name} 파일이 저장되지 않아 수정 전 내용을 읽습니다. 저장한 뒤 명령을 다시 실행하세요.`,
  },
};

/** ㅛ is the Y key of a Korean keyboard. */
const yes = /^(?:y|yes|ㅛ|ㅇ|네|예|응)?$/i;
const yellow = (text: string): string => `\x1b[33m${text}\x1b[0m`;

type Context = Pick<TerminalContext, 'settings' | 'window'> & { readonly terminal: Terminal };

/** Tells the learner when a command reads a file that has unsaved changes, and offers to save it. */
export class UnsavedFiles {
  private readonly context: Context;
  private readonly notify: (text: string) => void;
  /** The commands of a pipeline ask one after the other. */
  private readonly mutex = createTurns();
  /** By real path. */
  private files: ReadonlyMap<string, UnsavedFile> = new Map();
  /** The files that were mentioned since the last command line. */
  private readonly mentioned = { foreground: new Set<string>(), background: new Set<string>() };
  /** False before the first command line, and once the current one has read a script, as `source` does. */
  private isTyped = false;
  private onUpdate: (() => void) | undefined;

  /** notify prints a line without breaking the prompt. */
  constructor(context: Context, notify: (text: string) => void) {
    this.context = context;
    this.notify = notify;
  }

  /** Takes the window's list. */
  update(files: readonly UnsavedFile[]): void {
    this.files = new Map(files.map((file) => [realPathOf(file.path), file]));
    this.onUpdate?.();
  }

  /** Call this when a command line starts. */
  startCommand(): void {
    for (const files of Object.values(this.mentioned)) files.clear();
    this.isTyped = true;
  }

  /** As in SystemSpec. Only a typed command in the foreground waits for an answer. */
  readonly beforeRead = (process: Process, file: string, isScript: boolean): Promise<void> | undefined => {
    const lineage = withAncestors(process);
    const isForeground = lineage.every(({ unattended }) => unattended !== 'background');
    // A typed `bash FILE` may ask about that file, because the script has not begun.
    const isInScript = lineage.slice(isScript ? 1 : 0).some(({ unattended }) => unattended === 'script');
    const mayAsk = isForeground && this.isTyped && !isInScript;
    if (isScript && isForeground) this.isTyped = false;
    const onComputer = this.files.size === 0 ? undefined : computerPathAt(process.system.files, file);
    if (onComputer === undefined) return undefined;
    const realPath = realPathOf(onComputer);
    if (!this.files.has(realPath)) return undefined;
    const name = showInvisible(path.posix.relative(process.workingFolder, file));
    const mentioned = this.mentioned[isForeground ? 'foreground' : 'background'];
    const offer = async () => {
      if (mentioned.has(realPath)) return;
      mentioned.add(realPath);
      await this.offerToSave(process, realPath, name, mayAsk);
    };
    return process.block(mayAsk ? this.mutex(offer) : offer());
  };

  private async offerToSave(process: Process, realPath: string, name: string, mayAsk: boolean): Promise<void> {
    const { settings, terminal, window } = this.context;
    const { question, saved, readsOld } = texts[settings.language];
    const file = this.files.get(realPath);
    if (file === undefined || window === undefined || process.exitCode !== undefined) return;
    // A line that was typed ahead is not an answer, and a full-screen program has the keys.
    const asks = mayAsk && !file.isAutoSaved && terminal.mode === 'canonical' && !terminal.hasInput;
    const saves = asks ? await this.ask(process, realPath, question(name)) : mayAsk && file.isAutoSaved;
    const outcome = saves ? await process.block(window.perform({ name: 'save', file: file.path })) : { isDone: false };
    if ('error' in outcome || !outcome.isDone) this.notify(yellow(readsOld(name)));
    else if (asks) this.notify(saved(name));
  }

  /** It uses the terminal itself, because the command's streams may be pipes. Saving in the editor is a yes. */
  private async ask(process: Process, realPath: string, question: string): Promise<boolean> {
    const { terminal } = this.context;
    void terminal.write(encodeText((terminal.screen.isRowEmpty ? '' : '\n') + yellow(question)));
    const line = terminal.read();
    const answer = createDeferred<boolean>();
    void line.chunk.then((bytes) => answer.resolve(bytes !== undefined && yes.test(decodeText(bytes).trim())));
    this.onUpdate = () => this.files.has(realPath) || answer.resolve(true);
    return process.block(answer.promise).finally(line.cancel);
  }
}

function withAncestors(process: Process): readonly Process[] {
  const lineage = [process];
  for (let above = process.parent; above !== undefined; above = above.parent) lineage.push(above);
  return lineage;
}

/** The editor and the terminal may reach a file through different links, or spell it in another case. */
function realPathOf(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    return file; // it was deleted
  }
}
