import type { Page } from 'playwright-core';

/**
 * `nonstop` never waits, and `fast` only between lines. `pausing` waits for suggestions and ignores them. The others
 * accept them with that key.
 */
export type Habit = 'nonstop' | 'fast' | 'pausing' | 'Enter' | 'Tab';

const suggestionsMs = 350;
const indentOf = (line: string) => line.length - line.trimStart().length;

/**
 * Types a text key by key. It types no indentation that Enter should give, and goes left with Backspace. A habit that
 * accepts suggestions waits for the one of `awaitedKey`, so that even a slow machine accepts something.
 */
export async function typeText(
  page: Page,
  text: string,
  habit: Habit,
  awaitedKey = 'metadata',
): Promise<{ accepted: number }> {
  const { keyboard } = page;
  const result = { accepted: 0 };
  const accepts = async (word: string, colon = '') => {
    const isAccepted = await typeWord(page, word, habit, colon, word === awaitedKey);
    result.accepted += Number(isAccepted);
    return isAccepted;
  };
  let column = 0;
  let hasDash = false;
  for (const line of text.trimEnd().split('\n')) {
    const [, dash = '', key, value = ''] = /^ *(- )?(?:([\w./-]+):(?: |$))?(.*)$/.exec(line) ?? [];
    // Keys go before the extension's messages, such as that a newly opened file holds a manifest.
    if (habit !== 'nonstop')
      await page.evaluate('new Promise((done) => setTimeout(() => requestIdleCallback(done, { timeout: 2000 }), 60))');
    if (hasDash && !(dash && column === indentOf(line))) {
      for (const _ of '- ') await keyboard.press('Backspace');
      hasDash = false;
    }
    if (line !== '') column = await moveTo(page, column, indentOf(line));
    if (!hasDash) await keyboard.type(dash);
    // A suggested field begins its value on the next line, so `{…}` and `[…]` are typed in full.
    const isSuggested = key !== undefined && /^([\w"/]|$)/.test(value);
    const isKeyAccepted = isSuggested && (await accepts(key, ':'));
    if (key !== undefined && !isKeyAccepted) await keyboard.type(`${isSuggested ? '' : key}:${value && ' '}`);
    const opens = /^([|>][+-]?)?( *#.*)?$/.test(value) && (key !== undefined || dash !== '');
    column += (key === undefined ? 0 : dash.length) + (opens ? 2 : 0);
    hasDash = isKeyAccepted && opens && (await cursorColumn(page)) > column;
    if (isKeyAccepted && opens) continue;
    await accepts(value);
    if (habit === 'pausing') await page.waitForTimeout(suggestionsMs);
    await keyboard.press('Enter');
    if (/[{[(]$/.test(value)) column = await cursorColumn(page); // only a key's bracket indents
  }
  await moveTo(page, column, 0);
  return result;
}

/** Types all but the last letter, and accepts the suggestion if it is the word. Otherwise it types the rest. */
async function typeWord(page: Page, word: string, habit: Habit, colon: string, isAwaited: boolean): Promise<boolean> {
  await page.keyboard.type(word.slice(0, -1));
  if ((habit === 'Enter' || habit === 'Tab') && /^[\w./-]{3,}$/.test(word)) {
    const kinds = colon ? ['property'] : ['class', 'enum-member', ...(habit === 'Tab' ? ['reference', 'text'] : [])];
    const row = page
      .locator('.suggest-widget.visible .monaco-list-row.focused')
      .filter({ has: page.locator(kinds.map((kind) => `.codicon-symbol-${kind}`).join()) })
      .locator('.label-name', { hasText: new RegExp(`^${word}$`) });
    if (isAwaited) {
      for (const key of ['Escape', 'Control+Space']) await page.keyboard.press(key);
      await row.waitFor();
    }
    await row.waitFor({ timeout: 2 * suggestionsMs }).catch(() => undefined);
    if (await row.isVisible()) {
      await page.keyboard.press(habit);
      return true;
    }
  }
  await page.keyboard.type(word.slice(-1));
  return false;
}

async function moveTo(page: Page, from: number, to: number): Promise<number> {
  let column = from;
  for (; column > to; column -= 2 - (column % 2)) await page.keyboard.press('Backspace');
  await page.keyboard.type(' '.repeat(to - column));
  return to;
}

async function cursorColumn(page: Page): Promise<number> {
  await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
  return Number(/Col (\d+)/.exec(await page.locator('[id="status.editor.selection"]').innerText())?.[1]) - 1;
}
