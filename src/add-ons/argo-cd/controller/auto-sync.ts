// Argo CD: controller/appcontroller.go, autoSync.
import { parseDuration } from '../../../formats/index.ts';
import {
  type Application,
  type ApplicationStatus,
  automationOf,
  type OperationState,
  parseTime,
  type SyncOperation,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';

/** Self-heal waits this long, so that a learner can see the drift, and a fight with an autoscaler stays slow. */
const selfHealAfterMs = 5000;

/** What an Application does by itself. Empty: nothing. */
export interface AutoSync {
  readonly start?: SyncOperation;
  readonly retryCount?: number;
  readonly waitMs?: number;
  /** The message of the condition SyncError. */
  readonly problem?: string;
}

/** Decides for an Application with no sync under way. outOfSyncMs: for how long it has been so since its last sync. */
export function planAutoSync(
  application: Application,
  status: ApplicationStatus,
  nowMs: number,
  outOfSyncMs: number,
): AutoSync {
  const automated = automationOf(application);
  const { sync, resources = [], operationState: last } = status;
  if (automated === undefined || sync?.status !== 'OutOfSync') return {};
  const { prune = false, selfHeal = false, allowEmpty = false } = automated;
  const { revision = '' } = sync;
  const { source, syncPolicy: { syncOptions } = {} } = application.spec;
  const differing = resources.filter((each) => each.status !== 'Synced' && (prune || !each.requiresPruning));
  if (differing.length === 0) return {};
  if (!allowEmpty && resources.every((each) => each.requiresPruning))
    return { problem: `Skipping sync attempt to ${revision}: auto-sync will wipe out all resources` };
  const operation = (more?: SyncOperation['sync']): SyncOperation => ({
    initiatedBy: { automated: true },
    sync: { revision, ...(prune && { prune }), ...(syncOptions && { syncOptions }), ...more },
  });
  const wasTried = last?.syncResult?.revision === revision && jsonEqual(last.syncResult.source, source);
  if (!wasTried || last.operation.sync?.dryRun) return { start: operation() };
  if (last.phase !== 'Succeeded') {
    if (!jsonEqual(last.operation.sync?.syncOptions, syncOptions)) return { start: operation() };
    const problem = `Failed sync attempt to ${revision}: ${last.message}`;
    const waitMs = retryAtMs(application, last) - nowMs;
    if (waitMs > 0) return Number.isFinite(waitMs) ? { problem, waitMs } : { problem };
    return { problem, start: operation(), retryCount: (last.retryCount ?? 0) + 1 };
  }
  if (!last.operation.sync?.prune && differing.some((each) => each.requiresPruning)) return { start: operation() };
  const healable = differing.filter((each) => !each.requiresPruning);
  if (!selfHeal || healable.length === 0) return {};
  if (outOfSyncMs < selfHealAfterMs) return { waitMs: selfHealAfterMs - outOfSyncMs };
  const keys = healable.map(({ group, kind, namespace, name }) => ({
    ...(group && { group }),
    ...(namespace && { namespace }),
    kind,
    name,
  }));
  const autoHealAttemptsCount = (last.operation.sync?.autoHealAttemptsCount ?? 0) + 1;
  return { start: operation({ resources: keys, autoHealAttemptsCount }) };
}

/** Infinity if there is no try left. */
function retryAtMs({ spec }: Application, { retryCount = 0, finishedAt = '' }: OperationState): number {
  const { limit = 5, backoff: { duration = '5s', factor = 2, maxDuration = '3m' } = {} } = spec.syncPolicy?.retry ?? {};
  if (limit >= 0 && retryCount >= limit) return Infinity;
  const msOf = (text: string) => Math.max(1000, Number(text) * 1000 || parseDuration(text) || 0);
  return (parseTime(finishedAt) || 0) + Math.min(msOf(maxDuration), msOf(duration) * factor ** retryCount);
}
