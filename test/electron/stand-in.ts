import { copyFile, mkdir, realpath, writeFile } from 'node:fs/promises';
import path from 'node:path';

/** The executable of a real Electron, if ELECTRON names one. */
export const realElectron: string | undefined = process.env['ELECTRON'] || undefined;

/** How a stand-in differs from the Electron that we expect. */
export interface StandInOptions {
  /** The Node.js inside it. Default: the one that runs the tests. */
  readonly node?: string;
  /** It ends at once under the permission model, or drops the model's flags without an error. Default: neither. */
  readonly permissionModel?: 'crashes' | 'ignored';
}

/**
 * Writes a stand-in for the executable of desktop VS Code into a folder, and returns its path. It is a POSIX shell
 * script around Node.js. README.md lists what it imitates.
 */
export async function writeStandIn(folder: string, options: StandInOptions = {}): Promise<string> {
  const { node = process.execPath, permissionModel } = options;
  await mkdir(folder, { recursive: true });
  const executable = path.join(await realpath(folder), 'code');
  const preload = path.join(path.dirname(executable), 'preload.cjs');
  await copyFile(path.join(import.meta.dirname, 'preload.cjs'), preload);
  const onPermissionFlag = {
    works: `readable=${quote(`--allow-fs-read=${preload}`)}`,
    crashes: 'echo "code: the permission model is not supported" >&2; exit 9',
    ignored: 'continue',
  }[permissionModel ?? 'works'];
  const script = `#!/bin/sh
if [ -z "$ELECTRON_RUN_AS_NODE" ]; then
  echo "code: without ELECTRON_RUN_AS_NODE, this would open a window of VS Code" >&2
  exit 70
fi
# Code.exe attaches only its output to the console.
if [ -t 0 ] && [ -t 1 ]; then exec </dev/null; fi
readable=
for word do
  shift
  case $word in --permission | --experimental-permission | --allow-fs-* | --allow-addons) ${onPermissionFlag} ;; esac
  set -- "$@" "$word"
done
exec ${quote(node)} \${readable:+"$readable"} ${quote(`--require=${preload}`)} "$@"
`;
  await writeFile(executable, script, { mode: 0o755 });
  return executable;
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}
