import { homedir } from 'node:os';
import path from 'node:path';
import { ended, spawnCommand } from './command.ts';

/** The VS Code that is installed on this machine. */
export interface DesktopCode {
  readonly command: string;
  /** Major and minor version. */
  readonly version: readonly [number, number];
}

/** Finds `code` on the PATH, or in the folders of VS Code's installers: on macOS, they don't add it to the PATH. */
export async function findDesktopCode(): Promise<DesktopCode | undefined> {
  for (const command of ['code', ...installedAt()]) {
    const version = /^(\d+)\.(\d+)\./.exec(await outputOf(command, ['--version']));
    if (version !== null) return { command, version: [Number(version[1]), Number(version[2])] };
  }
  return undefined;
}

/** The executable of the desktop VS Code in which the tests run, if DESKTOP_CODE names one. */
export const namedDesktopCode: string | undefined = process.env['DESKTOP_CODE'] || undefined;

/** Installs a VSIX with the `code` command that belongs to an executable. profile: the flags that name its folders. */
export async function installInDesktopCode(
  executable: string,
  profile: readonly string[],
  vsix: string,
  env: NodeJS.ProcessEnv = process.env,
): Promise<void> {
  const { resolveCliPathFromVSCodeExecutablePath } = await import('@vscode/test-electron');
  const command = resolveCliPathFromVSCodeExecutablePath(executable);
  const args = [...profile, '--install-extension', vsix];
  await ended(spawnCommand(command, args, { env, stdio: ['ignore', 'ignore', 'inherit'] }), 'The installation');
}

/** True if DESKTOP_CODE names a desktop VS Code, or @vscode/test-electron can download one and there is a screen. */
export async function canRunDesktopCode(): Promise<boolean> {
  if (namedDesktopCode !== undefined) return true;
  if (process.platform === 'linux' && process.env['DISPLAY'] === undefined) return false;
  const releases = 'https://update.code.visualstudio.com/api/releases/stable';
  return fetch(releases, { signal: AbortSignal.timeout(3000) }).then(
    ({ ok }) => ok,
    () => false,
  );
}

function installedAt(): readonly string[] {
  const { env, platform } = process;
  if (platform === 'darwin') {
    const inside = 'Visual Studio Code.app/Contents/Resources/app/bin/code';
    return ['/Applications', path.join(homedir(), 'Applications'), path.join(homedir(), 'Downloads')].map((folder) =>
      path.join(folder, inside),
    );
  }
  if (platform !== 'win32') return [];
  return [path.join(env['LOCALAPPDATA'] ?? '', 'Programs'), env['ProgramFiles'] ?? ''].map((folder) =>
    path.join(folder, 'Microsoft VS Code', 'bin', 'code.cmd'),
  );
}

/** The output of a command; '' if the command does not exist. */
function outputOf(command: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    const child = spawnCommand(command, args, { stdio: ['ignore', 'pipe', 'ignore'] });
    let output = '';
    child.stdout?.on('data', (chunk: Buffer) => (output += chunk.toString()));
    child.once('error', () => resolve(''));
    child.once('close', () => resolve(output));
  });
}
