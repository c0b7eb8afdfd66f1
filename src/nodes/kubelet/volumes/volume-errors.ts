import { messageOf, serverText } from '../../../base/index.ts';

/** A volume can't be set up. The message is upstream's text for a FailedMount event. */
export class VolumeError extends Error {}

/** The whole text of a FailedMount event. */
export class MountFailure extends Error {
  /** Says which volume could not be set up, unless the error says so itself. */
  static of(volumeName: string, error: unknown): MountFailure {
    if (error instanceof MountFailure) return error;
    return new MountFailure(`MountVolume.SetUp failed for volume "${volumeName}" : ${messageOf(error)}`);
  }
}

/** The error for the disks of clouds, and other storage that the lab does not have. */
export function unavailableError(kind = 'unknown'): VolumeError {
  return new VolumeError(serverText('volumes of kind {0} are not available in this lab', kind));
}
