import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { onFileFinished } from './clean-up.ts';

const folders = new Set<string>();
process.once('exit', () => folders.forEach(removeFolder));

/** Makes an empty folder, and returns its real path. It is deleted when the test file ends, or when a script exits. */
export function temporaryFolder(prefix = 'drydock-test-'): string {
  const folder = realpathSync.native(mkdtempSync(path.join(tmpdir(), prefix)));
  folders.add(folder);
  onFileFinished(() => removeFolder(folder));
  return folder;
}

function removeFolder(folder: string): void {
  folders.delete(folder);
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
