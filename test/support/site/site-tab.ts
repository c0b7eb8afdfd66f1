import path from 'node:path';
import type { Browser, BrowserContext, BrowserContextOptions, Frame, Locator, Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { systemKeys, webviewWith } from '../../../scripts/browser.ts';
import { buildSite } from '../../../scripts/site/build-site.ts';
import { serveSite } from '../../../scripts/site/serve.ts';
import { waitFactor } from '../../../scripts/wait-limits.ts';
import { lessonsFileName } from '../../../src/editor/lessons/index.ts';
import { backgroundHeader } from '../../../src/editor/web/offline/protocol.ts';
import { waitMsMax } from '../window/walk.ts';

/** A built site that is served below a path. */
export interface Site {
  readonly folder: string;
  readonly url: string;
}

/** A browser's profile, and what its tabs, frames and Workers have done. */
export interface Visitor {
  readonly context: BrowserContext;
  /** Requests outside the site, failed requests, violations of a policy and uncaught errors. */
  readonly problems: string[];
  /** The files that were asked for, as paths below the site's folder. */
  readonly files: Set<string>;
}

/** A Korean visitor with what a browser leaves of a laptop's screen. What moves would cost much CPU time. */
export const koreanLaptop: BrowserContextOptions = {
  locale: 'ko-KR',
  viewport: { width: 1366, height: 650 },
  permissions: ['clipboard-read', 'clipboard-write'],
  reducedMotion: 'reduce',
};

/** VS Code logs the first at each reload. Chromium logs the second, because each panel also asks before it. */
const reloadNotes = /Long running operations during shutdown|multiple 'beforeunload' confirmation panels/;

/** VS Code sometimes creates a file of its own log twice. */
export const logFileRace = /Unable to create file 'vscode-log:/;

/** Puts the site into a test's folder, where the test may change it, and serves it until the test ends. */
export async function startSite(scratch: string): Promise<Site> {
  const folder = await buildSite(path.join(scratch, 'site'));
  const { url, stop } = await serveSite(folder, { basePath: '/class/lab/' });
  onTestFinished(stop);
  return { folder, url };
}

/** Opens a new profile with the screen of a laptop. */
export async function createVisitor(browser: Browser, site: Site, options: BrowserContextOptions): Promise<Visitor> {
  return watchVisitor(await browser.newContext({ viewport: { width: 1366, height: 768 }, ...options }), site);
}

/** Opens the site in the first tab of a new profile, and waits for the editor. The tab agrees to each reload. */
export async function openSite(
  browser: Browser,
  site: Site,
  options: BrowserContextOptions,
  url = site.url,
): Promise<Visitor & { readonly page: Page }> {
  const visitor = await createVisitor(browser, site, options);
  const page = await visitor.context.newPage();
  page.on('dialog', (dialog) => void dialog.accept());
  await page.goto(url);
  await untilEditor(page);
  return { ...visitor, page };
}

/** Notes what a profile does from now on. */
export function watchVisitor(context: BrowserContext, site: Site): Visitor {
  context.setDefaultTimeout(waitMsMax * waitFactor());
  const problems: string[] = [];
  const files = new Set<string>();
  context.on('request', (request) => {
    const url = request.url();
    if (request.serviceWorker() !== null || backgroundHeader in request.headers()) return; // no tab needs it now
    if (url.startsWith(site.url)) files.add(url.slice(site.url.length).replace(/[?#].*/, '') || 'index.html');
    else if (!/^(blob|data):/.test(url)) problems.push(`outside the site: ${url}`);
  });
  const optional = site.url + lessonsFileName;
  context.on('response', (answer) => {
    if (answer.status() >= 400 && answer.url() !== optional) problems.push(`${answer.status()}: ${answer.url()}`);
  });
  context.on('weberror', (error) => problems.push(`uncaught: ${error.error().stack || error.error()}`));
  context.on('console', (line) => {
    const isKnown = [reloadNotes, logFileRace].some((note) => note.test(line.text()));
    if (line.type() === 'error' && !isKnown && line.location().url !== optional)
      problems.push(`console: ${line.text()}`);
  });
  return { context, problems, files };
}

/** Waits until the page has uncovered the editor. A busy machine starts slowly. */
export const untilEditor = (page: Page): Promise<void> =>
  page.locator('html[data-notice=none]').waitFor({ timeout: 3 * waitMsMax * waitFactor() });

/**
 * Waits until the first screen has taken the focus for the last time. A page takes it when it gets its texts and when
 * VS Code shows its frame, also from an open palette. Resolves with the welcome page.
 */
export async function untilWelcome(page: Page): Promise<Frame> {
  const welcome = await webviewWith(page, 'button.start:not(:empty)');
  for (const frame of [welcome, await webviewWith(page, '.summary')])
    await frame.parentFrame()?.locator('#active-frame').waitFor();
  return welcome;
}

/** Waits until the status bar says that the cache is complete, in either language. */
export const untilOffline = (page: Page): Promise<void> =>
  page
    .locator('[id$="drydock.offline"]:has(.codicon-check)')
    .waitFor({ state: 'attached', timeout: 3 * waitMsMax * waitFactor() });

/** Opens the terminal of the user's lab with its key. */
export async function openTerminal(page: Page): Promise<void> {
  await focusFirstGroup(page);
  await page.keyboard.press('Control+Backquote');
  await untilShown(page, 'work $');
}

/** The notice that covers the editor. */
export const noticeOf = (page: Page, text: string): Locator =>
  page.locator('#notices section:visible', { hasText: text });

/** The first terminal in sight. */
export const siteTerminalOf = (page: Page): Locator => page.locator('.terminal-wrapper.active .xterm:visible').first();

/** Waits until that terminal's screen shows a text. */
export const untilShown = (page: Page, text: string | RegExp): Promise<void> =>
  siteTerminalOf(page).locator('.xterm-rows', { hasText: text }).waitFor();

/** Types a line into that terminal, and waits until its screen shows a text. */
export async function runInTerminal(page: Page, line: string, shown: string | RegExp): Promise<void> {
  await typeInTerminal(page, line);
  await untilShown(page, shown);
}

/** Types a line into that terminal. */
export async function typeInTerminal(page: Page, line: string): Promise<void> {
  await siteTerminalOf(page).locator('textarea').focus();
  // In Firefox, Playwright inserts a text with an event that the terminal ignores.
  if (page.context().browser()?.browserType().name() === 'firefox') await page.keyboard.type(line);
  else await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
}

/** Writes files with ASCII texts below that terminal's folder. */
export async function writeFiles(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    const write = `mkdir -p ${path.posix.dirname(name)}; echo ${btoa(text)} | base64 -d > ${name}`;
    await runInTerminal(page, `${write}; clear; echo wrote ${name} $((1))`, `wrote ${name} 1`);
  }
}

/** Counts the warnings and errors that VS Code shows. */
export const countAlerts = (page: Page): Promise<number> =>
  page.locator('.notification-toast:has(.codicon-warning, .codicon-error)').count();

/** Adds a line to the file in sight, without saving it. */
export async function appendLine(page: Page, line: string): Promise<void> {
  await page.locator('.editor-instance .monaco-editor:visible').first().click();
  await page.keyboard.press(systemKeys.fileEnd);
  await page.keyboard.insertText(`${line}\n`);
  await page.locator('.tab.dirty').waitFor();
}

/** Saves the file that has the focus, and waits until VS Code calls it saved. */
export async function saveFile(page: Page): Promise<void> {
  await page.keyboard.press('ControlOrMeta+S');
  await page.locator('.tab.dirty').waitFor({ state: 'detached' });
}

/** Takes the focus from a terminal or a panel's page, so that VS Code gets the next keys. */
export const focusFirstGroup = (page: Page): Promise<void> => page.locator('.tab.active .label-name').first().click();
