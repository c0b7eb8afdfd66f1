import { type AppliedObject, isSameObject } from '../../../../formats/messages/index.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import type { BackingService } from './backing-services.ts';
import { dataScenario, type Exec } from './data.ts';
import { outageScenario } from './outage.ts';

/** The scenarios about a project's backing services. */
export interface BackingPlan {
  /**
   * Run them in this order, and before all else that replaces the pod of a backing service. Only an outage judges
   * whether a caller lives through that.
   */
  readonly scenarios: readonly Scenario[];
  /** True once a database has lost its data. Leave its pods alone then: an app is not to blame for missing tables. */
  hasLostData(workload: AppliedObject): boolean;
}

/** The data come first, so that each later scenario knows whether a database keeps them. */
export function planBacking(services: readonly BackingService[], exec: Exec): BackingPlan {
  const lost: AppliedObject[] = [];
  const hasLostData = (workload: AppliedObject): boolean => lost.some((each) => isSameObject(each, workload));
  const databases = services.filter(({ isDatabase }) => isDatabase);
  const scenarios = [
    ...databases.map((service) => dataScenario(service, exec, () => lost.push(service.workload))),
    ...services.map((service) => outageScenario(service, { services, hasLostData })),
  ];
  return { scenarios, hasLostData };
}
