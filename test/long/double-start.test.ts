import { it } from 'vitest';
import { startTwice } from '../platform/double-start.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { shareOf } from './sample.ts';

const starts = shareOf(100);

it(`a folder has one holder in each of ${starts} double starts over what a killed one left`, async () => {
  const folder = temporaryFolder();
  await startTwice(folder, starts);
});
