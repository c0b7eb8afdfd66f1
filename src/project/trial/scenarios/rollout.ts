import { fieldsOf, type Message, message } from '../../../base/index.ts';
import type { AppliedObject, ScenarioRecord, Weakness } from '../../../formats/messages/index.ts';
import { defaultGraceSeconds, type KubernetesObject, type ResourceRef } from '../../../kubernetes/api/index.ts';
import { describeSeconds, describeSharedData, lengthMsOf } from '../../../why/index.ts';
import { restartedAt } from '../../../tools/kubectl/index.ts';
import { holdOf } from '../../observe/workload-state.ts';
import { wantedPodsOf } from '../disruptions/index.ts';
import { judgeKills } from './judge-kills.ts';
import { judgeLosses } from './judge-losses.ts';
import { hasHad } from './pod-history.ts';
import type { ScenarioOutcome, ScenarioRun } from './scenario.ts';
import { type TrialApp, workloadResources } from './trial-app.ts';
import type { Trouble } from './trouble-finder.ts';

/** The kinds that roll out a new template. */
export const rolloutKinds: readonly string[] = ['Deployment', 'StatefulSet', 'DaemonSet'];

/** Replaces a workload's pods, as `kubectl rollout restart` does. `isGapExpected`: it is a backing service with one replica. */
export async function rollOut(
  run: ScenarioRun,
  workload: AppliedObject,
  isGapExpected: boolean,
): Promise<ScenarioOutcome> {
  const { app } = run;
  const { live, pods } = app.viewOf(workload);
  const obstacle = describeObstacle(workload, live);
  if (obstacle !== undefined) return { weaknesses: [], notes: [obstacle], isUntried: true };

  const resource = run.client.resource(workloadResources.get(workload.kind) as ResourceRef<KubernetesObject>);
  const stamp = (value: unknown): Promise<unknown> =>
    resource.patch(workload, { spec: { template: { metadata: { annotations: { [restartedAt]: value } } } } });
  const { placeholder, standIns } = app.habitsOf(workload);
  const isExcused = isGapExpected || placeholder !== undefined;
  if (isExcused) run.expectedSinceMs = 0;
  run.act(message('Roll out {0}', workload.name));
  await stamp(new Date(run.clock.nowMs()).toISOString());
  const troubles = await (isExcused ? run.awaitRest([workload]) : run.awaitCalm());
  const record = await run.finish();

  const ends = judgeTroubles(app, troubles, [workload]);
  const before = fieldsOf(live, 'spec', 'template', 'metadata', 'annotations')[restartedAt];
  if (troubles.some((trouble) => trouble.workload === workload)) run.onCleanUp(() => stamp(before ?? null));
  if (placeholder !== undefined)
    return { ...ends, notes: [describePlaceholder(workload, placeholder)], isUntried: true };

  // A grace period of 0 asks for the kill.
  const graceMs = (pods[0]?.spec.terminationGracePeriodSeconds ?? defaultGraceSeconds) * 1000;
  const stopped = record.pods.filter((pod) => pod.workload === workload && graceMs > 0 && !run.hurried.has(pod.uid));
  const kills = judgeKills(workload, stopped, standIns, graceMs);
  const losses = isGapExpected
    ? { weaknesses: [], doubts: [], notes: describeExpectedGap(record, [workload], 0) }
    : judgeLosses(record, run.targets, (each) => app.habitsOf(each).standIns.length > 0);
  const sharing = isGapExpected && pods[0] ? describeSharedData(workload, pods[0].spec, record) : [];
  return {
    weaknesses: [...losses.weaknesses, ...ends.weaknesses, ...kills.weaknesses],
    doubts: [...losses.doubts, ...ends.doubts, ...kills.doubts],
    notes: [...losses.notes, ...sharing, ...describeStandIns(workload, standIns)],
  };
}

/** Of the `moved` workloads, one whose new pods have never run is stuck for certain. All else may be the computer's doing. */
export function judgeTroubles(
  { history }: TrialApp,
  troubles: readonly Trouble[],
  moved: readonly AppliedObject[],
): Required<Pick<ScenarioOutcome, 'weaknesses' | 'doubts'>> {
  const verdict = { weaknesses: [] as Weakness[], doubts: [] as Weakness[] };
  for (const { workload, pods } of troubles) {
    const records = history.filter(({ uid }) => pods.includes(uid));
    const hasWorked = records.length > 0 && records.every((pod) => hasHad(pod, 'ready'));
    const type = moved.includes(workload) && !hasWorked ? 'stuck' : 'no-recovery';
    const isCertain = type === 'stuck' && !records.some((pod) => hasHad(pod, 'started'));
    (isCertain ? verdict.weaknesses : verdict.doubts).push({ type, workload, pods });
  }
  return verdict;
}

/** The note about the requests that were lost from this time on, while these workloads moved. */
export function describeExpectedGap(
  { requests }: ScenarioRecord,
  workloads: readonly AppliedObject[],
  sinceMs: number,
): readonly Message[] {
  const lost = requests.filter(({ isLost, atMs, durationMs }) => isLost && atMs + durationMs >= sinceMs);
  const names = workloads.map(({ name }) => name).join(', ');
  if (workloads.length === 0) return [];
  return [
    lost.length === 0
      ? message('With one replica, a gap is expected while {0} moves.', names)
      : message(
          'With one replica, a gap is expected while {0} moves. Requests lost in it: {1}, in {2}.',
          names,
          lost.length,
          describeSeconds(lengthMsOf(lost)),
        ),
  ];
}

/** Says what was not tried for a placeholder. */
export const describePlaceholder = ({ name }: AppliedObject, program: string): Message =>
  message('{0} runs a placeholder for {1}. The trial shows only whether its pods can be replaced.', name, program);

const describeStandIns = ({ name }: AppliedObject, containers: readonly string[]): readonly Message[] =>
  containers.length === 0
    ? []
    : [
        message(
          'How {0} stops was not tried: the lab has its own version of the image of {1}.',
          name,
          containers.join(', '),
        ),
      ];

/** Undefined if a new template replaces at least one pod. */
function describeObstacle({ name }: AppliedObject, live: KubernetesObject): Message | undefined {
  const hold = holdOf(live);
  const wanted = wantedPodsOf(live);
  const { partition = 0 } = fieldsOf(live, 'spec', 'updateStrategy', 'rollingUpdate');
  if (wanted === 0) return message('{0} has no pods.', name);
  if (hold === undefined || (hold === 'partition' && Number(partition) < wanted)) return undefined;
  return message('A new template replaces no pod of {0}, because of {1}.', name, hold);
}
