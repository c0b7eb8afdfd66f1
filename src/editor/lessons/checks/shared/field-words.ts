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
  wanted: string,
): Message {
  const subject = nameWithKind(kind ?? '', name);
  const difference =
    found === undefined
      ? message('The {0} does not have {1} yet. It should be {2}.', subject, describeField(path), wanted)
      : message('In the {0}, {1} is {2}. It should be {3}.', subject, describeField(path), found, wanted);
  const isOwnPodSpec = kind === 'Pod' && ownerReferences === undefined && path.startsWith('spec.');
  if (!isOwnPodSpec) return difference;
  return message('{0} Before you create it again: {1}', difference, `kubectl delete pod ${name} -n ${namespace}`);
}
