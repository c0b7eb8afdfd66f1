/** The flags that say how a release is changed. */
import { flag, type FlagValues } from '../../shared/index.ts';
import { fail } from '../errors.ts';
import type { Manner } from '../release/release.ts';

export const timeoutFlag = {
  timeout: flag.duration('how long each hook, and the wait, may take', { default: 300_000 }),
};

/** For uninstall, and all others. */
export const commonFlags = {
  ...timeoutFlag,
  'dry-run': flag.text('change nothing. With =server, templates can ask the cluster', { bare: 'client' }),
  'no-hooks': flag.boolean('run no hooks'),
  wait: flag.text('wait until the objects are ready, or gone', { bare: 'watcher' }),
  ...flag.readBy({ mannerOf }),
};

/** For rollback, install and upgrade. */
export const applyFlags = {
  ...commonFlags,
  force: flag.boolean('', { deprecated: 'use --force-replace instead' }),
  'force-conflicts': flag.boolean('overwrite fields that others have changed'),
  'force-replace': flag.boolean('replace objects as a whole. Needs --server-side=false'),
  'server-side': flag.text('true, false or auto: whether the API server merges the changes'),
  'wait-for-jobs': flag.boolean('with --wait: also wait until Jobs have ended'),
};

/** For rollback and upgrade. */
export const revisionFlags = {
  'cleanup-on-fail': flag.boolean('after a failure, delete the objects that were new'),
  'history-max': flag.integer('how many revisions are kept; 0: all', { default: 10 }),
};

export const descriptionFlag = { description: flag.text('your own words for the history') };

/** For install and upgrade. */
export const releaseFlags = {
  ...applyFlags,
  ...descriptionFlag,
  atomic: flag.boolean('', { deprecated: 'use --rollback-on-failure instead' }),
  'rollback-on-failure': flag.boolean('wait, and undo everything if it fails'),
  'take-ownership': flag.boolean('take over objects that this release has not created'),
};

type Values = Partial<FlagValues<typeof releaseFlags & typeof revisionFlags>>;

/** Reads those of the flags that a command has. */
export function mannerOf({
  wait = '',
  'dry-run': dryRun = '',
  'server-side': serverSide = '',
  atomic,
  'rollback-on-failure': rollbackOnFailure,
  'no-hooks': noHooks,
  'wait-for-jobs': waitForJobs,
  timeout,
  'force-conflicts': forceConflicts,
  force,
  'force-replace': forceReplace,
  'take-ownership': takeOwnership,
  'cleanup-on-fail': cleanupOnFail,
  'history-max': historyMax,
  description,
}: Values): Manner {
  if (!['', 'watcher', 'hookOnly', 'legacy', 'true', 'false'].includes(wait))
    fail(
      `invalid argument "${wait}" for "--wait" flag: invalid wait input "${wait}". Valid inputs are watcher, hookOnly, and legacy`,
    );
  checkDryRun(dryRun);
  if (!['', 'auto', 'true', 'false'].includes(serverSide))
    fail(`invalid/unknown release server-side apply method: ${serverSide}`);
  const undoesFailure = atomic === true || rollbackOnFailure === true;
  return {
    runsHooks: noHooks !== true,
    waits: undoesFailure || ['watcher', 'legacy', 'true'].includes(wait),
    waitsForJobs: waitForJobs === true,
    timeoutMs: timeout ?? 0,
    isServerSide: ['', 'auto'].includes(serverSide) ? undefined : serverSide === 'true',
    forcesConflicts: forceConflicts === true,
    replacesObjects: force === true || forceReplace === true,
    takesOwnership: takeOwnership === true,
    cleansUp: cleanupOnFail === true,
    undoesFailure,
    isDryRun: ['client', 'server', 'true'].includes(dryRun),
    revisionsMax: historyMax ?? 0,
    description: description ?? '',
  };
}

/** Throws unless --dry-run has one of Helm's values. */
export function checkDryRun(value: string): void {
  if (!['', 'none', 'client', 'server', 'true', 'false'].includes(value))
    fail(`invalid dry-run value ("${value}"). Must be "none", "server", or "client"`);
}
