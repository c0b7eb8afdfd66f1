/** Says why pods don't run what a run has written. Pure. */
import { fieldsOf, jsonEqual, type Message, message, objectsOf, textOf } from '../../base/index.ts';
import {
  formatLabelSelector,
  type KubernetesObject,
  type ObjectRef,
  type PodSpec,
} from '../../kubernetes/api/index.ts';
import { titleOfRef } from '../apply/index.ts';
import { podTemplateOf } from '../apply/send/index.ts';
import type { RunCluster } from '../clusters/cluster.ts';
import type { RunItem } from '../plan/run-items.ts';
import { joinLines } from '../run/run.ts';
import { type Command, deleteCommand, namespaceFlag, typedName } from '../run/commands.ts';
import { awaitedKinds, type HeldRollout, holdOf } from './workload-state.ts';

type Scope = Pick<RunCluster, 'scope'>;

/** The field that holds a rollout. */
export const holdFields: Readonly<Record<HeldRollout['by'], readonly string[]>> = {
  paused: ['spec', 'paused'],
  OnDelete: ['spec', 'updateStrategy', 'type'],
  partition: ['spec', 'updateStrategy', 'rollingUpdate', 'partition'],
};

/** Names the old pods, and the command that replaces them. */
export function describeHold(cluster: Scope, ref: ObjectRef, { by, oldPods }: HeldRollout): Message {
  const title = titleOfRef(ref);
  const names = oldPods.map(({ metadata }) => metadata.name).sort();
  const kept = names.length === 0 ? undefined : message('These pods keep the old template: {0}', names.join(', '));
  if (by === 'paused')
    return joinLines(
      message('{0} is paused, so its template is not rolled out.', title),
      kept,
      message('To resume it: {0}', kubectl(cluster, ref, 'rollout', 'resume', typedName(ref))),
    );
  if (by === 'OnDelete')
    return joinLines(
      message('{0} has the update strategy {1}, so a pod is replaced only when you delete it.', title, by),
      kept,
      message('To replace them: {0}', kubectl(cluster, ref, 'delete', 'pod', ...names)),
    );
  const patch = JSON.stringify({ spec: { updateStrategy: { rollingUpdate: { partition: 0 } } } });
  return joinLines(
    message('{0} updates only the pods from its partition upwards.', title),
    kept,
    message(
      'To replace them, set the partition to 0 in the manifest, or type: {0}',
      kubectl(cluster, ref, 'patch', typedName(ref), '-p', `'${patch}'`),
    ),
  );
}

/** About the workloads that have no pods, or whose pods have read what the run has changed. */
export function notesAboutPods(
  cluster: Scope,
  items: readonly RunItem[],
  written: ReadonlyMap<RunItem, KubernetesObject>,
): readonly Message[] {
  const configs = [...written].filter(
    ([{ ref, live }]) => live !== undefined && ref.apiVersion === 'v1' && ['ConfigMap', 'Secret'].includes(ref.kind),
  );
  return items.flatMap((item): readonly Message[] => {
    const { ref, role, body, live: before } = item;
    const after = written.get(item) ?? before;
    if (role !== 'manifest' || ref.kind === 'Job' || awaitedKinds.get(ref.kind) !== ref.apiVersion) return [];
    if (before === undefined || after?.metadata.uid !== before.metadata.uid) return [];
    const title = titleOfRef(ref);
    if (fieldsOf(after, 'spec')['replicas'] === 0) {
      const command = kubectl(cluster, ref, 'scale', typedName(ref), '--replicas=1');
      return fieldsOf(body, 'spec')['replicas'] === 0
        ? []
        : [message('{0} is scaled to 0, and its manifest sets no replicas. To start a pod: {1}', title, command)];
    }

    if (configs.length === 0) return [];
    const template = podTemplateOf({ ...after, kind: ref.kind });
    const getsNewPods = ref.kind !== 'Pod' && !jsonEqual(template, podTemplateOf(before));
    if (getsNewPods || fieldsOf(before, 'spec')['replicas'] === 0) return [];
    const stale = configs.filter(
      ([{ ref: config, live }, now]) =>
        config.namespace === ref.namespace &&
        readsOnce(template['spec'] as unknown as PodSpec, config, changedKeysOf(live, now)),
    );
    if (stale.length === 0) return [];
    const names = stale.map(([config]) => titleOfRef(config.ref)).join(', ');
    return [
      ref.kind === 'Pod'
        ? message(
            '{0} keeps the old values of {1}. Delete it, and run again: {2}',
            title,
            names,
            cluster.scope(deleteCommand(ref)).join(' '),
          )
        : message(
            '{0} keeps the old values of {1} until its pods restart: {2}',
            title,
            names,
            restartOf(cluster, ref, after),
          ),
    ];
  });
}

const kubectl = ({ scope }: Scope, { namespace }: ObjectRef, ...words: Command): string =>
  scope(['kubectl', ...words, ...namespaceFlag(namespace)]).join(' ');

/** `rollout restart` does not replace the pods of a held rollout. */
function restartOf(cluster: Scope, ref: ObjectRef, workload: KubernetesObject): string {
  return holdOf(workload) === undefined
    ? kubectl(cluster, ref, 'rollout', 'restart', typedName(ref))
    : kubectl(cluster, ref, 'delete', 'pods', '-l', `'${formatLabelSelector(fieldsOf(workload, 'spec', 'selector'))}'`);
}

function changedKeysOf(before: unknown, after: unknown): readonly string[] {
  const dataOf = (object: unknown) =>
    new Map(['data', 'binaryData'].flatMap((field) => Object.entries(fieldsOf(object, field))));
  const [old, now] = [dataOf(before), dataOf(after)];
  return [...old.keys(), ...now.keys()].filter((key) => old.get(key) !== now.get(key));
}

/** True if a container gets one of the keys as a variable or through a subPath. Other files are updated. */
function readsOnce(spec: PodSpec, { kind, name }: ObjectRef, keys: readonly string[]): boolean {
  if (keys.length === 0) return false;
  const field = kind === 'Secret' ? 'secret' : 'configMap';
  const pathsIn = (volume: unknown): readonly string[] =>
    [volume, ...objectsOf(fieldsOf(volume, 'projected')['sources'])].flatMap((source) => {
      const { secretName, name: named = secretName, items } = fieldsOf(source, field);
      if (named !== name) return [];
      const listed = objectsOf(items);
      if (listed.length === 0) return keys;
      return listed.filter(({ key }) => keys.includes(textOf(key))).map(({ path }) => textOf(path));
    });
  return [...(spec.initContainers ?? []), ...spec.containers].some(
    ({ env = [], envFrom = [], volumeMounts = [] }) =>
      envFrom.some((source) => source[`${field}Ref`]?.name === name) ||
      env.some(({ valueFrom }) => {
        const source = valueFrom?.[`${field}KeyRef`];
        return source?.name === name && keys.includes(source.key);
      }) ||
      volumeMounts.some(({ name: volume, subPath, subPathExpr }) =>
        pathsIn(spec.volumes?.find((each) => each.name === volume)).some(
          (path) => subPathExpr || `${path}/`.startsWith(`${subPath}/`),
        ),
      ),
  );
}
