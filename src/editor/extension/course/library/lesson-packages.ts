import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { missingPythonPackages } from '../../../../platform/real/index.ts';

/** What this build lacks for a lesson whose commands, manifests or Dockerfiles run pip. `source` is the lesson's own folder. */
export async function packagesMissingFor(source: string, distFolder: string): Promise<readonly string[]> {
  const missing = await missingPythonPackages(distFolder);
  if (missing.length === 0) return [];
  const files = await readdir(source, { recursive: true }).catch((): string[] => []);
  for (const file of files.filter((name) => /(Dockerfile|\.ya?ml)$/.test(name)))
    if (/\bpip3? install\b/.test(await readFile(path.join(source, file), 'utf8').catch(() => ''))) return missing;
  return [];
}
