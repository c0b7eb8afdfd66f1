/** The kinds that *Scale* works on. */
export const scalableKinds: ReadonlySet<string> = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'ReplicationController',
]);
/** The kinds that *Restart* and *History and Roll Back…* work on. */
export const rolloutKinds: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);
/** The kinds that *Run Again* works on. */
export const jobKinds: ReadonlySet<string> = new Set(['Job', 'CronJob']);
const withPods: ReadonlySet<string> = new Set(['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']);

/** The words by which package.json chooses the right-click menu of an object, in the tree and in the graph. */
export function menuWords(kind: string): readonly string[] {
  return [
    'object',
    kind,
    ...(scalableKinds.has(kind) ? ['scalable'] : []),
    ...(rolloutKinds.has(kind) ? ['rollout'] : []),
    ...(jobKinds.has(kind) ? ['runnable'] : []),
    ...(withPods.has(kind) || kind === 'CronJob' ? ['logs'] : []),
    ...(withPods.has(kind) ? ['shell'] : []),
    ...(kind === 'Service' || kind === 'Ingress' ? ['browsable'] : []),
    ...(kind === 'Pod' || kind === 'Service' || kind === 'Deployment' ? ['forward'] : []),
  ];
}
