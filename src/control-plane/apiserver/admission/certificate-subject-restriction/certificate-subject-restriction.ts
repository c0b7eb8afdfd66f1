import {
  type CertificateSigningRequest,
  parseCertificateRequest,
  signerNames,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';

/** Refuses certificates for the group system:masters. Kubernetes: admission/certificates/subjectrestriction. */
export function certificateSubjectRestriction(): AdmissionPlugin {
  return {
    name: 'CertificateSubjectRestriction',
    handles: ['CREATE certificatesigningrequests.certificates.k8s.io'],
    validate(call, object) {
      const { request, signerName } = (object as CertificateSigningRequest).spec;
      if (signerName !== signerNames.apiServerClient) return;
      const parsed = parseCertificateRequest(request);
      if ('problem' in parsed) throw forbid(call, `failed to parse CSR: ${parsed.problem}`);
      if (!parsed.request.organization.includes('system:masters')) return;
      throw forbid(call, `use of ${signerNames.apiServerClient} signer with system:masters group is not allowed`);
    },
  };
}
