import { X509Certificate } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import { newStatusError, type StatusError } from '../../../kubernetes/api/index.ts';
import type { UserInfo } from '../attributes.ts';
import type { ApiServer } from '../server.ts';
import { anonymousName, authenticatedGroup, credentialIdKey, unauthenticatedGroup } from '../well-known-users.ts';
import type { ConnectionIdentity } from './exchange.ts';
import { extraInHeaders, headerText, repeatedValues } from './headers.ts';

/** This attribute of a certificate's subject contains a uid. Kubernetes: x509.CommonNameUserConversion. */
const uidAttribute = '1.3.6.1.4.1.57683.2';
/** The name in the front proxy's certificate. Kubernetes: --requestheader-allowed-names. */
const frontProxyName = 'front-proxy-client';
const spaceWarning = 'the provided Authorization header contains extra space before the bearer token, and is ignored';

const anonymous: UserInfo = { name: anonymousName, groups: [unauthenticatedGroup] };

/** The user that sent the request, before any impersonation. */
export interface RequestIdentity {
  readonly user: UserInfo;
  readonly warnings: readonly string[];
  /** Annotations for the request's audit event. */
  readonly annotations: Readonly<Record<string, string>>;
}

const nothing: Readonly<Record<string, string>> = Object.freeze({});
const identityOf = (user: UserInfo): RequestIdentity => ({ user, warnings: [], annotations: nothing });
const anonymousIdentity = identityOf(anonymous);

/** The user in a certificate (DER) of an authority that TLS does not know. Undefined if it is not valid. */
export type CertificateAuthenticator = (certificate: Uint8Array) => Promise<UserInfo | undefined>;

/** Who is at the other end, by the client certificate. */
export function identifyConnection(
  socket: TLSSocket,
  frontProxyAuthority?: X509Certificate,
  otherAuthority?: CertificateAuthenticator,
): ConnectionIdentity {
  const certificate = socket.getPeerCertificate();
  if (certificate === null || Object.keys(certificate).length === 0) return { user: undefined, refused: false };
  // The handshake has proved that the client has the certificate's key, whoever has signed it.
  if (!socket.authorized)
    return {
      user: undefined,
      refused: true,
      ...(otherAuthority && { findUser: () => otherAuthority(certificate.raw) }),
    };
  const user = certificateUser(certificate);
  if (frontProxyAuthority !== undefined && isIssuedBy(certificate.raw, frontProxyAuthority)) {
    // The front proxy is not a user itself. Its headers name the user.
    return { user: undefined, refused: true, ...(user?.name === frontProxyName ? { isFrontProxy: true } : {}) };
  }
  return { user, refused: false };
}

/** The user in a client certificate: CN is the name, each O a group. Kubernetes: x509.CommonNameUserConversion. */
export function certificateUser(certificate: PeerCertificate): UserInfo | undefined {
  const subject = certificate.subject as Readonly<Record<string, string | string[] | undefined>>;
  const last = (value: string | string[] | undefined) => (Array.isArray(value) ? value.at(-1) : value);
  const name = last(subject['CN']);
  if (name === undefined || name === '') return undefined;
  const { O } = subject;
  const groups = O === undefined ? [] : Array.isArray(O) ? O : [O];
  const uid = last(subject[uidAttribute]);
  const extra = { [credentialIdKey]: [`X509SHA256=${certificate.fingerprint256.replaceAll(':', '').toLowerCase()}`] };
  return {
    name,
    ...(uid === undefined ? {} : { uid }),
    groups: groups.includes(authenticatedGroup) ? groups : [...groups, authenticatedGroup],
    extra,
  };
}

function isIssuedBy(der: Buffer, authority: X509Certificate): boolean {
  const certificate = new X509Certificate(der);
  return certificate.checkIssued(authority) && certificate.verify(authority.publicKey);
}

/**
 * The user of a request. Tries the front proxy's headers, then the client certificate, then the bearer token. A request
 * without credentials is from system:anonymous. Throws 401 if there are credentials but none is valid. Kubernetes:
 * kubeapiserver/authenticator, Config.New.
 */
export function authenticate(
  apiServer: ApiServer,
  identity: ConnectionIdentity,
  headers: IncomingHttpHeaders,
): RequestIdentity | Promise<RequestIdentity> {
  if (identity.isFrontProxy === true) {
    const named = proxiedUser(headers);
    if (named !== undefined) return identityOf(named);
  }
  if (identity.user !== undefined) return identityOf(identity.user);
  if (identity.findUser !== undefined)
    return identity.findUser().then((user) => authenticate(apiServer, { user, refused: user === undefined }, headers));
  const tokens = [bearerToken(headers), protocolToken(headers)].filter((token) => token !== undefined);
  if (tokens.length === 0) {
    if (identity.refusal !== undefined) throw newStatusError(401, 'Unauthorized', identity.refusal);
    if (identity.refused) throw unauthorized();
    return hasSpaceBeforeToken(headers) ? { ...anonymousIdentity, warnings: [spaceWarning] } : anonymousIdentity;
  }
  return byToken(apiServer, tokens);
}

async function byToken(apiServer: ApiServer, tokens: readonly string[]): Promise<RequestIdentity> {
  for (const token of tokens) {
    const first = await apiServer.authenticateToken(token);
    // Another server may just have created the token's ServiceAccount or pod.
    const found = first.done
      ? first
      : ((await apiServer.catchUp?.()?.then(() => apiServer.authenticateToken(token))) ?? first);
    if (found.done)
      return {
        user: found.user,
        warnings: found.warning === undefined ? [] : [found.warning],
        annotations: found.annotations ?? nothing,
      };
  }
  throw unauthorized();
}

/** The user in the headers of an authenticating proxy. Kubernetes: headerrequest, with kubeadm's header names. */
function proxiedUser(headers: IncomingHttpHeaders): UserInfo | undefined {
  const name = headerText(headers['x-remote-user']);
  if (name === '') return undefined;
  const uid = headerText(headers['x-remote-uid']);
  const groups = repeatedValues(headers['x-remote-group']);
  const extra = extraInHeaders(headers, 'x-remote-extra-');
  return {
    name,
    ...(uid && { uid }),
    groups: groups.includes(authenticatedGroup) || name === anonymous.name ? groups : [...groups, authenticatedGroup],
    ...(extra && { extra }),
  };
}

/** The token in the Authorization header. Ignores other kinds of credentials. Kubernetes: bearertoken. */
function bearerToken({ authorization = '' }: IncomingHttpHeaders): string | undefined {
  const [scheme = '', token = ''] = authorization.trim().split(' ');
  return scheme.toLowerCase() === 'bearer' && token !== '' ? token : undefined;
}

function hasSpaceBeforeToken({ authorization = '' }: IncomingHttpHeaders): boolean {
  return /^bearer {2}\S/i.test(authorization.trim());
}

const tokenProtocolPrefix = 'base64url.bearer.authorization.k8s.io.';

/** Browsers send the token as a WebSocket sub-protocol. Kubernetes: request/websocket, ProtocolAuthenticator. */
function protocolToken(headers: IncomingHttpHeaders): string | undefined {
  const protocols = headerText(headers['sec-websocket-protocol']);
  if (!protocols.includes(tokenProtocolPrefix) || headers.upgrade?.toLowerCase() !== 'websocket') return undefined;
  const all = protocols.split(',').map((item) => item.trim());
  const encoded = all
    .filter((item) => item.startsWith(tokenProtocolPrefix))
    .map((item) => item.slice(tokenProtocolPrefix.length));
  const [first = ''] = encoded;
  const bytes = Buffer.from(first, 'base64url');
  const token = bytes.toString('utf8');
  const isWell =
    encoded.length === 1 && bytes.toString('base64url') === first && Buffer.from(token, 'utf8').equals(bytes);
  // The client must also offer a real protocol, because the answer has to name one.
  if (!isWell || (token !== '' && all.length === encoded.length)) throw unauthorized();
  return token === '' ? undefined : token;
}

/** The 401 error for every request without valid credentials. */
function unauthorized(): StatusError {
  return newStatusError(401, 'Unauthorized', 'Unauthorized');
}
