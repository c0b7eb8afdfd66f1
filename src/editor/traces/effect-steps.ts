import { type Message, message } from '../../base/index.ts';
import type { Pod } from '../../kubernetes/api/index.ts';
import { type PartId, podState } from '../graph/index.ts';
import { type Effect, isDeletion, readyPodsOf, replicasOf } from './gather-effects.ts';
import { type KindOf, objectOf, type TimedStep } from './request-steps.ts';

/** Effects of one type that one step tells. The first one is named in its sentence. */
export type EffectGroup = readonly [Effect, ...Effect[]];
/** What a step shows and says. */
export type StepContent = Omit<TimedStep, 'id' | 'timeMs'>;
/** Finds the node of an effect's pod. */
export type NodeOf = (effect: Effect) => string | undefined;

/** A component hears of a change from the API server, and writes its answer there. */
const reaction = (part: PartId): readonly PartId[] => ['api', part, 'api', 'etcd'];
const byControllers = (sentence: Message, note: Message): StepContent => ({
  sentence,
  routes: [reaction('controllers')],
  notes: [['controllers', note]],
});

/** The step for a group of effects. */
export function contentOf(group: EffectGroup, kindOf: KindOf, nodeOf: NodeOf): StepContent {
  const [first] = group;
  switch (first.type) {
    case 'owned':
      return ownedStep(first, kindOf);
    case 'created':
    case 'ending':
      return podsStep(group);
    case 'refused':
      return {
        sentence: message('A controller asks for a pod, but the API server refuses it.'),
        error: first.write.status.message ?? '',
        routes: [['api', 'controllers', 'api']],
        notes: [['controllers', message('a pod was refused')]],
        checks: { passed: 2, isRefused: true },
        isTrouble: true,
      };
    case 'unschedulable':
      return {
        sentence: message('The scheduler finds no node for {0}, so the pod waits.', first.write.spec.name ?? ''),
        routes: [reaction('scheduler')],
        notes: [['scheduler', message('found no node')]],
        isTrouble: true,
      };
    case 'bound':
      return scheduleStep(group, nodeOf);
    case 'endpoints':
      return endpointsStep(group.at(-1) ?? first);
    default:
      return kubeletStep(group, nodeOf);
  }
}

function ownedStep({ write, ownerKind = '', object }: Effect, kindOf: KindOf): StepContent {
  const [name, kind] = [objectOf(write, kindOf), kindOf(write.spec) ?? write.spec.resource];
  if (isDeletion(write)) {
    const sentence = isByCollector(write.spec.user)
      ? message('The garbage collector sees that the owner of {0} is gone, and deletes it too.', name)
      : message('A controller deletes {0}.', name);
    return byControllers(sentence, message('deleted a {0}', kind));
  }
  if (write.spec.verb === 'create')
    return byControllers(
      message('The {0} controller sees the change, and creates {1}.', ownerKind, name),
      message('created a {0}', kind),
    );
  const replicas = replicasOf(object) ?? 0;
  return byControllers(
    message('The {0} controller sets the replicas of {1} to {2}.', ownerKind, name, replicas),
    message('set replicas to {0}', replicas),
  );
}

const isByCollector = (user: string): boolean => user.endsWith(':generic-garbage-collector');

function podsStep(group: EffectGroup): StepContent {
  const [{ type, write, ownerKind }] = group;
  const count = group.length;
  if (type === 'created') {
    const sentence =
      count === 1
        ? message('The {0} controller sees that a pod is missing, and creates it. It has no node yet.', ownerKind ?? '')
        : message(
            'The {0} controller sees that {1} pods are missing, and creates them. They have no node yet.',
            ownerKind ?? '',
            count,
          );
    return byControllers(sentence, count === 1 ? message('created 1 pod') : message('created {0} pods', count));
  }
  const note = count === 1 ? message('deleted 1 pod') : message('deleted {0} pods', count);
  if (isByCollector(write.spec.user) || ownerKind === undefined || write.spec.user.endsWith(':namespace-controller'))
    return byControllers(message('A controller deletes the pods too, {0} in all.', count), note);
  return byControllers(message('The {0} controller sees too many pods, and deletes {1}.', ownerKind, count), note);
}

function scheduleStep(group: EffectGroup, nodeOf: NodeOf): StepContent {
  const [first] = group;
  const node = nodeOf(first) ?? '';
  const nodes = nodesOf(group, nodeOf);
  // The story of a deletion follows no new pod.
  const { revision = '' } = isDeletion(first.cause) ? first.write.status : first.cause.status;
  return {
    sentence:
      group.length === 1
        ? message('The scheduler chooses {0} for the pod, and tells only the API server.', node)
        : message(
            'The scheduler chooses a node for each of the {0} pods, and tells only the API server.',
            group.length,
          ),
    routes: [reaction('scheduler')],
    notes: [
      [
        'scheduler',
        nodes.length > 2 ? message('chose {0} nodes', nodes.length) : message('chose {0}', nodes.join(', ')),
      ],
    ],
    choice: { node, revision },
  };
}

const nodesOf = (group: EffectGroup, nodeOf: NodeOf): readonly string[] => [
  ...new Set(group.flatMap((effect) => nodeOf(effect) ?? [])),
];

function kubeletStep(group: EffectGroup, nodeOf: NodeOf): StepContent {
  const first = group.find(({ object }) => object !== undefined) ?? group[0];
  const [node = '', nodes] = [nodeOf(first), nodesOf(group, nodeOf)];
  const each = (
    route: (kubelet: PartId, runtime: PartId) => readonly PartId[],
    ofKubelet: Message,
    ofRuntime?: Message,
  ) => ({
    routes: nodes.map((name) => route(`kubelet/${name}`, `runtime/${name}`)),
    notes: nodes.flatMap((name) => [
      [`kubelet/${name}`, ofKubelet] as const,
      ...(ofRuntime === undefined ? [] : [[`runtime/${name}`, ofRuntime] as const]),
    ]),
  });
  if (first.type === 'started')
    return {
      sentence:
        nodes.length === 1
          ? message('The kubelet of {0} sees it through its watch, and has the runtime start the containers.', node)
          : message('Each kubelet sees its pods through its watch, and has its runtime start the containers.'),
      ...each((kubelet, runtime) => ['api', kubelet, runtime], message('got a pod'), message('starts it')),
    };
  if (first.type === 'removed')
    return {
      sentence: message(
        'The kubelet has the runtime stop the containers. Then it tells the API server to remove the pod.',
      ),
      ...each(
        (kubelet, runtime) => ['api', kubelet, runtime, kubelet, 'api', 'etcd'],
        message('ended a pod'),
        message('stopped it'),
      ),
    };
  const { state, status } = first.object === undefined ? { state: 'ready', status: '' } : podState(first.object as Pod);
  const name = first.write.spec.name ?? '';
  return {
    sentence:
      state === 'ready'
        ? message('The kubelet of {0} tells the API server: {1} is ready.', node, name)
        : message('The kubelet of {0} tells the API server the state of {1}: {2}.', node, name, status),
    ...each((kubelet) => [kubelet, 'api', 'etcd'], message('reported')),
    ...(state === 'broken' ? { isTrouble: true } : {}),
  };
}

function endpointsStep({ write, object }: Effect): StepContent {
  const service = object?.metadata.ownerReferences?.[0]?.name ?? write.spec.name ?? '';
  const ready = readyPodsOf(object).size;
  const sentence = isDeletion(write)
    ? message('A controller deletes the EndpointSlice of Service {0}.', service)
    : message('The EndpointSlice controller lists the ready pods behind Service {0}: now {1}.', service, ready);
  return byControllers(sentence, message('updated the endpoints'));
}

/** The step after a change of endpoints. Undefined if no kube-proxy has heard of it. */
export function proxyContentOf({ write }: Effect): StepContent | undefined {
  if (write.status.notified?.some(({ user }) => user === 'system:kube-proxy') !== true) return undefined;
  return {
    sentence: message(
      'On each node, kube-proxy gets the endpoints from the API server, and updates the rules for the Service.',
    ),
    routes: [['api', 'proxy/*']],
    notes: [['proxy/*', message('new rules')]],
  };
}
