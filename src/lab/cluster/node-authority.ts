import type { UserInfo } from '../../control-plane/apiserver/index.ts';
import type { CertificateSigner } from '../../control-plane/controllers/index.ts';
import type { KeyOwner } from './node-config/credentials/key-pairs.ts';

/** The authority whose key is on the control-plane node. Its users act for every folder that could read a node's files. */
export interface NodeAuthority {
  /** The user in one of its client certificates (DER). Only the API server may ask this. */
  authenticate(certificate: Uint8Array): Promise<UserInfo | undefined>;
  /** Signs the kubelets' client certificates, because they are stored on nodes. Passes others to the spec's signer. */
  readonly signer: CertificateSigner;
}

/** Loads nothing before its first use. */
export function createNodeAuthority(cluster: KeyOwner): NodeAuthority {
  const { world, spec } = cluster;
  const load = () => {
    const loading = import('./node-config/credentials/node-users.ts');
    world.clock.holdFor?.(loading);
    return loading;
  };
  return {
    authenticate: async (certificate) => (await load()).nodeCertificateUser(cluster, certificate, world.tls.nowMs()),
    signer: {
      async sign(request, usages, ...rest) {
        const isKubelet = request.commonName.startsWith('system:node:') && usages.includes('client auth');
        const signer = (isKubelet ? undefined : spec.certificateSigner) ?? (await (await load()).nodeSigner(cluster));
        const signing = signer.sign(request, usages, ...rest);
        world.clock.holdFor?.(signing);
        return signing;
      },
    },
  };
}
