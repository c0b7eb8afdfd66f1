import {
  each,
  fields,
  needed,
  validateDnsSubdomain,
  validateLabelValue,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { validateLabels } from '../object-meta-validation.ts';
import type { LabelSelector, LabelSelectorRequirement, NodeSelector, NodeSelectorTerm } from '../types.ts';
import { selectorOf } from './label-selector.ts';
import type { Labels } from './requirement.ts';

/** Kubernetes: metav1 validation, ValidateLabelSelector. */
export function validateLabelSelector(selector: LabelSelector, path: string, errors: FieldError[]): void {
  if (selector.matchLabels !== undefined) validateLabels(selector.matchLabels, `${path}.matchLabels`, errors);
  selector.matchExpressions?.forEach((requirement, index) => {
    const at = `${path}.matchExpressions[${index}]`;
    if (!validateValueCount(requirement, at, errors)) errors.push(unknownOperator(requirement, at));
    validateLabelRequirement(requirement, at, errors);
  });
}

type Requirement = Partial<LabelSelectorRequirement>;

/** Checks if In, NotIn, Exists or DoesNotExist has values. Returns false for any other operator. */
export function validateValueCount(
  { operator, values = [] }: Requirement,
  path: string,
  errors: FieldError[],
): boolean {
  const needsValues = operator === 'In' || operator === 'NotIn';
  if (!needsValues && operator !== 'Exists' && operator !== 'DoesNotExist') return false;
  if (needsValues && values.length === 0)
    errors.push(required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
  if (!needsValues && values.length > 0)
    errors.push(forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
  return true;
}

/** Checks that the key and the values of a requirement are those of a label. */
export const validateLabelRequirement = fields<Requirement>({
  key: validateQualifiedName,
  values: each(validateLabelValue),
});

function unknownOperator({ operator = '' }: Requirement, path: string): FieldError {
  return invalid(`${path}.operator`, operator, 'not a valid selector operator');
}

/** Kubernetes: core validation, ValidateNodeSelector. */
export const validateNodeSelector = fields<NodeSelector>({
  nodeSelectorTerms: needed(each(validateNodeTerm), 'must have at least one node selector term'),
});

/** Kubernetes: core validation, ValidateNodeSelectorTerm. */
export function validateNodeTerm(term: NodeSelectorTerm, path: string, errors: FieldError[], checkValues = true): void {
  term.matchExpressions?.forEach((requirement, index) => {
    const at = `${path}.matchExpressions[${index}]`;
    if (requirement.operator === 'Gt' || requirement.operator === 'Lt') {
      if (requirement.values?.length !== 1)
        errors.push(required(`${at}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'"));
    } else if (!validateValueCount(requirement, at, errors)) errors.push(unknownOperator(requirement, at));
    if (checkValues) validateLabelRequirement(requirement, at, errors);
    else validateQualifiedName(requirement.key, `${at}.key`, errors);
  });
  term.matchFields?.forEach((requirement, index) =>
    validateNodeField(requirement, `${path}.matchFields[${index}]`, errors),
  );
}

function validateNodeField(requirement: Requirement, path: string, errors: FieldError[]): void {
  const { key = '', operator, values = [] } = requirement;
  if (operator !== 'In' && operator !== 'NotIn') errors.push(unknownOperator(requirement, path));
  else if (values.length !== 1)
    errors.push(
      required(`${path}.values`, "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"),
    );
  if (key === 'metadata.name') each(validateDnsSubdomain)(values, `${path}.values`, errors);
  else errors.push(invalid(`${path}.key`, key, 'not a valid field selector key'));
}

/** True if the selector selects these labels. Without a selector: false. With an invalid one: undefined. */
export function selectsLabels(selector: LabelSelector | undefined, labels: Labels): boolean | undefined {
  try {
    return selectorOf(selector).matches(labels);
  } catch {
    return undefined;
  }
}
