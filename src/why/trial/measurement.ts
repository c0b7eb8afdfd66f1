import { type Message, message } from '../../base/index.ts';
import { isSameObject, type RequestRecord, type ScenarioKey, type Weakness } from '../../formats/messages/index.ts';

/** Losses that are closer than this belong to one outage. */
export const outageGapMsMax: number = 1000;

/** The weakness of a workload that has lost requests. */
export type LostRequests = Extract<Weakness, { type: 'lost-requests' }>;

/** Says what a scenario has measured: `The rollout of shop lost 61 of 215 requests in 4 s.` */
export function describeWeakness(key: ScenarioKey, weakness: Weakness): Message {
  const { name } = weakness.workload;
  switch (weakness.type) {
    case 'lost-requests':
      return describeLoss(key, weakness);
    case 'stuck':
      if (key.kind !== 'drain') return message('The rollout of {0} could not end.', name);
      return weakness.node === undefined
        ? message('The drain could not end, because of {0}.', name)
        : message('The drain of {0} could not end, because of {1}.', weakness.node, name);
    case 'killed':
      return message(
        '{0}, {1} had to be killed after {2}.',
        during(key),
        podsOf(weakness),
        describeSeconds(weakness.afterMs),
      );
    case 'crashed':
      return message('{0}, {1} crashed.', during(key), podsOf(weakness));
    case 'probe-restart':
      return message('{0}, a probe restarted {1}.', during(key), podsOf(weakness));
    case 'no-recovery':
      return key.kind === 'outage'
        ? message('When {0} was back, {1} did not recover.', key.workload.name, name)
        : message('{0}, {1} failed and did not recover.', during(key), name);
    case 'data-lost':
      return message('A file in {0} was gone after the pod of {1} was replaced.', weakness.folder, name);
  }
}

/** `4 s`. Less than a second has one decimal, and is never 0. */
export function describeSeconds(ms: number): Message {
  return message('{0} s', ms < 950 ? Math.max(1, Math.round(ms / 100)) / 10 : Math.round(ms / 1000));
}

/** For how long these lost requests kept coming, without the pauses between outages. */
export function lengthMsOf(lost: readonly RequestRecord[]): number {
  const pausesMs = lost.map(({ atMs }, at) => atMs - (lost[at - 1]?.atMs ?? atMs));
  return pausesMs.filter((pauseMs) => pauseMs <= outageGapMsMax).reduce((sum, pauseMs) => sum + pauseMs, 0);
}

/** The time is a part of its own, so that a translation can put it beside the verb. It is not the time of all requests. */
function describeLoss(key: ScenarioKey, { workload, lost, sent, durationMs }: LostRequests): Message {
  const { name } = workload;
  const isOwnRollout = key.kind === 'rollout' && isSameObject(key.workload, workload);
  const share = sent === 1 ? message('its only request') : message('{0} of {1} requests', lost, sent);
  if (lost === 1)
    return isOwnRollout
      ? message('The rollout of {0} lost {1}.', name, share)
      : message('{0}, {1} lost {2}.', during(key), name, share);
  const time = describeSeconds(durationMs);
  return isOwnRollout
    ? message('The rollout of {0} lost {1} in {2}.', name, share, time)
    : message('{0}, {1} lost {2} in {3}.', during(key), name, share, time);
}

function during(key: ScenarioKey): Message {
  if (key.kind === 'drain') return message('During the drain');
  const { name } = key.workload;
  if (key.kind === 'rollout') return message('During the rollout of {0}', name);
  return key.kind === 'outage' ? message('While {0} was away', name) : message('While {0} was replaced', name);
}

const podsOf = ({ pods, workload }: Extract<Weakness, { pods: unknown }>): Message =>
  pods.length === 1 ? message('1 pod of {0}', workload.name) : message('{0} pods of {1}', pods.length, workload.name);
