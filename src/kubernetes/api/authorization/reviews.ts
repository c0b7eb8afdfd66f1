import { defineRequest, noErrors } from '../define-resource.ts';
import { allOf, each, fields, needed } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { sameValue } from '../same-value.ts';
import { validateLabelRequirement, validateValueCount } from '../selectors/validation.ts';
import type {
  LabelSelectorRequirement,
  LocalSubjectAccessReview,
  NonResourceAttributes,
  ObjectMeta,
  ResourceAttributes,
  SelfSubjectAccessReview,
  SelfSubjectRulesReview,
  SubjectAccessReview,
  SubjectAccessReviewSpec,
} from '../types.ts';
import { withoutFields } from '../with-fields.ts';

const group = 'authorization.k8s.io';
export const noAttributesText = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
export const bothAttributesText = 'cannot be specified in combination with resourceAttributes';

/** Asks if a user may do something. Kubernetes: pkg/registry/authorization/subjectaccessreview. */
export const subjectAccessReviews = defineRequest<SubjectAccessReview>({
  group,
  resource: 'subjectaccessreviews',
  kind: 'SubjectAccessReview',
  namespaced: false,
  validateCreate(review) {
    const errors = validateSubjectSpec(review.spec);
    if (!isEmptyMeta(review.metadata)) errors.push(invalid('metadata', review.metadata, 'must be empty'));
    return errors;
  },
});

/** Asks if the current user may do something. Kubernetes: pkg/registry/authorization/selfsubjectaccessreview. */
export const selfSubjectAccessReviews = defineRequest<SelfSubjectAccessReview>({
  group,
  resource: 'selfsubjectaccessreviews',
  kind: 'SelfSubjectAccessReview',
  namespaced: false,
  validateCreate(review) {
    const errors: FieldError[] = [];
    validateOneOf(review.spec ?? {}, errors);
    validateSelectors(review.spec?.resourceAttributes, errors);
    if (!isEmptyMeta(review.metadata)) errors.push(invalid('metadata', review.metadata, 'must be empty'));
    return errors;
  },
});

/** Asks if a user may do something in a namespace. Kubernetes: pkg/registry/authorization/localsubjectaccessreview. */
export const localSubjectAccessReviews = defineRequest<LocalSubjectAccessReview>({
  group,
  resource: 'localsubjectaccessreviews',
  kind: 'LocalSubjectAccessReview',
  namespaced: true,
  validateCreate(review) {
    const errors = validateSubjectSpec(review.spec);
    const { namespace, ...rest } = review.metadata;
    if (!isEmptyMeta(rest)) errors.push(invalid('metadata', review.metadata, 'must be empty except for namespace'));
    const { resourceAttributes, nonResourceAttributes } = review.spec;
    const asked = resourceAttributes?.namespace ?? '';
    if (resourceAttributes && asked !== (namespace ?? ''))
      errors.push(invalid('spec.resourceAttributes.namespace', asked, 'must match metadata.namespace'));
    if (nonResourceAttributes)
      errors.push(invalid('spec.nonResourceAttributes', nonResourceAttributes, 'disallowed on this kind of request'));
    return errors;
  },
});

/** Asks what the current user may do in a namespace. Kubernetes: pkg/registry/authorization/selfsubjectrulesreview. */
export const selfSubjectRulesReviews = defineRequest<SelfSubjectRulesReview>({
  group,
  resource: 'selfsubjectrulesreviews',
  kind: 'SelfSubjectRulesReview',
  namespaced: false,
  validateCreate: () => noErrors,
});

/** True if a client's metadata has no fields that are set. */
function isEmptyMeta(meta: Partial<ObjectMeta> | undefined): boolean {
  const rest = withoutFields(meta ?? {}, 'managedFields', 'creationTimestamp', 'uid', 'resourceVersion');
  return sameValue(Object.fromEntries(Object.entries(rest).filter(([, value]) => value !== '')), {});
}

interface Attributes {
  readonly resourceAttributes?: ResourceAttributes;
  readonly nonResourceAttributes?: NonResourceAttributes;
}

/** Kubernetes: authorization validation, ValidateSubjectAccessReviewSpec. */
function validateSubjectSpec(spec: SubjectAccessReviewSpec | undefined): FieldError[] {
  const errors: FieldError[] = [];
  validateOneOf(spec ?? {}, errors);
  if (!spec?.user && (spec?.groups ?? []).length === 0)
    errors.push(invalid('spec.user', spec?.user ?? '', 'at least one of user or group must be specified'));
  validateSelectors(spec?.resourceAttributes, errors);
  return errors;
}

function validateOneOf({ resourceAttributes, nonResourceAttributes }: Attributes, errors: FieldError[]): void {
  if (resourceAttributes && nonResourceAttributes) {
    const { path = '', verb = '' } = nonResourceAttributes;
    // Upstream's internal type has no JSON names, so errors show Go's names.
    errors.push(invalid('spec.nonResourceAttributes', { Path: path, Verb: verb }, bothAttributesText));
  }
  if (!resourceAttributes && !nonResourceAttributes)
    errors.push(invalid('spec.resourceAttributes', null, noAttributesText));
}

function validateSelectors(attributes: ResourceAttributes | undefined, errors: FieldError[]): void {
  for (const name of ['fieldSelector', 'labelSelector'] as const) {
    const selector = attributes?.[name];
    if (!selector) continue;
    const path = `spec.resourceAttributes.${name}`;
    const hasRaw = Boolean(selector.rawSelector);
    const hasList = (selector.requirements ?? []).length > 0;
    if (hasRaw && hasList)
      errors.push(
        invalid(`${path}.rawSelector`, selector.rawSelector, 'may not specified at the same time as requirements'),
      );
    if (!hasRaw && !hasList)
      errors.push(
        required(`${path}.requirements`, `when ${path} is specified, requirements or rawSelector is required`),
      );
    // An unknown operator is not an error: the requirement is ignored later.
    const validateRequirement =
      name === 'labelSelector'
        ? allOf<LabelSelectorRequirement>(validateValueCount, validateLabelRequirement)
        : allOf<LabelSelectorRequirement>(fields({ key: needed(undefined, 'must be specified') }), validateValueCount);
    each(validateRequirement)(selector.requirements, `${path}.requirements`, errors);
  }
}
