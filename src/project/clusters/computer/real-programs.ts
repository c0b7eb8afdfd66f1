import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { message, MessageError } from '../../../base/index.ts';
import { findOnPath } from '../../../platform/real/systems/index.ts';

/** A program's name and its arguments. No shell reads them. */
export type Command = readonly [string, ...string[]];

/**
 * The user's variables without what leads to the lab. A VS Code that was started from a Drydock terminal inherits that,
 * and kind calls whichever docker is on its PATH.
 */
export function realEnvironment(inherited: NodeJS.ProcessEnv, platform: string): NodeJS.ProcessEnv {
  const isWindows = platform === 'win32';
  const delimiter = isWindows ? ';' : ':';
  const all = new Map(Object.entries(inherited).map(([name, value]) => [isWindows ? name.toUpperCase() : name, value]));
  const dropped = isLabDockerConfig(all.get('DOCKER_CERT_PATH'))
    ? /^(DRYDOCK|ELECTRON|DOCKER)_/
    : /^(DRYDOCK|ELECTRON)_/;
  const folders = (all.get('PATH') ?? '')
    .split(delimiter)
    .map((folder) => folder.replace(/^"(.*)"$/, '$1'))
    .filter((folder) => path.isAbsolute(folder) && !existsSync(path.join(folder, 'drydock-edit')));
  return { ...Object.fromEntries([...all].filter(([name]) => !dropped.test(name))), PATH: folders.join(delimiter) };
}

/** `dockerVariables` puts this login into the lab's folder for Docker clients. */
function isLabDockerConfig(folder: string | undefined): boolean {
  try {
    return folder !== undefined && readFileSync(path.join(folder, 'config.json'), 'utf8').includes('"drydock.invalid"');
  } catch {
    return false; // other folders of certificates have no such file
  }
}

/** Throws if the program is not installed. On Windows only an .exe counts, because a script would need a shell. */
export function findRealProgram(name: string, environment: NodeJS.ProcessEnv, platform: string): string {
  const fileName = platform === 'win32' ? `${name}.exe` : name;
  const file = findOnPath(fileName, environment['PATH'] ?? '', platform as NodeJS.Platform);
  if (file !== undefined) return file;
  throw new MessageError(message('The real {0} is not on your PATH. Install it, and then restart VS Code.', fileName));
}
