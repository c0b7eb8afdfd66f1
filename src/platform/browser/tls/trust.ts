import { addressBits, isIP } from '../net/addresses.ts';
import { codedError } from '../net/driver.ts';
import type { X509Certificate } from '../node/crypto.ts';

const problems = {
  CERT_HAS_EXPIRED: 'certificate has expired',
  CERT_NOT_YET_VALID: 'certificate is not yet valid',
  CERT_SIGNATURE_FAILURE: 'certificate signature failure',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed certificate',
  INVALID_PURPOSE: 'unsuitable certificate purpose',
  SELF_SIGNED_CERT_IN_CHAIN: 'self-signed certificate in certificate chain',
  UNABLE_TO_GET_ISSUER_CERT: 'unable to get issuer certificate',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'unable to get local issuer certificate',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'unable to verify the first certificate',
};
type Problem = keyof typeof problems;
type Chain = readonly X509Certificate[];

/** The extended key usages serverAuth and clientAuth. */
const purposes = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' };
const signers = new WeakMap<X509Certificate, X509Certificate>();

/** Why the certificates that a peer has shown are not trusted, with OpenSSL's code. Undefined if they are. */
export function findDistrust(shown: Chain, authorities: Chain, role: keyof typeof purposes) {
  const [leaf] = shown;
  const path = leaf === undefined ? [] : pathFrom(leaf, [...authorities, ...shown]);
  // OpenSSL checks in the opposite order, and Node.js reports its last complaint.
  const code =
    timeProblem(path) ??
    signatureProblem(path) ??
    purposeProblem(path, purposes[role]) ??
    rootProblem(path, authorities);
  return code === undefined ? undefined : codedError(code, problems[code]);
}

function pathFrom(leaf: X509Certificate, candidates: Chain): Chain {
  const path = [leaf];
  for (let last = leaf; !last.checkIssued(last);) {
    const current = last;
    const named = candidates.filter((one) => !path.includes(one) && current.checkIssued(one));
    const issuer = named.find((one) => isSignedBy(current, one)) ?? named[0];
    if (issuer === undefined) break;
    path.push(issuer);
    last = issuer;
  }
  return path;
}

function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  if (signers.get(certificate) === issuer) return true;
  const isSigned = certificate.verify(issuer.publicKey);
  if (isSigned) signers.set(certificate, issuer);
  return isSigned;
}

function timeProblem(path: Chain): Problem | undefined {
  if (path.some(({ validTo }) => Date.parse(validTo) < Date.now())) return 'CERT_HAS_EXPIRED';
  return path.some(({ validFrom }) => Date.parse(validFrom) > Date.now()) ? 'CERT_NOT_YET_VALID' : undefined;
}

function signatureProblem(path: Chain): Problem | undefined {
  const isBroken = path.some((issuer, at) => at > 0 && !isSignedBy(path[at - 1] ?? issuer, issuer));
  return isBroken ? 'CERT_SIGNATURE_FAILURE' : undefined;
}

function purposeProblem(path: Chain, purpose: string): Problem | undefined {
  const isUnfit = path.some(({ keyUsage, ca }, at) => keyUsage?.includes(purpose) === false || (at > 0 && !ca));
  return isUnfit ? 'INVALID_PURPOSE' : undefined;
}

function rootProblem(path: Chain, authorities: Chain): Problem | undefined {
  const top = path.at(-1);
  if (top === undefined) return 'UNABLE_TO_GET_ISSUER_CERT';
  const isKnown = authorities.some(({ raw }) => raw.equals(top.raw));
  if (top.checkIssued(top)) {
    if (isKnown) return undefined;
    return path.length === 1 ? 'DEPTH_ZERO_SELF_SIGNED_CERT' : 'SELF_SIGNED_CERT_IN_CHAIN';
  }
  if (path.length === 1) return 'UNABLE_TO_VERIFY_LEAF_SIGNATURE';
  return isKnown ? 'UNABLE_TO_GET_ISSUER_CERT' : 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY';
}

/** The parts of `getPeerCertificate()` that name a server. */
export interface NamedCertificate {
  readonly subject?: { readonly CN?: string | string[] | undefined } | undefined;
  readonly subjectaltname?: string | undefined;
}

/** Node.js' check of a server's name. Returns an error if the certificate is for another. */
export function checkServerIdentity(host: string, cert: NamedCertificate): Error | undefined {
  const reason = findMismatch(host.replace(/\.$/, ''), cert);
  if (reason === undefined) return undefined;
  const message = `Hostname/IP does not match certificate's altnames: ${reason}`;
  return Object.assign(codedError('ERR_TLS_CERT_ALTNAME_INVALID', message), { reason, host, cert });
}

function findMismatch(host: string, { subject, subjectaltname = '' }: NamedCertificate): string | undefined {
  const namesAfter = (prefix: string) =>
    subjectaltname.split(', ').flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
  if (isIP(host) !== 0) {
    const addresses = namesAfter('IP Address:');
    if (addresses.some((address) => addressBits(address) === addressBits(host))) return undefined;
    return `IP: ${host} is not in the cert's list: ${addresses.join(', ')}`;
  }
  const names = namesAfter('DNS:');
  if ((names.length > 0 ? names : [subject?.CN ?? []].flat()).some((name) => fits(host, name))) return undefined;
  if (names.length > 0) return `Host: ${host}. is not in the cert's altnames: ${subjectaltname}`;
  return subject?.CN ? `Host: ${host}. is not cert's CN: ${subject.CN}` : 'Cert does not contain a DNS name';
}

/** A star stands for one whole label, the first of at least three. */
function fits(host: string, pattern: string): boolean {
  const labels = host.toLowerCase().split('.');
  const wanted = pattern.toLowerCase().replace(/\.$/, '').split('.');
  if (wanted[0] === '*' && wanted.length > 2) labels[0] = '*';
  return labels.join('.') === wanted.join('.');
}
