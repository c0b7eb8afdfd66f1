import { type CertificateSigningRequest, sameValue } from '../../../api/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, UserInfo } from '../../attributes.ts';
import { mayUseSigner } from '../../authorization/index.ts';
import { newForbidden } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** Checks that the user may sign for the request's signer. Kubernetes: plugin/pkg/admission/certificates/signing. */
export function certificateSigningPlugin(
  authorize: (user: UserInfo, call: AuthorizationAttributes) => AuthorizationDecision,
): AdmissionPlugin {
  return {
    name: 'CertificateSigning',
    handles: ({ group, resource }, operation, subresource) =>
      group === 'certificates.k8s.io' &&
      resource === 'certificatesigningrequests' &&
      operation === 'UPDATE' &&
      subresource === 'status',
    validate({ user, definition, objectName: name }, object, old) {
      const next = (object as CertificateSigningRequest).status;
      const {
        status,
        spec: { signerName },
      } = old as CertificateSigningRequest;
      if ((next?.certificate ?? '') === (status?.certificate ?? '') && sameValue(next?.conditions, status?.conditions))
        return;
      if (mayUseSigner(authorize, user, 'sign', signerName)) return;
      throw newForbidden(
        definition,
        name,
        `user not permitted to sign requests with signerName ${JSON.stringify(signerName)}`,
      );
    },
  };
}
