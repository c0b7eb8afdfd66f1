/** A dry run sees one object. This corrects its verdict by what the earlier objects of the set provide or take. */
import { fieldsOf, message, objectsOf } from '../../base/index.ts';
import { newStatusError, type ObjectRef, refKey, splitApiVersion, StatusError } from '../../kubernetes/api/index.ts';
import { exclusiveValuesOf } from './exclusive-values.ts';
import {
  type ApplyPlan,
  isChange,
  type NeededAddOn,
  type PlanItem,
  type PlanOptions,
  type RefusedStep,
  type Step,
  type Verdict,
} from './plan.ts';
import { isMistakeInField } from './send/refused-fields.ts';

/** What the cluster lacks. */
export interface Gaps {
  readonly absent: ReadonlySet<string>;
  /** The absent namespaces that the set lacks too, and that the apply may create. */
  readonly creatable: ReadonlySet<string>;
  /** Manifests of a kind that the server does not have. */
  readonly unserved: ReadonlySet<PlanItem>;
}

/** What the steps so far have done. */
interface Effects {
  readonly changes: Step[];
  readonly namespaces: Set<string>;
  readonly newNamespaces: Set<string>;
  readonly addOns: Map<string, NeededAddOn>;
  /** The objects that have asked for exclusive values, by their keys. */
  readonly holders: Map<string, ObjectRef>;
  /** The keys of exclusive values that live objects give up. */
  readonly freed: Set<string>;
}

/** Gives the verdicts that the steps will get when they are written in this order. */
export function withSetEffects<Item extends PlanItem>(
  alone: readonly Step<Item>[],
  gaps: Gaps,
  options: PlanOptions,
): Pick<ApplyPlan<Item>, 'steps' | 'newNamespaces' | 'addOns'> {
  const effects: Effects = {
    changes: [],
    namespaces: new Set(),
    newNamespaces: new Set(),
    addOns: new Map(),
    holders: new Map(),
    freed: new Set(),
  };
  const steps = alone.map((tried): Step<Item> => {
    const { item, ref } = tried;
    const awaited = tried.type === 'refused' ? awaitedBy(tried, effects, gaps, options) : undefined;
    const hopeful: Step<Item> = awaited === undefined ? tried : { item, ref, type: 'dependent', lacks: awaited };
    if (!isChange(hopeful)) return hopeful;
    const refusal = findClash(hopeful, effects) ?? provideNamespace(ref, effects, gaps);
    if (refusal !== undefined) return { item, ref, ...refusal };
    noteChange(hopeful, effects);
    return hopeful;
  });
  const isNeeded = ({ name }: NeededAddOn): boolean =>
    steps.some(({ type, ref }) => type === 'dependent' && options.addOnOf?.(ref)?.name === name);
  return { steps, newNamespaces: [...effects.newNamespaces], addOns: [...effects.addOns.values()].filter(isNeeded) };
}

/** What a refused object lacks, if an earlier write brings that. */
function awaitedBy(step: RefusedStep, effects: Effects, gaps: Gaps, options: PlanOptions): 'kind' | 'room' | undefined {
  const { item, ref, error } = step;
  if (item.body === undefined) return undefined;
  if (effects.changes.some((change) => definesKind(change, ref))) return 'kind';
  if (gaps.unserved.has(item)) return provideAddOn(ref, effects, options) ? 'kind' : undefined;
  if (!(error instanceof StatusError)) return undefined;
  const takesFreed = exclusiveValuesOf(item.body).some(({ key }) => effects.freed.has(key));
  if (takesFreed && heldByAnother.test(error.message)) return 'room';
  return !isMistakeInField(error) && effects.changes.some((change) => mayAdmit(change, ref, error))
    ? 'room'
    : undefined;
}

/** For example: provided port is already allocated. */
const heldByAnother = /already allocated|already marked as default/;
/** For example: User "a" cannot create resource "pods". */
const deniedByRbac =
  /cannot \w+ resource|attempting to grant RBAC permissions|rbac\.authorization\.k8s\.io .* not found/;

function definesKind({ ref: own, item }: Step, { apiVersion, kind }: ObjectRef): boolean {
  const { group, version } = splitApiVersion(apiVersion);
  const spec = fieldsOf(item.body, 'spec');
  if (spec['group'] !== group) return false;
  if (own.kind === 'APIService') return spec['version'] === version;
  const isServed = objectsOf(spec['versions']).some(({ name, served }) => name === version && served === true);
  return own.kind === 'CustomResourceDefinition' && fieldsOf(spec, 'names')['kind'] === kind && isServed;
}

function provideAddOn(kind: ObjectRef, { addOns, namespaces }: Effects, options: PlanOptions): boolean {
  const addOn = options.addOnOf?.(kind);
  if (addOn === undefined) return false;
  if (addOns.has(addOn.name) || (addOn.namespace !== undefined && namespaces.has(addOn.namespace))) return true;
  if (options.keepsRefusals) return false;
  addOns.set(addOn.name, { ...addOn, kind });
  if (addOn.namespace !== undefined) namespaces.add(addOn.namespace);
  return true;
}

/** True if a change can make the server admit an object that it has refused with this error. */
function mayAdmit(change: Step, refused: ObjectRef, { message: words }: StatusError): boolean {
  const { kind, name, namespace } = change.ref;
  const isUpdate = change.type === 'accepted' && change.sent.before !== undefined;
  switch (kind) {
    case 'ServiceAccount':
      return namespace === refused.namespace && words.includes(`serviceaccount "${name}"`);
    case 'PriorityClass':
    case 'RuntimeClass':
    case 'StorageClass':
      return words.includes(name) || isUpdate;
    case 'Role':
    case 'RoleBinding':
    case 'ClusterRole':
    case 'ClusterRoleBinding':
      return deniedByRbac.test(words);
    case 'Namespace':
      return isUpdate && name === refused.namespace;
    case 'LimitRange':
      return namespace === refused.namespace;
    case 'ResourceQuota':
      return isUpdate && namespace === refused.namespace;
    case 'ValidatingAdmissionPolicy':
    case 'ValidatingAdmissionPolicyBinding':
    case 'ValidatingWebhookConfiguration':
      return isUpdate;
    case 'MutatingAdmissionPolicy':
    case 'MutatingAdmissionPolicyBinding':
    case 'MutatingWebhookConfiguration':
      return true;
    default:
      return false;
  }
}

function findClash({ item, ref }: Step, { holders }: Effects): Verdict | undefined {
  for (const { key, field, label } of exclusiveValuesOf(item.body)) {
    const holder = holders.get(key);
    if (holder === undefined || refKey(holder) === refKey(ref)) continue;
    const other = `${holder.kind} ${holder.name}`;
    const words = `${label} is already taken by ${other}`;
    const error = newStatusError(422, 'Invalid', words, { causes: [{ field, message: words }] });
    return { type: 'refused', error, clash: message('{0} asks for {1} too, and only one can have it.', other, label) };
  }
  return undefined;
}

/** Returns the refusal if nothing brings the object's namespace. */
function provideNamespace(
  { namespace }: ObjectRef,
  effects: Effects,
  { absent, creatable }: Gaps,
): Verdict | undefined {
  if (namespace === undefined || !absent.has(namespace) || effects.namespaces.has(namespace)) return undefined;
  if (creatable.has(namespace)) {
    effects.newNamespaces.add(namespace);
    return undefined;
  }
  const details = { kind: 'namespaces', name: namespace };
  return { type: 'refused', error: newStatusError(404, 'NotFound', `namespaces "${namespace}" not found`, details) };
}

function noteChange(step: Step, { changes, namespaces, holders, freed }: Effects): void {
  changes.push(step);
  if (step.ref.kind === 'Namespace') namespaces.add(step.ref.name);
  for (const { key } of exclusiveValuesOf(step.item.body)) holders.set(key, step.ref);
  if (step.type !== 'accepted') return;
  const kept = exclusiveValuesOf(step.sent.object).map(({ key }) => key);
  for (const { key } of exclusiveValuesOf(step.sent.before)) if (!kept.includes(key)) freed.add(key);
}
