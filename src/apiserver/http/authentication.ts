import { X509Certificate } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { newStatusError, type StatusError } from '../../api/index.ts';
import type { AuthorizationAttributes, UserInfo } from '../attributes.ts';
import type { ApiServer } from '../server.ts';
import { authenticatedGroup } from '../well-known.ts';
import type { ConnectionIdentity } from './exchange.ts';
import { headerList, percentDecoded, wantedUser } from './impersonation-headers.ts';

const unauthenticated = 'system:unauthenticated';
/** Kubernetes: user.CredentialIDKey. */
const credentialId = 'authentication.kubernetes.io/credential-id';
/** This attribute of a certificate's subject contains a uid. Kubernetes: x509.CommonNameUserConversion. */
const uidAttribute = '1.3.6.1.4.1.57683.2';
/** The name in the front proxy's certificate. Kubernetes: --requestheader-allowed-names. */
const frontProxyName = 'front-proxy-client';
const spaceWarning = 'the provided Authorization header contains extra space before the bearer token, and is ignored';

const anonymous: UserInfo = { name: 'system:anonymous', groups: [unauthenticated] };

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

/** The user in a client certificate: CN is the name, each O a group. Kubernetes: x509.CommonNameUserConversion. */
export function identifyConnection(socket: TLSSocket, frontProxyAuthority?: X509Certificate): ConnectionIdentity {
  const certificate = socket.getPeerCertificate();
  if (certificate === null || Object.keys(certificate).length === 0) return { user: undefined, refused: false };
  if (!socket.authorized) return { user: undefined, refused: true };
  const subject = certificate.subject as Readonly<Record<string, string | string[] | undefined>>;
  const last = (value: string | string[] | undefined) => (Array.isArray(value) ? value.at(-1) : value);
  const name = last(subject['CN']);
  if (frontProxyAuthority !== undefined && isIssuedBy(certificate.raw, frontProxyAuthority)) {
    // The front proxy is not a user itself. Its headers name the user.
    return { user: undefined, refused: true, ...(name === frontProxyName ? { isFrontProxy: true } : {}) };
  }
  if (name === undefined || name === '') return { user: undefined, refused: false };
  const { O } = subject;
  const groups = O === undefined ? [] : Array.isArray(O) ? O : [O];
  const uid = last(subject[uidAttribute]);
  const extra = { [credentialId]: [`X509SHA256=${certificate.fingerprint256.replaceAll(':', '').toLowerCase()}`] };
  return {
    user: {
      name,
      ...(uid === undefined ? {} : { uid }),
      groups: groups.includes(authenticatedGroup) ? groups : [...groups, authenticatedGroup],
      extra,
    },
    refused: false,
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
  const tokens = [bearerToken(headers), protocolToken(headers)].filter((token) => token !== undefined);
  const [token] = tokens;
  if (token === undefined) {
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
  const name = single(headers['x-remote-user']);
  if (name === undefined || name === '') return undefined;
  const uid = single(headers['x-remote-uid']);
  const groups = headerList(headers['x-remote-group']);
  const extra: Record<string, string[]> = Object.create(null) as Record<string, string[]>;
  for (const header in headers) {
    if (header.startsWith('x-remote-extra-'))
      extra[percentDecoded(header.slice('x-remote-extra-'.length))] = headerList(headers[header]);
  }
  return {
    name,
    ...(uid ? { uid } : {}),
    groups: groups.includes(authenticatedGroup) || name === anonymous.name ? groups : [...groups, authenticatedGroup],
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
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
  const protocols = single(headers['sec-websocket-protocol']);
  if (
    protocols === undefined ||
    !protocols.includes(tokenProtocolPrefix) ||
    headers.upgrade?.toLowerCase() !== 'websocket'
  )
    return undefined;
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

/** The user that the Impersonate headers name, or undefined if there are none. Throws 400 or 403. */
export function impersonate(
  apiServer: ApiServer,
  user: UserInfo,
  headers: IncomingHttpHeaders,
  attributes: () => AuthorizationAttributes,
): ReturnType<ApiServer['impersonate']> | undefined {
  const wanted = wantedUser(headers);
  if (wanted === undefined) return undefined;
  if (wanted.name === '')
    throw newStatusError(400, 'BadRequest', `requested ${goText(wanted)} without impersonating a user name`);
  return apiServer.impersonate(user, wanted, attributes());
}

/** A user.DefaultInfo as Go's %#v prints it. */
function goText({ name, uid = '', groups, extra }: UserInfo): string {
  const list = (items: readonly string[]) => `[]string{${items.map(quote).join(', ')}}`;
  const entries = Object.entries(extra ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  const map =
    extra === undefined ? '(nil)' : `{${entries.map(([key, values]) => `${quote(key)}:${list(values)}`).join(', ')}}`;
  return `&user.DefaultInfo{Name:${quote(name)}, UID:${quote(uid)}, Groups:${groups.length === 0 ? '[]string(nil)' : list(groups)}, Extra:map[string][]string${map}}`;
}

const quote = (text: string): string => JSON.stringify(text);

function single(value: string | string[] | undefined): string | undefined {
  return Array.isArray(value) ? value[0] : value;
}

/** The 401 error for every request without valid credentials. */
function unauthorized(): StatusError {
  return newStatusError(401, 'Unauthorized', 'Unauthorized');
}
