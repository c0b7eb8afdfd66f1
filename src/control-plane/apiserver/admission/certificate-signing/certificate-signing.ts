import { type CertificateSigningRequest, sameValue } from '../../../../kubernetes/api/index.ts';
import type { Authorize } from '../../attributes.ts';
import { mayUseSigner } from '../../authorization/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';

/** Checks that the user may sign for the request's signer. Kubernetes: plugin/pkg/admission/certificates/signing. */
export function certificateSigningPlugin(authorize: Authorize): AdmissionPlugin {
  return {
    name: 'CertificateSigning',
    handles: ['UPDATE certificatesigningrequests.certificates.k8s.io/status'],
    validate(call, object, old) {
      const next = (object as CertificateSigningRequest).status;
      const { status, spec } = old as CertificateSigningRequest;
      const { signerName } = spec;
      if ((next?.certificate ?? '') === (status?.certificate ?? '') && sameValue(next?.conditions, status?.conditions))
        return;
      if (mayUseSigner(authorize, call.user, 'sign', signerName)) return;
      throw forbid(call, `user not permitted to sign requests with signerName ${JSON.stringify(signerName)}`);
    },
  };
}
