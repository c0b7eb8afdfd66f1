import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { openPythonIndex } from '../../src/platform/real/packages/python-index.ts';
import pinned from './wheels.json' with { type: 'json' };

export interface Wheel {
  readonly project: string;
  readonly name: string;
  readonly sha256: string;
  readonly bytes: Uint8Array;
}

/**
 * Downloads the wheels of wheels.json from the index of this machine's pip, unless they are in the cache folder. Rejects
 * with the reason.
 */
export async function fetchWheels(cacheFolder: string): Promise<readonly Wheel[]> {
  const options = { cacheFolder, environment: process.env };
  const offline = await openPythonIndex({ ...options, downloads: false }, undefined);
  let online: ReturnType<typeof openPythonIndex> | undefined;
  const download = async (project: string, name: string) => {
    online ??= openPythonIndex({ ...options, downloads: true }, defaultOfMachinePip());
    const index = await online;
    await index.list(project);
    return index.fetch(project, name);
  };
  return Promise.all(
    Object.entries(pinned).map(async ([name, sha256]) => {
      const project = name.split('-', 1).join('').replaceAll('_', '-');
      const bytes = await offline.fetch(project, name).catch(() => download(project, name));
      if (createHash('sha256').update(bytes).digest('hex') !== sha256) throw new Error(`${name} has a wrong checksum`);
      return { project, name, sha256, bytes };
    }),
  );
}

/** pip names its default index in its help. */
function defaultOfMachinePip(): string | undefined {
  for (const python of ['python3', 'python', 'py']) {
    try {
      const env = { ...process.env, COLUMNS: '400' };
      const help = execFileSync(python, ['-m', 'pip', 'download', '--help'], { env, encoding: 'utf8', stdio: 'pipe' });
      return /--index-url[^(]+\(default\s+([^\s)]+)/.exec(help)?.[1];
    } catch {
      // the next name
    }
  }
  return undefined;
}
