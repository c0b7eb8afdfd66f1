import { say } from '../../../../base/index.ts';
import {
  apiVersionOf,
  type KubernetesObject,
  type ObjectRef,
  type Pod,
  refKey,
} from '../../../../kubernetes/api/index.ts';
import { stateOf, waitsForTrust } from '../../../../why/index.ts';
import { menuWords } from '../../../protocol/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import { sayAll, sayState } from '../../ui/translate-health.ts';
import { leaf, type TreeEntry, type TreeSource } from './tree-entry.ts';

/** A line for each object. withNamespace: it names namespaces other than `default`. */
export function objectLines(
  id: string,
  objects: readonly KubernetesObject[],
  source: TreeSource,
  withNamespace: boolean,
  resource?: ServedResource,
): readonly TreeEntry[] {
  return paged(id, objects, source, (object) => {
    const entry = objectLine(id, object, source, resource);
    const namespace = object.metadata.namespace;
    if (!withNamespace || namespace === undefined || namespace === 'default') return entry;
    return {
      ...entry,
      description: `${entry.description} · ${namespace}`,
      accessibleLabel: `${entry.accessibleLabel} ${namespace}`,
    };
  });
}

/** The lines of the first objects, and "Show more" if there are others. */
export function paged<T>(
  id: string,
  objects: readonly T[],
  source: TreeSource,
  lineOf: (object: T) => TreeEntry,
): readonly TreeEntry[] {
  const limit = source.limitOf(id);
  const lines = objects.slice(0, limit).map(lineOf);
  if (objects.length <= limit) return lines;
  const label = source.text('Show more ({0})', objects.length - limit);
  return [...lines, leaf(`more/${id}`, label, '', 'more', 'more')];
}

/** An object with its state, and why it is not well. `parent` makes the line's id unique. */
export function objectLine(
  parent: string,
  object: KubernetesObject,
  source: TreeSource,
  resource?: ServedResource,
): TreeEntry {
  const kind = object.kind ?? resource?.kind ?? '';
  const apiVersion = object.apiVersion ?? (resource === undefined ? 'v1' : apiVersionOf(resource));
  const { name, namespace, uid } = object.metadata;
  const ref: ObjectRef = {
    apiVersion,
    kind,
    name,
    ...(namespace === undefined ? {} : { namespace }),
    ...(uid === undefined ? {} : { uid }),
  };
  const state = stateOf(object, kind);
  const stateText = sayState(state, source.text);
  const reason = source.reasonOf(ref);
  // What a beginner understands comes first, and then Kubernetes' own word.
  const description = [...(reason === undefined ? [] : [say(reason.short, source.text)]), stateText]
    .filter((part) => part !== '')
    .join(' · ');
  const title = `${kind} ${namespace === undefined ? '' : `${namespace}/`}${ref.name}`;
  const words = [...menuWords(kind), ...(kind === 'Pod' && waitsForTrust(object as Pod) ? ['waitsForTrust'] : [])];
  return {
    ...leaf(`${parent}/${refKey(ref)}`, name, description, reason?.health ?? state.health, words.join(' ')),
    accessibleLabel: `${kind} ${ref.name} ${description}`.trim(),
    tooltip: [title, ...(reason === undefined ? [] : [sayAll(reason, source.text)]), stateText]
      .filter((line) => line !== '')
      .join('\n'),
    ref,
  };
}

/** By name, and then by namespace. */
export function sortByName<T extends KubernetesObject>(objects: readonly T[]): readonly T[] {
  return objects.toSorted(
    (a, b) => compare(a.metadata.name, b.metadata.name) || compare(a.metadata.namespace, b.metadata.namespace),
  );
}

const compare = (a = '', b = '') => (a < b ? -1 : a > b ? 1 : 0);
