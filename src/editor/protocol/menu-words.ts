/** The kinds that *Scale* works on. */
export const scalableKinds: ReadonlySet<string> = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'ReplicationController',
]);
const withPods: ReadonlySet<string> = new Set(['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']);

/** The words by which package.json chooses the right-click menu of an object, in the tree and in the graph. */
export function menuWords(kind: string): readonly string[] {
  return [
    'object',
    kind,
    ...(scalableKinds.has(kind) ? ['scalable'] : []),
    ...(withPods.has(kind) ? ['logs'] : []),
    ...(kind === 'Service' || kind === 'Ingress' ? ['browsable'] : []),
    ...(kind === 'Pod' || kind === 'Service' || kind === 'Deployment' ? ['forward'] : []),
  ];
}
