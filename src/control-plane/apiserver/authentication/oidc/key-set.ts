import { decodeText } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { Outbound, OutboundResult } from '../../outbound-types.ts';
import { parseObject } from '../../parse-object.ts';
import type { CompactToken } from '../parse-jwt.ts';
import type { JsonWebKey, JsonWebSignatures } from '../token-signer-types.ts';

/** Kubernetes: the timeout of oidc's http.Client. */
const timeoutMs = 30_000;
/** The wait after a failed discovery. Kubernetes: oidc polls every ten seconds. */
const retryMs = 10_000;
const answerBytesMax = 1024 * 1024;
/** At most this many keys of an issuer are used. */
const keysMax = 100;
/** Keys are fetched again a little before they expire. go-oidc: keysExpiryDelta. */
const expiryDeltaMs = 30_000;

export interface KeySetOptions {
  readonly outbound: Outbound;
  readonly signatures: JsonWebSignatures;
  readonly clock: Clock;
  readonly issuer: string;
  readonly discoveryUrl: string;
  readonly certificateAuthority: string | undefined;
}

/** The keys of an issuer, fetched again when no known key fits a token. go-oidc: remoteKeySet. */
export class RemoteKeySet {
  private readonly options: KeySetOptions;
  private keysUrl: string | undefined;
  private keys: readonly JsonWebKey[] = [];
  private freshUntilMs = 0;
  private failedAtMs = -retryMs;
  private inFlight: Promise<string | undefined> | undefined;

  constructor(options: KeySetOptions) {
    this.options = options;
  }

  /** Returns undefined if one of the keys has signed the token, otherwise the reason for the refusal. Never rejects. */
  async problemWith(token: CompactToken): Promise<string | undefined> {
    if (this.isSigned(token)) return undefined;
    if (
      this.keysUrl === undefined &&
      this.inFlight === undefined &&
      this.failedAtMs + retryMs > this.options.clock.nowMs()
    )
      return notInitialized;
    if (this.keysUrl !== undefined && this.options.clock.nowMs() + expiryDeltaMs <= this.freshUntilMs)
      return wrongSignature;
    const problem = await (this.inFlight ??= this.refresh());
    if (problem !== undefined) return problem;
    return this.isSigned(token) ? undefined : wrongSignature;
  }

  private isSigned({ header, signed, signature }: CompactToken): boolean {
    const { kid, alg } = header;
    return this.keys.some(
      (key) =>
        (typeof kid !== 'string' || kid === '' || key.kid === kid) &&
        this.options.signatures.verify(String(alg), key, signed, signature),
    );
  }

  private async refresh(): Promise<string | undefined> {
    try {
      this.keysUrl ??= await this.discover();
      if (this.keysUrl === undefined) {
        this.failedAtMs = this.options.clock.nowMs();
        return notInitialized;
      }
      const answer = await this.get(this.keysUrl);
      if (!answer.done) return `${notFetched}: get keys failed Get ${JSON.stringify(this.keysUrl)}: ${answer.message}`;
      if (answer.code !== 200) return `${notFetched}: get keys failed: ${answer.code}`;
      const keys = parseObject(decodeText(answer.body))?.['keys'];
      if (!Array.isArray(keys)) return `${notFetched}: failed to decode keys`;
      this.keys = keys.filter((key): key is JsonWebKey => typeof key === 'object' && key !== null).slice(0, keysMax);
      const seconds = Number(/(?:^|[,\s])max-age=(\d+)/.exec(answer.headers['cache-control'] ?? '')?.[1] ?? 0);
      this.freshUntilMs = this.options.clock.nowMs() + seconds * 1000;
      return undefined;
    } finally {
      this.inFlight = undefined;
    }
  }

  /** Finds the URL of the keys. go-oidc: NewProvider. */
  private async discover(): Promise<string | undefined> {
    const answer = await this.get(this.options.discoveryUrl);
    if (!answer.done || answer.code !== 200) return undefined;
    const { issuer, jwks_uri: url } = parseObject(decodeText(answer.body)) ?? {};
    return issuer === this.options.issuer && typeof url === 'string' && url.startsWith('https://') ? url : undefined;
  }

  private get(url: string): Promise<OutboundResult> {
    const { outbound, certificateAuthority } = this.options;
    return outbound.send({
      method: 'GET',
      url,
      headers: { accept: 'application/json' },
      timeoutMs,
      answerBytesMax,
      ...(certificateAuthority && { caBundle: certificateAuthority }),
    });
  }
}

const notInitialized = 'oidc: authenticator not initialized';
const notFetched = 'oidc: verify token: failed to verify signature: fetching keys oidc';
const wrongSignature = 'oidc: verify token: failed to verify signature: failed to verify id token signature';
