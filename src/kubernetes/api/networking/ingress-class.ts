import { defineResource } from '../define-resource.ts';
import {
  absent,
  allOf,
  atMostCharacters,
  oneOf,
  optional,
  present,
  validateDnsLabel,
  validateDomainPrefixedPath,
  validateFields,
  validateImmutable,
} from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { countsSpecChanges } from '../strategy-parts.ts';
import type { IngressClass, IngressClassParametersReference, IngressClassSpec } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { validateTypedReference } from './ingress-validation.ts';

const controllerLengthMax = 250;
/** Marks the default class, for Ingresses that do not specify one. */
const defaultClassAnnotation = 'ingressclass.kubernetes.io/is-default-class';

/** Kubernetes: pkg/registry/networking/ingressclass. */
export const ingressClasses = defineResource<IngressClass>({
  group: 'networking.k8s.io',
  resource: 'ingressclasses',
  kind: 'IngressClass',
  namespaced: false,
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
    ...countsSpecChanges,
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
  validateFields(spec, 'spec', errors, {
    controller: allOf(atMostCharacters(controllerLengthMax), validateDomainPrefixedPath),
    parameters: optional(validateParameters),
  });
  return errors;
}

/** Kubernetes: networking validation, validateIngressClassParametersReference. */
function validateParameters(parameters: IngressClassParametersReference, path: string, errors: FieldError[]): void {
  validateTypedReference(parameters, path, errors);
  const { scope } = parameters;
  const why = `\`parameters.scope\` is set to '${scope}'`;
  validateFields(parameters, path, errors, {
    scope: present(oneOf(['Cluster', 'Namespace'])),
    ...(scope === 'Namespace' && { namespace: present(validateDnsLabel, why) }),
    ...(scope === 'Cluster' && { namespace: absent(why) }),
  });
}
