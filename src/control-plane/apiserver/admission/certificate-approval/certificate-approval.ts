import type { CertificateSigningRequest } from '../../../../kubernetes/api/index.ts';
import type { Authorize } from '../../attributes.ts';
import { mayUseSigner } from '../../authorization/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';

/** Checks that the user may approve for the request's signer. Kubernetes: admission/certificates/approval. */
export function certificateApprovalPlugin(authorize: Authorize): AdmissionPlugin {
  return {
    name: 'CertificateApproval',
    handles: ['UPDATE certificatesigningrequests.certificates.k8s.io/approval'],
    validate(call, _object, old) {
      // The stored signer counts, because the update may contain another one.
      const { signerName } = (old as CertificateSigningRequest).spec;
      if (mayUseSigner(authorize, call.user, 'approve', signerName)) return;
      throw forbid(call, `user not permitted to approve requests with signerName ${JSON.stringify(signerName)}`);
    },
  };
}
