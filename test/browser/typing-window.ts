import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { closeWelcome, openFile } from '../../scripts/browser.ts';
import type { UserWindow } from '../support/window/user-window.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';
import { installStandIn, type StandIn } from './stand-ins.ts';

export type Window = ReturnType<typeof windowOf> & { readonly name: string };

interface Profile {
  readonly language: 'ko' | 'en';
  readonly beside?: StandIn;
  readonly settings?: Readonly<Record<string, unknown>>;
}

/** Opens an empty app.yaml in a new VS Code. In Korean, lines end with CRLF. */
export async function inWindow(walk: Walk, profile: Profile, use: (window: Window) => Promise<void>): Promise<void> {
  const { language, beside } = profile;
  const name = beside?.name ?? language;
  // The profiles of a scratch folder share their extensions.
  const scratch = beside ? mkdtempSync(path.join(walk.scratch, 'e')) : walk.scratch;
  const workspace = path.join(scratch, `typed-${language}`);
  mkdirSync(workspace);
  for (const file of ['app.yaml', 'application.yaml']) writeFileSync(path.join(workspace, file), '');
  const lineEnd = language === 'ko' ? '\r\n' : '\n';
  const settings = { 'drydock.language': language, 'files.eol': lineEnd, 'files.autoSave': 'off', ...profile.settings };
  const code = await startVsCode({ ...walk, scratch }, `typing-${language}`, { settings });
  if (beside) installStandIn(scratch, beside);
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await closeWelcome(page);
  await use(await startTyping({ page, workspace, lab: code.lab }, name, lineEnd));
  await code.stop();
}

/** Opens the window's app.yaml. `name` tells this round of typing from others, in steps and pictures. */
export async function startTyping(
  { page, workspace, lab }: Pick<UserWindow, 'page' | 'workspace' | 'lab'>,
  name: string,
  lineEnd = '\n',
): Promise<Window> {
  await openFile(page, 'app.yaml');
  await partsOf(page).lens(/./).waitFor();
  return { name, ...windowOf(page, workspace, lineEnd, lab) };
}

/** Saves the active editor, which must have changes, and reads its file. */
export async function saveAndRead(page: Page, file: string): Promise<string> {
  const unsaved = page.locator('.tab.active.dirty');
  await unsaved.waitFor();
  await page.keyboard.press('ControlOrMeta+S');
  await unsaved.waitFor({ state: 'detached' });
  return readFileSync(file, 'utf8');
}

const windowOf = (page: Page, workspace: string, lineEnd: string, lab: string) => ({
  page,
  lab,
  workspace,
  lineEnd,
  async clear() {
    await page.locator('.tab', { hasText: 'app.yaml' }).click();
    for (const key of ['Escape', 'ControlOrMeta+A', 'Delete']) await page.keyboard.press(key);
  },
  saved: (name = 'app.yaml') => saveAndRead(page, path.join(workspace, name)),
});
