import { deprecatedNodeLabels } from '../core/node-label-warnings.ts';
import { validateResources } from '../core/pod-spec/resource-validation.ts';
import { validateTolerations } from '../core/pod-spec/scheduling-validation.ts';
import { defineResource } from '../define-resource.ts';
import { distinct, needed, validateDnsLabel, validateImmutable } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import {
  nameIsDnsSubdomain,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import type { RuntimeClass, Toleration } from '../types.ts';

/** Kubernetes: pkg/registry/node/runtimeclass. */
export const runtimeClasses = defineResource<RuntimeClass>({
  group: 'node.k8s.io',
  resource: 'runtimeclasses',
  kind: 'RuntimeClass',
  namespaced: false,
  columns: [
    nameColumn,
    column('Handler', 'string', 'Name of the handler in the container runtime.', ({ handler }) => handler ?? ''),
    ageColumn,
  ],
  strategy: {
    validateCreate: validateRuntimeClass,
    validateUpdate(next, old) {
      const errors = validateRuntimeClass(next);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateImmutable(next.handler, old.handler, 'handler', errors, '');
      return errors;
    },
    warnings({ scheduling }) {
      const warnings: string[] = [];
      for (const key in scheduling?.nodeSelector) {
        const text = deprecatedNodeLabels.get(key);
        if (text !== undefined) warnings.push(`scheduling.nodeSelector: ${text}`);
      }
      return warnings;
    },
    allowUnconditionalUpdate: false,
  },
});

/** Kubernetes: node validation, ValidateRuntimeClass. */
function validateRuntimeClass({ metadata, handler, overhead, scheduling }: RuntimeClass): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  needed(validateDnsLabel)(handler, 'handler', errors);
  if (overhead?.podFixed) validateResources({ limits: overhead.podFixed }, 'overhead', errors);
  if (!scheduling) return errors;
  if (scheduling.nodeSelector) validateLabels(scheduling.nodeSelector, 'scheduling.nodeSelector', errors);
  const tolerations = scheduling.tolerations ?? [];
  validateTolerations(tolerations, 'scheduling.tolerations', errors);
  validateUnique(tolerations, 'scheduling.tolerations', errors);
  return errors;
}

function validateUnique(tolerations: readonly Toleration[], path: string, errors: FieldError[]): void {
  const validateDistinct = distinct();
  tolerations.forEach((toleration, index) => {
    const { key = '', operator = '', value = '', effect = '' } = toleration;
    validateDistinct(JSON.stringify([key, operator, value, effect]), `${path}[${index}]`, errors, toleration);
  });
}
