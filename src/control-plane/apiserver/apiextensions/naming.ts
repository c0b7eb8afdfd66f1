import { aggregateText, jsonEqual } from '../../../base/index.ts';
import {
  conditionOf,
  type CustomResourceDefinition,
  type CustomResourceDefinitionNames,
  isConditionTrue,
  withCondition,
} from '../../../kubernetes/api/index.ts';
import { saysAlready } from '../conditions.ts';

type Names = { -readonly [Key in keyof CustomResourceDefinitionNames]: CustomResourceDefinitionNames[Key] };

/**
 * The definition with the names that no other definition of its group uses, and with the conditions for that. Returns
 * the same definition if nothing changes. Kubernetes: apiextensions-apiserver/pkg/controller/status,
 * NamingConditionController.
 */
export function withAcceptedNames(
  definition: CustomResourceDefinition,
  all: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinition {
  const wanted = definition.spec.names;
  const accepted = definition.status?.acceptedNames ?? { plural: '', kind: '' };
  if (sameNames(wanted, accepted)) return definition;
  const inGroup = all
    .filter(({ spec }) => spec.group === definition.spec.group)
    .map(({ status }) => status?.acceptedNames);
  const resources = new Set(
    inGroup.flatMap((names) =>
      names === undefined ? [] : [names.plural, names.singular ?? '', ...(names.shortNames ?? [])],
    ),
  );
  const kinds = new Set(inGroup.flatMap((names) => (names === undefined ? [] : [names.kind, names.listKind ?? ''])));
  const names: Names = { ...accepted };
  let conflict: { readonly reason: string; readonly message: string } | undefined;

  const claim = (
    field: 'plural' | 'singular' | 'kind' | 'listKind',
    used: ReadonlySet<string>,
    reason: string,
  ): void => {
    const name = wanted[field] ?? '';
    if (name !== (accepted[field] ?? '') && used.has(name)) conflict = { reason, message: inUse(name) };
    else if (name !== '') names[field] = name;
  };
  claim('plural', resources, 'PluralConflict');
  claim('singular', resources, 'SingularConflict');
  const ownShortNames = new Set(accepted.shortNames ?? []);
  const taken = (wanted.shortNames ?? []).filter(
    (name) => !ownShortNames.has(name) && name !== '' && resources.has(name),
  );
  if (taken.length > 0) conflict = { reason: 'ShortNamesConflict', message: aggregateText(taken.map(inUse)) };
  else if (wanted.shortNames === undefined) delete names.shortNames;
  else names.shortNames = wanted.shortNames;
  claim('kind', kinds, 'KindConflict');
  claim('listKind', kinds, 'ListKindConflict');
  if (wanted.categories === undefined) delete names.categories;
  else names.categories = wanted.categories;

  const accepts =
    conflict === undefined
      ? { type: 'NamesAccepted', status: 'True', reason: 'NoConflicts', message: 'no conflicts found' }
      : { type: 'NamesAccepted', status: 'False', ...conflict };
  if (saysAlready(conditionOf(definition, 'NamesAccepted'), accepts) && jsonEqual(names, accepted)) return definition;
  const named = withCondition({ ...definition, status: { ...definition.status, acceptedNames: names } }, accepts, now);
  return withEstablishing(named, now);
}

function inUse(name: string): string {
  return `${JSON.stringify(name)} is already in use`;
}

/** The condition Established before the resource is served. */
function withEstablishing(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  if (isConditionTrue(definition, 'Established')) return definition;
  const notYet = (reason: string, message: string) =>
    withCondition(definition, { type: 'Established', status: 'False', reason, message }, now);
  if (isConditionTrue(definition, 'NamesAccepted')) return notYet('Installing', 'the initial names have been accepted');
  if (conditionOf(definition, 'Established') !== undefined) return definition;
  return notYet('NotAccepted', 'not all names are accepted');
}

function sameNames(a: CustomResourceDefinitionNames, b: CustomResourceDefinitionNames): boolean {
  const complete = (names: CustomResourceDefinitionNames) => [
    names.plural,
    names.singular ?? '',
    names.shortNames ?? [],
    names.kind,
    names.listKind ?? '',
    names.categories ?? [],
  ];
  return jsonEqual(complete(a), complete(b));
}
