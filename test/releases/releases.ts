import path from 'node:path';

/** The released commits, oldest first. To add one, see README.md. */
export const releases = [
  'd8aef317',
  'b1c1bcab',
  '3bbbc089',
  '28568722',
  '2bb8cc2a',
  '204befc7',
  '30858290',
  'ff99b666',
  '3a4ebb62',
  '64255d3e',
] as const;

export type Release = (typeof releases)[number];

/** A release and all later ones. */
export const releasesSince = (first: Release): readonly Release[] => releases.slice(releases.indexOf(first));

/** True if a release's nodes follow their configuration files. */
export const hasNodeConfig = (release: Release): boolean => releasesSince('2bb8cc2a').includes(release);

/** The newest format of a lab's folder that a release opens. Those of 0.1.0 do not look at the format. */
export function newestLabFormatOf(release: Release): number {
  if (releasesSince('64255d3e').includes(release)) return 3;
  return releasesSince('3bbbc089').includes(release) ? 2 : Number.POSITIVE_INFINITY;
}

/** The path of a file that was recorded from a release. */
export const recordedFile = (release: Release, name: string): string =>
  path.join(import.meta.dirname, 'testdata', release, name);
