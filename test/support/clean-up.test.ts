import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { cleanUp, onFileFinished } from './clean-up.ts';
import { temporaryFolder } from './temporary-folder.ts';

it('deletes a folder after its later users have ended, also if one of them fails', async () => {
  const folder = temporaryFolder();
  onFileFinished(() => Promise.reject(new Error(`exists: ${existsSync(folder)}`)));
  await expect(cleanUp()).rejects.toThrow('exists: true');
  expect(existsSync(folder)).toBe(false);
});
