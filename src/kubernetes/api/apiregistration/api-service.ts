import { base64Length } from '../../../base/index.ts';
import { defaultServiceReference, validateServicePort } from '../admissionregistration/client-config.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import {
  between,
  each,
  fields,
  needed,
  oneOf,
  unlessEmpty,
  validateDns1035Label,
  validateDnsSubdomain,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { pathSegmentNameErrors } from '../names.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type { APIService, APIServiceCondition } from '../types.ts';
import { withFields, withFieldsOf } from '../with-fields.ts';

/** Kubernetes: kube-aggregator/pkg/registry/apiservice. */
export const apiServices = defineResource<APIService>({
  group: 'apiregistration.k8s.io',
  resource: 'apiservices',
  storagePrefix: '/registry/apiregistration.k8s.io/apiservices',
  kind: 'APIService',
  namespaced: false,
  categories: ['api-extensions'],
  schema: 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService',
  subresources: [statusSubresource('APIService')],
  resetFields: { status: [['metadata'], ['spec']] },
  columns: [
    nameColumn,
    column('Service', 'string', 'Service that serves the API, or Local.', ({ spec }) =>
      spec.service === undefined ? 'Local' : `${spec.service.namespace ?? ''}/${spec.service.name ?? ''}`,
    ),
    column('Available', 'string', 'Whether the service is available.', availableText),
    ageColumn,
  ],
  strategy: {
    defaults(apiService) {
      const { spec } = apiService;
      return spec?.service
        ? withFields(apiService, { spec: withFields(spec, { service: defaultServiceReference(spec.service) }) })
        : apiService;
    },
    prepareForCreate: (apiService) =>
      apiService.spec.service === undefined ? locallyAvailable(apiService) : { ...apiService, status: {} },
    prepareForUpdate: withStatusOf,
    validateCreate: validateApiService,
    validateUpdate: (next, old) => [
      ...validateObjectMetaUpdate(next.metadata, old.metadata),
      ...validateApiService(next),
    ],
    prepareForStatusUpdate,
    validateStatusUpdate,
    allowUnconditionalUpdate: false,
  },
});

/** Marks an APIService that the server itself serves as available. Kubernetes: NewLocalAvailableAPIServiceCondition. */
function locallyAvailable(apiService: APIService): APIService {
  const condition: APIServiceCondition = {
    type: 'Available',
    status: 'True',
    lastTransitionTime: apiService.metadata.creationTimestamp,
    reason: 'Local',
    message: 'Local APIServices are always available',
  };
  return { ...apiService, status: { conditions: [condition] } };
}

function availableText({ status }: APIService): string {
  const condition = status?.conditions?.find(({ type }) => type === 'Available');
  if (condition === undefined) return 'Unknown';
  return condition.status === 'True' || !condition.reason
    ? condition.status
    : `${condition.status} (${condition.reason})`;
}

/** Kubernetes: apiregistration validation, ValidateAPIService. */
function validateApiService({ metadata, spec }: APIService): FieldError[] {
  const { group = '', version = '', service, caBundle = '', insecureSkipTLSVerify = false } = spec;
  const name = `${version}.${group}`;
  const errors = validateObjectMeta(metadata, false, (text) => {
    const problems = pathSegmentNameErrors(text);
    if (problems.length > 0) return problems;
    return text === name ? [] : [`must be \`spec.version+"."+spec.group\`: ${JSON.stringify(name)}`];
  });
  if (group === '' && version !== 'v1')
    errors.push(required('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
  validateFields(spec, 'spec', errors, {
    group: unlessEmpty(validateDnsSubdomain),
    version: validateDns1035Label,
    groupPriorityMinimum: between(1, 20_000, 'must be positive and less than 20000'),
    versionPriority: between(1, 1000, 'must be positive and less than 1000'),
  });
  if (service === undefined) {
    if (caBundle !== '')
      errors.push(
        invalid('spec.caBundle', `${base64Length(caBundle)} bytes`, 'local APIServices may not have a caBundle'),
      );
    if (insecureSkipTLSVerify)
      errors.push(invalid('spec.insecureSkipTLSVerify', true, 'local APIServices may not have insecureSkipTLSVerify'));
    return errors;
  }
  validateFields(service, 'spec.service', errors, { namespace: needed(), name: needed(), port: validateServicePort });
  if (insecureSkipTLSVerify && caBundle !== '')
    errors.push(invalid('spec.insecureSkipTLSVerify', true, 'may not be true if caBundle is present'));
  return errors;
}

const keptInStatusWrites = ['labels', 'annotations', 'finalizers', 'ownerReferences'] as const;

function prepareForStatusUpdate(next: APIService, old: APIService): APIService {
  return withFields(withSpecOf(next, old), { metadata: withFieldsOf(next.metadata, old.metadata, keptInStatusWrites) });
}

function validateStatusUpdate(next: APIService, old: APIService): FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  validateFields(next.status ?? {}, 'status', errors, {
    conditions: each(fields({ status: oneOf(['True', 'False', 'Unknown']) })),
  });
  return errors;
}
