import { decodeBase64, decodeText, encodeBase64, encodeText } from '../../../base/index.ts';
import { parseTime, type Secret } from '../../../kubernetes/api/index.ts';
import { hmacSha256 } from '../../../platform/index.ts';

export const tokenNamespace = 'kube-system';
export const tokenSecretType = 'bootstrap.kubernetes.io/token';
/** The ConfigMap from which a new node learns the cluster's address and authority. */
export const clusterInfoName = { namespace: 'kube-public', name: 'cluster-info' } as const;
/** In cluster-info, the token's id follows this. */
export const signatureKeyPrefix = 'jws-kubeconfig-';

/** The two halves of ID.SECRET. */
export interface BootstrapToken {
  readonly id: string;
  readonly secret: string;
}

/** Returns undefined if the string does not have the form of a token. */
export function parseBootstrapToken(text: string): BootstrapToken | undefined {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(text) ?? [];
  return id === undefined || secret === undefined ? undefined : { id, secret };
}

/** True if the Secret has the type and namespace of a bootstrap token. */
export const isBootstrapSecret = ({ type, metadata }: Secret): boolean =>
  type === tokenSecretType && metadata.namespace === tokenNamespace;

/** A value of a token's Secret, or ''. */
export const tokenField = ({ data }: Secret, key: string): string =>
  decodeText(decodeBase64(data?.[key] ?? '') ?? new Uint8Array());

/** The token in a Secret. Undefined if it is malformed, or does not fit the Secret's name. */
export function tokenInSecret(secret: Secret): BootstrapToken | undefined {
  const token = parseBootstrapToken(`${tokenField(secret, 'token-id')}.${tokenField(secret, 'token-secret')}`);
  return secret.metadata.name === `bootstrap-token-${token?.id}` ? token : undefined;
}

/** Infinity if the token never expires. A malformed time is in the past. */
export function tokenExpiryMs(secret: Secret): number {
  const expiration = tokenField(secret, 'expiration');
  return expiration === '' ? Infinity : parseTime(expiration) || 0;
}

/** A JWS without its payload. Kubernetes: cluster-bootstrap/token/jws, ComputeDetachedSignature. */
export function detachedSignature(content: string, { id, secret }: BootstrapToken): string {
  const header = base64Url(encodeText(JSON.stringify({ alg: 'HS256', kid: id })));
  return `${header}..${base64Url(hmacSha256(secret, `${header}.${base64Url(encodeText(content))}`))}`;
}

const base64Url = (bytes: Uint8Array) =>
  encodeBase64(bytes).replaceAll('=', '').replaceAll('+', '-').replaceAll('/', '_');
