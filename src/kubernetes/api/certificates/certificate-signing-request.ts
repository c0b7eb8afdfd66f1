import { defineResource, statusSubresource } from '../define-resource.ts';
import { formatAge } from '../../../formats/index.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type { CertificateSigningRequest } from '../types.ts';
import { withFieldsOf, withoutFields } from '../with-fields.ts';
import { approvalOf, conditionsOf } from './conditions.ts';
import {
  validateRequestCreate,
  validateRequestUpdate,
  validateStatus,
} from './certificate-signing-request-validation.ts';

/** The server fills in the user and the conditions' times. Kubernetes: pkg/registry/certificates/certificates. */
export const certificateSigningRequests = defineResource<CertificateSigningRequest>({
  group: 'certificates.k8s.io',
  resource: 'certificatesigningrequests',
  kind: 'CertificateSigningRequest',
  namespaced: false,
  shortNames: ['csr'],
  subresources: [
    { ...statusSubresource('CertificateSigningRequest'), name: 'approval' },
    statusSubresource('CertificateSigningRequest'),
  ],
  resetFields: {
    '': [['spec'], ['status']],
    approval: [['spec'], ['status', 'certificate']],
    status: [['spec'], ['status', 'conditions']],
  },
  selectableFields: { 'spec.signerName': ({ spec }) => spec.signerName },
  columns: [
    nameColumn,
    ageColumn,
    column('SignerName', 'string', 'Signer of the certificate.', ({ spec }) => spec.signerName || '<none>'),
    column('Requestor', 'string', 'User who created the request.', ({ spec }) => spec.username ?? ''),
    column('RequestedDuration', 'string', 'Requested lifetime of the certificate.', ({ spec }) =>
      spec.expirationSeconds === undefined ? '<none>' : formatAge(spec.expirationSeconds * 1000),
    ),
    column('Condition', 'string', 'Current state of the request.', conditionText),
  ],
  strategy: {
    prepareForCreate: (request) => ({
      ...request,
      spec: withoutFields(request.spec, 'username', 'uid', 'groups', 'extra'),
      status: {},
    }),
    prepareForUpdate: (next, old) => withStatusOf(withSpecOf(next, old), old),
    validateCreate: validateRequestCreate,
    validateUpdate: validateRequestUpdate,
    prepareForStatusUpdate: (next, old) =>
      preserveConditions(preserveConditions(withSpecOf(next, old), old, 'Approved'), old, 'Denied'),
    validateStatusUpdate: validateStatus,
  },
});

/** Prepares a write to the approval subresource, which changes only conditions. Kubernetes: csrApprovalStrategy. */
export function prepareForApproval(
  next: CertificateSigningRequest,
  old: CertificateSigningRequest,
): CertificateSigningRequest {
  return { ...withSpecOf(next, old), status: withFieldsOf(old.status ?? {}, next.status, ['conditions']) };
}

/**
 * Restores the old conditions of a type if their number is the same, so that a signer can't change them.
 * Kubernetes: preserveConditionInstances.
 */
function preserveConditions(
  next: CertificateSigningRequest,
  old: CertificateSigningRequest,
  type: string,
): CertificateSigningRequest {
  const before = conditionsOf(old, type);
  if (before.length === 0 || before.length !== conditionsOf(next, type).length) return next;
  let index = 0;
  const conditions = (next.status?.conditions ?? []).map((condition) =>
    condition.type === type ? (before[index++] ?? condition) : condition,
  );
  return { ...next, status: { ...next.status, conditions } };
}

/** Kubernetes: printers, extractCSRStatus. */
function conditionText(request: CertificateSigningRequest): string {
  const { approved, denied } = approvalOf(request);
  const verdict = denied ? 'Denied' : approved ? 'Approved' : 'Pending';
  return `${verdict}${conditionsOf(request, 'Failed').length > 0 ? ',Failed' : ''}${request.status?.certificate ? ',Issued' : ''}`;
}
