/** The commands that a learner could type for a run's steps, in the request's folder. */
import { fieldsOf, jsonEqual, objectsOf, textOf } from '../../base/index.ts';
import { dockerNameOf, hasBuildSuffix } from '../../formats/index.ts';
import { annotationLastApplied, type JsonObject, type ObjectRef, splitApiVersion } from '../../kubernetes/api/index.ts';
import { specPath } from '../../why/index.ts';
import { mapFields, podTemplateOf } from '../apply/send/index.ts';
import { relativePath } from '../files/paths.ts';
import type { Part } from '../render/part.ts';
import type { RunItem } from '../plan/run-items.ts';
import { toolCommandOf } from '../sources/source-commands.ts';
import type { Run } from './run.ts';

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
  { source, objects, chart }: Part,
  items: readonly RunItem[],
  flags: Command,
): Command | undefined {
  const shown = (path: string): string => shownPath(run, path);
  if (chart !== undefined) return [...toolCommandOf(source, shown, namespaceFlag(source.namespace)), ...flags];

  const namespaceOf = (object: JsonObject): string => textOf(fieldsOf(object, 'metadata')['namespace']);
  const needsFlag = items.some(({ ref, body }) => ref.namespace !== undefined && namespaceOf(body) === '');
  const flag = needsFlag ? namespaceFlag(source.namespace) : [];
  if (flag.length > 0 && objects.some((object) => !['', source.namespace].includes(namespaceOf(object))))
    return undefined;
  return toolCommandOf(source, shown, flag);
}

/** The containers of an item that run builds, by the name of their list. */
function builtContainersOf({
  body,
}: RunItem): readonly { readonly list: string; readonly name: string; readonly image: string }[] {
  const spec = fieldsOf(podTemplateOf(body), 'spec');
  return ['initContainers', 'containers']
    .flatMap((list) =>
      objectsOf(spec[list]).map(({ name, image }) => ({ list, name: textOf(name), image: textOf(image) })),
    )
    .filter(({ image }) => hasBuildSuffix(image));
}

/** The builds of an item whose images no command can change, such as a Job or a hook. */
export const fixedBuildsOf = (item: RunItem): readonly string[] =>
  item.role === 'manifest' && imageKinds.includes(item.ref.kind)
    ? []
    : builtContainersOf(item).map(({ image }) => image);

/** Gives a workload its builds. Undefined if it has none, or if its images can't be changed. */
export function buildsCommand(item: RunItem, isAfterApply: boolean): Command | undefined {
  const { ref } = item;
  const built = builtContainersOf(item);
  if (built.length === 0 || fixedBuildsOf(item).length > 0) return undefined;
  const flag = namespaceFlag(ref.namespace);
  if (
    !isAfterApply ||
    !pullsAlways(
      item,
      built.map(({ name }) => name),
    )
  )
    return ['kubectl', 'set', 'image', typedName(ref), ...built.map(({ name, image }) => `${name}=${image}`), ...flag];

  // No registry has a build, and `set image` would leave the policy.
  const spec: Record<string, object[]> = {};
  for (const { list, name, image } of built)
    spec[list] = [...(spec[list] ?? []), { name, image, imagePullPolicy: 'IfNotPresent' }];
  const patch = specPath(ref.kind).reduceRight<object>((inner, key) => ({ [key]: inner }), spec);
  return ref.kind === 'Pod' ? undefined : ['kubectl', 'patch', typedName(ref), ...flag, '-p', JSON.stringify(patch)];
}

/** True if the source gives one of these containers the policy Always, which is the default of the tag `latest`. */
function pullsAlways({ part, ref }: RunItem, names: readonly string[]): boolean {
  const rendered = part.workloads.findLast(
    (each) => each['kind'] === ref.kind && fieldsOf(each, 'metadata')['name'] === ref.name,
  );
  const { initContainers, containers } = fieldsOf(podTemplateOf(rendered), 'spec');
  return [...objectsOf(initContainers), ...objectsOf(containers)]
    .filter(({ name }) => names.includes(textOf(name)))
    .some(({ image, imagePullPolicy }) =>
      imagePullPolicy ? imagePullPolicy === 'Always' : dockerNameOf(textOf(image)).endsWith(':latest'),
    );
}

/** True if `buildsCommand` is all that an item needs. */
export function hasOnlyNewBuilds(item: RunItem): boolean {
  const withoutBuilds = (manifest: JsonObject | undefined): unknown =>
    mapFields(manifest, (key, value) => (key === 'image' && hasBuildSuffix(textOf(value)) ? '' : value));
  const { applied, body, part } = item;
  // kubectl completes the metadata of a manifest before it records it.
  const metadataOf = (manifest: unknown): unknown => {
    const { [annotationLastApplied]: _, ...annotations } = fieldsOf(manifest, 'metadata', 'annotations');
    return [fieldsOf(manifest, 'metadata', 'labels'), annotations];
  };
  const [before, after] = [fieldsOf(applied, 'spec'), fieldsOf(body, 'spec')];
  const hasOtherBuilds = !jsonEqual(before, after) && jsonEqual(withoutBuilds(before), withoutBuilds(after));
  return (
    part.chart === undefined &&
    hasOtherBuilds &&
    fixedBuildsOf(item).length === 0 &&
    jsonEqual(metadataOf(applied), metadataOf(body))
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
