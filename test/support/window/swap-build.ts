import assert from 'node:assert/strict';
import { cpSync, globSync, rmSync } from 'node:fs';
import path from 'node:path';

/** Gives the extension that is installed in a scratch folder the code and lessons of another built checkout. */
export function swapBuild(scratch: string, checkout: string): void {
  const [installed] = globSync('extensions/drydock.*/dist', { cwd: scratch });
  const dist = path.join(scratch, installed ?? assert.fail('the extension is not installed'));
  rmSync(dist, { recursive: true });
  cpSync(path.join(checkout, 'dist'), dist, { recursive: true });
}
