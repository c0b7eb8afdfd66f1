import type { OwnStrategy } from '../define-resource.ts';
import type { ColumnDefinition } from '../resource-definition.ts';
import { needed, oneOf, validateDnsSubdomain, validateFields, validatePathSegment } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { nameIsPathSegment, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import type { RoleRef, Subject } from '../types.ts';
import { mapShared } from '../with-fields.ts';
import { rbacGroup } from './policy-rule-validation.ts';

// What RoleBindings and ClusterRoleBindings share.

interface Binding extends KubernetesObject {
  readonly roleRef: RoleRef;
  readonly subjects?: readonly Subject[];
}

/** Kubernetes: pkg/registry/rbac/rolebinding and clusterrolebinding. */
export function bindingStrategy<T extends Binding>(namespaced: boolean): OwnStrategy<T> {
  return {
    defaults: defaultBinding,
    validateCreate: (binding) => validateBinding(binding, namespaced),
    validateUpdate(next, old) {
      const errors = [...validateBinding(next, namespaced), ...validateObjectMetaUpdate(next.metadata, old.metadata)];
      if (!sameValue(next.roleRef, old.roleRef)) errors.push(invalid('roleRef', next.roleRef, 'cannot change roleRef'));
      return errors;
    },
    allowCreateOnUpdate: true,
  };
}

/**
 * Fills in the API group of the roleRef and the subjects.
 * Kubernetes: SetDefaults_RoleBinding and SetDefaults_Subject.
 */
function defaultBinding<B extends Binding>(binding: B): B {
  const roleRef = binding.roleRef?.apiGroup ? binding.roleRef : { ...binding.roleRef, apiGroup: rbacGroup };
  const subjects = binding.subjects ? mapShared(binding.subjects, defaultSubject) : binding.subjects;
  if (roleRef === binding.roleRef && subjects === binding.subjects) return binding;
  return { ...binding, roleRef, ...(subjects === undefined ? {} : { subjects }) };
}

function defaultSubject(subject: Subject): Subject {
  if (subject.apiGroup || (subject.kind !== 'User' && subject.kind !== 'Group')) return subject;
  return { ...subject, apiGroup: rbacGroup };
}

/** Kubernetes: rbac validation, ValidateRoleBinding and ValidateClusterRoleBinding. */
function validateBinding(binding: Binding, namespaced: boolean): FieldError[] {
  const errors = validateObjectMeta(binding.metadata, namespaced, nameIsPathSegment);
  validateFields<Partial<RoleRef>>(binding.roleRef ?? {}, 'roleRef', errors, {
    apiGroup: validateRbacGroup,
    kind: oneOf(namespaced ? ['Role', 'ClusterRole'] : ['ClusterRole']),
    name: needed(validatePathSegment),
  });
  binding.subjects?.forEach((subject, index) => validateSubject(subject, namespaced, `subjects[${index}]`, errors));
  return errors;
}

const validateKind = oneOf(['ServiceAccount', 'User', 'Group']);
const validateRbacGroup = oneOf([rbacGroup]);
const validateNoGroup = oneOf(['']);

/** Kubernetes: rbac validation, ValidateRoleBindingSubject. */
function validateSubject(subject: Subject, namespaced: boolean, path: string, errors: FieldError[]): void {
  const { kind, apiGroup } = subject;
  const isAccount = kind === 'ServiceAccount';
  validateFields(subject, path, errors, {
    name: needed(isAccount ? validateDnsSubdomain : undefined),
    kind: validateKind,
  });
  if (isAccount) validateNoGroup(apiGroup, `${path}.apiGroup`, errors);
  if (isAccount && !namespaced && !subject.namespace) errors.push(required(`${path}.namespace`));
  if (kind === 'User' || kind === 'Group') validateRbacGroup(apiGroup, `${path}.apiGroup`, errors);
}

/** Kubernetes: printers, roleBindingsColumnDefinitions. */
export const bindingColumns: readonly ColumnDefinition<Binding>[] = [
  nameColumn,
  column('Role', 'string', 'Assigned role.', (binding) => `${binding.roleRef.kind}/${binding.roleRef.name}`),
  ageColumn,
  wideColumn('Users', 'string', 'Users with this role.', (binding) => subjectsText(binding, 'User')),
  wideColumn('Groups', 'string', 'Groups with this role.', (binding) => subjectsText(binding, 'Group')),
  wideColumn('ServiceAccounts', 'string', 'Service accounts with this role.', (binding) =>
    subjectsText(binding, 'ServiceAccount'),
  ),
];

function subjectsText(binding: Binding, kind: string): string {
  const subjects = (binding.subjects ?? []).filter((subject) => subject.kind === kind);
  return subjects
    .map((subject) => (kind === 'ServiceAccount' ? `${subject.namespace ?? ''}/${subject.name}` : subject.name))
    .join(', ');
}
