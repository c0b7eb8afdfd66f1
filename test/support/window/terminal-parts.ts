import type { JSHandle, Page } from 'playwright-core';
import type { Command } from '../../../src/editor/extension/course/player/learner-script.ts';
import { until } from '../../../scripts/lesson/until.ts';

/** What the walks use of xterm.js, which VS Code leaves on a terminal's element for its own tests. */
export interface Xterm {
  clear(): void;
  input(text: string): void;
  readonly buffer: {
    readonly active: {
      readonly length: number;
      getLine(index: number): { readonly isWrapped: boolean; translateToString(trims: boolean): string } | undefined;
    };
  };
}

const visible = '.terminal-wrapper.active:visible';
const activeGroup = '.editor-group-container.active';

/** All text of a terminal, also what has scrolled away. Wrapped lines are joined. */
export function readXterm(xterm: JSHandle<Xterm>): Promise<string> {
  return xterm.evaluate(({ buffer: { active: buffer } }) => {
    const lines = Array.from({ length: buffer.length }, (_, index) => buffer.getLine(index));
    const texts = lines.map((line, index) =>
      lines[index + 1]?.isWrapped ? line?.translateToString(false) : `${line?.translateToString(true)}\n`,
    );
    return texts.join('').trimEnd();
  });
}

/** True if a terminal's text ends with the lab's prompt. */
export const endsWithPrompt = (text: string): boolean => /\S \$$/.test(text);

/** Uses the terminal that is in sight. Of two, it prefers the one in the active group. */
export function terminalOf(page: Page) {
  const element = page
    .locator(`${activeGroup} ${visible}, body:not(:has(${activeGroup} .terminal-wrapper)) ${visible}`)
    .first();
  const xterm = (): Promise<JSHandle<Xterm>> =>
    element.evaluateHandle((wrapper) => (wrapper as unknown as { readonly xterm: Xterm }).xterm);
  const text = async (): Promise<string> => readXterm(await xterm());
  const focus = (): Promise<void> => element.locator('textarea').first().focus(); // VS Code may add a second
  const waitFor = async (what: string, holds: (text: string) => boolean): Promise<void> => {
    let last = '';
    const look = async () => {
      // A new terminal has its element a moment before its xterm.
      if (await element.evaluate((wrapper) => !('xterm' in wrapper))) return false;
      last = await text();
      return holds(last);
    };
    await until(() => `the terminal does not show ${what}:\n${last.slice(-400)}`, look, 100);
  };
  return {
    xterm,
    text,
    focus,
    isOpen: (): Promise<boolean> => element.isVisible(),
    shows: (wanted: string | RegExp): Promise<void> =>
      waitFor(String(wanted), (all) => (typeof wanted === 'string' ? all.includes(wanted) : wanted.test(all))),
    prompt: (): Promise<void> => waitFor('a prompt', endsWithPrompt),
    /** Calls `start`, and waits for the command's end in either shell. If it keeps running, its first output is enough. */
    async runs({ run, keepsRunning }: Command, start: () => Promise<void>): Promise<void> {
      const squeeze = (all: string): string => all.replace(/\s/g, '');
      const before = (await element.isVisible()) ? squeeze(await text().catch(() => '')) : '';
      await start();
      await waitFor(`the answer to ${run}`, (all) => {
        const now = squeeze(all);
        const output = now.split(squeeze(run)).slice(1).at(-1) ?? '';
        return keepsRunning ? output !== '' : now !== before && /[$#]$/.test(output);
      });
    },
    /** Enters a line at once, as an input method does, and presses Enter. */
    async enter(line: string): Promise<void> {
      await focus();
      await page.keyboard.press('Shift'); // xterm.js drops text while it has not seen the last key go up
      await page.keyboard.insertText(line);
      await page.keyboard.press('Enter');
    },
  };
}
