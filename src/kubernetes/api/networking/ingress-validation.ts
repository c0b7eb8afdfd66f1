import { validateBalancerHostname, validateNotAnAddress } from '../core/load-balancer-status.ts';
import { validateAbsolutePath } from '../core/pod-spec/file-path-validation.ts';
import {
  allOf,
  byRule,
  each,
  fields,
  needed,
  optional,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validatePathSegment,
  validatePortName,
  validatePortNumber,
} from '../field-checks.ts';
import { type FieldError, invalid, notSupported, required } from '../field-error.ts';
import { validateIp } from '../ip.ts';
import { dns1123SubdomainErrors, wildcardSubdomainErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressLoadBalancerIngress,
  IngressRule,
  IngressServiceBackend,
  IngressSpec,
  TypedLocalObjectReference,
} from '../types.ts';

/** The older way to set the class, before spec.ingressClassName. */
export const ingressClassAnnotation = 'kubernetes.io/ingress.class';

const forbiddenSequences = ['//', '/./', '/../', '%2f', '%2F'];
const forbiddenEnds = ['/..', '/.'];

/** Errors of the stored object that an update may keep. */
interface Leniency {
  readonly secretNames: boolean;
  readonly wildcardRules: boolean;
}

/** Kubernetes: networking validation, ValidateIngressCreate. */
export function validateIngressCreate(ingress: Ingress): FieldError[] {
  const errors = validateIngress(ingress, { secretNames: false, wildcardRules: false });
  const annotation = ingress.metadata.annotations?.[ingressClassAnnotation];
  const { ingressClassName } = ingress.spec;
  if (annotation !== undefined && ingressClassName !== undefined && annotation !== ingressClassName) {
    const text = 'must match `ingressClassName` when both are specified';
    errors.push(invalid(`annotations.${ingressClassAnnotation}`, annotation, text));
  }
  return errors;
}

/** Kubernetes: networking validation, ValidateIngressUpdate. */
export function validateIngressUpdate(next: Ingress, old: Ingress): FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  const leniency: Leniency = {
    secretNames: (old.spec.tls ?? []).some(({ secretName }) => secretNameErrors(secretName).length > 0),
    wildcardRules: (old.spec.rules ?? []).some((rule) => {
      if (rule.host?.includes('*') !== true) return false;
      const found: FieldError[] = [];
      validateRuleValue(rule, '', found);
      return found.length > 0;
    }),
  };
  for (const error of validateIngress(next, leniency)) errors.push(error);
  return errors;
}

function validateIngress({ metadata, spec }: Ingress, leniency: Leniency): FieldError[] {
  const errors = validateObjectMeta(metadata, true, nameIsDnsSubdomain);
  validateSpec(spec, leniency, errors);
  return errors;
}

/** Kubernetes: networking validation, ValidateIngressSpec. */
function validateSpec(spec: IngressSpec, leniency: Leniency, errors: FieldError[]): void {
  const rules = spec.rules ?? [];
  if (rules.length === 0 && !spec.defaultBackend)
    errors.push(invalid('spec', spec.rules ?? null, 'either `defaultBackend` or `rules` must be specified'));
  validateFields(spec, 'spec', errors, {
    defaultBackend: optional(validateBackend),
    rules: each((rule, path) => validateRule(rule, path, leniency, errors)),
    tls: each(
      fields({
        hosts: each(validateHostName),
        ...(!leniency.secretNames && { secretName: byRule(secretNameErrors, '') }),
      }),
    ),
    ingressClassName: optional(validateDnsSubdomain),
  });
}

const validateHostName = byRule(
  (host: string) => (host.includes('*') ? wildcardSubdomainErrors(host) : dns1123SubdomainErrors(host)),
  '',
);

function secretNameErrors(name: string | undefined): readonly string[] {
  return name ? dns1123SubdomainErrors(name) : [];
}

/** Kubernetes: networking validation, validateIngressRules. */
function validateRule(rule: IngressRule, path: string, leniency: Leniency, errors: FieldError[]): void {
  validateFields(rule, path, errors, { host: unlessEmpty(allOf(validateNotAnAddress, validateHostName)) });
  if (!leniency.wildcardRules || rule.host?.includes('*') !== true) validateRuleValue(rule, path, errors);
}

const validateRuleValue = fields<IngressRule>({ http: fields({ paths: needed(each(validatePath)) }) });

/** Kubernetes: networking validation, validateHTTPIngressPath. */
function validatePath(item: HTTPIngressPath, at: string, errors: FieldError[]): void {
  const { path = '', pathType } = item;
  if (pathType === undefined) {
    errors.push(required(`${at}.pathType`, 'pathType must be specified'));
    return;
  }
  if (pathType === 'Exact' || pathType === 'Prefix') {
    validateAbsolutePath(path, `${at}.path`, errors);
    for (const part of forbiddenSequences)
      if (path.includes(part)) errors.push(invalid(`${at}.path`, path, `must not contain '${part}'`));
    for (const end of forbiddenEnds)
      if (path.endsWith(end)) errors.push(invalid(`${at}.path`, path, `cannot end with '${end}'`));
  } else if (pathType === 'ImplementationSpecific') {
    if (path !== '') validateAbsolutePath(path, `${at}.path`, errors);
  } else {
    errors.push(notSupported(`${at}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']));
  }
  validateBackend(item.backend ?? {}, `${at}.backend`, errors);
}

/** Kubernetes: networking validation, validateIngressBackend. */
function validateBackend({ service, resource }: IngressBackend, path: string, errors: FieldError[]): void {
  if (service && resource) errors.push(invalid(path, '', 'cannot set both resource and service backends'));
  else if (resource) validateTypedReference(resource, `${path}.resource`, errors);
  else if (service) validateServiceBackend(service, path, errors);
  else errors.push(invalid(path, '', 'resource or service backend is required'));
}

function validateServiceBackend(service: IngressServiceBackend, path: string, errors: FieldError[]): void {
  validateFields(service, `${path}.service`, errors, { name: needed(validateDnsLabel) });
  const { name, number } = service.port ?? {};
  if (name && number) errors.push(invalid(path, '', 'cannot set both port name & port number'));
  else if (name) validatePortName(name, `${path}.service.port.name`, errors);
  else if (number) validatePortNumber(number, `${path}.service.port.number`, errors);
  else errors.push(required(path, 'port name or number is required'));
}

/** Checks a reference to an object of any kind. */
export const validateTypedReference = fields<TypedLocalObjectReference>({
  apiGroup: optional(validateDnsSubdomain),
  kind: needed(validatePathSegment),
  name: needed(validatePathSegment),
});

/** Kubernetes: networking validation, ValidateIngressStatusUpdate. */
export function validateIngressStatusUpdate(next: Ingress, old: Ingress): FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  const known = (old.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => (ip ? [ip] : []));
  const validatePoint = fields<IngressLoadBalancerIngress>({
    ip: unlessEmpty((ip, path) => validateIp(ip, path, errors, known)),
    hostname: unlessEmpty(validateBalancerHostname),
  });
  each(validatePoint)(next.status?.loadBalancer?.ingress, 'status.loadBalancer.ingress', errors);
  return errors;
}
