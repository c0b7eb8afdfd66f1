import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import manifest from '../package.json' with { type: 'json' };
import { defaultDataFolder } from '../src/lab/cli/data-folder.ts';
import { buildAll } from './build.ts';
import { type CodeServer, ensureCodeServer, freePort, type RunningCodeServer, startCodeServer } from './code-server.ts';
import { ended, spawnCommand, waitFor } from './command.ts';
import { type DesktopCode, findDesktopCode } from './desktop-code.ts';
import { runDesktopWindow } from './desktop-window.ts';
import { packageVsix } from './package.ts';
import { serveBelowPath } from './path-proxy.ts';
import { profileFolder } from './profile-folder.ts';
import { root } from './root.ts';
import { trustFolder, trustingPage } from './trust.ts';
import { setVariable } from './user-shell.ts';

const defaultSettings = {
  'telemetry.telemetryLevel': 'off',
  'extensions.autoCheckUpdates': false,
  'extensions.autoUpdate': 'off',
  'workbench.enableExperiments': false,
  'workbench.startupEditor': 'none',
  'chat.disableAIFeatures': true,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'git.openRepositoryInParentFolders': 'never',
  // This terminal profile has kubectl. A profile's name is its title, which is the same in every language. VS Code must
  // not open a terminal by itself at the start: the profile does not exist yet, so that terminal would have no kubectl.
  'terminal.integrated.hideOnStartup': 'always',
  ...Object.fromEntries(
    ['linux', 'osx', 'windows'].map((system) => [`terminal.integrated.defaultProfile.${system}`, 'Drydock (kubectl)']),
  ),
  'remote.autoForwardPorts': false, // otherwise VS Code shows a message for each port of the cluster
};

const args = process.argv.slice(2);
/** The folder for VS Code's data and for the learner's copy of the sample. */
const own = valueOf('--profile') ?? path.join(root, '.vscode-test', 'start');
const workspace = path.join(own, 'workspace');
const profile = profileFolder(own);

if (args.includes('--headless')) await startHeadless(args.filter((arg) => arg !== '--headless'));
else if (args.includes('--site')) await startSite();
else {
  // The extension is packed while this script finds, downloads and starts the editor.
  const vsix = packVsix();
  vsix.catch(() => undefined); // errors are handled where vsix is awaited
  // The learner edits a copy, so that the repository does not change.
  if (!existsSync(workspace)) await cp(path.join(root, 'media', 'sample-workspace'), workspace, { recursive: true });
  const code = args.includes('--browser') ? undefined : await findDesktopCode();
  if (code === undefined) await openInBrowser(vsix);
  else await openDesktop(code, vsix);
}

/** Opens the user's own VS Code with a separate profile, so that the user's settings don't change. */
async function openDesktop({ command, version }: DesktopCode, packed: Promise<string>): Promise<void> {
  const userData = path.join(profile, 'user-data');
  const sharedData = path.join(profile, 'shared-data');
  const hasSharedData = version[0] > 1 || version[1] >= 118;
  const settings = path.join(userData, 'User', 'settings.json');
  await mkdir(path.dirname(settings), { recursive: true });
  if (!existsSync(settings)) await writeFile(settings, JSON.stringify(defaultSettings, null, 2));
  try {
    trustFolder(
      hasSharedData ? path.join(sharedData, 'sharedStorage') : path.join(userData, 'User', 'globalStorage'),
      workspace,
    );
  } catch {
    // VS Code uses this profile already. If it does not trust the folder yet, it asks the user.
  }
  const apart = ['--user-data-dir', userData, '--extensions-dir', path.join(profile, 'extensions')];
  if (hasSharedData) apart.push('--shared-data-dir', sharedData);
  const install = (vsix: string): Promise<void> => {
    const child = spawnCommand(command, [...apart, '--install-extension', vsix, '--force'], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    return waitFor('Installing Drydock in a profile apart from yours', ended(child, 'The installation'), console.log);
  };
  await packed.then(install).catch(fail);
  // The `code` of a remote window, as in WSL, ignores --extensions-dir.
  if (existsSync(installedIn('extensions'))) await copyDist('extensions');
  else await packageVsix().then(install).catch(fail);
  console.log('Opening VS Code. Close its window or press Ctrl-C here to end.');
  process.exit(await runDesktopWindow(command, [...apart, '--new-window', '--wait', workspace], userData));
}

async function openInBrowser(packed: Promise<string>): Promise<void> {
  if (!args.includes('--browser'))
    console.log('VS Code is not installed here (there is no `code` command), so it will run in your browser.');
  const server: CodeServer = await ensureCodeServer(console.log).catch((error: unknown) =>
    fail(`code-server could not be installed: ${String(error)}. Install VS Code, or use npm start -- --headless.`),
  );
  const secret = randomBytes(32).toString('hex');
  const starting = startCodeServer(server, {
    secret,
    hasGallery: true, // for the Korean language pack
    userDataFolder: path.join(profile, 'server-data'),
    extensionsFolder: path.join(profile, 'server-extensions'),
    settings: defaultSettings,
    vsix: packed,
    logFile: openSync(path.join(root, '.vscode-test', 'start.log'), 'w'),
    extraArgs: ['--disable-proxy'], // it would give a pod's page the editor's origin
  });
  let running: RunningCodeServer | undefined;
  const stop = async () => {
    await running?.stop(); // a server that is still starting ends with this process
    process.exit(0);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void stop());
  running = await waitFor('Starting VS Code', starting, console.log).catch(fail);
  await copyDist('server-extensions');
  const url = await serveBelowPath(usualPath(), portOf() ?? (await usualPort()), running.port).catch(fail);
  writeFileSync(path.join(server.folder, 'drydock.html'), trustingPage(workspace));
  console.log(
    `\nDrydock is ready. Open this in your browser:\n\n  ${url}_static/drydock.html#${secret}\n\nKeep this link to yourself: it opens a shell as you. It works on this machine only, until the next start.\nCtrl-C ends it and everything it started.`,
  );
}

/** Builds and packs in a process of its own, whose list of files is not shown. copyDist completes the installation. */
async function packVsix(): Promise<string> {
  const vsix = path.join(root, '.vscode-test', 'without-dist.vsix');
  const args = [
    '--disable-warning=ExperimentalWarning',
    path.join(root, 'scripts', 'package.ts'),
    '--without-dist',
    vsix,
  ];
  const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
  await waitFor('Building Drydock', ended(child, 'The build'), console.log);
  return vsix;
}

/** Drydock's place in a folder of extensions of the profile. */
function installedIn(extensions: string): string {
  return path.join(profile, extensions, `${manifest.publisher}.${manifest.name}-${manifest.version}`);
}

function copyDist(extensions: string): Promise<void> {
  return cp(path.join(root, 'dist'), path.join(installedIn(extensions), 'dist'), { recursive: true }).catch(fail);
}

/** The same port as the first time, if it is free: the browser stores the learner's progress for this address. */
async function usualPort(name = 'port'): Promise<number> {
  const file = path.join(profile, name);
  if (existsSync(file)) return freePort(Number(readFileSync(file, 'utf8')));
  const port = await freePort();
  await mkdir(profile, { recursive: true });
  await writeFile(file, String(port));
  return port;
}

/** The editor's random path. It stays the same, so that the browser's cache does too. */
function usualPath(): string {
  const file = path.join(profile, 'path');
  if (!existsSync(file)) writeFileSync(file, randomBytes(16).toString('hex'), { mode: 0o600 });
  return readFileSync(file, 'utf8');
}

async function startSite(): Promise<void> {
  const [{ buildSite }, { serveSite }] = await Promise.all([import('./site/build-site.ts'), import('./site/serve.ts')]);
  const folder = await waitFor('Building the site', buildSite(), console.log).catch(fail);
  const { url } = await serveSite(folder, { port: portOf() ?? (await usualPort('site-port')) }).catch(fail);
  console.log(`\nThe site is ready. Open this in your browser:\n\n  ${url}\n\nCtrl-C ends the server.`);
}

async function startHeadless(rest: readonly string[]): Promise<void> {
  await waitFor('Building Drydock', buildAll(), console.log);
  console.log('Starting the cluster …');
  const cluster = spawn(process.execPath, [path.join(root, 'dist', 'cli.js'), 'up', ...rest], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  process.on('SIGINT', () => undefined); // the cluster gets it too, and this process ends after it
  process.on('SIGTERM', () => cluster.kill('SIGTERM'));
  let output = '';
  cluster.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
    const line = /^(\{"ready":true.*\})\n/m.exec(output)?.[1];
    if (line === undefined) return;
    output = '';
    const { server, kubeconfig } = JSON.parse(line) as { server: string; kubeconfig: string };
    const isUsual = kubeconfig === path.join(defaultDataFolder(), 'kubeconfig');
    const named = isUsual ? '' : ` --kubeconfig "${kubeconfig}"`;
    console.log(`The cluster is up at ${server}

With the kubectl that is built in, from this folder:

  node -- dist/cli.js kubectl${named} get nodes

With your own:

  ${setVariable('KUBECONFIG', kubeconfig)}
  kubectl get nodes

Ctrl-C ends it.`);
  });
  cluster.on('exit', (exitCode) => process.exit(exitCode ?? 1));
}

function portOf(): number | undefined {
  const value = valueOf('--port');
  const port = Number(value ?? 0);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    fail(`--port takes a number from 0 to 65535, not ${String(value)}`);
  return port === 0 ? undefined : port;
}

function valueOf(option: string): string | undefined {
  const index = args.indexOf(option);
  return index < 0 ? undefined : (args[index + 1] ?? fail(`${option} takes a value`));
}

function fail(error: unknown): never {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
