/** A file beside a lab says that a replay has begun and not ended. A lock says that its window is still at work. */
import { readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import type { Disposable } from '../../../base/index.ts';
import { lockFolder } from '../../../platform/real/index.ts';
import type { ReplayTarget } from '../../lessons/index.ts';
import { isLocked } from '../lab/lab-folder.ts';

const markerOf = (dataDir: string): string => `${dataDir}.replay`;
const lockOf = (dataDir: string): string => `${dataDir}.replay-lock`;

/** Undefined if the lab is complete. */
export function readReplayMarker(dataDir: string): ReplayTarget | undefined {
  try {
    const { stepId, isShown } = JSON.parse(readFileSync(markerOf(dataDir), 'utf8')) as Partial<ReplayTarget>;
    return { stepId: String(stepId), isShown: isShown === true };
  } catch {
    return undefined; // a replay changes nothing until its marker is whole
  }
}

/** Call it before the lab or the files change. */
export const writeReplayMarker = (dataDir: string, target: ReplayTarget): Promise<void> =>
  writeFile(markerOf(dataDir), JSON.stringify(target), { flush: true });

/** Call it when the lab is complete, or deleted. */
export const removeReplayMarker = (dataDir: string): Promise<void> => rm(markerOf(dataDir), { force: true });

/** Rejects while another window replays in this lab. */
export const lockForReplay = (dataDir: string): Promise<Disposable> => lockFolder(lockOf(dataDir));

/** True while any window replays in this lab. */
export const isReplayRunning = (dataDir: string): Promise<boolean> => isLocked(lockOf(dataDir));
