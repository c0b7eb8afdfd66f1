// @module-tag fixed-ports
// @module-tag isolated
/** Lets the sampled releases take half of a lesson. UPDATE=1 records what it stores, which core-real.test.ts finishes. */
import { it } from 'vitest';
import { beginInWindow, begunInWindow } from '../releases/begun-in-window.ts';
import { buildRelease, hasReleases } from '../releases/build-release.ts';
import { record } from '../releases/record-archive.ts';
import { StoredLab } from '../releases/stored-lab.ts';
import { isOfSample } from './sample-releases.ts';

for (const begun of begunInWindow.filter(isOfSample))
  it(`${begun.release} takes half of the lesson ${begun.name}`, async ({ skip }) => {
    skip(!hasReleases, 'this clone lacks the released commits');
    const lab = new StoredLab(buildRelease(begun.release));
    record(lab, begun.release, `begun-${begun.name}.tar.gz`, await beginInWindow(lab, begun));
  });
