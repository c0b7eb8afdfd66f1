import { type Release, releases, releasesSince } from '../releases/releases.ts';
import { sampleOf } from './sample.ts';

/**
 * The newest release, and a sample of the others. All files draw the same one, so few releases have to be built.
 * The tests of test/releases open the recordings of all.
 */
export const sampledReleases: readonly Release[] = [
  ...sampleOf('Earlier releases', releases.slice(0, -1), 1),
  ...releases.slice(-1),
];

/** The sampled releases from one on, and those that a test needs in each run. Oldest first. */
export const sampleSince = (first: Release, ...always: readonly Release[]): readonly Release[] =>
  releasesSince(first).filter((release) => sampledReleases.includes(release) || always.includes(release));

/** True for a table's row whose release is sampled. */
export const isOfSample = ({ release }: { readonly release: Release }): boolean => sampledReleases.includes(release);
