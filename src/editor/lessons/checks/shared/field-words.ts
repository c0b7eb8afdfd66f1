import { type Message, message } from '../../../../base/index.ts';
import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { nameWithKind } from './object-words.ts';

/** The fields that checks often ask for, by the end of their paths. A group in a pattern is a value of the words. */
const knownFields: readonly (readonly [RegExp, (...parts: readonly string[]) => Message])[] = [
  [/\.(?:labels|matchLabels)\.(.+)$/, (key) => message('the label “{0}”', key)],
  [/\.annotations\.(.+)$/, (key) => message('the annotation “{0}”', key)],
  [/^(?:data|stringData|binaryData)\.(.+)$/, (key) => message('the key “{0}”', key)],
  [/^spec\.speed$/, () => message('the speed')],
  [/^spec\.selector\.(.+)$/, (key) => message('the selector’s “{0}”', key)],
  [/^spec\.replicas$/, () => message('the number of replicas')],
  [/^status\.replicas$/, () => message('the number of pods')],
  [/^status\.readyReplicas$/, () => message('the number of ready pods')],
  [/^status\.availableReplicas$/, () => message('the number of available pods')],
  [/^status\.updatedReplicas$/, () => message('the number of updated pods')],
  [/^status\.succeeded$/, () => message('the number of pods that have succeeded')],
  [/^status\.(?:phase|sync\.status|health\.status)$/, () => message('the state')],
  [/^status\.subject$/, () => message('the commit message')],
  [/^status\.hard\.(.+)$/, (name) => message('the quota for {0}', name)],
  [/^metadata\.deletionTimestamp$/, () => message('the deletion timestamp')],
  [/^metadata\.uid$/, () => message('the UID')],
  [/^spec\.syncPolicy\.automated\.enabled$/, () => message('automatic sync')],
  [/^(?:spec\.)?type$/, () => message('the type')],
  [/\.image$/, () => message('the image')],
  [/\.port$/, () => message('the port')],
  [/\.targetPort$/, () => message('the target port')],
  [/\.terminated\.reason$/, () => message('the container’s termination reason')],
  [/\.capacity\.storage$/, () => message('the size')],
  [/\.requests\.(.+)$/, (name) => message('the request for {0}', name)],
  [/\.limits\.(.+)$/, (name) => message('the limit for {0}', name)],
];

/** Names a field of an object for a learner. One that has no words of its own goes by its last name, as in the YAML. */
export function describeField(path: string): Message {
  const plainKey = (key: string) => key.replaceAll('\\.', '.');
  for (const [pattern, describe] of knownFields) {
    const match = pattern.exec(path);
    if (match !== null) return describe(...match.slice(1).map(plainKey));
  }
  const name = path.split(/(?<!\\)\./).findLast((key) => !/^\d+$/.test(key));
  return message('the field “{0}”', plainKey(name ?? path));
}

/** Says that a field has another value, or none. Most of a pod's spec can't be changed, so it adds the way out. */
export function describeDifference(
  { kind, metadata: { name, namespace = 'default', ownerReferences } }: KubernetesObject,
  path: string,
  found: string | undefined,
  wanted: string | boolean,
): Message {
  const difference = describeValue(nameWithKind(kind ?? '', name), path, found, wanted);
  const isOwnPodSpec = kind === 'Pod' && ownerReferences === undefined && path.startsWith('spec.');
  if (!isOwnPodSpec) return difference;
  return message('{0} Before you create it again: {1}', difference, `kubectl delete pod ${name} -n ${namespace}`);
}

/** A switch is on or off. The learner writes the spec, but can only wait for the status. */
function describeValue(subject: Message, path: string, found: string | undefined, wanted: string | boolean): Message {
  const field = describeField(path);
  const isSwitch = typeof wanted === 'boolean' && (found ?? 'false') === String(!wanted);
  if (isSwitch && path === 'spec.unschedulable')
    return wanted ? message('The {0} still takes new pods.', subject) : message('The {0} is still cordoned.', subject);
  if (isSwitch)
    return wanted
      ? message('In the {0}, {1} is still turned off.', subject, field)
      : message('In the {0}, {1} is still turned on.', subject, field);

  const goal = String(wanted);
  if (found === undefined) return message('The {0} does not have {1} yet. The goal is {2}.', subject, field, goal);
  return path.startsWith('status.')
    ? message('In the {0}, {1} is {2}, and not yet {3}.', subject, field, found, goal)
    : message('In the {0}, {1} is set to {2}, but the goal is {3}.', subject, field, found, goal);
}
