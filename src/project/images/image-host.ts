import type { Machine } from '../../tools/shared/index.ts';
import { FileDigests } from './file-digests.ts';

/** What the builds of a project keep between runs, so that unchanged files are not read again. */
export interface ImageHost {
  readonly machine: Machine;
  readonly digests: FileDigests;
  /** The notes of the last plan. The next one does not repeat them. */
  lastNotes: ReadonlySet<string>;
}

/** Reads nothing yet. */
export const createImageHost = (machine: Machine): ImageHost => ({
  machine,
  digests: new FileDigests(machine),
  lastNotes: new Set(),
});
