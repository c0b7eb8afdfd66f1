import { type Message, message } from '../../base/index.ts';
import type { ScenarioKey } from '../../formats/messages/index.ts';

/** Names a scenario of a trial: `Rollout of shop`. */
export function titleOfScenario(key: ScenarioKey): Message {
  if (key.kind === 'drain') return message('Drain of the nodes');
  const { name } = key.workload;
  if (key.kind === 'rollout') return message('Rollout of {0}', name);
  return key.kind === 'outage' ? message('Outage of {0}', name) : message('Data of {0}', name);
}
