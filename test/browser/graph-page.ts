import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { root } from '../../scripts/root.ts';
import { graphBatchMax, type GraphHostMessage } from '../../src/editor/protocol/index.ts';
import type { GraphScene } from './graph-scenes.ts';

/** The colours that VS Code gives a webview, for its themes. */
const themes = {
  dark: {
    class: 'vscode-dark',
    colours:
      'editor-background:#1f1f1f;foreground:#cccccc;descriptionForeground:#9d9d9d;focusBorder:#0078d4;button-background:#0078d4;button-foreground:#ffffff;button-hoverBackground:#026ec1;button-secondaryBackground:#313131;button-secondaryForeground:#cccccc;editorWidget-background:#252526;widget-border:#3c3c3c;charts-blue:#3794ff;charts-green:#89d185;charts-purple:#b180d7;terminal-ansiCyan:#11a8cd;terminal-ansiMagenta:#bc3fbc;charts-red:#f14c4c;charts-yellow:#cca700;symbolIcon-classForeground:#ee9d28;textLink-foreground:#4daafc;list-hoverBackground:#2a2d2e;menu-selectionBackground:#0078d4;menu-selectionForeground:#ffffff',
  },
  light: {
    class: 'vscode-light',
    colours:
      'editor-background:#ffffff;foreground:#3b3b3b;descriptionForeground:#616161;focusBorder:#005fb8;button-background:#005fb8;button-foreground:#ffffff;button-hoverBackground:#0258a8;button-secondaryBackground:#e5e5e5;button-secondaryForeground:#3b3b3b;editorWidget-background:#f8f8f8;widget-border:#e0e0e0;charts-blue:#1a85ff;charts-green:#388a34;charts-purple:#652d90;terminal-ansiCyan:#0598bc;terminal-ansiMagenta:#bc05bc;charts-red:#e51400;charts-yellow:#bf8803;symbolIcon-classForeground:#d67e00;textLink-foreground:#005fb8;list-hoverBackground:#f2f2f2;menu-selectionBackground:#005fb8;menu-selectionForeground:#ffffff',
  },
  'high-contrast': {
    class: 'vscode-high-contrast',
    colours:
      'editor-background:#000000;foreground:#ffffff;descriptionForeground:#ffffff;focusBorder:#f38518;contrastBorder:#6fc3df;contrastActiveBorder:#f38518;button-background:#000000;button-foreground:#ffffff;button-secondaryBackground:#000000;button-secondaryForeground:#ffffff;editorWidget-background:#000000;charts-blue:#75beff;charts-green:#89d185;charts-purple:#c8a6ff;terminal-ansiCyan:#5fe3f0;terminal-ansiMagenta:#ff9df5;charts-red:#ff8a85;charts-yellow:#ffd84d;symbolIcon-classForeground:#ee9d28;textLink-foreground:#7ab8ff',
  },
} as const;

export type ThemeName = keyof typeof themes;
export const themeNames = Object.keys(themes) as readonly ThemeName[];

/** A new page needs a new process, which has to load the fonts and compile the panel again. */
const idlePages = new WeakMap<Browser, Page[]>();

export interface GraphPageOptions {
  readonly width: number;
  readonly height: number;
  readonly theme?: ThemeName;
  readonly language?: 'en' | 'ko';
}

/** The graph panel as it is shipped, in a page of its own, without VS Code. */
export interface GraphPage {
  readonly page: Page;
  /** What the panel has sent. */
  sent(): Promise<readonly { readonly type: string }[]>;
  /** Errors of the page. */
  readonly problems: readonly string[];
  /** Resolves when the page has received the messages. */
  post(...messages: readonly GraphHostMessage[]): Promise<void>;
  /** Gives the panel another size, theme and language. */
  change(look: GraphPageOptions): Promise<void>;
  /** Sends a scene, in batches as the extension does. */
  show(scene: GraphScene): Promise<void>;
}

/** Opens a page that looks like a webview of VS Code, without the panel's script. */
export async function openPage(
  browser: Browser,
  { width, height, theme = 'dark' }: Omit<GraphPageOptions, 'language'>,
): Promise<Page> {
  const page = idlePages.get(browser)?.pop() ?? (await (await browser.newContext({ deviceScaleFactor: 1 })).newPage());
  await page.setViewportSize({ width, height });
  await page.setContent('<!DOCTYPE html><html lang="en"><title>Drydock</title><body></body></html>');
  await page.evaluate(`
    globalThis.sent = [];
    globalThis.acquireVsCodeApi = () => ({ postMessage: (message) => sent.push(message) });
  `);
  await setTheme(page, theme);
  return page;
}

/** Empties a page of `openPage`, and keeps it for the next call. A page with a clock has to be closed instead. */
export async function releasePage(page: Page): Promise<void> {
  page.removeAllListeners('pageerror');
  await page.mouse.move(-1, -1);
  await page.goto('about:blank');
  await page.emulateMedia({ reducedMotion: null });
  const browser = page.context().browser() as Browser;
  idlePages.set(browser, [...(idlePages.get(browser) ?? []), page]);
}

/** Gives a page the class and the colours of a theme. */
export async function setTheme(page: Page, theme: ThemeName): Promise<void> {
  const colours = themes[theme];
  await page.evaluate(`
    document.body.className = '${colours.class}';
    document.documentElement.style.cssText = '';
    for (const [name, value] of ${JSON.stringify(colours.colours.split(';').map((pair) => pair.split(':')))})
      document.documentElement.style.setProperty('--vscode-' + name, value);
    document.documentElement.style.setProperty('--vscode-font-family', 'Inter, "Noto Sans", "Noto Sans KR", sans-serif');
    document.documentElement.style.setProperty('--vscode-editor-font-family', 'monospace');
  `);
}

/** Returns a function that tells for how long the page's thread has worked, in ms. */
export async function watchProcessor(page: Page): Promise<() => Promise<number>> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    const seconds = (wanted: string) => metrics.find(({ name }) => name === wanted)?.value ?? Number.NaN;
    return (seconds('TaskDuration') - seconds('DevToolsCommandDuration')) * 1000; // not what the test itself sends
  };
}

/** Opens the panel. Release its page when done. With `hasClock`, `page.clock` can put its time forward. */
export async function openGraphPage(
  browser: Browser,
  options: GraphPageOptions & { readonly hasClock?: true },
): Promise<GraphPage> {
  const page = await openPage(browser, options);
  if (options.hasClock) await page.clock.install();
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.message));
  await page.addScriptTag({ content: readFileSync(path.join(root, 'dist', 'webview', 'graph.js'), 'utf8') });
  await page.evaluate("dispatchEvent(new Event('load'))"); // only now do VS Code's controls read the theme
  const post = (...messages: readonly GraphHostMessage[]) =>
    page.evaluate<void>(`new Promise((resolve) => {
      const all = ${JSON.stringify(messages.map((message) => JSON.stringify(message)))};
      let leftCount = all.length;
      const count = () => --leftCount === 0 && (removeEventListener('message', count), resolve());
      addEventListener('message', count);
      for (const data of all) postMessage(data, '*');
    })`);
  const korean = () =>
    JSON.parse(readFileSync(path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json'), 'utf8')) as Record<string, string>;
  const speak = ({ language = 'en' }: GraphPageOptions) =>
    post({ type: 'init', language, strings: language === 'ko' ? korean() : {}, cluster: 'running' });
  await speak(options);
  return {
    page,
    problems,
    post,
    async change(look) {
      await page.setViewportSize({ width: look.width, height: look.height });
      await setTheme(page, look.theme ?? 'dark');
      await speak(look);
      await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
    },
    sent: () => page.evaluate('sent'),
    async show({ items, more = [] }) {
      for (let at = 0; at === 0 || at < items.length; at += graphBatchMax)
        await post({
          type: 'objects',
          reset: at === 0,
          upserted: items.slice(at, at + graphBatchMax),
          deleted: [],
          more: at + graphBatchMax < items.length,
        });
      for (const message of more) await post(message);
    },
  };
}
