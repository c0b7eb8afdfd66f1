import { homedir } from 'node:os';
import path from 'node:path';

/**
 * The user's folder for files that can be made again. It is not in the drivers, because the launcher of all programs
 * needs only this and must load quickly.
 */
export function cacheFolder(
  environment: Readonly<Record<string, string | undefined>> = process.env,
  platform: NodeJS.Platform = process.platform,
): string {
  const home = homedir();
  if (platform === 'win32')
    return path.win32.join(
      environment['LOCALAPPDATA'] ?? path.win32.join(home, 'AppData', 'Local'),
      'drydock',
      'cache',
    );
  if (platform === 'darwin') return path.posix.join(home, 'Library', 'Caches', 'drydock');
  return path.posix.join(environment['XDG_CACHE_HOME'] || path.posix.join(home, '.cache'), 'drydock');
}
