import { jsonEqual } from '../../../base/index.ts';
import { defaultServiceReference } from '../admissionregistration/client-config.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import type { ResourceDefinition } from '../resource-definition.ts';
import { bumpGeneration, withGeneration, withoutStatus, withStatusOf } from '../strategy-parts.ts';
import { withFields } from '../with-fields.ts';
import { withDecodedSchemas } from './decode-schemas.ts';
import { definitionWarnings } from './definition-warnings.ts';
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionStatus,
} from './types.ts';
import {
  validateDefinition,
  validateDefinitionStatusUpdate,
  validateDefinitionUpdate,
} from './custom-resource-definition-validation.ts';
import type { RuleChecks } from './validation-options.ts';

/**
 * The resource CustomResourceDefinition. ruleChecks checks the CEL rules in schemas.
 * Kubernetes: apiextensions-apiserver/pkg/registry/customresourcedefinition.
 */
export const customResourceDefinitionsWith = (ruleChecks?: RuleChecks): ResourceDefinition<CustomResourceDefinition> =>
  defineResource<CustomResourceDefinition>({
    group: 'apiextensions.k8s.io',
    resource: 'customresourcedefinitions',
    kind: 'CustomResourceDefinition',
    namespaced: false,
    schema: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition',
    shortNames: ['crd', 'crds'],
    categories: ['api-extensions'],
    storagePrefix: '/registry/apiextensions.k8s.io/customresourcedefinitions',
    subresources: [statusSubresource('CustomResourceDefinition')],
    strategy: {
      defaults: withDefaults,
      prepareForCreate: (definition) =>
        withStorageVersion({ ...withoutStatus(withGeneration(definition, 1)), status: newStatus }),
      prepareForUpdate: (next, old) =>
        bumpGeneration(withStorageVersion(withStatusOf(next, old)), old, !jsonEqual(next.spec, old.spec)),
      prepareForStatusUpdate: (next, old) => withGeneration({ ...next, spec: old.spec }, old.metadata.generation),
      validateCreate: (definition) => validateDefinition(definition, ruleChecks),
      validateUpdate: (next, old) => validateDefinitionUpdate(next, old, ruleChecks),
      validateStatusUpdate: (next, old) => validateDefinitionStatusUpdate(next, old),
      warnings: definitionWarnings,
      allowUnconditionalUpdate: false,
    },
  });

/** The resource CustomResourceDefinition, without checks of CEL rules. */
export const customResourceDefinitions: ResourceDefinition<CustomResourceDefinition> = customResourceDefinitionsWith();

/** The status of a new definition. As in Go, required fields that are not set are null. */
const newStatus = Object.freeze({
  conditions: null,
  acceptedNames: Object.freeze({ plural: '', kind: '' }),
  storedVersions: null,
}) as unknown as CustomResourceDefinitionStatus;

/** Kubernetes: apiextensions/v1, SetDefaults_CustomResourceDefinition. */
function withDefaults(definition: CustomResourceDefinition): CustomResourceDefinition {
  const complete = withFields(definition, { spec: specWithDefaults(withDecodedSchemas(definition.spec)) });
  return definition.status?.storedVersions?.length ? complete : withStorageVersion(complete);
}

function specWithDefaults(spec: CustomResourceDefinitionSpec): CustomResourceDefinitionSpec {
  const { names, conversion = { strategy: 'None' } } = spec;
  const { webhook } = conversion;
  const config = webhook?.clientConfig;
  const clientConfig = config?.service && withFields(config, { service: defaultServiceReference(config.service) });
  return withFields(spec, {
    names: withFields(names, {
      singular: names.singular || names.kind.toLowerCase(),
      listKind: names.listKind || (names.kind ? `${names.kind}List` : undefined),
    }),
    conversion: withFields(conversion, { webhook: webhook && withFields(webhook, { clientConfig }) }),
  });
}

/** Adds the storage version to status.storedVersions. */
function withStorageVersion(definition: CustomResourceDefinition): CustomResourceDefinition {
  const storage = definition.spec.versions.find((version) => version.storage);
  const storedVersions = definition.status?.storedVersions ?? [];
  if (storage === undefined || storedVersions.includes(storage.name)) return definition;
  return { ...definition, status: { ...definition.status, storedVersions: [...storedVersions, storage.name] } };
}
