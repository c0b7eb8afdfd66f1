import { compareQuantities, isQuantity, type KubernetesObject, parseQuantity } from '../../../kubernetes/api/index.ts';
import { resourceIn } from './shared/check-fields.ts';
import type { CheckKind, StepContext } from './shared/check-kind.ts';
import { missing, notThere, passed } from './shared/check-result.ts';
import { type ClusterView, nameReader, objectsOf, type SlotReader, valueAt } from './shared/cluster-view.ts';
import { isSameValue } from './shared/equivalence.ts';
import { describeDifference, describeField } from './shared/field-words.ts';
import type { BaseCheck, CheckResult, LessonResource } from '../lesson-check.ts';
import { matchText, slot } from '../match-command.ts';
import type { Place } from '../place.ts';
import { describeObject } from './shared/object-words.ts';

/** The object exists, and each path (dots, indexes as numbers) has the value. */
export interface ObjectCheck extends BaseCheck {
  readonly resource: LessonResource;
  readonly equals: ReadonlyMap<string, string | number | boolean>;
  /** Paths that must have a value. */
  readonly has: readonly string[];
  /** The largest quantity for each path, such as 256Mi. */
  readonly atMost: ReadonlyMap<string, string | number | boolean>;
}

export const objectCheck: CheckKind<ObjectCheck> = {
  fields: ['equals', 'has', 'atMost', 'inSecondCluster'],
  parse: (place) => ({
    resource: resourceIn(place, 'object'),
    equals: equalsAt(place.at('equals')),
    has: place.at('has').texts(),
    atMost: quantitiesAt(place.at('atMost')),
  }),
  watch: ({ resource }) => [resource],
  target: ({ resource }) => resource,
  removes: ({ resource, has }) => (has.includes('metadata.deletionTimestamp') ? [resource] : []),
  isPointedAt: true,
  slotReader: (check) => nameReader(check.resource, check.namespace) ?? fieldReader(check),
  evaluate: evaluateObject,
};

function equalsAt(place: Place): ReadonlyMap<string, string | number | boolean> {
  const equals = new Map<string, string | number | boolean>();
  for (const path of place.keys()) {
    const { value } = place.at(path);
    if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean')
      place.at(path).fail(`${path} has to be a text, a number, true or false`);
    else equals.set(path, value);
  }
  return equals;
}

function quantitiesAt(place: Place): ReadonlyMap<string, string | number | boolean> {
  const quantities = equalsAt(place);
  for (const [path, value] of quantities)
    if (!isQuantity(String(value))) place.at(path).fail(`${path} has to be a quantity such as 256Mi`);
  return quantities;
}

function evaluateObject(check: ObjectCheck, view: ClusterView, { tellsAnswer }: StepContext): CheckResult {
  const [object] = objectsOf(view, check.resource, check.namespace);
  if (object === undefined) return notThere(check.resource, check.namespace, view);
  const isStatusOld = Number(valueAt(object, 'status.observedGeneration')) < Number(object.metadata.generation);
  for (const [paths, wanted] of check.equals) {
    const path = choosePath(object, paths);
    const value = valueAt(object, path);
    if (path.startsWith('status.') && isStatusOld) return { passed: false };
    if (isSameValue(path, String(value ?? false), String(wanted))) continue; // Kubernetes leaves out what is false
    if (object.kind === 'DockerContainer') return otherContainer(object, path, String(wanted), tellsAnswer);
    if (object.kind === 'ControlPlane') return otherControlPlanes(object, path, String(wanted));
    if (object.kind === 'RaftMember') return otherMember(object, path, String(wanted));
    if (object.kind === 'Secret' && path.startsWith('data.'))
      return value === undefined
        ? missing('The {0} does not have {1} yet.', describeObject(object), describeField(path))
        : missing('In the {0}, {1} has another value.', describeObject(object), describeField(path));
    if (isWholeFile(String(wanted)))
      return missing('The {0} does not have the new content yet.', describeObject(object));
    const isCount = /^status\.(?:\w*replicas|succeeded)$/i.test(path); // Kubernetes leaves out a count of 0
    if (isCount && String(value ?? 0) === String(wanted)) continue;
    if (value === undefined && !isCount && path.startsWith('status.')) return awaitedStatus(object, path);
    const found = value === undefined && !isCount ? undefined : String(value ?? 0);
    const goal = typeof wanted === 'boolean' ? wanted : String(wanted);
    return { passed: false, missing: describeDifference(object, path, found, goal) };
  }
  for (const path of [...check.has, ...check.atMost.keys()])
    if (valueAt(object, path) === undefined)
      return path.startsWith('status.') // the learner does not write it, so its path is no help
        ? awaitedStatus(object, path)
        : missing('The {0} does not have {1} yet.', describeObject(object), describeField(path));
  for (const [path, limit] of check.atMost) {
    const value = String(valueAt(object, path));
    if (!isQuantity(value) || compareQuantities(parseQuantity(value), parseQuantity(String(limit))) > 0)
      return missing(
        'In the {0}, {1} is set to {2}, but the goal is at most {3}.',
        describeObject(object),
        describeField(path),
        value,
        String(limit),
      );
  }
  return passed;
}

/** Of alternatives such as `data.color | data.colour`, the first that the object has, or else the first. */
function choosePath(object: KubernetesObject, paths: string): string {
  const alternatives = paths.split(' | ');
  return alternatives.find((path) => valueAt(object, path) !== undefined) ?? alternatives[0] ?? paths;
}

/** Several lines, or JSON: too much to quote in a sentence. */
const isWholeFile = (value: string) => /^\{|\n/.test(value);

/** A container of Docker can't be changed, so the way out is always a new one. */
function otherContainer(object: KubernetesObject, path: string, wanted: string, tellsAnswer: boolean): CheckResult {
  const { name } = object.metadata;
  const awaitsEnd = path === 'status.exitCode' || wanted === 'exited';
  if (awaitsEnd && valueAt(object, 'status.state') === 'running') return missing('“{0}” is still running.', name);
  const value = valueAt(object, path);
  if (tellsAnswer && typeof value === 'string' && (path === 'status.command' || path === 'status.image'))
    return missing('“{0}” was started with “{1}”, not “{2}”. Before you retry: docker rm -f {0}', name, value, wanted);
  if (valueAt(object, 'report.end.error') !== undefined)
    return missing('“{0}” could not start. The terminal says why. Before you retry: {1}', name, `docker rm ${name}`);
  return path === 'status.state' || path === 'status.exitCode'
    ? missing('“{0}” has stopped or failed. docker logs {0} may say why. Before you retry: docker rm {0}', name)
    : missing('“{0}” was started with other options. Before you retry: docker rm -f {0}', name);
}

function otherControlPlanes(object: KubernetesObject, path: string, wanted: string): CheckResult {
  if (path === 'status.hasQuorum')
    return wanted === 'true' ? missing('etcd has no quorum yet.') : missing('etcd still has a quorum.');
  const ready = Number(valueAt(object, 'status.readyReplicas') ?? 0);
  return missing('The number of ready control planes is {0}, but the goal is {1}.', ready, wanted);
}

function otherMember(member: KubernetesObject, path: string, wanted: string): CheckResult {
  const { name } = member.metadata;
  if (path === 'status.reachable' && wanted === 'true') return missing('The member {0} can’t be reached yet.', name);
  if (path === 'status.lag' && wanted === '0')
    return missing('The member {0} has not caught up with the leader yet.', name);
  if (path !== 'spec.state') return awaitedStatus(member, path);
  return wanted === 'Running'
    ? missing('The member {0} is not running.', name)
    : missing('The member {0} is still running.', name);
}

/** Says what a controller has not reported yet. */
function awaitedStatus(object: KubernetesObject, path: string): CheckResult {
  const subject = describeObject(object);
  if (path.startsWith('status.loadBalancer.')) return missing('The {0} has no address yet.', subject);
  if (path === 'status.lastSuccessfulTime') return missing('The {0} has not finished a Job yet.', subject);
  return missing('The {0} has not reached this state yet.', subject);
}

function fieldReader({ equals, resource, namespace }: ObjectCheck): SlotReader | undefined {
  const field = [...equals].find(([, wanted]) => String(wanted).includes(slot));
  if (field === undefined || resource.labelSelector?.includes(slot)) return undefined;
  // The status passes through other numbers on its way to the one that the learner has chosen.
  const path = field[0].replace(/^status\.\w*replicas$/i, 'spec.replicas');
  return (view) =>
    objectsOf(view, resource, namespace).map((object) =>
      matchText(String(field[1]), String(valueAt(object, choosePath(object, path)) ?? '')),
    );
}
