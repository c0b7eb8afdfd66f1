import { type Message, message } from '../../../base/index.ts';
import {
  type AppliedObject,
  isSameObject,
  type ScenarioKey,
  type ScenarioResult,
} from '../../../formats/messages/index.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import type { BackingService } from './backing-services.ts';
import { dataScenario, type Exec } from './data.ts';
import { outageScenario } from './outage.ts';

/** The results of a trial's scenarios so far. */
type Results = readonly ScenarioResult[];

/**
 * The scenarios about a project's backing services. Run them before all else that replaces the pod of one. The data come
 * first, so that each later scenario knows whether a database keeps them.
 */
export function planBacking(services: readonly BackingService[], exec: Exec, results: Results): readonly Scenario[] {
  const hasLostData = (workload: AppliedObject): boolean => hasFailed(results, 'data', workload);
  return [
    ...services.filter(({ isDatabase }) => isDatabase).map((service) => dataScenario(service, exec)),
    ...services.map((service) => outageScenario(service, { services, hasLostData })),
  ];
}

/** Why a rollout or a drain leaves a backing service alone, if it does. It would only find a known weakness again. */
export function describeSparing(results: Results, workload: AppliedObject): Message | undefined {
  if (hasFailed(results, 'data', workload))
    return message('{0} was not moved, because it would lose its data again.', workload.name);
  if (hasFailed(results, 'outage', workload))
    return message('{0} was not moved, because its callers would fail as in its outage.', workload.name);
  return undefined;
}

/** True if a scenario has to know how an earlier one ends. Without that, it would blame the app for a known weakness. */
export function needsResult(key: ScenarioKey, earlier: ScenarioKey, results: Results): boolean {
  if (earlier.kind !== 'data' && earlier.kind !== 'outage') return false;
  const isMoved = key.kind === 'drain' || isSameObject(key.workload, earlier.workload);
  return isMoved && describeSparing(results, earlier.workload) === undefined;
}

/** Why an app no longer comes to rest, if a database has lost its data. The app is not to blame for missing tables. */
export function describeDataLoss(results: Results): Message | undefined {
  const [lost] = results.flatMap(({ findings }) => findings).filter(({ weakness }) => weakness.type === 'data-lost');
  if (lost === undefined) return undefined;
  return message(
    'The app no longer works, since {0} has lost its data. Fix that first: the remaining scenarios were not tried.',
    lost.weakness.workload.name,
  );
}

const hasFailed = (results: Results, kind: 'data' | 'outage', workload: AppliedObject): boolean =>
  results.some(
    ({ record: { key }, verdict }) => verdict === 'failed' && key.kind === kind && isSameObject(key.workload, workload),
  );
