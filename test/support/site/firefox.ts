import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import type { Browser, BrowserType } from 'playwright-core';
import { ended, spawnCommand } from '../../../scripts/command.ts';
import { root } from '../../../scripts/root.ts';

/** The last Playwright that drives Firefox ESR 153. Later ones send `emulation.setMediaFeaturesOverride`, which it lacks. */
const driverVersion = '1.64.1';
const firefoxVersionMin = 153;

/** Playwright turns off updates, telemetry and Safe Browsing. These turn off Firefox's other background services. */
export const quietPreferences = {
  'app.normandy.enabled': false,
  'browser.region.network.url': '',
  'browser.region.update.enabled': false,
  'browser.topsites.contile.enabled': false,
  'dom.push.connection.enabled': false,
  'extensions.blocklist.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
};

/** The Firefox that FIREFOX names, one on the PATH, or one where an installer puts it. */
export function findFirefox(): string | undefined {
  const { env } = process;
  const folders = env['PATH']?.split(path.delimiter) ?? [];
  return [
    env['FIREFOX'],
    ...['firefox', 'firefox-esr'].flatMap((name) => folders.map((folder) => path.join(folder, name))),
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    env['ProgramFiles'] && path.join(env['ProgramFiles'], 'Mozilla Firefox', 'firefox.exe'),
  ].find((file) => file !== undefined && existsSync(file));
}

/** False for a Firefox that is older than the one with which the driver is known to work. */
export function fitsDriver(executablePath: string): boolean {
  const printed = execFileSync(executablePath, ['--version'], { encoding: 'utf8' }); // Mozilla Firefox 140.9.0esr
  return Number(/\d+/.exec(printed)?.[0] ?? firefoxVersionMin) >= firefoxVersionMin;
}

/** Starts a stock Firefox without a window, and drives it over WebDriver BiDi. `home` replaces the user's folder. */
export async function launchFirefox(executablePath: string, home: string): Promise<Browser> {
  const firefox = await ensureDriver();
  return firefox.launch({
    channel: 'moz-firefox',
    executablePath,
    firefoxUserPrefs: quietPreferences,
    // Without the second, a released Firefox ignores the preference for its server of settings.
    env: { ...process.env, HOME: home, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' },
  });
}

/** The first time, installs the driver into a git-ignored folder. So `npm start` does not fetch it. */
async function ensureDriver(): Promise<BrowserType> {
  const folder = path.join(root, '.vscode-test', `playwright-core-${driverVersion}`);
  const driver = path.join(folder, 'node_modules', 'playwright-core');
  if (!existsSync(driver)) {
    const args = ['install', '--prefix', folder, '--ignore-scripts', '--no-audit', `playwright-core@${driverVersion}`];
    await ended(spawnCommand('npm', args, { stdio: ['ignore', 'ignore', 2] }), `npm ${args.join(' ')}`);
  }
  return (createRequire(import.meta.url)(driver) as { readonly firefox: BrowserType }).firefox;
}
