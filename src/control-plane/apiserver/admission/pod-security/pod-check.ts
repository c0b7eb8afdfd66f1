import type { Container, PodSpec } from '../../../../kubernetes/api/index.ts';

/** Why a pod is refused, or undefined if it is allowed. detail may be ''. Kubernetes: policy.CheckResult. */
export type Violation = { readonly reason: string; readonly detail: string } | undefined;

/** Checks one aspect of a pod. The second argument has the annotations of the pod or template. */
export type CheckPod = (spec: PodSpec, annotations: Readonly<Record<string, string>> | undefined) => Violation;

/**
 * Checks by their names, in the order in which they are reported. Each has its revisions, by the minor version of
 * Kubernetes 1 from which they are valid. Kubernetes: policy.Check.
 */
export type Checks = Readonly<Record<string, Readonly<Record<number, CheckPod>>>>;

/** All containers: first init containers, then normal ones, then ephemeral ones. Kubernetes: policy.visitContainers. */
export function containersOf(spec: PodSpec): readonly Container[] {
  const { initContainers, containers, ephemeralContainers } = spec;
  if (initContainers === undefined && ephemeralContainers === undefined) return containers;
  return [...(initContainers ?? []), ...containers, ...(ephemeralContainers ?? [])];
}

/** Returns for example: "a", "b". */
export function joinQuoted(items: Iterable<string>): string {
  return [...items].map((item) => `"${item}"`).join(', ');
}

/** The items without duplicates, sorted by their bytes. */
export function sorted(items: Iterable<string>): readonly string[] {
  return [...new Set(items)].sort();
}

/** The noun, with an s if there are several items. */
export const plural = (noun: string, items: readonly unknown[]): string => (items.length === 1 ? noun : `${noun}s`);

/** The verb for one or several subjects. */
export const uses = (subjects: readonly unknown[]): string => (subjects.length === 1 ? 'uses' : 'use');

/** Returns for example: container "a". With several names: containers "a", "b". */
export function namedContainers(names: readonly string[]): string {
  return `${plural('container', names)} ${joinQuoted(names)}`;
}

/** Says where something was set, for example: pod and container "a". */
export function setters(pod: boolean, names: readonly string[]): string {
  return [...(pod ? ['pod'] : []), ...(names.length === 0 ? [] : [namedContainers(names)])].join(' and ');
}

/** The names of the containers for which the test returns true. */
export function containersWhere(spec: PodSpec, test: (container: Container) => boolean): readonly string[] {
  return containersOf(spec)
    .filter(test)
    .map(({ name }) => name);
}

/** The forbidden values that containers have, sorted, and the names of these containers. */
export function forbiddenIn(spec: PodSpec, valuesOf: (container: Container) => readonly string[]) {
  const all: string[] = [];
  const names = containersWhere(spec, (container) => {
    const own = valuesOf(container);
    all.push(...own);
    return own.length > 0;
  });
  return { names, values: sorted(all) };
}

/** The check does not apply if root in the pod has no rights on the node. Kubernetes: relaxPolicyForUserNamespacePod. */
export function unlessUserNamespace(check: CheckPod): CheckPod {
  return (spec, annotations) => (spec.hostUsers === false ? undefined : check(spec, annotations));
}

/** The check does not apply to Windows pods. */
export function unlessWindows(check: CheckPod): CheckPod {
  return (spec, annotations) => (spec.os?.name === 'windows' ? undefined : check(spec, annotations));
}
