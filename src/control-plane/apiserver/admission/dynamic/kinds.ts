import type { ResourceDefinition } from '../../../../kubernetes/api/index.ts';

/** Kubernetes: schema.GroupVersionKind. */
export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** The kind of the object in a request for a resource or one of its subresources. */
export function kindOf(definition: ResourceDefinition, subresource: string | undefined): GroupVersionKind {
  const { group, version, kind } = definition;
  const own = subresource === undefined ? undefined : definition.subresources.find(({ name }) => name === subresource);
  return own === undefined
    ? { group, version, kind }
    : { group: own.group ?? group, version: own.version ?? version, kind: own.kind };
}

const exemptKinds: ReadonlySet<string> = new Set([
  'ValidatingWebhookConfiguration',
  'MutatingWebhookConfiguration',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
]);

/** Admission does not check its own configuration. Kubernetes: rules.IsExemptAdmissionConfigurationResource. */
export function isExempt({ group, kind }: ResourceDefinition): boolean {
  // Without this, a backup could not replace a broken rule.
  if (group === 'lab.drydock.dev') return kind === 'Restore';
  return group === 'admissionregistration.k8s.io' && exemptKinds.has(kind);
}
