// This is not TLS. Each end shows its certificates, and the bytes then pass in the clear. Nobody proves to the other
// that it has its key: createSecureContext has checked that, in the same tab.
import { codedError } from '../net/driver.ts';
import type { X509Certificate } from '../node/crypto.ts';
import { type ContextOptions, certificateOf, type SecureContext } from './context.ts';
import { alerts, type Records, recordTypes, sslError } from './records.ts';
import type { NamedCertificate } from './trust.ts';

/** The options of both ends. */
export interface TlsOptions extends ContextOptions {
  readonly isServer?: boolean | undefined;
  readonly secureContext?: SecureContext | undefined;
  readonly ALPNProtocols?: readonly string[] | undefined;
  readonly servername?: string | undefined;
  readonly host?: string | null | undefined;
  readonly requestCert?: boolean | undefined;
  readonly rejectUnauthorized?: boolean | undefined;
  readonly checkServerIdentity?: ((host: string, certificate: NamedCertificate) => Error | undefined) | undefined;
  readonly SNICallback?: (name: string, done: (error: Error | null, context?: SecureContext) => void) => void;
}

/** What a handshake has found out. */
export interface Agreement {
  readonly shown: readonly X509Certificate[];
  readonly authorities: readonly X509Certificate[];
  readonly protocol: string | undefined;
  readonly serverName: string | undefined;
}

interface Message {
  readonly serverName?: string | undefined;
  readonly protocols?: readonly string[] | undefined;
  readonly chain?: readonly string[];
  readonly wantsCertificate?: boolean | undefined;
}

/** A ClientHello up to its extensions: version, random bytes, no session, one cipher, no compression. RFC 8446, 4.1.2. */
const helloStart = Buffer.from(`0303${'00'.repeat(32)}00000213020100`, 'hex');
/** The heads of the handshake and of the extensions come on top of that. */
const extensionsAt = 4 + helloStart.length + 2;
/** nginx reads server_name to pass TLS through. Our own message is in an extension for private use. */
const extensionTypes = { serverName: 0, message: 0xff80 };

/** The client's part. */
export async function greetServer(records: Records, context: SecureContext, options: TlsOptions): Promise<Agreement> {
  const serverName = options.servername || undefined;
  await records.write(recordTypes.handshake, clientHello({ serverName, protocols: options.ALPNProtocols }));
  const answer = decode(await receive(records));
  await records.write(recordTypes.handshake, encode({ chain: answer.wantsCertificate ? chainOf(context) : [] }));
  const shown = (answer.chain ?? []).map(certificateOf);
  return { shown, authorities: context.authorities, protocol: answer.protocols?.[0], serverName };
}

/** The server's part. */
export async function greetClient(records: Records, first: SecureContext, options: TlsOptions): Promise<Agreement> {
  const refuse = async (alert: { readonly number: number }, reason: string): Promise<never> => {
    await records.write(recordTypes.alert, Uint8Array.of(2, alert.number));
    throw sslError(reason);
  };
  const { serverName, protocols: offered = [] } = readClientHello(await receive(records));
  const context = (await chooseContext(serverName, options)) ?? first;
  const { ALPNProtocols: own = [], requestCert: wantsCertificate } = options;
  const protocols = own.filter((protocol) => offered.includes(protocol));
  if (context.chain.length === 0) return refuse(alerts.noCertificate, 'no suitable signature algorithm');
  if (own.length > 0 && offered.length > 0 && protocols.length === 0)
    return refuse(alerts.noProtocol, 'no application protocol');
  await records.write(recordTypes.handshake, encode({ chain: chainOf(context), protocols, wantsCertificate }));
  const shown = (decode(await receive(records)).chain ?? []).map(certificateOf);
  if (wantsCertificate && options.rejectUnauthorized !== false && shown.length === 0)
    return refuse(alerts.noClientCertificate, 'peer did not return a certificate');
  return { shown, authorities: context.authorities, protocol: protocols[0], serverName };
}

function chooseContext(name: string | undefined, { SNICallback }: TlsOptions): Promise<SecureContext | undefined> {
  return new Promise((resolve, reject) => {
    if (name === undefined || SNICallback === undefined) resolve(undefined);
    else SNICallback(name, (error, context) => (error ? reject(error) : resolve(context)));
  });
}

async function receive(records: Records): Promise<Buffer> {
  const payload = await records.read(recordTypes.handshake);
  if (payload !== undefined) return payload;
  throw codedError('ECONNRESET', 'Client network socket disconnected before secure TLS connection was established');
}

function clientHello(message: Message): Buffer {
  const sized = (...parts: Buffer[]) => {
    const bytes = Buffer.concat(parts);
    return Buffer.concat([uint16(bytes.length), bytes]);
  };
  const name = message.serverName;
  const serverName =
    name === undefined
      ? []
      : [uint16(extensionTypes.serverName), sized(sized(Buffer.alloc(1), sized(Buffer.from(name))))];
  const extensions = sized(...serverName, uint16(extensionTypes.message), sized(encode(message)));
  return Buffer.concat([Buffer.from([1, 0]), sized(helloStart, extensions)]);
}

function readClientHello(hello: Buffer): Message {
  for (let at = extensionsAt; at + 4 <= hello.length; at += 4 + hello.readUInt16BE(at + 2))
    if (hello.readUInt16BE(at) === extensionTypes.message) return decode(hello.subarray(at + 4));
  throw sslError('unsupported protocol');
}

function uint16(number: number): Buffer {
  return Buffer.from([number >> 8, number & 255]);
}

function chainOf({ chain }: SecureContext): string[] {
  return chain.map(({ raw }) => raw.toString('base64'));
}

/** The empty line makes a plain HTTP server answer at once. */
function encode(message: Message): Buffer {
  return Buffer.from(`${JSON.stringify(message)}\r\n\r\n`);
}

function decode(bytes: Buffer): Message {
  try {
    return { ...JSON.parse(bytes.toString()) };
  } catch {
    throw sslError('unexpected message');
  }
}
