import { defineResource } from '../core/define.ts';
import { sameValue } from '../core/equality.ts';
import {
  nameIsDnsSubdomain,
  validateImmutable,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../core/object-meta.ts';
import { bumpGeneration, withFields, withGeneration } from '../core/strategy-parts.ts';
import { validateDnsLabel, validateDnsSubdomain } from '../field-checks.ts';
import { forbidden, invalid, notSupported, required, tooLong, type FieldError } from '../field-error.ts';
import { regexText } from '../names.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import type { IngressClass, IngressClassParametersReference, IngressClassSpec } from '../types.ts';
import { validateTypedReference } from './ingress-validation.ts';

const controllerLengthMax = 250;
/** Marks the default class, for Ingresses that do not specify one. */
const defaultClassAnnotation = 'ingressclass.kubernetes.io/is-default-class';
const httpPathPattern = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
const httpPath = new RegExp(`^${httpPathPattern}$`);

/** Kubernetes: pkg/registry/networking/ingressclass. */
export const ingressClasses = defineResource<IngressClass>({
  group: 'networking.k8s.io',
  resource: 'ingressclasses',
  kind: 'IngressClass',
  namespaced: false,
  schema: 'io.k8s.api.networking.v1.IngressClass',
  columns: [
    {
      ...nameColumn,
      cell: ({ metadata }) =>
        `${metadata.name}${metadata.annotations?.[defaultClassAnnotation] === 'true' ? ' (default)' : ''}`,
    },
    column(
      'Controller',
      'string',
      'The controller that handles Ingresses of this class.',
      ({ spec }) => spec.controller ?? '',
    ),
    column('Parameters', 'string', 'Object with more parameters for the controller.', ({ spec }) =>
      parametersText(spec.parameters),
    ),
    ageColumn,
  ],
  strategy: {
    defaults: defaultIngressClass,
    prepareForCreate: (ingressClass) => withGeneration(ingressClass, 1),
    prepareForUpdate: (next, old) => bumpGeneration(next, old, !sameValue(next.spec, old.spec)),
    validateCreate: validateIngressClass,
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateImmutable(next.spec.controller ?? '', old.spec.controller ?? '', 'spec.controller', errors);
      for (const error of validateIngressClass(next)) errors.push(error);
      return errors;
    },
  },
});

/** Kubernetes: pkg/apis/networking/v1, SetDefaults_IngressClass. */
function defaultIngressClass(ingressClass: IngressClass): IngressClass {
  const spec: IngressClassSpec = ingressClass.spec ?? {};
  const { parameters } = spec;
  return withFields(ingressClass, {
    spec: withFields(spec, {
      parameters: parameters && withFields(parameters, { scope: parameters.scope ?? 'Cluster' }),
    }),
  });
}

function parametersText(parameters: IngressClassParametersReference | undefined): string {
  if (!parameters) return '<none>';
  const { apiGroup, kind, name } = parameters;
  return `${kind ?? ''}${apiGroup === undefined ? '' : `.${apiGroup}`}/${name ?? ''}`;
}

/** Kubernetes: networking validation, ValidateIngressClass. */
function validateIngressClass({ metadata, spec }: IngressClass): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  const controller = spec.controller ?? '';
  if (controller.length > controllerLengthMax) errors.push(tooLong('spec.controller', controllerLengthMax));
  validateDomainPrefixedPath(controller, 'spec.controller', errors);
  if (spec.parameters) validateParameters(spec.parameters, 'spec.parameters', errors);
  return errors;
}

/** Checks a path such as example.com/controller. Kubernetes: validation.IsDomainPrefixedPath. */
function validateDomainPrefixedPath(value: string, path: string, errors: FieldError[]): void {
  if (value === '') {
    errors.push(required(path));
    return;
  }
  const slash = value.indexOf('/');
  const host = value.slice(0, Math.max(0, slash));
  const rest = value.slice(slash + 1);
  if (host === '' || rest === '') {
    errors.push(invalid(path, value, 'must be a domain-prefixed path (such as "acme.io/foo")'));
    return;
  }
  validateDnsSubdomain(host, path, errors);
  if (!httpPath.test(rest)) errors.push(invalid(path, rest, regexText('Invalid path', httpPathPattern)));
}

/** Kubernetes: networking validation, validateIngressClassParametersReference. */
function validateParameters(parameters: IngressClassParametersReference, path: string, errors: FieldError[]): void {
  validateTypedReference(parameters, path, errors);
  const { scope, namespace } = parameters;
  if (scope === undefined) errors.push(required(`${path}.scope`));
  else if (scope === 'Namespace') {
    if (namespace === undefined) errors.push(required(`${path}.namespace`, "`parameters.scope` is set to 'Namespace'"));
    else validateDnsLabel(namespace, `${path}.namespace`, errors);
  } else if (scope !== 'Cluster') {
    errors.push(notSupported(`${path}.scope`, scope, ['Cluster', 'Namespace']));
  } else if (namespace !== undefined) {
    errors.push(forbidden(`${path}.namespace`, "`parameters.scope` is set to 'Cluster'"));
  }
}
