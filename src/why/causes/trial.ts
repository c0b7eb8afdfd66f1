import { declareCauses } from './cause.ts';

/** What only a trial measures: why an app loses requests while it is disturbed. Each rule names its own field. */
export const trialCauses = declareCauses({
  'all-unavailable': { lesson: 'rollout/complete', class: 'cause' },
  'budget-allows-all': { lesson: 'node-down/maintenance', class: 'cause' },
  'budgets-overlap': { lesson: 'node-down/maintenance', class: 'cause' },
  'early-readiness-probe': { lesson: 'probes/health-checks', class: 'cause' },
  'liveness-needs-backing': { lesson: 'probes/health-checks', class: 'cause' },
  'no-budget': { lesson: 'node-down/maintenance', class: 'cause' },
  'no-pre-stop': { lesson: 'rollout/zero-downtime', class: 'cause' },
  'no-readiness-probe': { lesson: 'rollout/zero-downtime', class: 'cause' },
  'no-reconnect': { lesson: 'monitoring/mend', class: 'cause' },
  'one-node': { lesson: 'scheduler/picky', class: 'cause' },
  'one-replica': { lesson: 'node-down/maintenance', class: 'cause' },
  recreate: { lesson: 'release-strategies/recreate', class: 'cause' },
  'requests-cut': { lesson: 'probes/deaf', class: 'cause' },
  'short-pre-stop': { lesson: 'rollout/zero-downtime', class: 'cause' },
  'stop-not-forwarded': { lesson: 'dockerfile/start-command', class: 'cause' },
  'unready-published': { lesson: 'probes/readiness', class: 'cause' },
});
