import { existsSync } from 'node:fs';
import path from 'node:path';
import { chromium, type Browser, type BrowserContext, type Frame, type Locator, type Page } from 'playwright-core';
import { waitFactor } from './wait-limits.ts';

const disabledFeatures = [
  // Each context would load two hidden pages for its address bar, which takes a second of CPU time.
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  // Playwright disables these, but our argument replaces its own.
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'msEdgeUpdateLaunchServicesPreferredVersion',
  'msForceBrowserSignIn',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
];

/** Arguments that Chromium needs to run as root and without a network. */
const chromiumArgs = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${disabledFeatures.join()}`,
];

/** Options of a browser's context. Without them, code-server compresses its 20 MB of scripts for each window. */
export const plainFiles = { extraHTTPHeaders: { 'accept-encoding': 'identity' } };

/** Chromium, Chrome or Edge: the one that CHROMIUM names, one on the PATH, or one where an installer or Playwright puts it. */
export function findChromium(): string | undefined {
  const { env } = process;
  const inFolders = (folders: readonly (string | undefined)[], names: readonly string[]): string[] =>
    names.flatMap((name) => folders.flatMap((folder) => (folder ? path.join(folder, name) : [])));
  const onMac = ['Chromium', 'Google Chrome', 'Microsoft Edge'].map((name) => `${name}.app/Contents/MacOS/${name}`);
  const onWindows = ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
  return [
    env['CHROMIUM'],
    ...inFolders(env['PATH']?.split(path.delimiter) ?? [], ['chromium', 'chromium-browser', 'google-chrome']),
    ...inFolders(['/Applications'], onMac),
    ...inFolders([env['ProgramFiles'], env['ProgramFiles(x86)'], env['LOCALAPPDATA']], onWindows),
    chromium.executablePath(),
  ].find((file) => file !== undefined && existsSync(file));
}

/** Starts the system's Chromium without a window. Throws if there is none. */
export function launchChromium(): Promise<Browser> {
  return chromium.launch(launchOptions());
}

/** Starts Chromium like launchChromium, with a profile folder that outlasts it. */
export function launchChromiumWithProfile(profile: string): Promise<BrowserContext> {
  return chromium.launchPersistentContext(profile, launchOptions());
}

/** The program and the arguments with which tests start Chromium. Throws if there is none. */
export function launchOptions(): { executablePath: string; args: string[] } {
  const executablePath = findChromium();
  if (executablePath === undefined) throw new Error('there is no Chromium, Chrome or Edge: name one in CHROMIUM');
  return { executablePath, args: chromiumArgs };
}

/**
 * VS Code's keys for which ControlOrMeta is wrong. Control+Space for suggestions and Control+C in a terminal are the same
 * on all systems.
 */
export const systemKeys: Readonly<Record<'fileStart' | 'fileEnd' | 'pasteInTerminal', string>> =
  process.platform === 'darwin'
    ? { fileStart: 'Meta+ArrowUp', fileEnd: 'Meta+ArrowDown', pasteInTerminal: 'Meta+V' }
    : { fileStart: 'Control+Home', fileEnd: 'Control+End', pasteInTerminal: 'Control+Shift+V' };

/** Runs a command from the palette, by the title that it shows. */
export async function runCommand(page: Page, title: string): Promise<void> {
  await pick(page, 'F1', `>${title}`, title);
}

/** Reloads the window with VS Code's own command, which also works on a desktop. */
export async function reloadWindow(page: Page): Promise<void> {
  await Promise.all([page.waitForEvent('domcontentloaded'), runCommand(page, 'Developer: Reload Window')]);
}

/** Opens a file of the workspace by name, or any other by its path. */
export async function openFile(page: Page, name: string, typed = name): Promise<void> {
  await pick(page, 'ControlOrMeta+P', typed, name);
  await page.locator('.editor-group-container.active .tab.active', { hasText: name }).waitFor();
}

/** Opens a list with a key, types into it, and chooses the line. Opens it anew if it loses the focus or lacks the line. */
async function pick(page: Page, key: string, text: string, line: string): Promise<void> {
  const timeout = 10_000 * waitFactor();
  const input = page.locator('.quick-input-widget input').first();
  // A terminal that moves below a lesson changes the focus up to four times.
  for (let triesLeft = 4; ; triesLeft--) {
    await page.keyboard.press(key);
    try {
      await input.fill(text, { timeout });
      // At first, the list shows what was used last. The line may be among them, but Enter would choose another one.
      await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: line }).waitFor({ timeout });
      return await pressEnterIn(input);
    } catch (error) {
      if (triesLeft === 0) throw error;
      // An open palette keeps the commands that were enabled when it opened.
      if (await input.isVisible()) await input.press('Escape');
    }
  }
}

/** Answers the input box with this title. A panel's page may take the focus from it, as after a dialog. */
export async function answerInput(page: Page, title: string, text: string): Promise<void> {
  await page.locator('.quick-input-title', { hasText: title }).waitFor();
  const input = page.locator('.quick-input-widget input[type=text]');
  for (let triesLeft = 4; ; triesLeft--) {
    await input.fill(text);
    try {
      return await pressEnterIn(input);
    } catch (error) {
      if (triesLeft === 0) throw error;
    }
  }
}

/** Rejects if the key went elsewhere. VS Code focuses a terminal that moves below a lesson, and that closes a list. */
async function pressEnterIn(input: Locator): Promise<void> {
  const keys = await input.evaluateHandle((element) => {
    const seen = { hasArrived: false };
    element.addEventListener('keydown', () => (seen.hasArrived = true), { once: true, capture: true });
    return seen;
  });
  await input.page().keyboard.press('Enter');
  const hasArrived = await keys.evaluate((seen) => seen.hasArrived).catch(() => true); // the command may reload the window
  if (!hasArrived) throw new Error('the list lost the focus before Enter');
}

/** The page inside the visible webview. */
export function activeWebview(page: Page) {
  return page.frameLocator('iframe.webview.ready').frameLocator('iframe#active-frame');
}

/** Finds a webview that contains an element, also a hidden one. Waits for it; rejects after limitMs. */
export async function webviewWith(page: Page, selector: string, limitMs = 60_000): Promise<Frame> {
  const deadline = Date.now() + limitMs * waitFactor();
  for (;;) {
    for (const frame of page.frames()) {
      // a frame that is being replaced has no elements
      if (
        (await frame
          .locator(selector)
          .count()
          .catch(() => 0)) > 0
      )
        return frame;
    }
    if (Date.now() > deadline) throw new Error(`no webview with ${selector} within ${limitMs * waitFactor()} ms`);
    await page.waitForTimeout(100);
  }
}

/** Closes the editor whose tab has this text. */
export async function closeTab(page: Page, text: string): Promise<void> {
  const tab = page.locator('.tab', { hasText: text });
  await tab.click({ button: 'middle' });
  await tab.waitFor({ state: 'detached' });
}

/** Closes the welcome page, which opens by itself the first time, and the graph beside it. */
export async function closeWelcome(page: Page): Promise<void> {
  const welcome = await webviewWith(page, 'button.start:not(:empty)', 180_000); // VS Code starts slowly on a busy machine
  // A page takes the focus when it gets its texts and when VS Code shows its frame, also from a palette that is open.
  for (const frame of [welcome, await webviewWith(page, '.summary')])
    await frame.parentFrame()?.locator('#active-frame').waitFor();
  await closeAllEditors(page);
}

/** Resolves when the last tab is gone. A command before that could reveal a panel that is about to close. */
export async function closeAllEditors(page: Page): Promise<void> {
  await runCommand(page, 'View: Close All Editors');
  await page.locator('.tab').first().waitFor({ state: 'detached' });
}
