import { causeFacts, type Fact } from '../../../graph/index.ts';
import { isBrokenCluster, type Lesson, type LessonCheck, type LessonStep } from '../../../lessons/index.ts';
import type { HiddenCause } from '../../editing/documents/hidden-cause.ts';

/** The paths of the fields whose values each fact shows, such as `status.podIP` for an address. */
const fieldPaths: readonly (readonly [Fact, RegExp])[] = [
  ['address', /IPs?\b|\b(?:ip|address(?:es)?|externalName)\b/],
  ['image', /\bimage\b/],
  ['port', /\bports?\b|Port\b/],
  ['labels', /\b(?:labels|selector)\b/],
  ['volumes', /\b(?:volumes|volumeMounts|volumeName|claimRef|mounts)\b/],
  ['restarts', /\brestartCount\b/],
  ['capacity', /\b(?:allocatable|capacity)\b/],
  ['containers', /[cC]ontainers\.\d+\.name$/],
  ['layers', /\b(?:layers|ownLayer)\b/],
  ['values', /^data\b/],
  ['revision', /\/revision\b/],
];
const roleLabel = 'node-role.kubernetes.io/';

/** The facts that the graph hides during a step, because the step asks for them or they could show its hidden cause. */
export function hiddenFactsOf(step: LessonStep, isDone: boolean, cause: HiddenCause | undefined): readonly Fact[] {
  const hasMistake =
    cause !== undefined && (step.type === 'repair' || step.leavesHiddenCause || cause.quiet !== undefined);
  const asked = isDone ? [] : (step.hides ?? step.checks.flatMap(factsAskedBy));
  return [...new Set([...(hasMistake ? causeFacts : []), ...asked])];
}

/** True if the hidden cause may be a broken node or component. One that is left for a later step is still marked. */
export function hidesFaults(lesson: Lesson, step: LessonStep, cause: HiddenCause | undefined): boolean {
  if (cause === undefined) return false;
  if (isBrokenCluster(lesson) || cause.isWholeLab) return true;
  return lesson.usesWholeCluster && step.type === 'repair' && !cause.isForLater;
}

/** The default of `hides`: what would show the value that an `answer` check asks for. */
function factsAskedBy(check: LessonCheck): readonly Fact[] {
  if (check.kind !== 'answer') return [];
  const shown = fieldPaths.flatMap(([fact, pattern]) => (pattern.test(check.path) ? fact : []));
  return check.resource.labelSelector?.includes(roleLabel) ? [...shown, 'role'] : shown;
}
