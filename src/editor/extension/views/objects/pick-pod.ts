import * as vscode from 'vscode';
import {
  type KubernetesObject,
  type Labels,
  type LabelSelector,
  type ObjectRef,
  type Pod,
  resourceRefs,
  selectorOf,
  selectorOfMap,
} from '../../../../kubernetes/api/index.ts';
import { stateOf } from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import { tell } from '../../ui/short-notices.ts';

/** A container of a pod. */
export interface PodContainer {
  readonly pod: Pod;
  readonly container: string;
}

/** The pods of an object, newest first: the object itself, or the pods that its selector matches. */
export async function podsBehind(session: ClusterSession, ref: ObjectRef): Promise<readonly Pod[]> {
  if (ref.kind === 'Pod') return [(await session.get(ref)) as Pod];
  const object = await session.get(ref);
  const labelSelector = selectorTextOf(object);
  if (labelSelector === undefined) return [];

  const list = await session.client
    .resource(resourceRefs.Pod)
    .list({ labelSelector, ...(ref.namespace === undefined ? {} : { namespace: ref.namespace }) });
  return list.items.toSorted((a, b) =>
    (a.metadata.creationTimestamp ?? '') < (b.metadata.creationTimestamp ?? '') ? 1 : -1,
  );
}

/** The selector of a workload or Service, as text. Returns undefined if it has none. */
export function selectorTextOf(object: KubernetesObject): string | undefined {
  const { selector } = (object as { readonly spec?: { readonly selector?: LabelSelector | Labels } }).spec ?? {};
  const isMap = selector !== undefined && !('matchLabels' in selector) && !('matchExpressions' in selector);
  const found = isMap ? selectorOfMap(selector as Labels) : selectorOf(selector as LabelSelector | undefined);
  return selector === undefined ? undefined : found.toString() || undefined;
}

/**
 * Finds a pod and a container, and asks the user if there are several. Returns undefined if the user cancels or if
 * there is none, which the user is told.
 */
export async function pickContainer(
  session: ClusterSession,
  ref: ObjectRef,
  preferred?: string,
): Promise<PodContainer | undefined> {
  const pod = await pickPod(session, ref);
  if (pod === undefined) return undefined;
  const names = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].map(({ name }) => name);
  const fixed = preferred ?? pod.metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  if (fixed !== undefined && names.includes(fixed)) return { pod, container: fixed };
  const container =
    names.length <= 1
      ? names[0]
      : await vscode.window.showQuickPick(names, { placeHolder: t('Container of {0}', ref.name) });
  return container === undefined ? undefined : { pod, container };
}

/** Finds a pod of an object, and asks the user if there are several. */
export async function pickPod(session: ClusterSession, ref: ObjectRef): Promise<Pod | undefined> {
  const pods = await podsBehind(session, ref);
  if (pods.length === 0) {
    tell(t('{0} has no pods.', `${ref.kind} ${ref.name}`));
    return undefined;
  }
  if (pods.length === 1) return pods[0];
  const items = pods.map((pod) => ({ label: pod.metadata.name, description: stateOf(pod, 'Pod').text, pod }));
  return (await vscode.window.showQuickPick(items, { placeHolder: t('Pod of {0}', ref.name) }))?.pod;
}
