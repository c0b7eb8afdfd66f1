import { it } from 'vitest';
import { startTwice } from '../platform/double-start.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('a folder has one holder in each of 100 double starts over what a killed one left', async () => {
  const folder = temporaryFolder();
  await startTwice(folder, 100);
});
