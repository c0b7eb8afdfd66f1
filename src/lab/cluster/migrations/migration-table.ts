import { addStrictArp, labelGatewayDefinitions } from './built-in-objects.ts';
import { convertFirstStore, setOlderStoreAside } from './first-store.ts';
import type { LabFolder } from './lab-folder.ts';
import { keepDatabasesRunning } from './lenient-databases.ts';
import { completeNodeDisks } from './node-disks.ts';
import { pinFormerDigests } from './former-digests.ts';
import { correctHelmApiVersions } from './helm-releases.ts';
import { moveOldKeys } from './old-keys.ts';
import { pauseRefusedDownloads } from './refused-downloads.ts';
import type { StoredObjects } from './stored-objects.ts';
import { switchOffUnstartedAddOns } from './unstarted-add-ons.ts';

/**
 * Turns what an earlier release has stored into today's format. It must leave today's data as it is, because it runs
 * again after a kill, and `objects` runs at every restore.
 */
export interface Migration {
  /** Changes files. Each write must be atomic, and leave a state from which the next start can go on. */
  readonly files?: (lab: LabFolder) => Promise<void>;
  /** Changes the objects of the store or of a snapshot. No admission, validation or defaulting follows. */
  readonly objects?: (objects: StoredObjects) => void;
}

/** In the order in which they run. */
export const migrations: readonly Migration[] = [
  { files: setOlderStoreAside },
  { files: convertFirstStore },
  { files: completeNodeDisks },
  { objects: moveOldKeys },
  { objects: addStrictArp },
  { objects: labelGatewayDefinitions },
  { objects: switchOffUnstartedAddOns },
  { objects: pauseRefusedDownloads },
  { objects: correctHelmApiVersions },
  { objects: pinFormerDigests },
  { objects: keepDatabasesRunning },
];
