import { keyOfObject } from '../../../src/editor/graph/index.ts';
import type { GraphPoint, ObjectRef } from '../../../src/editor/protocol/index.ts';
import type { Pointing } from './source.ts';

/** What a lesson points at, and what the user has selected elsewhere, by keys. */
export function pointingOf(point: GraphPoint | undefined, selected: ObjectRef | undefined): Pointing {
  const { marks = [], apps = [], lit, about, checked = [], namespace, moreNamespaces = [] } = point ?? {};
  const present = (refs: readonly (ObjectRef | undefined)[]): readonly ObjectRef[] =>
    refs.filter((ref) => ref !== undefined);
  const named = present([about, selected, ...marks.map(({ ref }) => ref)]);
  const inSight = about ?? marks[0]?.ref ?? checked[0];
  return {
    namespace,
    namespaces: present([...named, ...checked])
      .flatMap((ref) => (ref.kind === 'Namespace' ? ref.name : (ref.namespace ?? [])))
      .concat(moreNamespaces),
    marks: new Map(marks.map(({ number, ref }) => [keyOfObject(ref), number])),
    lit: new Set(present([about, ...apps, marks.find(({ number }) => number === lit)?.ref]).map(keyOfObject)),
    pinned: new Set(named.map(keyOfObject)),
    about: inSight && keyOfObject(inSight),
    subject: about && keyOfObject(about),
    step: point?.step,
  };
}
