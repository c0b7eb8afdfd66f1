import { builtinResources, type ResourceDefinition } from '../../../../kubernetes/api/index.ts';

/**
 * Finds a built-in kind as kubectl does: by its plural, its singular or a short name, in any case. Without a group, the
 * first group that has the name counts, and the core group comes first.
 */
export function findBuiltinKind(word: string, group?: string): ResourceDefinition | undefined {
  const name = word.toLowerCase();
  return builtinResources.find(
    (kind) => (group ?? kind.group) === kind.group && [kind.resource, kind.singular, ...kind.shortNames].includes(name),
  );
}

/** The plural of a built-in kind, however it is written. Another word stays as it is. */
export const toPlural = (word: string): string => findBuiltinKind(word)?.resource ?? word;
