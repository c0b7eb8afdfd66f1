import { type Message, message } from '../../base/index.ts';
import type { Pod } from '../../kubernetes/api/index.ts';
import { type PodPhase, podKeyOf, type Replay, type ReplayPod } from '../graph/index.ts';
import { contentOf, type EffectGroup, type NodeOf, proxyContentOf } from './effect-steps.ts';
import type { Effect } from './gather-effects.ts';
import { type Burst, isRefused, startMsOf } from './request-log.ts';
import { isFromKubectl, originOf } from './request-origin.ts';
import { acceptedSteps, type KindOf, objectOf, refusedSteps, type TimedStep } from './request-steps.ts';

/** A rolling update goes up and down by turns. The rounds after these are told in one step. */
const roundsTold = 2;
/** Pods beyond these appear at the end of the replay. */
const podsMax = 500;
const commandsMax = 2;
/** These steps sum up many writes, so they have the time of the last one. */
const summaries = ['rest', 'endpoints/0'];
const phases: readonly Effect['type'][] = ['created', 'bound', 'started', 'reported', 'ending', 'removed'];

/** Turns a burst and its effects into steps, in the order of time. */
export function tellReplay(burst: Burst, effects: readonly Effect[], kindOf: KindOf): Replay {
  const [first] = burst;
  const accepted = burst.filter((request) => !isRefused(request));
  const refused = burst.findLast(isRefused);
  const nodeOf = nodeFinder(effects);
  const stepIdOf = (effect: Effect): string => (burst.includes(effect.write) ? 'store' : groupIdOf(effect));
  const told = effects.filter((effect) => stepIdOf(effect) !== 'store' && !isOvertaken(effect, effects));
  const order = new Map(effects.map((effect, index) => [effect, index]));
  const placeOf = ([id, group]: readonly [string, EffectGroup]): number => order.get(timingOf(id, group)) ?? 0;
  const groups = [...groupEffects(told, groupIdOf)].sort((a, b) => placeOf(a) - placeOf(b));
  const makesPods = effects.some(({ type }) => type === 'created');
  const isAftermath = (group: EffectGroup): boolean => makesPods && group.every(({ type }) => type === 'removed');
  const steps = [
    ...acceptedSteps(accepted, kindOf),
    ...(refused === undefined ? [] : refusedSteps(refused, kindOf)),
    ...groups.flatMap(([id, group]) =>
      stepsOf(id, group, kindOf, nodeOf).map((step) => ({
        ...step,
        ...(isAftermath(group) && { isAftermath: true as const }),
      })),
    ),
  ];
  const indexes = new Map(steps.map(({ id }, index) => [id, index]));
  return {
    id: `${first.metadata.name} ${first.status.startTime}`,
    origins: originsOf(burst, kindOf),
    isKubectl: burst.some(isFromKubectl),
    startedAt: first.metadata.creationTimestamp,
    steps: steps.map(({ timeMs, ...step }) => ({ ...step, atMs: Math.max(0, timeMs - startMsOf(first)) })),
    pods: podsOf(effects, (effect) => indexes.get(stepIdOf(effect)) ?? 0, nodeOf),
  };
}

function groupEffects(effects: readonly Effect[], idOf: (effect: Effect) => string): ReadonlyMap<string, EffectGroup> {
  const groups = new Map<string, [Effect, ...Effect[]]>();
  for (const effect of effects) {
    const group = groups.get(idOf(effect));
    if (group === undefined) groups.set(idOf(effect), [effect]);
    else group.push(effect);
  }
  return groups;
}

const timingOf = (id: string, group: EffectGroup): Effect => (summaries.includes(id) && group.at(-1)) || group[0];

function groupIdOf({ type, round, write }: Effect): string {
  if (round >= roundsTold) return 'rest';
  return type === 'owned' ? `${write.spec.resource}/${round}` : `${type}/${round}`;
}

/** A new Service has an empty list of pods for a moment. Its step waits for the pods that were created with it. */
function isOvertaken(effect: Effect, effects: readonly Effect[]): boolean {
  if (effect.type !== 'endpoints' || effects.every(({ type }) => type !== 'created')) return false;
  const reported = effects.findIndex(({ type }) => type === 'reported');
  return reported < 0 || effects.indexOf(effect) < reported;
}

function stepsOf(id: string, group: EffectGroup, kindOf: KindOf, nodeOf: NodeOf): readonly TimedStep[] {
  const [first] = group;
  const timeMs = startMsOf(timingOf(id, group).write);
  if (id === 'rest') {
    const count = (type: PodPhase): number => group.filter((effect) => effect.type === type).length;
    const sentence = message(
      'It goes on like this, round by round. More pods created: {0}, deleted: {1}.',
      count('created'),
      count('ending'),
    );
    return [
      {
        id,
        timeMs,
        sentence,
        routes: [['api', 'controllers', 'api', 'etcd']],
        notes: [['controllers', message('replaced the pods')]],
      },
    ];
  }
  const proxy = first.type === 'endpoints' ? proxyContentOf(first) : undefined;
  return [
    { id, timeMs, ...contentOf(group, kindOf, nodeOf) },
    ...(proxy === undefined ? [] : [{ id: 'proxy', timeMs, ...proxy }]),
  ];
}

const keyOf = ({ write: { spec } }: Effect): string =>
  podKeyOf({ namespace: spec.namespace ?? '', name: spec.name ?? '' });

/** A kubelet has its node in its user's name. */
function nodeFinder(effects: readonly Effect[]): NodeOf {
  const nodes = new Map<string, string>();
  for (const effect of effects) {
    if (!phases.includes(effect.type)) continue;
    const node =
      /^system:node:(.+)$/.exec(effect.write.spec.user)?.[1] ?? (effect.object as Pod | undefined)?.spec.nodeName;
    if (node !== undefined) nodes.set(keyOf(effect), node);
  }
  return (effect) => nodes.get(keyOf(effect));
}

function podsOf(effects: readonly Effect[], indexOf: (effect: Effect) => number, nodeOf: NodeOf): readonly ReplayPod[] {
  const byPod = groupEffects(
    effects.filter(({ type }) => phases.includes(type)),
    keyOf,
  );
  return [...byPod.values()].slice(0, podsMax).map((own) => {
    const [first] = own;
    const { namespace = '', name = '' } = first.write.spec;
    const node = nodeOf(first);
    return {
      namespace,
      name,
      isNew: first.type === 'created',
      ...(node === undefined ? {} : { node }),
      phases: own.map((effect) => [indexOf(effect), effect.type as PodPhase] as const).sort(([a], [b]) => a - b),
    };
  });
}

/** Each command once, with the first object that it named. */
function originsOf(burst: Burst, kindOf: KindOf): readonly Message[] {
  const firsts = burst.filter(({ spec }, index) => spec.command !== burst[index - 1]?.spec.command || index === 0);
  return firsts.slice(0, commandsMax).map((request) => originOf(request.spec, objectOf(request, kindOf)));
}
