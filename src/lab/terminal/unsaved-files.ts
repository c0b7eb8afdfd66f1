import { realpathSync } from 'node:fs';
import path from 'node:path';
import { createDeferred, createMutex } from '../../base/index.ts';
import { showInvisible } from '../../formats/index.ts';
import type { UnsavedFile } from '../../formats/messages/index.ts';
import { computerPathAt, type Process, type Terminal } from '../../linux/kernel/index.ts';
import { askYesNo } from './ask-yes-no.ts';
import type { TerminalContext } from './context.ts';

const yellow = (text: string): string => `\x1b[33m${text}\x1b[0m`;

type Context = Pick<TerminalContext, 't' | 'window'> & { readonly terminal: Terminal };

/** Tells the learner when a command reads a file that has unsaved changes, and offers to save it. */
export class UnsavedFiles {
  private readonly context: Context;
  private readonly notify: (text: string) => void;
  /** The commands of a pipeline ask one after the other. */
  private readonly mutex = createMutex();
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

  /** For a program of the computer, whose reads we can't see: treats each file below its working folder as read. */
  async beforeReadingFolder(process: Process): Promise<void> {
    const folder = computerPathAt(process.system.files, process.workingFolder);
    if (folder === undefined) return;
    const prefix = path.join(realPathOf(folder), path.sep);
    for (const file of this.files.keys())
      if (file.startsWith(prefix))
        await this.beforeRead(process, process.path(file.slice(prefix.length).replaceAll(path.sep, '/')), false);
  }

  private async offerToSave(process: Process, realPath: string, name: string, mayAsk: boolean): Promise<void> {
    const { t, terminal, window } = this.context;
    const file = this.files.get(realPath);
    if (file === undefined || window === undefined || process.exitCode !== undefined) return;
    // A line that was typed ahead is not an answer, and a full-screen program has the keys.
    const asks = mayAsk && !file.isAutoSaved && terminal.mode === 'canonical' && !terminal.hasInput;
    const saves = asks
      ? await this.ask(process, realPath, t('{0} has unsaved changes in the editor. Save it first?', name))
      : mayAsk && file.isAutoSaved;
    const outcome = saves ? await process.block(window.perform({ name: 'save', file: file.path })) : { isDone: false };
    if ('error' in outcome || !outcome.isDone)
      this.notify(
        yellow(t('{0} is not saved, so this command reads its old content. Save it, and run the command again.', name)),
      );
    else if (asks) this.notify(t('Saved {0}.', name));
  }

  /** Saving in the editor is a yes. */
  private ask(process: Process, realPath: string, question: string): Promise<boolean> {
    const { promise: otherAnswer, resolve } = createDeferred<boolean>();
    this.onUpdate = () => this.files.has(realPath) || resolve(true);
    return askYesNo(this.context.terminal, process, { text: yellow(question), defaultAnswer: true, otherAnswer });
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
