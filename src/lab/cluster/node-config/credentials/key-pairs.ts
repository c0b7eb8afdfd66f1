import {
  createAuthority,
  issueLeaf,
  type KeyPair,
  type LeafSpec,
} from '../../../../control-plane/apiserver/http/index.ts';
import type { ClusterAccess } from '../types.ts';

/** What the nodes' credentials need of a cluster. */
export type KeyOwner = Pick<ClusterAccess, 'world' | 'spec' | 'disks'>;

/** The nodes' own authorities by their path in pki/, with their CN. None is one of the lab's folder. */
export const authorities = { ca: 'kubernetes', 'etcd/ca': 'etcd-ca', 'front-proxy-ca': 'front-proxy-ca' } as const;
/** The path of an authority in pki/. */
export type AuthorityName = keyof typeof authorities;

const renewBeforeMs = 30 * 24 * 60 * 60 * 1000;

/** Gives the same pair for a name each time. A certificate that ends soon is renewed, with the same key. */
export interface KeyPairs {
  authority(name: AuthorityName): Promise<KeyPair>;
  leaf(name: string, signer: AuthorityName, spec: LeafSpec): Promise<KeyPair>;
  /** A kubelet's serving certificate, followed by that of an authority whose key is thrown away. */
  selfSigned(node: string): Promise<KeyPair>;
}

/** Runs `use`, and saves the pairs that were made for it. */
export function withKeyPairs<T>({ world, disks }: KeyOwner, use: (pairs: KeyPairs) => Promise<T>): Promise<T> {
  const port = certificatePort(world);
  const isCurrent = ({ certificatePem }: KeyPair) => {
    const { notBeforeMs = 0, notAfterMs = 0 } = world.tls.readCertificate(certificatePem) ?? {};
    return notBeforeMs <= port.clock.nowMs() && port.clock.nowMs() < notAfterMs - renewBeforeMs;
  };
  return disks.nodeSecrets.update((stored) => {
    const load = async (name: string, issue: (keyPem: string | undefined) => Promise<KeyPair>) => {
      const known = stored.get(name);
      if (known !== undefined && isCurrent(known)) return known;
      const issued = await issue(known?.keyPem);
      stored.set(name, issued);
      return issued;
    };
    const authority = (name: AuthorityName) => load(name, (key) => createAuthority(authorities[name], port, key));
    return use({
      authority,
      leaf: (name, signer, spec) => load(name, async (key) => issueLeaf(await authority(signer), spec, port, key)),
      selfSigned: (node) => load(`kubelet:${node}`, (key) => issueSelfSigned(node, port, key)),
    });
  });
}

/** Kubernetes: client-go, util/cert, GenerateSelfSignedCertKey. */
async function issueSelfSigned(
  node: string,
  port: ReturnType<typeof certificatePort>,
  keyPem?: string,
): Promise<KeyPair> {
  const seconds = Math.floor(port.clock.nowMs() / 1000);
  const authority = await createAuthority(`${node}-ca@${seconds}`, port);
  const spec: LeafSpec = { commonName: `${node}@${seconds}`, purpose: 'server', dnsNames: [node] };
  const leaf = await issueLeaf(authority, spec, port, keyPem);
  return { ...leaf, certificatePem: leaf.certificatePem + authority.certificatePem };
}

/** Certificates are valid in the computer's time, so a faster clock in the lab does not end them. */
export function certificatePort({
  clock,
  random,
  tls,
}: KeyOwner['world']): Pick<KeyOwner['world'], 'clock' | 'random'> {
  return { random, clock: { ...clock, nowMs: () => tls.nowMs() } };
}

/** The nodes' ca.crt: their own authority, then the lab's, which has signed the API server's certificate. */
export async function authorityBundle({ spec }: KeyOwner, pairs: KeyPairs): Promise<string> {
  return (await pairs.authority('ca')).certificatePem + (spec.authorityPem ?? '');
}
