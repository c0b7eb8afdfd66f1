import {
  between,
  each,
  type FieldChecks,
  fields,
  validateDnsLabel,
  validateFields,
  validateQualifiedName,
} from '../../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../../field-error.ts';
import { validateLabelSelector, validateNodeSelector, validateNodeTerm } from '../../selectors/validation.ts';
import type { Affinity, LabelSelector, PodAffinity, PodAffinityTerm } from '../../types.ts';

/** Kubernetes: core validation, validateAffinity. */
export function validateAffinity(affinity: Affinity, path: string, errors: FieldError[]): void {
  validateFields(affinity, path, errors, affinityChecks);
}

const validateWeight = between(1, 100, 'must be in the range 1-100');

const validatePodAffinity = fields<PodAffinity>({
  requiredDuringSchedulingIgnoredDuringExecution: each(validatePodTerm),
  preferredDuringSchedulingIgnoredDuringExecution: each(
    fields({ weight: validateWeight, podAffinityTerm: validatePodTerm }),
  ),
});

const affinityChecks: FieldChecks<Affinity> = {
  nodeAffinity: fields({
    requiredDuringSchedulingIgnoredDuringExecution: validateNodeSelector,
    preferredDuringSchedulingIgnoredDuringExecution: each(
      fields({
        weight: validateWeight,
        preference: (term, path, errors) => validateNodeTerm(term ?? {}, path, errors, false),
      }),
    ),
  }),
  podAffinity: validatePodAffinity,
  podAntiAffinity: validatePodAffinity,
};

/** Kubernetes: core validation, validatePodAffinityTerm. */
function validatePodTerm(term: PodAffinityTerm, path: string, errors: FieldError[]): void {
  if (term.labelSelector) validateLabelSelector(term.labelSelector, `${path}.labelSelector`, errors);
  if (term.namespaceSelector) validateLabelSelector(term.namespaceSelector, `${path}.namespaceSelector`, errors);
  for (const name of term.namespaces ?? []) validateDnsLabel(name, `${path}.namespace`, errors);
  validateLabelKeys(term.matchLabelKeys, term.labelSelector, `${path}.matchLabelKeys`, errors);
  validateLabelKeys(term.mismatchLabelKeys, term.labelSelector, `${path}.mismatchLabelKeys`, errors);
  term.matchLabelKeys?.forEach((key, index) => {
    if (term.mismatchLabelKeys?.includes(key))
      errors.push(
        invalid(`${path}.matchLabelKeys[${index}]`, key, 'exists in both matchLabelKeys and mismatchLabelKeys'),
      );
  });
  if (!term.topologyKey) errors.push(required(`${path}.topologyKey`, 'can not be empty'));
  validateQualifiedName(term.topologyKey ?? '', `${path}.topologyKey`, errors);
}

/** Checks matchLabelKeys or mismatchLabelKeys, which only add to a selector. */
export function validateLabelKeys(
  keys: readonly string[] | undefined,
  selector: LabelSelector | undefined,
  path: string,
  errors: FieldError[],
): void {
  if (keys === undefined || keys.length === 0) return;
  if (!selector) {
    errors.push(forbidden(path, 'must not be specified when labelSelector is not set'));
    return;
  }
  keys.forEach((key, index) => validateQualifiedName(key, `${path}[${index}]`, errors));
}
