import type { Certificate, TlsConnection, TlsError, TlsIdentity } from '../../../platform/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import type { ClientRequest } from '../../lib/http/http-client.ts';
import { certificateTime, describeDistrust, readPemFile } from '../../lib/http/certificate-trust.ts';
import { CurlError } from './error.ts';

/** curl's options for TLS. The three names are files. */
export interface TlsOptions {
  readonly cacert: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly isInsecure: boolean;
  readonly versionMin: 'TLSv1.2' | 'TLSv1.3' | undefined;
  /** Writes a line of -v. */
  readonly say: (line: string) => void;
}

const advice = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.`;

/** How curl shakes hands with a host. Throws CurlError, and so does its check. */
export function tlsFor(process: Process, host: string, options: TlsOptions): ClientRequest['tls'] {
  const { cacert = process.variable('CURL_CA_BUNDLE') ?? process.variable('SSL_CERT_FILE'), isInsecure } = options;
  const authoritiesPem = cacert === undefined || isInsecure ? undefined : (readPemFile(process, cacert) ?? '');
  if (authoritiesPem !== undefined && process.system.host.tls.readCertificate(authoritiesPem) === undefined)
    throw new CurlError(77, `error setting certificate file: ${cacert}`);
  return {
    serverName: host,
    protocols: ['http/1.1'],
    authoritiesPem,
    identity: identityOf(process, options),
    check(connection) {
      if (connection.version < (options.versionMin ?? ''))
        throw new CurlError(35, 'TLS connect error: error:0A00042E:SSL routines::tlsv1 alert protocol version');
      options.say('ALPN: curl offers http/1.1');
      if (authoritiesPem !== undefined) options.say(` CAfile: ${cacert}`);
      check(connection, host, options);
    },
  };
}

/** curl's error for a failed handshake. */
export function toCurlError({ reason }: TlsError, place: string): CurlError {
  if (reason === '') return new CurlError(35, `OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to ${place}`);
  const number = reason === 'wrong version number' ? '0A00010B:' : '';
  return new CurlError(35, `TLS connect error: error:${number}SSL routines::${reason}`);
}

function identityOf(process: Process, { cert, key = cert }: TlsOptions): TlsIdentity | undefined {
  if (cert === undefined || key === undefined) return undefined;
  const identity = { certificatePem: readPemFile(process, cert) ?? '', keyPem: readPemFile(process, key) ?? '' };
  const problem = process.system.host.tls.checkIdentity(identity);
  if (problem === 'certificate')
    throw new CurlError(
      58,
      `could not load PEM client certificate from ${cert} (no key found, wrong pass phrase, or wrong file format?)`,
    );
  if (problem !== undefined) throw new CurlError(58, `unable to set private key file: '${key}' type PEM`);
  return identity;
}

function check({ peer, distrust, ...agreed }: TlsConnection, host: string, { isInsecure, say }: TlsOptions): void {
  const [number, text] = describeDistrust(distrust);
  if (peer === undefined || (distrust !== undefined && !isInsecure))
    throw new CurlError(60, `SSL certificate problem: ${text}${advice}`);
  say(`SSL connection using ${agreed.version} / ${agreed.cipher}`);
  say(`ALPN: server ${agreed.protocol ? `accepted ${agreed.protocol}` : 'did not agree on a protocol. Uses default.'}`);
  say('Server certificate:');
  say(` subject: ${peer.subject.join('; ')}`);
  say(` start date: ${certificateTime(peer.notBeforeMs)}`);
  say(` expire date: ${certificateTime(peer.notAfterMs)}`);
  if (!isInsecure) say(checkName(peer, host));
  say(` issuer: ${peer.issuer.join('; ')}`);
  say(
    number === 0
      ? ' SSL certificate verify ok.'
      : ` SSL certificate verify result: ${text} (${number}), continuing anyway.`,
  );
}

/** Returns the line of -v. */
function checkName(peer: Certificate, host: string): string {
  const name = peer.nameFor(host);
  const hasNames = peer.alternativeNames.length > 0;
  const isAddress = /^[\d.]+$/.test(host);
  if (name !== undefined && !hasNames) return ` common name: ${name} (matched)`;
  if (name !== undefined)
    return ` subjectAltName: host "${host}" matched cert's ${isAddress ? 'IP address!' : `"${name}"`}`;
  const commonName = peer.subject.find((part) => part.startsWith('CN='))?.slice(3) ?? '';
  const problem = hasNames
    ? `no alternative certificate subject name matches target ${isAddress ? 'ipv4 address' : 'hostname'}`
    : `certificate subject name '${commonName}' does not match target hostname`;
  throw new CurlError(60, `SSL: ${problem} '${host}'${advice}`);
}
