import type { CertificateSigningRequest } from '../../../api/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, UserInfo } from '../../attributes.ts';
import { mayUseSigner } from '../../authorization/index.ts';
import { newForbidden } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** Checks that the user may approve for the request's signer. Kubernetes: admission/certificates/approval. */
export function certificateApprovalPlugin(
  authorize: (user: UserInfo, call: AuthorizationAttributes) => AuthorizationDecision,
): AdmissionPlugin {
  return {
    name: 'CertificateApproval',
    handles: ({ group, resource }, operation, subresource) =>
      group === 'certificates.k8s.io' &&
      resource === 'certificatesigningrequests' &&
      operation === 'UPDATE' &&
      subresource === 'approval',
    validate({ user, definition, objectName: name }, _object, old) {
      // The stored signer counts, because the update may contain another one.
      const { signerName } = (old as CertificateSigningRequest).spec;
      if (mayUseSigner(authorize, user, 'approve', signerName)) return;
      throw newForbidden(
        definition,
        name,
        `user not permitted to approve requests with signerName ${JSON.stringify(signerName)}`,
      );
    },
  };
}
