import {
  type IntOrString,
  isPodReady,
  isPodTerminal,
  type Pod,
  resolveIntOrPercent,
} from '../../../kubernetes/api/index.ts';
import { isPodActive, isStaying } from '../shared/pods.ts';
import type { DaemonNode, Survey } from './nodes-and-status.ts';

/** What a DaemonSet does next. */
export interface DaemonPlan {
  /** The names of the nodes that get a new pod. */
  readonly create: string[];
  readonly delete: Pod[];
  /** Pods that have failed or succeeded. They are deleted too, but failed ones only after a back-off. */
  readonly ended: Pod[];
}

/** First each node gets the pods that it should have. Only if that is so, a rolling update goes on. */
export function planDaemonSet(survey: Survey): DaemonPlan {
  const { type, rollingUpdate } = survey.set.spec.updateStrategy ?? {};
  const desired = survey.nodes.filter(({ placement }) => placement.shouldRun).length;
  const limit = (value: IntOrString = 0) => resolveIntOrPercent(value, Math.max(1, desired), 'up');
  const maxSurge = type === 'RollingUpdate' ? limit(rollingUpdate?.maxSurge) : 0;
  const plan: DaemonPlan = { create: [], delete: survey.stranded.filter(isStaying), ended: [] };
  for (const node of survey.nodes) planNode(survey, node, maxSurge > 0, plan);
  if (type !== 'RollingUpdate' || plan.create.length > 0 || plan.delete.length > 0) return plan;
  if (maxSurge > 0) surge(survey, maxSurge, plan);
  else replace(survey, Math.max(1, limit(rollingUpdate?.maxUnavailable)), plan);
  return plan;
}

/** Kubernetes: podsShouldBeOnNode. */
function planNode(survey: Survey, { name, placement, pods }: DaemonNode, maySurge: boolean, plan: DaemonPlan): void {
  if (!placement.mayStay) return void plan.delete.push(...pods.filter(isStaying));
  plan.ended.push(...pods.filter(isPodTerminal));
  const active = pods.filter(isPodActive);
  // Without surge, a node has never two pods: the new one waits until the old one is gone.
  const blocking = maySurge ? pods.filter(isStaying) : pods;
  if (placement.shouldRun && blocking.length === 0) plan.create.push(name);
  if (active.length <= 1) return;
  if (!maySurge) return void plan.delete.push(...active.slice(1));
  const updated = active.find(survey.isUpdated);
  const old = active.find((pod) => !survey.isUpdated(pod));
  plan.delete.push(...active.filter((pod) => pod !== updated && pod !== old));
  if (old && updated && (!isPodReady(old) || survey.isAvailable(updated))) plan.delete.push(old);
}

/** Deletes old pods: all that are not available anyway, and others as far as maxUnavailable allows. */
function replace({ nodes, isUpdated, isAvailable }: Survey, maxUnavailable: number, plan: DaemonPlan): void {
  const candidates: Pod[] = [];
  let unavailable = 0;
  for (const node of nodes) {
    const pod = node.pods.find(isPodActive);
    const isUp = pod !== undefined && isAvailable(pod);
    if (!isUp) unavailable++;
    if (pod !== undefined && !isUpdated(pod)) (isUp ? candidates : plan.delete).push(pod);
  }
  for (const pod of candidates.slice(0, Math.max(0, maxUnavailable - unavailable))) plan.delete.push(pod);
}

/** Adds new pods beside old ones: beside all that are not available, and beside others as far as maxSurge allows. */
function surge({ nodes, isUpdated, isAvailable }: Survey, maxSurge: number, plan: DaemonPlan): void {
  const candidates: string[] = [];
  let surging = 0;
  for (const { name, placement, pods } of nodes) {
    const [pod, second] = pods.filter(isStaying);
    if (second !== undefined) surging++;
    else if (pod === undefined || isUpdated(pod) || isPodTerminal(pod)) continue;
    else if (!placement.shouldRun) plan.delete.push(pod);
    else (isAvailable(pod) ? candidates : plan.create).push(name);
  }
  for (const name of candidates.slice(0, Math.max(0, maxSurge - surging))) plan.create.push(name);
}
