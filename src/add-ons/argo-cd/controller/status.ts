import type {
  Application,
  ApplicationCondition,
  ApplicationStatus,
  Deployed,
  OperationState,
  Rendered,
} from '../../../kubernetes/api/index.ts';
import type { Comparison } from './compare.ts';
import { worstOf } from './health.ts';

/** The status after a comparison. Without one, the objects stay listed, so that they can still be pruned later. */
export function comparedStatus(
  { spec: { source, destination }, status: old }: Application,
  rendered: Rendered | undefined,
  comparison: Comparison | undefined,
): ApplicationStatus {
  const { history, operationState, reconciledAt } = old ?? {};
  const resources =
    comparison?.resources ??
    (old?.resources ?? []).map(({ health: _health, differences: _, ...each }) => ({
      ...each,
      status: 'Unknown' as const,
    }));
  const verdict = resources.every(({ status }) => status === 'Synced') ? 'Synced' : 'OutOfSync';
  return {
    sync: {
      status: comparison === undefined ? 'Unknown' : verdict,
      ...(rendered?.revision && { revision: rendered.revision }),
      comparedTo: { ...(source && { source }), ...(destination && { destination }) },
    },
    ...(rendered?.subject && { subject: rendered.subject }),
    ...(rendered && 'sourceType' in rendered && { sourceType: rendered.sourceType }),
    health: comparison ? worstOf(comparison.resources.map(({ health }) => health)) : { status: 'Unknown' },
    resources,
    ...(history && { history }),
    ...(operationState && { operationState }),
    ...(reconciledAt && { reconciledAt }),
  };
}

/** Adds conditions. One that was there before keeps its time. */
export function withConditions(
  status: ApplicationStatus,
  conditions: readonly ApplicationCondition[],
  old: ApplicationStatus | undefined,
  now: string,
): ApplicationStatus {
  const timed = conditions.slice(0, 10).map((condition) => ({
    lastTransitionTime: now,
    ...condition,
    ...old?.conditions?.find(({ type, message }) => type === condition.type && message === condition.message),
  }));
  return timed.length === 0 ? status : { ...status, conditions: timed };
}

/** The history after a sync has ended. Only one that has really synced a whole commit is added. */
export function historyAfter(
  { spec, status }: Application,
  state: OperationState,
  subject: string,
): readonly Deployed[] {
  const { history = [] } = status ?? {};
  const { operation, phase, syncResult, startedAt, finishedAt = startedAt } = state;
  if (phase !== 'Succeeded' || !syncResult || operation.sync?.dryRun || operation.sync?.resources?.length)
    return history;
  const { revision, source } = syncResult;
  const all = history.concat({
    id: (history.at(-1)?.id ?? -1) + 1,
    revision,
    subject,
    ...(source && { source }),
    deployStartedAt: startedAt,
    deployedAt: finishedAt,
    initiatedBy: operation.initiatedBy ?? {},
  });
  return all.slice(Math.max(0, all.length - (spec.revisionHistoryLimit ?? 10)));
}

type Event = readonly [type: 'Normal' | 'Warning', reason: string, message: string];

/** Argo CD's events for a change of the status. */
export function eventsOf(old: ApplicationStatus | undefined, next: ApplicationStatus): readonly Event[] {
  const events: Event[] = [];
  for (const part of ['sync', 'health'] as const) {
    const [before = '', after] = [old?.[part]?.status, next[part]?.status];
    if (before !== after) events.push(['Normal', 'ResourceUpdated', `Updated ${part} status: ${before} -> ${after}`]);
  }
  const state = next.operationState;
  if (state === undefined || state === old?.operationState || state.phase === 'Running') return events;
  const { operation, syncResult, phase, message } = state;
  const what = `${operation.sync?.resources?.length ? 'Partial sync' : 'Sync'} operation to ${syncResult?.revision ?? ''}`;
  return [
    ...events,
    phase === 'Succeeded'
      ? ['Normal', 'OperationCompleted', `${what} succeeded`]
      : ['Warning', 'OperationCompleted', `${what} failed: ${message}`],
  ];
}
