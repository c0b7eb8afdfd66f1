import type { PeerCertificate } from 'node:tls';
import { isIP } from 'node:net';
import { codeOf, dialFailure, messageOf } from '../../../../base/index.ts';
import type { OutboundRequest } from '../../outbound-types.ts';

/** Any thrown value as an Error. */
export function toError(error: unknown): Error {
  return error instanceof Error ? error : new Error(messageOf(error));
}

const unknownAuthority = 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
const unknownAuthorityCodes: ReadonlySet<string> = new Set([
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'CERT_SIGNATURE_FAILURE',
  'CERT_UNTRUSTED',
  'INVALID_CA',
]);

/** Why a call has failed, with the messages of Go's net and crypto packages. */
export function describeFailure(error: unknown, { url, at }: Pick<OutboundRequest, 'url' | 'at'>): string {
  const code = codeOf(error);
  const address = at === undefined ? addressOf(error, url) : `${at.ip}:${at.port}`;
  if (unknownAuthorityCodes.has(code)) return unknownAuthority;
  const dialText = dialFailure(code, address);
  if (dialText !== undefined) return dialText;
  switch (code) {
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return `dial tcp: lookup ${new URL(url).hostname}: no such host`;
    case 'CERT_HAS_EXPIRED':
    case 'CERT_NOT_YET_VALID':
      return 'tls: failed to verify certificate: x509: certificate has expired or is not yet valid';
    case 'ECONNRESET':
    case 'EPIPE':
    case 'HPE_INVALID_EOF_STATE':
      return 'EOF';
    case 'ERR_SSL_WRONG_VERSION_NUMBER':
    case 'EPROTO':
    case 'ERR_SSL_PACKET_LENGTH_TOO_LONG':
      return 'http: server gave HTTP response to HTTPS client';
    default:
      return /hang up|stream closed/.test(messageOf(error)) ? 'EOF' : messageOf(error);
  }
}

/** The address in Node.js' error. The URL may contain only a name. */
function addressOf(error: unknown, url: string): string {
  if (error instanceof Error && 'address' in error && 'port' in error)
    return `${String(error.address)}:${String(error.port)}`;
  const { hostname, port } = new URL(url);
  return `${hostname}:${port === '' ? '443' : port}`;
}

/** Kubernetes: crypto/x509, HostnameError.Error. */
export function describeWrongName(hostname: string, certificate: PeerCertificate): string {
  const head = 'tls: failed to verify certificate: x509: ';
  const names = (certificate.subjectaltname ?? '').split(', ').filter((item) => item !== '');
  const of = (prefix: string) =>
    names.filter((item) => item.startsWith(prefix)).map((item) => item.slice(prefix.length));
  if (isIP(hostname) !== 0) {
    const ips = of('IP Address:');
    if (ips.length === 0)
      return `${head}cannot validate certificate for ${hostname} because it doesn't contain any IP SANs`;
    return `${head}certificate is valid for ${ips.join(', ')}, not ${hostname}`;
  }
  const dnsNames = of('DNS:');
  if (names.length === 0) return `${head}certificate relies on legacy Common Name field, use SANs instead`;
  if (dnsNames.length === 0) return `${head}certificate is not valid for any names, but wanted to match ${hostname}`;
  return `${head}certificate is valid for ${dnsNames.join(', ')}, not ${hostname}`;
}

/** True if the server has closed a kept connection just before a call. Kubernetes: net/http, shouldRetryRequest. */
export const hasMetClosedConnection = ({ reusedSocket }: { readonly reusedSocket: boolean }, error: Error): boolean =>
  reusedSocket && /ECONNRESET|EPIPE|hang up|stream closed/.test(`${codeOf(error)} ${error.message}`);
