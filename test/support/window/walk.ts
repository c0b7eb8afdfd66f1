import { existsSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import manifest from '../../../package.json' with { type: 'json' };
import { plainFiles } from '../../../scripts/browser.ts';
import { type CodeServer, ensureCodeServer, startCodeServer } from '../../../scripts/code-server.ts';
import { namedDesktopCode } from '../../../scripts/desktop-code.ts';
import { copyInstalledExtension } from '../../../scripts/installed-extension.ts';
import { root } from '../../../scripts/root.ts';
import { waitFactor } from '../../../scripts/wait-limits.ts';
import { type DesktopOptions, prepareDesktop, type Windows } from './desktop.ts';

/** Each step leaves a picture here. Git ignores the folder. */
export const screens = path.join(root, 'test', 'browser', 'screens');
/** How long a step waits for one thing. Only a failure takes so long. */
export const waitMsMax = 60_000;
const viewport = { width: 1440, height: 900 };
/** Settings with which VS Code does nothing by itself. */
export const quietSettings = {
  'workbench.startupEditor': 'none',
  'chat.disableAIFeatures': true,
  'telemetry.telemetryLevel': 'off',
  'extensions.autoCheckUpdates': false,
  'extensions.autoUpdate': 'off',
  'workbench.enableExperiments': false,
  'terminal.integrated.gpuAcceleration': 'off',
  'workbench.colorTheme': 'Default Dark Modern',
  'git.enabled': false,
  'remote.autoForwardPorts': false,
  'terminal.integrated.suggest.enabled': false,
  'files.autoSave': 'off', // as on the desktop
  'workbench.secondarySideBar.defaultVisibility': 'hidden', // Chat would open again after the welcome page
  // A webview takes the focus some time after VS Code has given it back, and would close a list that has opened since.
  'workbench.quickOpen.closeOnFocusLost': false,
  // Without a graphics card, everything that moves costs the processor much.
  'workbench.reduceMotion': 'on',
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
};

/** Runs a step and reports how it went. It rejects if the step fails, which ends the test. */
export type Step = (name: string, run: () => Promise<void>) => Promise<void>;

/** Where a walk happens, and what it reports to. A test gets it from fixture.ts. */
export interface Walk {
  readonly browser: Browser;
  readonly vsix: string;
  /** A folder of its own, short, since a unix socket lives below it. */
  readonly scratch: string;
  readonly step: Step;
  /** Counts a part that can't run here as skipped. */
  skipStep(reason: string): void;
  /** Lets the fixture trace a VS Code, and stop it when the test ends. Without it, the caller has to stop VS Code. */
  readonly manage?: (windows: Windows) => Windows;
  /** The VS Code to use in place of the usual one. */
  readonly codeServer?: CodeServer;
}

/** A VS Code with Drydock and a profile of its own. */
export interface VsCode extends Windows {
  /** The folder of its cluster. */
  readonly lab: string;
}

/** How one VS Code differs from the usual one of the walks. */
export interface Profile {
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly asksForTrust?: true;
}

/**
 * Starts VS Code with a profile in the folder `name` of scratch: the one that DESKTOP_CODE names, or code-server. The
 * extension is installed once for all profiles.
 */
export async function startVsCode(
  { browser, vsix, scratch, codeServer, manage }: Omit<Walk, 'step' | 'skipStep'>,
  name: string,
  profile: Profile = {},
): Promise<VsCode> {
  const userDataFolder = path.join(scratch, name);
  const extensionsFolder = path.join(scratch, 'extensions');
  const options: DesktopOptions = {
    userDataFolder,
    extensionsFolder,
    ...(existsSync(extensionsFolder) ? {} : { vsix }),
    settings: { ...quietSettings, 'drydock.strictInit': false, ...profile.settings },
    extraArgs: profile.asksForTrust ? [] : ['--disable-workspace-trust'],
    environment: { HOME: scratch, DRYDOCK_DOWNLOADS: 'off', ...profile.environment },
  };
  const started =
    namedDesktopCode && codeServer === undefined
      ? await prepareDesktop(namedDesktopCode, options)
      : await serveTo(browser, codeServer ?? (await ensureCodeServer(console.error)), options);
  const windows = manage?.(started) ?? started;
  return {
    lab: path.join(userDataFolder, 'User', 'globalStorage', 'drydock.drydock', 'lab'),
    async open(folder) {
      mkdirSync(folder, { recursive: true });
      const page = await windows.open(folder);
      page.context().setDefaultTimeout(waitMsMax * waitFactor());
      await page.setViewportSize(viewport);
      return page;
    },
    stop: windows.stop,
  };
}

/** code-server ignores a setting with the scope `machine` or `machine-overridable` among the user's settings. */
function writeMachineSettings({ userDataFolder, settings }: DesktopOptions): void {
  const ofMachine = Object.entries(manifest.contributes.configuration.properties)
    .filter(([, { scope }]) => scope.startsWith('machine'))
    .map(([name]) => [name, settings[name]]);
  mkdirSync(path.join(userDataFolder, 'Machine'), { recursive: true });
  writeFileSync(path.join(userDataFolder, 'Machine', 'settings.json'), JSON.stringify(Object.fromEntries(ofMachine)));
}

async function serveTo(browser: Browser, server: CodeServer, options: DesktopOptions): Promise<Windows> {
  writeMachineSettings(options);
  const logFile = openSync(`${options.userDataFolder}.log`, 'w');
  const { vsix, ...withoutVsix } = options;
  // Another system installs the extension itself.
  const copies = vsix !== undefined && server.otherSystem === undefined;
  if (copies) await copyInstalledExtension(server, vsix, options.extensionsFolder);
  const running = await startCodeServer(server, { ...(copies ? withoutVsix : options), logFile });
  const context = await browser.newContext({ viewport, ...plainFiles });
  context.setDefaultTimeout(waitMsMax * waitFactor());
  return {
    async open(folder) {
      const page = await context.newPage();
      const uriPath = server.otherSystem?.uriPathOf(folder) ?? folder;
      await page.goto(`${running.url}?folder=${encodeURIComponent(uriPath)}`, { waitUntil: 'commit' });
      return page;
    },
    async stop() {
      await context.close();
      await running.stop();
    },
  };
}

/** Finds the parts of a window by their text, and takes pictures of it. */
export const partsOf = (page: Page) => ({
  picture: (name: string) => page.screenshot({ path: path.join(screens, `${name}.png`) }),
  lens: (text: string | RegExp) => page.locator('.codelens-decoration a:visible', { hasText: text }).first(),
  toast: (text: string | RegExp) => page.locator('.notification-toast', { hasText: text }).first(),
  row: (text: string | RegExp) => page.locator('.pane-body .monaco-list-row', { hasText: text }).first(),
});

/** Applies a file or a folder with its context menu in the Explorer. It stays closed. */
export async function applyInExplorer(page: Page, name: string): Promise<void> {
  await chooseInMenu(page, page.locator(`.explorer-folders-view .monaco-list-row[aria-label="${name}"]`), 'Apply');
}

/** Chooses an item of the right-click menu of a line. */
export async function chooseInMenu(page: Page, line: Locator, item: string): Promise<void> {
  const menu = page.locator('.monaco-menu').first();
  const entry = menu.locator('.action-item', { hasText: item });
  // A view that has just opened takes the focus when its rows have come, and that closes a menu.
  for (let triesLeft = 3; ; triesLeft--) {
    await line.click({ button: 'right' });
    try {
      await entry.hover({ timeout: (waitMsMax / 4) * waitFactor() });
      break;
    } catch (error) {
      if (triesLeft === 0 || (await menu.isVisible())) throw error;
    }
  }
  await page.keyboard.press('Enter'); // a menu ignores clicks in its first moments
}

/** The titles of the commands that the palette has now under `Drydock:`. */
export async function listCommands(page: Page): Promise<readonly string[]> {
  const prefix = 'Drydock: ';
  await page.keyboard.press('F1');
  await page.locator('.quick-input-widget input').first().fill(`>${prefix}`);
  const focused = page.locator('.quick-input-list .monaco-list-row.focused');
  await focused.filter({ hasText: prefix }).waitFor();
  // Only the lines in sight have elements. After the last one, the focus goes to the first.
  const labels = new Map<string | null, string>();
  for (;;) {
    const index = await focused.getAttribute('data-index');
    if (labels.has(index)) break;
    labels.set(index, await focused.locator('.label-name').first().innerText());
    await page.keyboard.press('ArrowDown');
  }
  await page.keyboard.press('Escape');
  return [...labels.values()].filter((label) => label.startsWith(prefix)).map((label) => label.slice(prefix.length));
}

/** By the label that the picker shows. */
export async function setTheme(page: Page, label: string): Promise<void> {
  const picker = page.locator('.quick-input-widget');
  await page.keyboard.press('F1');
  await picker.locator('input').first().fill('>Preferences: Color Theme');
  // Not the first row: others begin with the same words.
  await picker.locator('.monaco-list-row[aria-label^="Preferences: Color Theme"]').first().click();
  const row = picker.locator('.monaco-list-row', { hasText: label }).first();
  await picker.locator('input[aria-label*="heme" i], input[placeholder*="heme" i]').first().waitFor();
  await picker.locator('input').first().fill(label);
  await row.click();
  await picker.waitFor({ state: 'hidden' }); // the next picker would be the one that closes
}

/** A new desktop profile shows Chat beside the editors. */
export const withChat = { settings: { 'workbench.secondarySideBar.defaultVisibility': 'visibleInWorkspace' } };
