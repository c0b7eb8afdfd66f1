import {
  type CertificateRequest,
  type CertificateSigningRequest,
  type FieldError,
  invalid,
  newInvalidError,
  parseCertificateRequest,
} from '../../../../kubernetes/api/index.ts';
import type { UserInfo } from '../../attributes.ts';
import type { WriteHook } from './write-hooks.ts';

/** Checks that a request is signed with its own key. If not, returns the message of Go's crypto/x509. */
export type SignatureVerifier = (request: CertificateRequest) => string | undefined;

/**
 * Stores the requestor in a certificate request, and refuses requests that are not signed with their own key. Without a
 * verifier, signatures are not checked. Kubernetes: registry/certificates, PrepareForCreate, and validateCSR.
 */
export function certificateHook(verify: SignatureVerifier | undefined): WriteHook {
  return {
    create(created, call) {
      const object = withRequester(created as CertificateSigningRequest, call.user);
      const problem = verify === undefined ? undefined : signatureProblem(object, verify);
      if (problem === undefined) return { object };
      const { definition } = call.endpoint;
      const others = definition.strategy.validateCreate(object);
      const ofMetadata = others.filter(({ field }) => field.startsWith('metadata')).length;
      throw newInvalidError(definition.group, definition.kind, object.metadata.name, [
        ...others.slice(0, ofMetadata),
        problem,
        ...others.slice(ofMetadata),
      ]);
    },
  };
}

function withRequester(
  request: CertificateSigningRequest,
  { name, uid = '', groups, extra = {} }: UserInfo,
): CertificateSigningRequest {
  return {
    ...request,
    spec: {
      ...request.spec,
      username: name,
      ...(uid === '' ? {} : { uid }),
      ...(groups.length === 0 ? {} : { groups }),
      ...(Object.keys(extra).length === 0 ? {} : { extra }),
    },
  };
}

function signatureProblem({ spec }: CertificateSigningRequest, verify: SignatureVerifier): FieldError | undefined {
  const parsed = parseCertificateRequest(spec.request ?? '');
  // Validation refuses requests that can't be read.
  const problem = 'problem' in parsed ? undefined : verify(parsed.request);
  return problem === undefined ? undefined : invalid('spec.request', spec.request, problem);
}
