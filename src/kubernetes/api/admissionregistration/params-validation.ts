import { parseApiVersion } from '../api-version.ts';
import {
  absent,
  allOf,
  byRuleJoined,
  fields,
  needed,
  oneOf,
  optional,
  unlessEmpty,
  validateFields,
  validateKindName,
  validatePathSegment,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { dns1035LabelErrors, dns1123SubdomainErrors } from '../names.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import type { LabelSelector, ParamKind, ParamRef } from '../types.ts';

/** Kubernetes: admissionregistration validation, validateParamKind. */
export const validateParamKind = fields<ParamKind>({
  apiVersion: needed(validateParamVersion),
  kind: needed(validateKindName),
});

function validateParamVersion(apiVersion: string, path: string, errors: FieldError[]): void {
  const parsed = parseApiVersion(apiVersion);
  if (parsed === undefined) {
    errors.push(invalid(path, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
    return;
  }
  if (parsed.group !== '') byRuleJoined(dns1123SubdomainErrors)(parsed.group, path, errors);
  if (parsed.version === '') errors.push(invalid(path, apiVersion, 'version must be specified'));
  else byRuleJoined(dns1035LabelErrors)(parsed.version, path, errors);
}

/** Kubernetes: admissionregistration validation, validateParamRef. */
export function validateParamRef(ref: ParamRef, path: string, errors: FieldError[]): void {
  const { name, selector } = ref;
  const exclusive = absent('name and selector are mutually exclusive');
  validateFields(ref, path, errors, {
    name: unlessEmpty(selector ? allOf(validatePathSegment, exclusive) : validatePathSegment),
    selector: optional(name ? allOf(validateLabelSelector, exclusive) : validateLabelSelector),
  });
  if (!name && selector === undefined) errors.push(required(path, 'one of name or selector must be specified'));
  validateFields(ref, path, errors, { parameterNotFoundAction: needed(oneOf(['Deny', 'Allow'])) });
}

/** Formats a policy's paramKind for `kubectl get`. */
export function paramKindText(paramKind: ParamKind | undefined): string {
  return paramKind === undefined ? '<unset>' : `${paramKind.apiVersion ?? ''}/${paramKind.kind ?? ''}`;
}

/** Formats a binding's paramRef for `kubectl get`. Kubernetes: printValidatingAdmissionPolicyBinding. */
export function paramRefText(paramRef: ParamRef | undefined): string {
  if (paramRef === undefined) return '<unset>';
  const { name = '', namespace = '', selector } = paramRef;
  if (name !== '') return `${namespace === '' ? '*' : namespace}/${name}`;
  return selector === undefined ? '<unset>' : labelSelectorText(selector);
}

/** Formats a label selector like Go prints the struct. Kubernetes: metav1.LabelSelector.String. */
function labelSelectorText({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const labels = Object.keys(matchLabels)
    .sort()
    .map((key) => `${key}: ${matchLabels[key] ?? ''},`)
    .join('');
  const expressions = matchExpressions
    .map(
      ({ key, operator, values = [] }) =>
        `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
    )
    .join('');
  return `&LabelSelector{MatchLabels:map[string]string{${labels}},MatchExpressions:[]LabelSelectorRequirement{${expressions}},}`;
}
