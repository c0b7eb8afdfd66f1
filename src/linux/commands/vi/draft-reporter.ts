import type { Disposable } from '../../../base/index.ts';
import { encodeDraft, encodeRemoteEdit } from '../../../formats/messages/index.ts';
import { encodeOutput } from '../../kernel/process/byte-text.ts';
import type { Process } from '../../kernel/process/process.ts';
import type { ViState } from './state.ts';
import type { TextBuffer } from './text/buffer.ts';

/** Reports take a tenth of what a terminal can draw, so a long text is sent less often. */
const bytesPerMs = 200;

/**
 * Sends the unsaved text to the terminal, whose window saves it if vi is cut off. A swap file would not do, because it
 * would be deleted with its container, node or lab.
 */
export class DraftReporter {
  private readonly process: Process;
  private readonly vi: ViState;
  /** What the terminal has. Undefined: no draft. */
  private sent: { readonly buffer: TextBuffer; readonly version: number } | undefined;
  private hasBegun = false;
  private pause: Disposable | undefined;
  private writing: Promise<void> = Promise.resolve();

  constructor(process: Process, vi: ViState) {
    this.process = process;
    this.vi = vi;
    process.onExit(() => this.pause?.dispose());
  }

  /** Call this before vi waits for a key. Never rejects. */
  report(): Promise<void> {
    const { buffer, file, settings, isModified } = this.vi;
    if (!isModified) return this.withdraw();
    const isKnown = this.sent?.buffer === buffer && this.sent.version === buffer.version;
    if (isKnown || this.pause !== undefined) return this.writing;

    const text = buffer.text();
    const encoded = file.decoded.encode(text, settings.fileformat);
    const content = typeof encoded === 'string' ? encodeOutput(text) : encoded;
    this.sent = { buffer, version: buffer.version };
    this.pause = this.process.system.clock.schedule(content.length / bytesPerMs, () => {
      this.pause = undefined;
      void this.report();
    });
    const begin = this.hasBegun ? '' : encodeRemoteEdit('begin');
    this.hasBegun = true;
    return this.write(begin + encodeDraft(file.name, content));
  }

  /** Tells the terminal that the text is saved, or that the user has discarded it. Never rejects. */
  withdraw(): Promise<void> {
    if (this.sent === undefined) return this.writing;
    this.pause?.dispose();
    this.pause = undefined;
    this.sent = undefined;
    return this.write(encodeDraft('', new Uint8Array()));
  }

  /** Keeps the order of messages. If the terminal is gone, drawing the screen reports that. */
  private write(messages: string): Promise<void> {
    this.writing = this.writing.then(() => this.process.print(messages)).catch(() => undefined);
    return this.writing;
  }
}
