import type { Authorize, UserInfo } from '../attributes.ts';

/**
 * True if the user may approve or sign for this signer, or for all signers of its domain. Kubernetes:
 * registry/…/certificates/authorization, IsAuthorizedForSignerName.
 */
export function mayUseSigner(
  authorize: Authorize,
  user: UserInfo,
  verb: 'approve' | 'sign',
  signerName: string,
): boolean {
  const allowed = (name: string) =>
    authorize(user, { verb, group: 'certificates.k8s.io', resource: 'signers', name }).allowed;
  return allowed(signerName) || allowed(`${signerName.split('/')[0] ?? ''}/*`);
}
