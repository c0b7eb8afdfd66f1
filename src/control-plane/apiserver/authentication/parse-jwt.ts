import { decodeBase64, decodeText } from '../../../base/index.ts';
import { parseObject } from '../parse-object.ts';
import type { TokenClaims } from './token-signer-types.ts';

/** The parts of a JSON Web Token. Don't trust them before the signature is checked. RFC 7515. */
export interface CompactToken {
  readonly header: Readonly<Record<string, unknown>>;
  readonly claims: TokenClaims;
  /** The bytes that were signed, as text. */
  readonly signed: string;
  readonly signature: Uint8Array;
}

/** Returns undefined if the text is not a JSON Web Token in compact form. */
export function parseCompactToken(token: string): CompactToken | undefined {
  const [head, payload, signature, ...more] = token.split('.');
  if (head === undefined || payload === undefined || signature === undefined || more.length > 0) return undefined;
  const [header, claims, bytes] = [decodeObject(head), decodeObject(payload), decodeBase64Url(signature)];
  return header === undefined || claims === undefined || bytes === undefined
    ? undefined
    : { header, claims, signed: `${head}.${payload}`, signature: bytes };
}

function decodeObject(part: string): Readonly<Record<string, unknown>> | undefined {
  const bytes = decodeBase64Url(part);
  return bytes === undefined ? undefined : parseObject(decodeText(bytes));
}

/** Decodes base64url without padding. It is as strict as Go's RawURLEncoding. */
function decodeBase64Url(text: string): Uint8Array | undefined {
  if (!/^[A-Za-z0-9_-]*$/.test(text) || text.length % 4 === 1) return undefined;
  return decodeBase64(`${text.replaceAll('-', '+').replaceAll('_', '/')}${'='.repeat((4 - (text.length % 4)) % 4)}`);
}
