import type { RelationKind } from './links.ts';
import { relationKinds } from './relation-table.ts';

/** Where the learner looks for a mistake. */
export interface Hiding {
  /** The namespaces in which a lesson or an exercise hides the cause of a problem. */
  readonly hiddenCauses?: readonly string[] | undefined;
  /** Those of them that belong to a puzzle or a task. */
  readonly quiet?: readonly string[] | undefined;
}

/** Names and `kubectl get endpoints` show these anyway. */
const plainKinds: readonly RelationKind[] = ['owns', 'sends'];

/** What an exercise hides. */
export const quietKinds: readonly RelationKind[] = relationKinds.filter((kind) => !plainKinds.includes(kind));

/**
 * The kinds of relations that are not drawn in a namespace. A kind is left out whole, so that the broken relation neither
 * looks healthy nor stands out. A lesson loses only the kinds that have a broken one. An exercise does not even tell that.
 */
export function hiddenKindsOf(
  namespace: string,
  { hiddenCauses, quiet }: Hiding,
  findBrokenKinds: () => readonly string[],
): readonly RelationKind[] {
  if (quiet?.includes(namespace)) return quietKinds;
  if (!hiddenCauses?.includes(namespace)) return [];
  const broken = findBrokenKinds();
  return quietKinds.filter((kind) => broken.includes(kind));
}
