import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { it } from 'vitest';
import { startTwice } from '../platform/double-start.ts';

it('a folder has one holder in each of 100 double starts over what a killed one left', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'drydock-starts-'));
  await startTwice(folder, 100);
  await rm(folder, { recursive: true });
});
