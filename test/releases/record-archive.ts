import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import { type Release, recordedFile } from './releases.ts';
import { removeKeys } from './remove-keys.ts';
import type { StoredLab } from './stored-lab.ts';

/** With UPDATE=1, packs a stopped lab without its keys. Its folder is the first of `parts`. */
export function record(lab: StoredLab, release: Release, name: string, parts: readonly string[]): void {
  if (process.env['UPDATE'] !== '1') return;
  const copy = lab.file('recorded');
  rmSync(copy, { recursive: true, force: true });
  for (const part of parts) cpSync(lab.file(part), path.join(copy, part), { recursive: true });
  const [labFolder = ''] = parts;
  removeKeys(path.join(copy, labFolder));
  const args = ['-c', '-z', '--owner=0', '--group=0', '--exclude=lab/lock*', '-f'];
  execFileSync('tar', [...args, recordedFile(release, name), ...parts], { cwd: copy });
}
