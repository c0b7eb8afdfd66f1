import { rmSync } from 'node:fs';
import path from 'node:path';
import type { BrowserContext } from 'playwright-core';

/** Snapshots of VS Code's DOM and a film of the screen cost much CPU time, so only TRACE=full adds them to the actions. */
const isFull = process.env['TRACE'] === 'full';
const traceOptions = { snapshots: isFull, screenshots: isFull, sources: true };
const clearedFolders = new Set<string>();
/** A window that hangs gives no screenshot. */
const screenshotMsMax = 20_000;

/** Records Playwright's trace of browser contexts, and keeps only the part that has failed. Its methods never reject. */
export class TraceRecorder {
  private readonly folder: string;
  /** The last request to each open context's tracing, which takes one at a time. */
  private readonly requests = new Map<BrowserContext, Promise<unknown>>();
  private hasSaved = false;

  /** Deletes what an earlier run has left in the folder, but not what another test of this run has. */
  constructor(folder: string) {
    this.folder = folder;
    if (!clearedFolders.has(folder)) rmSync(folder, { recursive: true, force: true });
    clearedFolders.add(folder);
  }

  /** Traces a context until it closes. */
  watch(context: BrowserContext): void {
    if (this.requests.has(context)) return;
    this.requests.set(context, context.tracing.start(traceOptions).catch(this.reportFor(context)));
    context.once('close', () => this.requests.delete(context));
  }

  /** Drops what has been recorded, so that the trace of a test that runs for hours stays small. */
  async discard(): Promise<void> {
    await Promise.all([...this.requests.keys()].map((context) => this.endChunk(context)));
  }

  /** Saves a screenshot of each open page and the trace of each context, and prints their paths. Later calls do nothing. */
  async saveOnce(title: string): Promise<void> {
    if (this.hasSaved) return;
    this.hasSaved = true;
    const stem = path.join(this.folder, title.replace(/\W+/g, '-').slice(0, 60));
    for (const [contextIndex, context] of [...this.requests.keys()].entries()) {
      for (const [pageIndex, page] of context.pages().entries()) {
        const file = `${stem}-${contextIndex}-${pageIndex}.png`;
        await page
          .screenshot({ path: file, timeout: screenshotMsMax })
          .then(() => console.log(`    screenshot: ${file}`), this.reportFor(context));
      }
      await this.endChunk(context, `${stem}-${contextIndex}.zip`);
    }
  }

  private async endChunk(context: BrowserContext, file?: string): Promise<void> {
    const request = this.requests.get(context)?.then(async () => {
      await context.tracing.stopChunk(file === undefined ? {} : { path: file });
      if (file !== undefined) console.log(`    trace: npx playwright-core show-trace ${file}`);
      await context.tracing.startChunk();
    });
    if (request === undefined) return;
    const settled = request.catch(this.reportFor(context));
    this.requests.set(context, settled);
    await settled;
  }

  /** A test may close a context at any moment, which is no error. */
  private reportFor(context: BrowserContext): (error: unknown) => void {
    return (error) => {
      if (this.requests.has(context)) console.log(`    not recorded: ${String(error)}`);
    };
  }
}
