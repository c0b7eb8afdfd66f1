import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { _electron, type ElectronApplication, type Page } from 'playwright-core';
import { ended, guardProcessGroup } from '../../../scripts/command.ts';
import { installInDesktopCode } from '../../../scripts/desktop-code.ts';

/** The profile and the environment of a desktop VS Code. */
export interface DesktopOptions {
  readonly userDataFolder: string;
  readonly extensionsFolder: string;
  /** An extension to install first. */
  readonly vsix?: string;
  readonly settings: Readonly<Record<string, unknown>>;
  readonly extraArgs: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

/** The windows of one VS Code. */
export interface Windows {
  /** Opens a window with a folder. Does not wait for the workbench. */
  open(folder: string): Promise<Page>;
  stop(): Promise<void>;
}

/** Playwright can't reach the system's own menus and dialogs. */
const drawnByVsCode = {
  'window.titleBarStyle': 'custom',
  'window.menuStyle': 'custom',
  'window.dialogStyle': 'custom',
  'files.simpleDialog.enable': true,
};
const startMsMax = 180_000;
const quitMsMax = 30_000;
const running = new Set<ElectronApplication>();

/** Prepares a profile for a desktop VS Code, which starts with its first window. */
export async function prepareDesktop(executablePath: string, options: DesktopOptions): Promise<Windows> {
  // The executable may be a script that needs our PATH, so only extensions and terminals get the walk's.
  const { PATH, ...environment } = options.environment;
  const env = { ...(process.env as Record<string, string>), ...environment };
  const terminalEnv = `terminal.integrated.env.${process.platform === 'darwin' ? 'osx' : 'linux'}`;
  const settings = { ...drawnByVsCode, 'update.mode': 'none', [terminalEnv]: { PATH }, ...options.settings };
  mkdirSync(path.join(options.userDataFolder, 'User'), { recursive: true });
  writeFileSync(path.join(options.userDataFolder, 'User', 'settings.json'), JSON.stringify(settings, null, 2));
  const profile = [`--user-data-dir=${options.userDataFolder}`, `--extensions-dir=${options.extensionsFolder}`];
  if (options.vsix !== undefined) await installInDesktopCode(executablePath, profile, options.vsix, env);
  const flags = [...profile, ...options.extraArgs, `--extensionEnvironment=${JSON.stringify({ PATH })}`];
  let app: ElectronApplication | undefined;
  return {
    async open(folder) {
      const args = [...flags, '--skip-welcome', '--new-window', folder];
      if (app !== undefined) {
        const [page] = await Promise.all([
          app.waitForEvent('window', { timeout: startMsMax }),
          ended(spawn(executablePath, ['--no-sandbox', ...args], { env, stdio: 'ignore' }), 'Opening a window'),
        ]);
        return page;
      }
      app = await _electron.launch({ executablePath, args, env, timeout: startMsMax });
      running.add(app);
      guardProcessGroup(app.process());
      const page = await app.firstWindow({ timeout: startMsMax });
      await openLinksInWindows(app);
      return page;
    },
    stop: async () => app && quit(app),
  };
}

/** A link that would open the system's browser becomes a new page of the walk, as it does in code-server. */
function openLinksInWindows(app: ElectronApplication): Promise<void> {
  return app.evaluate(({ shell, BrowserWindow }) => {
    shell.openExternal = (url: string) => new BrowserWindow({ webPreferences: { partition: 'links' } }).loadURL(url);
  });
}

/** Kills VS Code if it does not quit, as when a failed step has left a dialog open. */
async function quit(app: ElectronApplication): Promise<void> {
  if (!running.delete(app)) return;
  const child = app.process();
  const timer = setTimeout(() => child.kill('SIGKILL'), quitMsMax);
  await app.close().finally(() => clearTimeout(timer));
}
