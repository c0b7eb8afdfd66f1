import { concatBytes, decodeBase64, decodeText, encodeText, messageOf, ownValue } from '../../base/index.ts';
import type { TlsConnection } from '../../platform/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { defineSubcommand, flag, hostOf, loaded, parseUrl, sendRequest, UsageError } from '../../linux/lib/index.ts';
import { jsonField } from '../apps/json-field.ts';
import { log, readText } from '../apps/web-app.ts';

interface Jwt {
  readonly header: unknown;
  readonly claims: unknown;
  readonly signed: Uint8Array<ArrayBuffer>;
  readonly signature: Uint8Array<ArrayBuffer>;
}

const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';
const documentBytesMax = 1024 * 1024;
const clockSkewSeconds = 60;

const algorithms: Readonly<Record<string, { name: string; hash: string; namedCurve?: string }>> = {
  RS256: { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' },
  ES256: { name: 'ECDSA', hash: 'SHA-256', namedCurve: 'P-256' },
};

/**
 * `agnhost test-service-account-issuer-discovery`: verifies a token as an OpenID Connect client does, with the keys
 * that its issuer publishes. It shares no code with the API server, whose work it checks.
 */
export const issuerDiscovery = defineSubcommand({
  summary: "Verify a ServiceAccount token with its issuer's keys",
  flags: {
    path: flag.text('--token-path FILE', 'The file with the token'),
    audience: flag.text('--audience NAME', 'The audience that the token must have'),
  },
  async run(process, { path, audience }, operands) {
    if (!path || !audience || operands.length > 0)
      throw new UsageError('expected --token-path and --audience, and no arguments');
    try {
      const token = parseJwt(readFile(process, path).trim());
      checkClaims(token.claims, audience, process.system.nowMs() / 1000);
      const keys = await discoverKeys(process, String(jsonField(token.claims, 'iss')));
      const matches = await loaded(process, Promise.all(keys.map((key) => isSignedWith(token, key))));
      if (!matches.includes(true)) throw new Error("none of the issuer's keys has signed the token");
      log(process, `OK: the token is valid: ${JSON.stringify(token.claims)}`);
      return 0;
    } catch (error) {
      if (process.exitCode !== undefined) throw error;
      log(process, messageOf(error));
      return 1;
    }
  },
});

function readFile(process: Process, path: string): string {
  const content = readText(process, process.path(path));
  if (content === undefined) throw new Error(`open ${path}: no such file or directory`);
  return content;
}

function parseJwt(token: string): Jwt {
  const [header, claims, signature, ...extra] = token.split('.').map((part) =>
    decodeBase64(
      part
        .replaceAll('-', '+')
        .replaceAll('_', '/')
        .padEnd(Math.ceil(part.length / 4) * 4, '='),
    ),
  );
  if (!header || !claims || !signature || extra.length > 0) throw new Error('the file holds no JSON Web Token');
  return {
    header: JSON.parse(decodeText(header)),
    claims: JSON.parse(decodeText(claims)),
    signed: new Uint8Array(encodeText(token.slice(0, token.lastIndexOf('.')))),
    signature: new Uint8Array(signature),
  };
}

function checkClaims(claims: unknown, audience: string, nowSeconds: number): void {
  const audiences = [jsonField(claims, 'aud')].flat();
  if (!audiences.includes(audience))
    throw new Error(`the token is for ${JSON.stringify(audiences)}, not "${audience}"`);
  const expiry = jsonField(claims, 'exp');
  if (typeof expiry !== 'number' || expiry < nowSeconds) throw new Error('the token has expired');
  if (Number(jsonField(claims, 'nbf')) > nowSeconds + clockSkewSeconds) throw new Error('the token is not valid yet');
}

async function discoverKeys(process: Process, issuer: string): Promise<readonly object[]> {
  const configuration = await getJson(process, `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`);
  if (jsonField(configuration, 'issuer') !== issuer) throw new Error(`${issuer} describes another issuer`);
  const keys = jsonField(await getJson(process, String(jsonField(configuration, 'jwks_uri'))), 'keys');
  return Array.isArray(keys) ? keys : [];
}

/** Sends the pod's own token, and so only talks to servers that the cluster's authority has signed. */
async function getJson(process: Process, address: string): Promise<unknown> {
  const url = parseUrl(address);
  if (url?.scheme !== 'https') throw new Error(`"${address}" is not an HTTPS URL`);
  const check = ({ distrust, peer }: TlsConnection): void => {
    if (distrust !== undefined || peer?.nameFor(url.host) === undefined)
      throw new Error(`Get "${address}": the cluster's authority has not certified ${url.host}`);
  };
  const response = await sendRequest(process, {
    ...url,
    method: 'GET',
    headers: [
      ['Host', hostOf(url)],
      ['Authorization', `Bearer ${readFile(process, `${accountFolder}/token`)}`],
    ],
    tls: { serverName: url.host, authoritiesPem: readFile(process, `${accountFolder}/ca.crt`), check },
  });
  if (response.status !== 200) throw new Error(`Get "${address}": ${response.head.startLine}`);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response.body) {
    bytes += chunk.length;
    if (bytes > documentBytesMax) throw new Error(`Get "${address}": the response is larger than 1 MiB`);
    chunks.push(chunk);
  }
  response.close();
  return JSON.parse(decodeText(concatBytes(chunks)));
}

async function isSignedWith({ header, signed, signature }: Jwt, key: object): Promise<boolean> {
  const algorithm = ownValue(algorithms, String(jsonField(header, 'alg')));
  if (algorithm === undefined) throw new Error('the token is signed with neither RS256 nor ES256');
  const keyId = jsonField(header, 'kid');
  if (keyId !== undefined && keyId !== jsonField(key, 'kid')) return false;
  const publicKey = await crypto.subtle.importKey('jwk', key, algorithm, false, ['verify']);
  return crypto.subtle.verify(algorithm, publicKey, signature, signed);
}
