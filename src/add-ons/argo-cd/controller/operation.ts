import {
  type Application,
  type ApplicationStatus,
  formatTime,
  type OperationState,
  type SyncOperation,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { optionsProblem, sourceProblem } from './unsupported-settings.ts';
import { historyAfter } from './status.ts';
import { continueSync } from './sync.ts';
import { targetsOf } from './desired-objects.ts';
import type { Tools } from './pass-tools.ts';

/** The state of the sync that an Application asks for, if it has begun. */
export function runningState({ operation, status }: Application): OperationState | undefined {
  const state = status?.operationState;
  return state && state.finishedAt === undefined && jsonEqual(state.operation, operation) ? state : undefined;
}

/** A sync that has ended without success. */
export function endedState(
  state: OperationState,
  phase: 'Failed' | 'Error',
  message: string,
  now: string,
): OperationState {
  return { ...state, phase, message, finishedAt: now };
}

/**
 * Works on the sync that an Application asks for. `status` is the result of the comparison. Resolves with the status
 * afterwards, or with undefined if the caches are behind.
 */
export async function operate(
  { context, live, served, memory }: Tools,
  application: Application,
  operation: SyncOperation,
  status: ApplicationStatus,
): Promise<ApplicationStatus | undefined> {
  const now = formatTime(context.clock.nowMs());
  const before = runningState(application) ?? { operation, phase: 'Running', startedAt: now };
  const stop = (phase: 'Failed' | 'Error', message: string) => ({
    ...status,
    operationState: endedState(before, phase, message, now),
  });
  const { spec } = application;
  const { sync } = operation;
  const source = before.syncResult?.source ?? sync?.source ?? spec.source;
  if (sync === undefined || source === undefined)
    return stop('Error', 'invalid operation request: no operation specified');
  const revision = before.syncResult?.revision ?? sync.revision;
  const isCurrent = (revision ?? status.sync?.revision) === status.sync?.revision && jsonEqual(source, spec.source);
  // A sync that waits for a broken wave must not keep out the commit that mends it.
  if (before.phase === 'Terminating' || (operation.initiatedBy?.automated && !isCurrent))
    return stop('Failed', 'Operation terminated');
  const options = sync.syncOptions ?? spec.syncPolicy?.syncOptions ?? [];
  const refusal = sourceProblem(source) ?? optionsProblem(options);
  if (refusal !== undefined) return stop('Error', refusal);
  const rendered = isCurrent
    ? await memory.current.of(application, source)
    : await memory.other.of(application, { ...source, ...(revision && { targetRevision: revision }) });
  if ('problem' in rendered) return stop('Error', `ComparisonError: ${rendered.problem}`);
  const targets = targetsOf(application, rendered.objects, served.all());
  if (typeof targets === 'string') return stop('Error', targets);
  if (!memory.follow(live, [...targets.map(({ key }) => key), ...(status.resources ?? [])])) return undefined;
  const { resources, ...progress } = await continueSync(
    { client: context.client, live, application, targets, options },
    before.syncResult?.resources ?? [],
  );
  const operationState: OperationState = {
    ...before,
    ...progress,
    // Argo CD's definition requires the group and the namespace, even if they are empty.
    syncResult: {
      revision: rendered.revision,
      source,
      resources: resources.map((each) => ({ group: '', namespace: '', ...each })),
    },
    ...(progress.phase !== 'Running' && { finishedAt: formatTime(context.clock.nowMs()) }),
  };
  return { ...status, operationState, history: historyAfter(application, operationState, rendered.subject) };
}
