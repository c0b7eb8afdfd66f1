import { jsonEqual } from '../../../base/index.ts';
import {
  type Container,
  controllerOf,
  jobs,
  type KubernetesObject,
  namespaces,
  type Pod,
  type PodSpec,
  pods,
  replicaSets,
} from '../../../kubernetes/api/index.ts';
import { findUnstartedAddOns, heldAnnotation, replacesBuiltIn } from './find-unstarted-add-ons.ts';
import { updatePodTemplates } from './pod-templates.ts';
import type { StoredObjects } from './stored-objects.ts';

const gate = 'lab.drydock.dev/installed-before-update';

type IsUnstarted = (container: Container) => boolean;

/**
 * Switches off the add-ons that an earlier release could not run, because they would replace functions that work. A
 * scheduling gate does that for every kind. Unlike zero replicas, it spares the working pods of a stuck rollout, and
 * Argo CD's self-heal does not take it back.
 */
export function switchOffUnstartedAddOns(objects: StoredObjects): void {
  const unstarted = findUnstartedAddOns(objects);
  if (unstarted.size === 0) return;
  const deploymentOf = new Map(objects.map(replicaSets, (set) => [set.metadata.uid, controllerOf(set)?.uid]));
  const testFor = (object: KubernetesObject): IsUnstarted => {
    const owner = controllerOf(object)?.uid;
    const uids = [object.metadata.uid, owner, owner && deploymentOf.get(owner)];
    return ({ image }) => uids.some((uid) => unstarted.has(`${uid}=${image}`));
  };
  const noted = <T extends KubernetesObject>(next: T | undefined) => {
    if (next !== undefined && controllerOf(next) === undefined) objects.notes.push(noteOn(next));
    return next;
  };

  updatePodTemplates(objects, (template, holder) => {
    const spec = template.spec && specOff(template.spec, testFor(holder));
    if (spec !== undefined) noted(holder);
    return spec && { ...template, spec };
  });
  // A Job's template can't be changed back.
  objects.update(jobs, (job) => {
    const isWaiting =
      !job.spec.suspend && !job.status?.conditions?.some(({ type }) => /^(?:Complete|Failed)$/.test(type));
    const { spec } = job.spec.template;
    return isWaiting && spec && specOff(spec, testFor(job))
      ? noted({ ...job, spec: { ...job.spec, suspend: true } })
      : undefined;
  });
  objects.update(pods, (pod) => noted(podOff(pod, testFor(pod))));

  objects.update(namespaces, (namespace) => {
    const { [heldAnnotation]: held, ...annotations } = namespace.metadata.annotations ?? {};
    return held === undefined ? undefined : { ...namespace, metadata: { ...namespace.metadata, annotations } };
  });
}

function podOff(pod: Pod, isUnstarted: IsUnstarted): Pod | undefined {
  const hasEnded = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
  const spec = hasEnded ? undefined : specOff(pod.spec, isUnstarted);
  if (spec?.schedulingGates === pod.spec.schedulingGates || spec === undefined) return spec && { ...pod, spec };

  const { nodeName: _, ...unbound } = spec;
  const message = 'Scheduling is blocked due to non-empty scheduling gates';
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated', message }];
  const { qosClass } = pod.status ?? {};
  return { ...pod, spec: unbound, status: { phase: 'Pending', conditions, ...(qosClass && { qosClass }) } };
}

/** Undefined if nothing changes. */
function specOff(spec: PodSpec, isUnstarted: IsUnstarted): PodSpec | undefined {
  const { containers, initContainers = [], schedulingGates = [] } = spec;
  if (schedulingGates.some(({ name }) => name === gate)) return undefined;
  const isController = containers.some((each) => isUnstarted(each) && replacesBuiltIn(each));
  const hasNothingElse = initContainers.some(isUnstarted) || containers.every(isUnstarted);
  if (isController || hasNothingElse) return { ...spec, schedulingGates: [...schedulingGates, { name: gate }] };

  // The add-on is a sidecar, and the pod's other containers go on working.
  const unpulled = containers.map((each) => (isUnstarted(each) ? { ...each, imagePullPolicy: 'Never' } : each));
  return jsonEqual(unpulled, containers) ? undefined : { ...spec, containers: unpulled };
}

function noteOn({ kind, metadata: { namespace, name } }: KubernetesObject): string {
  return `${kind} ${namespace}/${name} has an add-on that an earlier Drydock could not run. It stays off, so that it replaces nothing that works. To start it, uninstall it and install it again.`;
}
