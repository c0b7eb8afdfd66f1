/** The commands that a learner could type for a run's steps, in the request's folder. */
import { fieldsOf, jsonEqual, objectsOf, textOf } from '../../../../base/index.ts';
import { hasBuildSuffix } from '../../../../formats/index.ts';
import { type JsonObject, type ObjectRef, splitApiVersion } from '../../../../kubernetes/api/index.ts';
import { mapFields, podTemplateOf } from '../../apply/send/index.ts';
import { relativePath } from '../../paths.ts';
import type { Part } from '../plan/part.ts';
import type { RunItem } from '../plan/run-items.ts';
import type { Run } from '../run.ts';

/** A command line as its words. */
export type Command = readonly string[];

/** The kinds whose image can be changed. */
const imageKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'CronJob', 'Pod'];

/** Such as deployment/web, or certificate.cert-manager.io/web. */
export function typedName({ apiVersion, kind, name }: ObjectRef): string {
  const { group } = splitApiVersion(apiVersion);
  return `${kind.toLowerCase()}${group.includes('.') ? `.${group}` : ''}/${name}`;
}

/** As kubectl prints it: deployment.apps/web. */
export function printedName({ apiVersion, kind, name }: ObjectRef): string {
  const { group } = splitApiVersion(apiVersion);
  return `${kind.toLowerCase()}${group && `.${group}`}/${name}`;
}

/** Empty for the usual namespace, and for none. */
export const namespaceFlag = (namespace = 'default'): Command => (namespace === 'default' ? [] : ['-n', namespace]);

/** A path from the request's folder. */
export function shownPath({ host, request }: Run, path: string): string {
  const relative = relativePath(host.machine.files, request.workingFolder ?? request.root, path);
  return relative.startsWith('-') ? `./${relative}` : relative;
}

/** Applies a source. Undefined if kubectl has no one command for it, because it refuses `-n` beside other namespaces. */
export function applyCommand(
  run: Run,
  { source, objects }: Part,
  items: readonly RunItem[],
  flags: Command,
): Command | undefined {
  const shown = (path: string): string => shownPath(run, path);
  if (source.type === 'chart') {
    const values = source.valuesFiles.flatMap((file) => ['-f', shown(file)]);
    return [
      'helm',
      'upgrade',
      '--install',
      source.release,
      shown(source.folder),
      ...namespaceFlag(source.namespace),
      ...values,
      ...flags,
    ];
  }

  const namespaceOf = (object: JsonObject): string => textOf(fieldsOf(object, 'metadata')['namespace']);
  const needsFlag = items.some(({ ref, body }) => ref.namespace !== undefined && namespaceOf(body) === '');
  const flag = needsFlag ? namespaceFlag(source.namespace) : [];
  if (flag.length > 0 && objects.some((object) => !['', source.namespace].includes(namespaceOf(object))))
    return undefined;
  const files =
    source.type === 'manifests' ? source.files.flatMap((file) => ['-f', shown(file)]) : ['-k', shown(source.folder)];
  return ['kubectl', 'apply', ...files, ...flag];
}

/** Gives a workload its builds. Undefined if it has none, or if its images can't be changed. */
export function setImageCommand({ ref, body }: RunItem): Command | undefined {
  const { initContainers, containers } = fieldsOf(podTemplateOf(body), 'spec');
  const built = [...objectsOf(initContainers), ...objectsOf(containers)].filter(({ image }) =>
    hasBuildSuffix(textOf(image)),
  );
  if (built.length === 0 || !imageKinds.includes(ref.kind)) return undefined;
  return [
    'kubectl',
    'set',
    'image',
    typedName(ref),
    ...built.map(({ name, image }) => `${name}=${image}`),
    ...namespaceFlag(ref.namespace),
  ];
}

/** True if `setImageCommand` is all that an item needs. */
export function hasOnlyNewBuilds(item: RunItem): boolean {
  const withoutBuilds = (manifest: JsonObject | undefined): unknown =>
    mapFields(manifest?.['spec'], (key, value) => (key === 'image' && hasBuildSuffix(textOf(value)) ? '' : value));
  const { applied, body } = item;
  return (
    setImageCommand(item) !== undefined &&
    !jsonEqual(applied?.['spec'], body['spec']) &&
    jsonEqual(withoutBuilds(applied), withoutBuilds(body))
  );
}

/** Deletes an object. */
export const deleteCommand = (ref: ObjectRef): Command => [
  'kubectl',
  'delete',
  typedName(ref),
  ...namespaceFlag(ref.namespace),
];

/** Waits until a workload is ready. */
export function waitCommand({ ref, body }: Pick<RunItem, 'ref' | 'body'>): Command | undefined {
  const { restartPolicy = 'Always', updateStrategy } = fieldsOf(body, 'spec');
  const target = [typedName(ref), ...namespaceFlag(ref.namespace)];
  if (ref.kind === 'Job') return ['kubectl', 'wait', '--for=condition=Complete', ...target];
  if (ref.kind === 'Pod')
    return restartPolicy === 'Always' ? ['kubectl', 'wait', '--for=condition=Ready', ...target] : undefined;
  return fieldsOf(updateStrategy)['type'] === 'OnDelete' ? undefined : ['kubectl', 'rollout', 'status', ...target];
}
