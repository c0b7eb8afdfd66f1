import { jsonEqual } from '../../../base/index.ts';
import { hasKnownReviewVersion } from '../admissionregistration/client-config.ts';
import type { FieldError } from '../field-error.ts';
import { caBundleProblem } from './ca-bundle.ts';
import { hasNonAtomicSet, mapAndSetErrors, openApiTypes } from './schema-list-rules.ts';
import { someSchema } from './schema-walk.ts';
import { isStructural } from './structural/invariants.ts';
import { hasUnprunedDefaults } from './structural/defaults-validation.ts';
import type { JsonSchemaProps } from './types.ts';
import type { UnifiedSpec } from './unified-spec.ts';

/** Checks of CEL rules. Only a server has them. Each returns the errors that it found. */
export interface RuleChecks {
  /** Checks the rules of a version whose schema is valid otherwise. */
  ofSchema(schema: JsonSchemaProps, path: string, suppressPerExpressionCost: boolean): readonly FieldError[];
  /** Checks a default against the rules of its own schema. */
  ofDefault(value: unknown, schema: JsonSchemaProps, path: string): readonly FieldError[];
}

/** Newer requirements do not apply to definitions that were stored before them. Kubernetes: validationOptions. */
export interface ValidationOptions {
  readonly requireRecognizedReviewVersion: boolean;
  readonly requireImmutableNames: boolean;
  readonly requireOpenApiSchema: boolean;
  readonly requireValidType: boolean;
  readonly requireStructuralSchema: boolean;
  readonly requirePrunedDefaults: boolean;
  readonly requireAtomicSets: boolean;
  readonly requireMapKeys: boolean;
  /** The versions whose schema an update does not change. */
  readonly unchangedVersions: ReadonlySet<string>;
  readonly suppressPerExpressionCost: boolean;
  /** True if an invalid CA bundle is allowed. */
  readonly allowInvalidCaBundle: boolean;
  /** Versions that may exceed the limit of selectable fields. '' stands for fields that are equal in all versions. */
  readonly tooManyFieldsAllowed: ReadonlySet<string>;
  readonly ruleChecks: RuleChecks | undefined;
}

const nothing: ReadonlySet<string> = new Set();
/** Kubernetes: apiextensions validation, MaxSelectableFields. */
export const selectableFieldsMax = 8;

/** The options for a new definition. */
export function rulesForNew(ruleChecks: RuleChecks | undefined): ValidationOptions {
  return {
    requireRecognizedReviewVersion: true,
    requireImmutableNames: false,
    requireOpenApiSchema: true,
    requireValidType: true,
    requireStructuralSchema: true,
    requirePrunedDefaults: true,
    requireAtomicSets: true,
    requireMapKeys: true,
    unchangedVersions: nothing,
    suppressPerExpressionCost: false,
    allowInvalidCaBundle: true,
    tooManyFieldsAllowed: nothing,
    ruleChecks,
  };
}

/** The options for an update of a definition. */
export function rulesForUpdate(
  next: UnifiedSpec,
  old: UnifiedSpec,
  established: boolean,
  ruleChecks: RuleChecks | undefined,
): ValidationOptions {
  const roots = [old.schema, ...old.versions.map((version) => version.schema)].flatMap((schema) =>
    schema?.openAPIV3Schema === undefined ? [] : [schema.openAPIV3Schema],
  );
  const none = (is: (schema: JsonSchemaProps) => boolean): boolean => !roots.some((root) => someSchema(root, is));
  const reviewVersions = old.conversion?.webhook?.conversionReviewVersions ?? [];
  return {
    requireRecognizedReviewVersion: reviewVersions.length === 0 || hasKnownReviewVersion(reviewVersions),
    requireImmutableNames: established,
    requireOpenApiSchema:
      old.schema?.openAPIV3Schema !== undefined ||
      old.versions.every(({ schema }) => schema?.openAPIV3Schema !== undefined),
    requireValidType: none(({ type }) => type !== undefined && type !== '' && !openApiTypes.includes(type)),
    requireStructuralSchema: roots.every(isStructural),
    requirePrunedDefaults: !roots.some(hasUnprunedDefaults),
    requireAtomicSets: none(hasNonAtomicSet),
    requireMapKeys: none((schema) => mapAndSetErrors(schema, '').length > 0),
    unchangedVersions: new Set(
      next.versions
        .map(({ name }) => name)
        .filter((name) => jsonEqual(schemaOfVersion(next, name), schemaOfVersion(old, name))),
    ),
    suppressPerExpressionCost: false,
    allowInvalidCaBundle:
      !established || caBundleProblem(old.conversion?.webhook?.clientConfig?.caBundle) !== undefined,
    tooManyFieldsAllowed: tooManyFieldsAllowed(next, old),
    ruleChecks,
  };
}

function schemaOfVersion(spec: UnifiedSpec, name: string): unknown {
  const version = spec.versions.find((each) => each.name === name);
  return version === undefined ? nothing : (spec.schema ?? version.schema);
}

function tooManyFieldsAllowed(next: UnifiedSpec, old: UnifiedSpec): ReadonlySet<string> {
  const allowed = new Set<string>();
  const note = (name: string, before: readonly object[] = [], after: readonly object[] = []): void => {
    if (before.length > selectableFieldsMax && jsonEqual(before, after)) allowed.add(name);
  };
  note('', old.selectableFields, next.selectableFields);
  for (const version of next.versions)
    note(
      version.name,
      old.versions.find(({ name }) => name === version.name)?.selectableFields,
      version.selectableFields,
    );
  return allowed;
}
