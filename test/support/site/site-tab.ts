import type { BrowserContext, Page } from 'playwright-core';

/** What the tabs of a browser context have done that they should not, and what they have downloaded. */
export interface SiteLog {
  /** Requests to another host, failed requests, violations of a policy and uncaught errors. */
  readonly problems: string[];
  /** The URL of each file that was asked for. */
  readonly urls: Set<string>;
}

/** Watches all tabs of a context, with their frames and Workers. */
export function watchSite(context: BrowserContext, siteUrl: string): SiteLog {
  const log: SiteLog = { problems: [], urls: new Set() };
  context.on('request', (request) => {
    const url = request.url();
    if (url.startsWith(siteUrl)) log.urls.add(url.replace(/[?#].*/, ''));
    else if (!/^(blob|data):/.test(url)) log.problems.push(`outside the site: ${url}`);
  });
  context.on(
    'response',
    (answer) => answer.status() >= 400 && log.problems.push(`${answer.status()}: ${answer.url()}`),
  );
  context.on('weberror', (error) => log.problems.push(`uncaught: ${error.error().stack}`));
  context.on('console', (line) => line.type() === 'error' && log.problems.push(`console: ${line.text()}`));
  return log;
}

/** The terminal that has the keys. */
export const terminalOf = (page: Page) => page.locator('.terminal-wrapper.active .xterm:visible').first();

/** Types a line into the terminal, and waits until its screen shows a text. */
export async function runInTerminal(page: Page, line: string, shown: string | RegExp): Promise<void> {
  await terminalOf(page).click();
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
  await terminalOf(page).locator('.xterm-rows', { hasText: shown }).waitFor();
}
