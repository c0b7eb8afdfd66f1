import { comparePathElements } from './path-element.ts';

/**
 * A set of fields of an object, in the form of managedFields (fieldsV1): a tree whose keys are path elements, `f:name`,
 * `k:{"key":"value"}` or `v:value`. A node is a member of the set if it has no children or has the child `.`. The root
 * is never a member. Kubernetes: structured-merge-diff, fieldpath.Set.
 */
export interface FieldSet {
  readonly [pathElement: string]: FieldSet;
}

/** The empty set. */
export const emptySet: FieldSet = Object.freeze({});

/** A node that is a member and has no children. */
export const memberSet: FieldSet = Object.freeze({});

/** True if the set is empty. */
export function isEmptySet(set: FieldSet): boolean {
  for (const _ in set) return false;
  return true;
}

/** True if the node itself is in the set, and not only fields below it. */
export function isMember(node: FieldSet): boolean {
  return '.' in node || isEmptySet(node);
}

/** Creates a node. Returns undefined if it is not a member and has no children. */
export function makeNode(
  member: boolean,
  children: Readonly<Record<string, FieldSet>> | undefined,
): FieldSet | undefined {
  if (children === undefined || isEmptySet(children)) return member ? memberSet : undefined;
  return member ? { '.': memberSet, ...children } : children;
}

/** All members of a or b. */
export function union(a: FieldSet, b: FieldSet): FieldSet {
  if (isEmptySet(a) || a === b) return b;
  if (isEmptySet(b)) return a;
  const result: Record<string, FieldSet> = { ...a };
  for (const key in b) {
    const right = b[key] ?? memberSet;
    const left = result[key];
    result[key] = left === undefined || key === '.' ? right : unionNodes(left, right);
  }
  return result;
}

function unionNodes(a: FieldSet, b: FieldSet): FieldSet {
  if (a === b) return a;
  const merged = union(a, b);
  return makeNode(isMember(a) || isMember(b), withoutDot(merged)) ?? memberSet;
}

/** The children of a node. */
export function withoutDot(node: FieldSet): Readonly<Record<string, FieldSet>> {
  if (!('.' in node)) return node;
  const { '.': _, ...children } = node;
  return children;
}

/** The members of a that are not in b. A member of b removes only itself, not the fields below it. */
export function difference(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, differenceOfNodes);
}

function differenceOfNodes(a: FieldSet, b: FieldSet | undefined): FieldSet | undefined {
  if (b === undefined) return a;
  return makeNode(isMember(a) && !isMember(b), withoutDot(difference(a, b)));
}

/** The members of a that are not in b and not below a member of b. */
export function recursiveDifference(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (left, right) => {
    if (right === undefined) return left;
    if (isMember(right)) return undefined;
    return makeNode(isMember(left), withoutDot(recursiveDifference(left, right)));
  });
}

/** The members of both a and b. */
export function intersection(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (left, right) =>
    right === undefined
      ? undefined
      : makeNode(isMember(left) && isMember(right), withoutDot(intersection(left, right))),
  );
}

function combine(
  a: FieldSet,
  b: FieldSet,
  ofNodes: (left: FieldSet, right: FieldSet | undefined) => FieldSet | undefined,
): FieldSet {
  const result: Record<string, FieldSet> = {};
  for (const key in a) {
    if (key === '.') continue;
    const node = ofNodes(a[key] ?? memberSet, b[key]);
    if (node !== undefined) result[key] = node;
  }
  return result;
}

/** True if both sets have the same members. */
export function equalSets(a: FieldSet, b: FieldSet): boolean {
  if (a === b) return true;
  let count = 0;
  for (const key in a) {
    const other = b[key];
    if (other === undefined || !equalSets(a[key] ?? memberSet, other)) return false;
    count++;
  }
  for (const _ in b) count--;
  return count === 0;
}

/** The paths of the members, each a list of path elements, in the order of the tree. */
export function memberPaths(set: FieldSet): readonly (readonly string[])[] {
  const paths: string[][] = [];
  const walk = (node: FieldSet, path: readonly string[]): void => {
    for (const key in node) {
      if (key === '.') continue;
      const child = node[key] ?? memberSet;
      const childPath = [...path, key];
      if (isMember(child)) paths.push(childPath);
      walk(child, childPath);
    }
  };
  walk(set, []);
  return paths;
}

/** Sorts a set in upstream's order, so that equal sets have equal JSON. */
export function sortSet(set: FieldSet): FieldSet {
  const keys = Object.keys(set);
  if (keys.length === 0) return memberSet;
  const result: Record<string, FieldSet> = {};
  // Most sets have only field names. Their order is the normal text order, which is much faster to sort.
  if (keys.length > 1) keys.sort(keys.every(isFieldName) ? undefined : comparePathElements);
  for (const key of keys) result[key] = sortSet(set[key] ?? memberSet);
  return result;
}

function isFieldName(key: string): boolean {
  return key.charCodeAt(0) === letterF;
}

const letterF = 0x66;
