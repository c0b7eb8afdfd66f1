import type { ByteDuplex } from '../base/index.ts';

/**
 * Real TLS over any connection, and the certificates for it. Certificates are valid in the machine's time, not in the
 * lab's. In a simulated world the clock stands still while TLS computes, so a handshake takes no time.
 */
export interface Tls {
  /**
   * Shakes hands as a client. It trusts every server: the caller reads `distrust` and `peer`, and decides. Rejects with
   * a TlsError, or with the error of the connection. It has no time limit: to give up, cancel the connection's reader.
   */
  connect(connection: ByteDuplex, options?: TlsClientOptions): Promise<TlsConnection>;
  /** Shakes hands as a server. `choose` gets the name that the client asks for (SNI), or first ''. Rejects like connect. */
  accept(connection: ByteDuplex, choose: (serverName: string) => TlsSide): Promise<TlsConnection>;
  /** Reads the first certificate of a PEM text. Undefined if there is none. */
  readCertificate(pem: string): Certificate | undefined;
  /** What is wrong with a certificate and its key. Undefined if they belong together. */
  checkIdentity(identity: TlsIdentity): 'certificate' | 'key' | 'mismatch' | undefined;
  /** The machine's time, in which certificates are valid. */
  nowMs(): number;
  /** Makes a private key (PKCS #8 PEM). Default: P-256. */
  makeKey(kind?: KeyKind): Promise<string>;
  /** Makes a self-signed certificate (PEM) that is valid from now on. Throws TlsError if the key can't be read. */
  makeCertificate(spec: CertificateSpec): string;
}

/** The bits of an RSA key, or a curve. */
export type KeyKind = number | 'P-256' | 'P-384' | 'P-521' | 'ed25519';

/** A certificate with its chain, and its private key. Both are PEM. */
export interface TlsIdentity {
  readonly certificatePem: string;
  readonly keyPem: string;
}

/** One end of a connection. Use the same object for many connections: it is parsed only once. */
export interface TlsSide {
  readonly identity?: TlsIdentity | undefined;
  /** The authorities that this end trusts (PEM). A server that has some asks its clients for a certificate. */
  readonly authoritiesPem?: string | undefined;
  /** Default: both. The site's TLS speaks 1.3 in any case. */
  readonly onlyVersion?: 'TLSv1.2' | 'TLSv1.3' | undefined;
  /** ALPN, the best first: `h2`, `http/1.1`. */
  readonly protocols?: readonly string[];
}

export interface TlsClientOptions extends TlsSide {
  /** Sent as SNI, unless it is an address. */
  readonly serverName?: string;
}

/** The plain bytes of a connection whose handshake is done. */
export interface TlsConnection extends ByteDuplex {
  /** For example `TLSv1.3`. */
  readonly version: string;
  readonly cipher: string;
  /** What ALPN has chosen. */
  readonly protocol: string | undefined;
  /** The name that the client asked for, or ''. */
  readonly serverName: string;
  /** The certificate of the other end. */
  readonly peer: Certificate | undefined;
  /** Why the authorities don't vouch for `peer`, as OpenSSL's code: `CERT_HAS_EXPIRED`. Names are not compared. */
  readonly distrust: string | undefined;
  /**
   * Resolves when the writer has ended and all its bytes are on the connection below, or when that is broken. TLS passes
   * bytes on later than they are written, so a server waits for this before it exits.
   */
  readonly flushed: Promise<void>;
}

export interface Certificate {
  /** For example `['CN=shop.localhost', 'O=shop']`. */
  readonly subject: readonly string[];
  readonly issuer: readonly string[];
  /** For example `['DNS:shop.localhost', 'IP Address:10.96.0.1']`. */
  readonly alternativeNames: readonly string[];
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  /** Hexadecimal. */
  readonly serialNumber: string;
  /** SHA-256, as `AB:CD:…`. */
  readonly fingerprint: string;
  readonly key: { readonly type: string; readonly bits: number };
  readonly isAuthority: boolean;
  readonly pem: string;
  /** The name in the certificate that stands for this host or address. The CN counts only without alternative names. */
  nameFor(host: string): string | undefined;
}

export interface CertificateSpec {
  readonly keyPem: string;
  /** Pairs such as `['CN', 'shop.localhost']`. Known are C, ST, L, O, OU and CN. */
  readonly subject: readonly (readonly [string, string])[];
  /** Host names and IPv4 addresses. */
  readonly alternativeNames: readonly string[];
  readonly days: number;
}

/** TLS has failed. `reason` is OpenSSL's, such as `wrong version number`. It is '' if the other end has just hung up. */
export class TlsError extends Error {
  readonly reason: string;
  constructor(reason: string) {
    super(reason === '' ? 'EOF' : `tls: ${reason}`);
    this.name = 'TlsError';
    this.reason = reason;
  }
}
