import assert from 'node:assert/strict';
import { systemKeys } from '../../../scripts/browser.ts';
import { typeText } from '../../support/window/typist.ts';
import { partsOf, type Walk } from '../../support/window/walk.ts';
import type { Window } from '../typing-window.ts';

/**
 * Keys are typed, but `<Key>` is pressed. `…word` waits for a suggestion, `@3` for a column, `=` for the extension host,
 * and `>` until a save formats.
 */
type Case = readonly [name: string, before: string, keys: readonly string[], after: string];

const head = 'apiVersion: v1\nkind: Service\n';
const ports = `spec:\n  ports:\n    - port: 1\n      protocol: \n---\n${head}spec:\n  ports:\n  - port: 1\n    protocol: `;
const twoCursors = ['<Home>', '<ControlOrMeta+Shift+L>', '<End>'];

export const everywhere: readonly Case[] = [
  ['the other formatter runs at the first save', "metadata:\n  name: 'a", ["'", '>'], 'metadata:\n  name: "a"'],
  ['the other formatter runs at the next save', "metadata:\n  name: 'b", ["'"], 'metadata:\n  name: "b"'],
  ['Enter leaves no spaces on a blank line', 'spec:', ['\n\n#'], 'spec:\n\n  #'],
  ['Enter before a key does not indent it', 'spec:', ['<Home>', '\n'], '\nspec:\n'],
  ['Enter before a value indents it', 'spec: a', ['<ArrowLeft>', '=', '\n', '@3'], 'spec: \n  a'],
  ['Ctrl+Enter indents', 'a:\n  b:', ['<ControlOrMeta+Enter>', '=', '@5', '#'], 'a:\n  b:\n    #'],
  ['a formatter’s final line break is no Enter', 'status', [':', '='], 'status:\n'],
  ['one undo takes Enter back', 'spec:', ['\n', '<ControlOrMeta+Z>', ' #'], 'spec: #'],
  ['Enter indents at each cursor', 'a:\n  - aa:\naa:', [...twoCursors, '=', '\n#'], 'a:\n  - aa:\n      #\naa:\n  #'],
  [
    'each cursor takes a value',
    ports,
    [...twoCursors, 'UD', '<Control+Space>', '…UDP', '<Tab>'],
    ports.replaceAll('protocol: ', 'protocol: UDP'),
  ],
];

export const withHelpers: readonly Case[] = [
  ...[process.platform === 'darwin' ? 'Control+N' : 'Control+ArrowDown', 'PageDown'].map(
    (key): Case => [
      `Enter takes the word chosen with ${key}`,
      '# zebra1 zebra2\nmetadata:\n  name: zeb',
      ['<Control+Space>', '…zebra2', `<${key}>`, '\n', '<Backspace>'],
      '# zebra1 zebra2\nmetadata:\n  name: zebra',
    ],
  ),
  ['Enter takes a snippet’s choice', '', ['<F7>', '…prod', '\n'], 'stage: dev'],
  ['Enter takes a choice after its first letter', '', ['<F7>', '…prod', 'p', '…prod', '\n'], 'stage: prod'],
  ['an inline suggestion follows Enter', 'status:', ['\n', '…ghost', '<Tab>'], 'status:\n  ghost'],
];

/** An extension that handles typed keys gets Enter too. */
export const withModes: readonly Case[] = [
  ['Enter types nothing in its normal mode', 'spec:', ['~\n~ a', '@8', '>'], 'spec: a\n'],
  ['Enter indents in its insert mode', '', ['spec:\n', '=', '@3', '#', '@4', '>'], 'spec:\n  #\n'],
  ['Drydock formats on save if no other does', 'a:   1\nspec', [':', '@6', '>'], 'a: 1\nspec:\n'],
];

export async function checkCases({ step }: Walk, window: Window, cases: readonly Case[]): Promise<void> {
  const { page, clear, saved } = window;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  for (const [name, before, keys, after] of cases)
    await step(`${window.name}: ${name}`, async () => {
      await clear();
      await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(head + before)})`);
      await page.keyboard.press('ControlOrMeta+V');
      await page.locator('.view-line', { hasText: 'Service' }).first().waitFor();
      await partsOf(page).lens('Apply').waitFor();
      await roundTrip(window);
      for (const key of keys) await play(window, key);
      assert.equal(await saved(), head + after);
    });
}

async function play(window: Window, key: string): Promise<void> {
  const { page } = window;
  const waitFor = (selector: string, hasText: string | RegExp) => page.locator(selector, { hasText }).first().waitFor();
  if (key === '=') return roundTrip(window);
  // The breadcrumbs show the outline, which Drydock registers together with its formatter. VS Code starts its own
  // parts in idle time, those for saving before those for outlines.
  if (key === '>') return page.locator('.breadcrumbs-control .monaco-breadcrumb-item').nth(1).waitFor();
  if (key.startsWith('<')) return page.keyboard.press(key.slice(1, -1));
  if (key.startsWith('…'))
    return waitFor('.suggest-widget.visible .monaco-list-row, .ghost-text-decoration', key.slice(1));
  if (key.startsWith('@')) return waitFor('[id="status.editor.selection"]', new RegExp(`Col ${key.slice(1)}$`));
  return page.keyboard.type(key);
}

/** Waits until the extension host knows the text and the cursors. */
async function roundTrip({ page }: Window): Promise<void> {
  const answer = page.locator('.statusbar-item', { hasText: 'answered' });
  for (const state of ['visible', 'hidden'] as const) {
    await page.keyboard.press('F4');
    await answer.waitFor({ state });
  }
}

export function checkBusyWindow({ step }: Walk, window: Window): Promise<void> {
  const { page, clear, saved, name } = window;
  return step(`${name}: no indent drops out in a busy window`, async () => {
    const text = `${head}${'a:\n  b:\n    - c:\n        d: 1\n      e: 2\n'.repeat(3)}`;
    await page.keyboard.press(systemKeys.fileStart);
    await roundTrip(window);
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
    await clear();
    await typeText(page, text, 'nonstop');
    await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    assert.equal(await saved(), text);
  });
}
