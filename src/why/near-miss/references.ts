import { type Message, message } from '../../base/index.ts';
import { differsByAffix, findNearMisses, nearestTypo, type NearMiss, soleItem } from './search.ts';

/** An object, as a reference names it. Without a namespace, it matches every namespace. */
export interface ReferenceTarget {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
}

/** An object that a dangling reference nearly names. hash: it has the suffix that kustomize adds. */
export interface NearReference
  extends NearMiss<ReferenceTarget, 'typo' | 'hash' | 'kind' | 'namespace' | 'affix' | 'number'> {
  /** All namespaces that have the object, if there are several. */
  readonly namespaces?: readonly string[];
}

const namespacesShownMax = 5;

const confusedKinds: readonly (readonly string[])[] = [
  ['ConfigMap', 'Secret'],
  ['Role', 'ClusterRole'],
  ['PersistentVolumeClaim', 'PersistentVolume'],
  ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'],
];
/** kustomize writes ten hexadecimal digits, with consonants in place of 0, 1, 3, a and e. */
export const hashSuffix: RegExp = /-[24-9bcdfghkmt]{10}$/;

/** A kind, and those that people mistake for it. */
export const kindsLike = (kind: string): readonly string[] =>
  confusedKinds.find((kinds) => kinds.includes(kind)) ?? [kind];

/** The likeliest object that differs from a reference only in its name, kind or namespace. */
export function nearReference(wanted: ReferenceTarget, objects: Iterable<ReferenceTarget>): NearReference | undefined {
  const misses = findNearMisses(objects, [
    { name: 'name', matches: ({ name }) => name === wanted.name },
    {
      name: 'kind',
      matches: ({ kind }) => kind === wanted.kind,
      isNear: ({ kind }) => kindsLike(wanted.kind).includes(kind),
    },
    {
      name: 'namespace',
      matches: ({ namespace }) => !namespace || !wanted.namespace || namespace === wanted.namespace,
    },
  ]);
  const names = [...new Set(misses.flatMap(({ differs, found }) => (differs === 'name' ? found.name : [])))];
  const renamed = (differs: NearReference['differs'], name: string | undefined): NearReference | undefined =>
    name === undefined ? undefined : { differs, found: { ...wanted, name } };
  const moved = (differs: 'kind' | 'namespace'): NearReference | undefined => {
    const all = misses.flatMap((each) => (each.differs === differs ? each.found : []));
    const namespaces = [...new Set(all.flatMap(({ namespace }) => namespace ?? []))];
    return all[0] && { differs, found: all[0], ...(namespaces.length > 1 && { namespaces }) };
  };
  const isGenerated = (name: string): boolean =>
    kindsLike(wanted.kind).includes('ConfigMap') &&
    hashSuffix.test(name) &&
    `-${name.replace(hashSuffix, '')}`.endsWith(`-${wanted.name}`);
  return (
    renamed('hash', names.find(isGenerated)) ??
    renamed('typo', nearestTypo(wanted.name, names)) ??
    moved('kind') ??
    renamed('affix', soleItem(names.filter((name) => differsByAffix(name, wanted.name)))) ??
    moved('namespace')
  );
}

/** The name to write instead. A hash changes with the content, so it is never offered. */
export const meantName = (near: NearReference | undefined): string | undefined =>
  near?.differs === 'typo' || near?.differs === 'affix' || near?.differs === 'number' ? near.found.name : undefined;

/** What follows “There is no X called Y.” */
export function describeNearReference(wanted: ReferenceTarget, { differs, found, namespaces }: NearReference): Message {
  if (differs === 'kind') return message('“{0}” is a {1}, not a {2}.', found.name, found.kind, wanted.kind);
  if (namespaces !== undefined) {
    const shown =
      namespaces.slice(0, namespacesShownMax).join(', ') + (namespaces.length > namespacesShownMax ? ', …' : '');
    return message(
      'Several namespaces have a {0} “{1}”: {2}. This reference looks only in {3}.',
      found.kind,
      found.name,
      shown,
      wanted.namespace ?? '',
    );
  }
  if (differs === 'namespace')
    return message(
      'The namespace {0} has a {1} “{2}”, but this reference looks only in {3}.',
      found.namespace ?? '',
      found.kind,
      found.name,
      wanted.namespace ?? '',
    );
  if (differs === 'hash')
    return message(
      'kustomize has named it {0}, but has not updated this reference. Give both the same namespace in one kustomization, and apply it with -k.',
      found.name,
    );
  return message('Did you mean {0}?', found.name);
}

/** The cause in one sentence, for a reason that shows the meant name in its fix. */
export const describeMissing = (wanted: ReferenceTarget, near: NearReference | undefined): Message =>
  near === undefined || meantName(near) !== undefined
    ? message('There is no {0} called “{1}”.', wanted.kind, wanted.name)
    : describeNearReference(wanted, near);
