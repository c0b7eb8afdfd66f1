import { defineResource, statusSubresource } from '../define-resource.ts';
import { each } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import { finalizerKubernetes, labelNamespaceName } from '../well-known-labels.ts';
import {
  nameIsDnsLabel,
  validateFinalizerName,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withLabels, withSpec, withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type { Namespace } from '../types.ts';
import { withField, withFields } from '../with-fields.ts';

/** Kubernetes: pkg/registry/core/namespace. */
export const namespaces = defineResource<Namespace>({
  group: '',
  resource: 'namespaces',
  kind: 'Namespace',
  namespaced: false,
  shortNames: ['ns'],
  verbs: ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch'],
  subresources: [{ name: 'finalize', kind: 'Namespace', verbs: ['update'] }, statusSubresource('Namespace')],
  selectableFields: {
    'status.phase': (namespace) => namespace.status?.phase ?? '',
    name: (namespace) => namespace.metadata.name,
  },
  columns: [
    nameColumn,
    column('Status', 'string', 'Active or Terminating.', (namespace) => namespace.status?.phase ?? ''),
    ageColumn,
  ],
  strategy: {
    defaults: defaultNamespace,
    prepareForCreate(namespace) {
      const finalizers = namespace.spec?.finalizers ?? [];
      const withOwn = finalizers.includes(finalizerKubernetes) ? finalizers : [...finalizers, finalizerKubernetes];
      return {
        ...withNameLabel(namespace),
        spec: { ...namespace.spec, finalizers: withOwn },
        status: { phase: 'Active' },
      };
    },
    prepareForUpdate(next, old) {
      const kept = withStatusOf(next, old);
      return withFields(kept, { spec: withField(kept.spec, 'finalizers', old.spec?.finalizers) });
    },
    validateCreate: validateNamespace,
    validateUpdate: (next, old) => [
      ...validateNamespace(next),
      ...validateObjectMetaUpdate(next.metadata, old.metadata),
    ],
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      const phase = next.status?.phase ?? '';
      const [wanted, when] =
        next.metadata.deletionTimestamp === undefined ? ['Active', 'empty'] : ['Terminating', 'not empty'];
      if (phase !== wanted)
        errors.push(invalid('status.Phase', phase, `may only be '${wanted}' if \`deletionTimestamp\` is ${when}`));
      return errors;
    },
  },
});

/** Adds a label with the name, and the phase Active. Kubernetes: SetDefaults_Namespace, SetDefaults_NamespaceStatus. */
function defaultNamespace(namespace: Namespace): Namespace {
  const result = withSpec(withNameLabel(namespace));
  return result.status?.phase ? result : { ...result, status: { ...result.status, phase: 'Active' } };
}

function withNameLabel(namespace: Namespace): Namespace {
  const { name, labels } = namespace.metadata;
  if (!name || labels?.[labelNamespaceName] === name) return namespace;
  return withLabels(namespace, { ...labels, [labelNamespaceName]: name });
}

/** Kubernetes: core validation, ValidateNamespace. */
function validateNamespace(namespace: Namespace): FieldError[] {
  const errors = validateObjectMeta(namespace.metadata, false, nameIsDnsLabel);
  for (const finalizer of namespace.spec?.finalizers ?? []) validateFinalizerName(finalizer, 'spec.finalizers', errors);
  return errors;
}

/**
 * Prepares a write to the finalize subresource, which changes only spec.finalizers.
 * Kubernetes: namespaceFinalizeStrategy.
 */
export function prepareNamespaceFinalize(next: Namespace, old: Namespace): Namespace {
  return withStatusOf(next, old);
}

/** Kubernetes: core validation, ValidateNamespaceFinalizeUpdate. */
export function validateNamespaceFinalize(next: Namespace, old: Namespace): readonly FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  each(validateFinalizerName)(next.spec?.finalizers, 'spec.finalizers', errors);
  return errors;
}
