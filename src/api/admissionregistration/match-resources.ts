import { parseApiVersion } from '../api-version.ts';
import { validateLabelSelector } from '../core/object-meta.ts';
import { withFields } from '../core/strategy-parts.ts';
import { needed, oneOf, validateFields, validateKindName, validatePathSegment } from '../field-checks.ts';
import { forbidden, invalid, required, type FieldError } from '../field-error.ts';
import { dns1035LabelErrors, dns1123SubdomainErrors } from '../names.ts';
import type { LabelSelector, MatchResources, ParamKind, ParamRef } from '../types.ts';
import { defaultRules, validateNamedRule } from './operation-rules.ts';
import { matchPolicies, validateRequired } from './supported.ts';

/** The empty selector, which selects everything. */
export const everything: LabelSelector = Object.freeze({});

/** Kubernetes: SetDefaults_MatchResources and SetDefaults_Rule. */
export function defaultMatchResources(match: MatchResources): MatchResources {
  return withFields(match, {
    matchPolicy: match.matchPolicy ?? 'Equivalent',
    namespaceSelector: match.namespaceSelector ?? everything,
    objectSelector: match.objectSelector ?? everything,
    resourceRules: match.resourceRules && defaultRules(match.resourceRules),
    excludeResourceRules: match.excludeResourceRules && defaultRules(match.excludeResourceRules),
  });
}

/** Kubernetes: admissionregistration validation, validateMatchResources. */
export function validateMatchResources(match: MatchResources, path: string, errors: FieldError[]): void {
  validateRequired(match.matchPolicy, `${path}.matchPolicy`, matchPolicies, errors);
  for (const field of ['namespaceSelector', 'objectSelector'] as const) {
    const selector = match[field];
    if (selector === undefined) errors.push(required(`${path}.${field}`));
    else validateLabelSelector(selector, `${path}.${field}`, errors);
  }
  for (const field of ['resourceRules', 'excludeResourceRules'] as const) {
    match[field]?.forEach((rule, index) => validateNamedRule(rule, `${path}.${field}[${index}]`, errors));
  }
}

/** Kubernetes: admissionregistration validation, validateParamKind. */
export function validateParamKind({ apiVersion = '', kind = '' }: ParamKind, path: string, errors: FieldError[]): void {
  const parsed = parseApiVersion(apiVersion);
  if (apiVersion === '') errors.push(required(`${path}.apiVersion`));
  else if (parsed === undefined)
    errors.push(invalid(`${path}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  else {
    const { group, version } = parsed;
    const groupProblems = group === '' ? [] : dns1123SubdomainErrors(group);
    if (groupProblems.length > 0) errors.push(invalid(`${path}.apiVersion`, group, groupProblems.join(',')));
    if (version === '') errors.push(invalid(`${path}.apiVersion`, apiVersion, 'version must be specified'));
    else {
      const problems = dns1035LabelErrors(version);
      if (problems.length > 0) errors.push(invalid(`${path}.apiVersion`, version, problems.join(',')));
    }
  }
  if (kind === '') errors.push(required(`${path}.kind`));
  else validateKindName(kind, `${path}.kind`, errors);
}

/** Kubernetes: admissionregistration validation, validateParamRef. */
export function validateParamRef(ref: ParamRef, path: string, errors: FieldError[]): void {
  const { name = '', selector } = ref;
  if (name !== '') {
    validatePathSegment(name, `${path}.name`, errors);
    if (selector !== undefined) errors.push(forbidden(`${path}.name`, 'name and selector are mutually exclusive'));
  }
  if (selector !== undefined) {
    validateLabelSelector(selector, `${path}.selector`, errors);
    if (name !== '') errors.push(forbidden(`${path}.selector`, 'name and selector are mutually exclusive'));
  }
  if (name === '' && selector === undefined) errors.push(required(path, 'one of name or selector must be specified'));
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
