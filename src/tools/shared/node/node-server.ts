import { labAddressKind } from '../../../formats/index.ts';
import type { ServerAddress } from '../machine.ts';

/** True for a server on a simulated node, as in a node's admin.conf. It must not be dialled on the real network. */
export function isNodeServer(server: ServerAddress): boolean {
  const host = URL.canParse(server.url) ? new URL(server.url).hostname : '';
  return labAddressKind(host) === 'node' && !hasOtherAuthority(server);
}

/** True if the server has a CA that no lab has made. That tells a real cluster in the lab's ranges apart, such as kind's. */
export function hasOtherAuthority({ certificateAuthority = '' }: ServerAddress): boolean {
  const certificates = certificateAuthority.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return certificates.length > 0 && !certificates.some(mayBeLabAuthority);
}

/**
 * A copy of admin.conf outlives its lab, so there may be no CA to compare with. A lab's CAs have kubeadm's subjects,
 * but an EC key and no alternative name.
 */
function mayBeLabAuthority(pem: string): boolean {
  const { X509Certificate } = process.getBuiltinModule('node:crypto');
  try {
    const { subject, subjectAltName, publicKey } = new X509Certificate(pem);
    const hasKubeadmSubject = /^CN=(?:kubernetes|etcd-ca|front-proxy-ca)$/.test(subject);
    return hasKubeadmSubject && publicKey.asymmetricKeyType === 'ec' && subjectAltName === undefined;
  } catch {
    return true; // a damaged certificate proves no other cluster
  }
}
