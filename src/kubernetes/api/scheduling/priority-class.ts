import { ownValue } from '../../../base/index.ts';
import { validatePreemptionPolicy } from '../core/pod-spec/scheduling-validation.ts';
import { defineResource } from '../define-resource.ts';
import { optional, validateFields, validateImmutable } from '../field-checks.ts';
import { type FieldError, forbidden } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withGeneration } from '../strategy-parts.ts';
import type { PriorityClass } from '../types.ts';

/** The priority classes that every cluster has. */
const systemPriorityValues: Readonly<Record<string, number>> = {
  'system-cluster-critical': 2_000_000_000,
  'system-node-critical': 2_000_001_000,
};

/** The highest value for users' own classes. Kubernetes: scheduling.HighestUserDefinablePriority. */
const userPriorityMax = 1_000_000_000;

/** Kubernetes: pkg/registry/scheduling/priorityclass. */
export const priorityClasses = defineResource<PriorityClass>({
  group: 'scheduling.k8s.io',
  resource: 'priorityclasses',
  kind: 'PriorityClass',
  namespaced: false,
  shortNames: ['pc'],
  columns: [
    nameColumn,
    column('Value', 'integer', 'Priority of pods of this class.', (priorityClass) => priorityClass.value ?? 0),
    column(
      'Global-Default',
      'boolean',
      'Whether pods without a class get this one.',
      (priorityClass) => priorityClass.globalDefault === true,
    ),
    ageColumn,
    column(
      'PreemptionPolicy',
      'string',
      'Whether these pods may preempt other pods.',
      (priorityClass) => priorityClass.preemptionPolicy ?? '',
    ),
  ],
  strategy: {
    defaults: (priorityClass) =>
      priorityClass.preemptionPolicy ? priorityClass : { ...priorityClass, preemptionPolicy: 'PreemptLowerPriority' },
    prepareForCreate: (priorityClass) => withGeneration(priorityClass, 1),
    prepareForUpdate: (next, old) => withGeneration(next, old.metadata.generation),
    validateCreate,
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if ((next.value ?? 0) !== (old.value ?? 0)) errors.push(forbidden('value', 'may not be changed in an update.'));
      validateImmutable(next.preemptionPolicy, old.preemptionPolicy, 'preemptionPolicy', errors);
      return errors;
    },
  },
});

/** Kubernetes: scheduling validation, ValidatePriorityClass. */
function validateCreate(priorityClass: PriorityClass): FieldError[] {
  const errors = validateObjectMeta(priorityClass.metadata, false, nameIsDnsSubdomain);
  const { name } = priorityClass.metadata;
  const value = priorityClass.value ?? 0;
  if (name?.startsWith('system-')) {
    const problem = systemProblem(priorityClass);
    const text = "priority class names with 'system-' prefix are reserved for system use only";
    if (problem !== undefined) errors.push(forbidden('metadata.name', `${text}. error: ${problem}`));
  } else if (value > userPriorityMax) {
    errors.push(forbidden('value', `maximum allowed value of a user defined priority is ${userPriorityMax}`));
  }
  validateFields(priorityClass, '', errors, { preemptionPolicy: optional(validatePreemptionPolicy) });
  return errors;
}

function systemProblem({ metadata: { name }, value = 0, globalDefault = false }: PriorityClass): string | undefined {
  const known = ownValue(systemPriorityValues, name);
  if (known === undefined) return `${name} is not a known system priority class`;
  if (value !== known) return `value of ${name} PriorityClass must be ${known}`;
  return globalDefault ? `globalDefault of ${name} PriorityClass must be false` : undefined;
}
