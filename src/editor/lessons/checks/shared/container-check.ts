import { shortText } from '../../../../base/index.ts';
import { type Pod, podStatusText } from '../../../../kubernetes/api/index.ts';
import { selectorAt } from './check-fields.ts';
import type { Goal } from './check-kind.ts';
import { missing, notThere } from './check-result.ts';
import { type ClusterView, objectsOf, podKind } from './cluster-view.ts';
import type { BaseCheck, CheckResult, LessonResource } from '../../lesson-check.ts';
import type { Place } from '../../place.ts';

/** A check that looks into the running containers of pods with a name, or with the label in `from`. */
export interface ContainerCheck extends BaseCheck {
  /** The name of the pod. `from` is then empty. */
  readonly pod?: string;
  readonly from: string;
}

const quotedLengthMax = 60;

/** Reads the fields `pod` and `from`. */
export function podsIn(place: Place): Goal<ContainerCheck> {
  if (!place.has('pod')) return { from: place.has('ssh') ? '' : selectorAt(place.at('from')) };
  for (const other of ['from', 'ssh']) if (place.has(other)) place.fail(`write either pod or ${other}`);
  return { from: '', pod: place.at('pod').text() };
}

/** The pods that a check selects, except those that are terminating. */
export function selectedPods(check: ContainerCheck, view: ClusterView): readonly Pod[] {
  const pods = objectsOf(view, selectionOf(check), check.namespace) as readonly Pod[];
  return pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

/** The result of a check whose pod is missing or not ready. */
export function notRunning(check: ContainerCheck, pod: Pod | undefined): CheckResult {
  const result =
    pod === undefined
      ? notThere(selectionOf(check), check.namespace)
      : missing('{0} is not ready. Its status is {1}.', pod.metadata.name, podStatusText(pod));
  return { ...result, lacksPod: true };
}

/** The pods that a check looks into. */
export const selectionOf = ({ pod, from }: ContainerCheck): LessonResource => ({
  ...podKind,
  name: pod,
  labelSelector: pod === undefined ? from : undefined,
});

/** Whatever such a pod prints may be a Secret's value. */
export const usesSecret = ({ spec }: Pod): boolean => /"secret(?:Ref|KeyRef)?":/.test(JSON.stringify(spec));

export const quote = (output: string): string => shortText(output.trim().replaceAll(/\s+/g, ' '), quotedLengthMax);
