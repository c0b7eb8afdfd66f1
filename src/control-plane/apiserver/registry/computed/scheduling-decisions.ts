import type { SchedulingDecision } from '../../../../kubernetes/api/index.ts';
import type { ComputedResource } from './computed.ts';

/** What the scheduler knows about its latest decisions. */
export interface SchedulingDecisions {
  get(name: string, namespace: string): SchedulingDecision | undefined;
  list(): readonly SchedulingDecision[];
}

/** GET and LIST of schedulingdecisions. Each request asks the scheduler, if there is one. */
export function schedulingDecisionsOf(ask: () => SchedulingDecisions | undefined): ComputedResource {
  return {
    revision: 0,
    get: (name, namespace) => ask()?.get(name, namespace),
    list: () => ask()?.list() ?? [],
  };
}
