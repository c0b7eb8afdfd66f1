import {
  emptySet,
  type FieldSet,
  isEmptySet,
  isMember,
  memberSet,
  recursiveDifference,
  withoutDot,
} from './field-set.ts';

/** Fields that never have an owner. Kubernetes: fieldmanager, stripMeta. */
const neverOwned: readonly (readonly string[])[] = [
  ['apiVersion'],
  ['kind'],
  ...'name namespace creationTimestamp selfLink uid clusterName generation managedFields resourceVersion'
    .split(' ')
    .map((name) => ['metadata', name]),
];

/** For most kinds: the fields that a write to a subresource can't change. Kubernetes: rest.ResetFieldsStrategy. */
export function defaultResetFields(subresource: string): readonly (readonly string[])[] {
  if (subresource === 'status') return resetByStatus;
  return subresource === '' ? resetByMain : resetNothing;
}

const resetByStatus = [['spec']] as const;
const resetByMain = [['status']] as const;
const resetNothing = [] as const;

/** The computed sets. There are only a few lists of reset fields, because they belong to resources. */
const strippedSets = new WeakMap<readonly (readonly string[])[], FieldSet>();

/** The fields that the writer never owns after a write with these reset fields. */
export function strippedSet(resetFields: readonly (readonly string[])[]): FieldSet {
  const known = strippedSets.get(resetFields);
  if (known !== undefined) return known;
  const set = [...neverOwned, ...resetFields].reduce(insert, emptySet);
  strippedSets.set(resetFields, set);
  return set;
}

function insert(set: FieldSet, [name, ...rest]: readonly string[]): FieldSet {
  if (name === undefined) return memberSet;
  const key = `f:${name}`;
  return { ...set, [key]: insert(set[key] ?? emptySet, rest) };
}

/** Removes fields that never have an owner, and the member `metadata` itself. */
export function stripSet(set: FieldSet, stripped: FieldSet): FieldSet {
  const rest = recursiveDifference(set, stripped);
  const metadata = rest['f:metadata'];
  if (metadata === undefined || !isMember(metadata)) return rest;
  const children = withoutDot(metadata);
  const { 'f:metadata': _, ...others } = rest;
  return isEmptySet(children) ? others : { ...others, 'f:metadata': children };
}
