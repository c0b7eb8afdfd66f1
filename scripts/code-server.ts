import { type ChildProcess, spawn, type SpawnOptions, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import http from 'node:http';
import net from 'node:net';
import path from 'node:path';
import { system } from '../src/platform/real/systems/index.ts';
import { ended, guardProcessGroup, spawnCommand, waitFor } from './command.ts';
import { describeSlowDownload, downloadLimit } from './download-limit.ts';
import { root } from './root.ts';
import { waitFactor } from './wait-limits.ts';

/** A real VS Code (workbench, extension host, webviews) for machines without a desktop one. It embeds VS Code 1.139. */
const version = '4.139.1';
/** VS Code brings its own Node.js, and code-server starts on no other major version. */
const nodeVersion = '24.21.0';
const downloadMb = 240;
const diskMb = 740;

export interface CodeServer {
  /** Its files; it serves them under /_static. */
  readonly folder: string;
  readonly node: string;
  readonly entry: string;
  /** Where it runs, if that is not this process's system. `node` and `entry` are then paths of that system. */
  readonly otherSystem?: OtherSystem;
}

/** A system that shares folders and 127.0.0.1 with this one, such as Wine. Its methods take this system's paths. */
export interface OtherSystem {
  spawn(program: string, args: readonly string[], options: SpawnOptions): ChildProcess;
  /** The path in a file's URI, such as `/c:/users`. */
  uriPathOf(file: string): string;
}

/** Finds code-server. The first time, installs it into a git-ignored folder. Throws if this fails. */
export async function ensureCodeServer(log: (line: string) => void): Promise<CodeServer> {
  const folder = path.join(root, '.vscode-test', `code-server-${version}`);
  const node = path.join(folder, 'node_modules', 'node', 'bin', process.platform === 'win32' ? 'node.exe' : 'node');
  const own = path.join(folder, 'node_modules', 'code-server');
  const entry = path.join(own, 'out', 'node', 'entry.js');
  if (!existsSync(entry) || !existsSync(node)) await installCodeServer(folder, log);
  const logger = path.join(own, 'lib', 'vscode', 'node_modules', '@vscode', 'spdlog', 'index.js');
  const ownLogger = await readFile(path.join(root, 'scripts', 'code-server-logger.cjs'));
  // Another test's server may be reading it.
  if (!ownLogger.equals(await readFile(logger))) await writeFile(logger, ownLogger);
  await keepFocus(path.join(own, 'lib', 'vscode', 'out', 'vs', 'code', 'browser', 'workbench', 'workbench.js'));
  return { folder: own, node, entry };
}

/**
 * While Copilot is hidden, VS Code creates each terminal's chat only to close it, which gives that terminal the focus. It
 * does so several times in its first seconds. The site is made from this file too.
 */
async function keepFocus(workbench: string): Promise<void> {
  const stealing = '.sentiment.hidden&&this._terminalChatWidget?.value.clear()';
  const harmless = '.sentiment.hidden&&this._terminalChatWidget?.rawValue?.clear()';
  const text = await readFile(workbench, 'utf8');
  if (text.includes(harmless)) return;
  if (!text.includes(stealing)) throw new Error(`This code-server lacks the code that keepFocus replaces: ${stealing}`);
  // Another test's server may be reading it.
  const temporary = `${workbench}.${process.pid}`;
  await writeFile(temporary, text.replace(stealing, harmless));
  await system.replaceFile(temporary, workbench);
}

async function installCodeServer(folder: string, log: (line: string) => void): Promise<void> {
  const cache = path.dirname(folder);
  await mkdir(cache, { recursive: true });
  const temporary = await mkdtemp(path.join(cache, 'install-'));
  const npm = async (what: string, cwd: string, ...args: string[]) => {
    const options = ['--no-fund', '--no-audit', '--loglevel=error'];
    const child = spawnCommand('npm', [...args, ...options], { ...downloadLimit, cwd, stdio: ['ignore', 'ignore', 2] });
    const command = `npm ${args.join(' ')}`;
    await waitFor(what, ended(child, command), log).catch((error: unknown) => {
      throw child.killed ? new Error(describeSlowDownload(command)) : error;
    });
  };
  log(`Downloading code-server ${version}: about ${downloadMb} MB, ${diskMb} MB on disk, once`);
  try {
    await writeFile(path.join(temporary, 'package.json'), '{"private":true,"allowScripts":{"node":true}}\n');
    await npm('  1 of 4: its Node.js', temporary, 'install', `node@${nodeVersion}`); // a script fetches the program
    await npm('  2 of 4: the server', temporary, 'install', '--ignore-scripts', `code-server@${version}`);
    const vscode = path.join(temporary, 'node_modules', 'code-server', 'lib', 'vscode');
    await npm('  3 of 4: VS Code', vscode, 'install', '--ignore-scripts', '--omit=dev');
    await npm('  4 of 4: its extensions', path.join(vscode, 'extensions'), 'install', '--ignore-scripts', '--omit=dev');
    await rm(folder, { recursive: true, force: true });
    await system.replaceFile(temporary, folder); // an antivirus program may still look at it
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}

export interface RunningCodeServer {
  readonly url: string;
  readonly host: string;
  readonly port: number;
  stop(): Promise<void>;
}

export interface CodeServerOptions {
  readonly userDataFolder: string;
  readonly extensionsFolder: string;
  readonly settings: Readonly<Record<string, unknown>>;
  /** An extension to install. The server can start while the extension is still being packed. */
  readonly vsix?: string | Promise<string>;
  /** Lets it reach the extension gallery on the internet, which it does at each start. */
  readonly hasGallery?: boolean;
  readonly port?: number;
  /** A browser must send it in the cookie `code-server-session`. Without one, every user of this computer gets in. */
  readonly secret?: string;
  readonly logFile: number | 'ignore';
  readonly extraArgs?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

/** Starts code-server on 127.0.0.1 and resolves when it answers. */
export async function startCodeServer(server: CodeServer, options: CodeServerOptions): Promise<RunningCodeServer> {
  await mkdir(path.join(options.userDataFolder, 'User'), { recursive: true });
  await mkdir(options.extensionsFolder, { recursive: true });
  const settingsFile = path.join(options.userDataFolder, 'User', 'settings.json');
  if (!existsSync(settingsFile)) await writeFile(settingsFile, JSON.stringify(options.settings, null, 2));
  const config = path.join(options.userDataFolder, 'config.yaml');
  await writeFile(config, `auth: ${options.secret === undefined ? 'none' : 'password'}\n`);
  const port = options.port ?? (await freePort());
  const host = `127.0.0.1:${port}`;
  const folders = [
    '--config',
    config,
    '--user-data-dir',
    options.userDataFolder,
    '--extensions-dir',
    options.extensionsFolder,
  ];
  const environment = {
    ...process.env,
    XDG_DATA_HOME: path.join(options.userDataFolder, 'xdg'),
    ...(options.hasGallery === true ? {} : { EXTENSIONS_GALLERY: '{}' }),
    // code-server compares its cookie with this variable, and hides it from terminals. Arguments would be public.
    HASHED_PASSWORD: options.secret,
    ...options.environment,
  };
  const start = server.otherSystem?.spawn ?? spawn;
  const child = start(
    server.node,
    [
      server.entry,
      ...folders,
      '--bind-addr',
      host,
      '--disable-telemetry',
      '--disable-update-check',
      '--disable-getting-started-override',
      '--ignore-last-opened',
      ...(options.extraArgs ?? []),
    ],
    { stdio: ['ignore', options.logFile, options.logFile], detached: true, env: environment },
  );
  const exited = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  // It has a process group of its own, so Ctrl-C does not reach it.
  const kill = () => killGroup(child.pid, 'SIGKILL');
  process.once('exit', kill);
  guardProcessGroup(child);
  const stop = async () => {
    killGroup(child.pid, 'SIGTERM');
    const timer = setTimeout(kill, 3000);
    await exited;
    clearTimeout(timer);
    kill(); // also ends extension hosts that are still running
    process.off('exit', kill);
  };
  const deadline = Date.now() + 30_000 * waitFactor();
  while (!(await answers(`http://${host}/healthz`))) {
    if (Date.now() > deadline || child.exitCode !== null) {
      await stop();
      throw new Error('code-server did not start');
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  try {
    if (options.vsix !== undefined) {
      const args = [server.entry, ...folders, '--install-extension', await options.vsix, '--force'];
      const install = start(server.node, args, {
        env: environment,
        stdio: ['ignore', options.logFile, options.logFile],
      });
      await ended(install, 'the installation of the extension');
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { url: `http://${host}/`, host, port, stop };
}

function killGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  if (pid === undefined) return;
  if (process.platform === 'win32') {
    spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' });
    return;
  }
  try {
    process.kill(-pid, signal);
  } catch {
    // All processes of the group have ended already.
  }
}

function answers(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    http
      .get(url, (response) => {
        response.resume();
        resolve(true);
      })
      .on('error', () => resolve(false));
  });
}

/** Finds a free port of 127.0.0.1; the wanted one if it is free. */
export function freePort(wanted = 0): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = net.createServer().listen(wanted, '127.0.0.1', () => {
      const address = server.address();
      server.close(() =>
        address !== null && typeof address === 'object' ? resolve(address.port) : reject(new Error('no free port')),
      );
    });
    server.on('error', (error) => (wanted === 0 ? reject(error) : freePort().then(resolve, reject)));
  });
}
