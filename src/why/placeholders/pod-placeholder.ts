// A placeholder in one pod, as the lab's kubelet reports it in the pod's conditions.
import { catalogPlaceholders, type Message, message } from '../../base/index.ts';
import { type Container, placeholderConditionPrefix, type Pod, podCondition } from '../../kubernetes/api/index.ts';
import { containersOf } from '../containers-of.ts';
import { openLog } from '../fixes.ts';
import { podAdvice } from '../pod-advice.ts';
import { sourceOf } from '../pod-source.ts';
import type { Diagnosis, Fix, Reason } from '../reason.ts';
import { missingImageOf } from '../rules/own-image.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { lacksProgram, needs, placeholderDiagnosis, quotesRefusal } from './diagnosis.ts';

/** A container that runs in place of a program. */
export interface PodPlaceholder {
  readonly pod: Pod;
  readonly container: Container;
  readonly program: string;
}

/** The placeholders of a pod. Those of init containers come last. */
export function placeholdersOf(pod: Pod): readonly PodPlaceholder[] {
  return [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].flatMap((container) => {
    const program = podCondition(pod, placeholderConditionPrefix + container.name)?.message;
    return program === undefined ? [] : { pod, container, program };
  });
}

/** True if the placeholder has this port of its pod, and not a real program beside it. */
export function servesPort({ pod, container, program }: PodPlaceholder, port: number | string): boolean {
  return (
    pod.spec.containers.every((each) => each === container) ||
    (container.ports ?? []).some(({ containerPort, name }) => containerPort === port || name === port) ||
    catalogPlaceholders.some((each) => each.program === program && each.port === port)
  );
}

/** A note about a placeholder, or a warning if something needs it. */
export function placeholderReason(placeholder: PodPlaceholder, view: HealthView, need?: Message): Reason {
  const note = {
    ...noteWithWayOut(placeholder, placeholderDiagnosis(placeholder.program, need), view),
    ...missingImageOf(placeholder.container, 'placeholder'),
  };
  return need === undefined ? note : asWarning(note);
}

/** Makes a note a problem. */
export const asWarning = ({ advice: _, ...note }: Reason): Reason => ({ ...note, health: 'warning' });

/** A note about a pod that leads to a real cluster. */
export function noteWithWayOut(
  { pod, container }: { readonly pod: Pod; readonly container?: Container },
  diagnosis: Diagnosis,
  view: HealthView,
): Reason {
  const own = refOf(pod, 'Pod');
  const object = sourceOf(pod, view)?.ref ?? own;
  const wayOut: Fix = {
    kind: 'realCluster',
    title: message('Run on a real cluster'),
    object,
    image: container?.image ?? '',
  };
  const fixes = [wayOut, openLog(own, (container ?? pod.spec.containers[0])?.name ?? '')];
  return {
    ...podAdvice(pod, { ...diagnosis, fixes }, view),
    next: message('Run your project on a real cluster to use it.'),
  };
}

/** Replaces the reason of a failed probe or command that needs the real program. No change of the manifest helps it. */
export function blamePlaceholder(found: Reason, isOfProbe: boolean, pod: Pod, view: HealthView): Reason {
  const placeholders = view.isOtherCluster ? [] : placeholdersOf(pod);
  if (placeholders.length === 0) return found;
  const containers = containersOf(pod);
  const failing =
    containers.find(({ status }) => !status.ready) ?? containers.find(({ status }) => status.restartCount > 0);
  if (failing === undefined) return found;

  const { spec, status } = failing;
  const blame = (placeholder: PodPlaceholder, need: Message): Reason => ({
    ...placeholderReason(placeholder, view, need),
    ...(found.health === 'error' && { health: 'error' }),
    ...(found.proof && { proof: found.proof }),
  });
  const { tail = '', lastWords = '' } = view.logOf(pod, spec.name) ?? {};
  const own = placeholders.find(({ container }) => container === spec);
  if (own === undefined) {
    const neighbour = placeholders.find(({ program }) => quotesRefusal(tail, program));
    return neighbour ? blame(neighbour, needs.command) : found;
  }
  const hasExecProbe = [spec.startupProbe, spec.livenessProbe, spec.readinessProbe].some((probe) => probe?.exec);
  if (isOfProbe) return hasExecProbe && found.id !== 'probe-port' ? blame(own, needs.check) : found;
  const startError = (status.state?.terminated ?? status.lastState?.terminated)?.message ?? '';
  return found.id === 'init-waits' || lacksProgram(lastWords + startError) ? blame(own, needs.command) : found;
}
