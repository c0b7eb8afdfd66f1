import { encodeBase64, encodeHex, encodeText, ownValue } from '../../../../base/index.ts';
import { NetworkError } from '../../../network/index.ts';
import { type Certificate, TlsError } from '../../../../platform/index.ts';
import { FileError } from '../../files/inodes.ts';
import type { Process, Program } from '../../process/process.ts';
import { hangUp } from '../connections.ts';
import { certificateTime, describeDistrust, readPemFile } from '../http/certificate-trust.ts';
import { md5Crypt, saltLetters } from '../password-hash.ts';
import { doWork } from '../cpu-and-memory.ts';

/** Options by their names without the dash. '' has the other words. */
type Flags = ReadonlyMap<string, readonly string[]>;

interface Command {
  /** Its options. Those with a value end with a colon. */
  readonly options: string;
  run(process: Process, flags: Flags): Promise<void>;
}

/** openssl ends with this message. */
class OpensslError extends Error {}

const commands: Readonly<Record<string, Command>> = {
  req: {
    options: 'x509 new nodes noenc sha256 batch newkey: pkeyopt: key: keyout: out: subj: addext: days:',
    run: req,
  },
  genrsa: {
    options: 'out:',
    run: async (process, flags) =>
      emit(process, last(flags, 'out'), await newKey(process, `rsa:${last(flags, '') ?? 2048}`)),
  },
  x509: { options: 'in: noout text subject issuer dates startdate enddate serial fingerprint sha256 ext:', run: x509 },
  s_client: { options: 'connect: servername: CAfile: showcerts', run: showServer },
  passwd: { options: 'apr1 1 salt: stdin', run: passwd },
  rand: { options: 'hex base64', run: rand },
  version: {
    options: '',
    run: (process) => process.print('OpenSSL, as the lab has it: a few commands for certificates\n'),
  },
};

/** The few commands of openssl that make and show a self-signed certificate, a password or random bytes. */
export const openssl: Program = async (process) => {
  const [, name = '', ...args] = process.args;
  const command = ownValue(commands, name);
  try {
    if (command === undefined)
      throw new OpensslError(`The lab's openssl has only: ${Object.keys(commands).join(', ')}`);
    await command.run(process, readFlags(name, command.options.split(' '), args));
    return 0;
  } catch (error) {
    if (![OpensslError, TlsError, NetworkError, FileError].some((kind) => error instanceof kind)) throw error;
    return process.complain((error as Error).message);
  }
};

function readFlags(name: string, known: readonly string[], args: string[]): Flags {
  const flags = new Map<string, string[]>();
  for (let arg = args.shift(); arg !== undefined; arg = args.shift()) {
    const option = arg.startsWith('-') ? arg.slice(1) : '';
    const hasValue = known.includes(`${option}:`);
    if (option !== '' && !hasValue && !known.includes(option))
      throw new OpensslError(
        `${name}: The lab's openssl has no option ${arg}. It has: -${known.join(' -').replaceAll(':', '')}`,
      );
    flags.set(option, [...(flags.get(option) ?? []), hasValue ? (args.shift() ?? '') : arg]);
  }
  return flags;
}

async function req(process: Process, flags: Flags): Promise<void> {
  if (!flags.has('x509'))
    throw new OpensslError("req: The lab's openssl makes only self-signed certificates: add -x509");
  const [start, ...parts] = (last(flags, 'subj') ?? '').split('/');
  const subject = parts.filter((part) => part !== '').map((part) => /^(C|ST|L|O|OU|CN)=(.{1,64})$/.exec(part));
  if (start !== '' || subject.length === 0 || subject.includes(null))
    throw new OpensslError('req: Give a subject such as -subj /CN=shop.localhost, with C, ST, L, O, OU or CN');
  const days = Number(last(flags, 'days') ?? 30);
  if (!Number.isInteger(days) || days < 1)
    throw new OpensslError(`req: Non-positive number "${last(flags, 'days')}" for option -days`);
  const alternativeNames = (flags.get('addext') ?? []).flatMap((extension) => {
    const names = /^subjectAltName ?=(.*)$/.exec(extension)?.[1]?.split(',') ?? [''];
    if (names.every((each) => /^ ?(?:DNS|IP):\S+$/.test(each))) return names.map((each) => each.split(':')[1] ?? '');
    throw new OpensslError("req: The lab's openssl adds only subjectAltName=DNS:NAME,IP:ADDRESS");
  });
  const given = last(flags, 'key');
  const keyPem = given === undefined ? await newKey(process, last(flags, 'newkey') ?? 'rsa') : read(process, given);
  const pairs = subject.map((match) => [match?.[1] ?? '', match?.[2] ?? ''] as const);
  const pem = process.system.host.tls.makeCertificate({ keyPem, subject: pairs, alternativeNames, days });
  if (given === undefined) await emit(process, last(flags, 'keyout') ?? 'privkey.pem', keyPem);
  await emit(process, last(flags, 'out'), pem);
}

function newKey(process: Process, kind: string): Promise<string> {
  const bits = kind === 'ec' ? undefined : Number(kind.slice('rsa:'.length) || 2048);
  if (!/^(?:ec|rsa(?::(?:2048|3072|4096))?)$/.test(kind))
    throw new OpensslError("The lab's openssl makes only these keys: rsa:2048, rsa:3072, rsa:4096, ec");
  return process.block(process.system.host.tls.makeKey(bits));
}

async function x509(process: Process, flags: Flags): Promise<void> {
  const path = last(flags, 'in');
  const pem = path === undefined ? await process.readAllText(0) : read(process, path);
  const certificate = process.system.host.tls.readCertificate(pem);
  if (certificate === undefined) throw new OpensslError(`Could not read certificate from ${path ?? '<stdin>'}`);
  const startdate = `notBefore=${certificateTime(certificate.notBeforeMs)}\n`;
  const enddate = `notAfter=${certificateTime(certificate.notAfterMs)}\n`;
  const texts: Readonly<Record<string, string>> = {
    text: describe(certificate),
    subject: `subject=${certificate.subject.join(', ')}\n`,
    issuer: `issuer=${certificate.issuer.join(', ')}\n`,
    startdate,
    enddate,
    dates: startdate + enddate,
    serial: `serial=${certificate.serialNumber}\n`,
    fingerprint: `sha256 Fingerprint=${certificate.fingerprint}\n`,
    ext: namesOf(certificate, ''),
  };
  await process.print(
    [...flags.keys()].map((flag) => texts[flag] ?? '').join('') + (flags.has('noout') ? '' : certificate.pem),
  );
}

/** As -text, without the bytes of the key and of the signature. */
function describe(certificate: Certificate): string {
  const { serialNumber, issuer, subject, key, notBeforeMs, notAfterMs, isAuthority } = certificate;
  return `Certificate:
    Data:
        Serial Number:
            ${serialNumber.toLowerCase().replace(/..(?!$)/g, '$&:')}
        Issuer: ${issuer.join(', ')}
        Validity
            Not Before: ${certificateTime(notBeforeMs)}
            Not After : ${certificateTime(notAfterMs)}
        Subject: ${subject.join(', ')}
        Subject Public Key Info:
            Public Key Algorithm: ${{ rsa: 'rsaEncryption', ec: 'id-ecPublicKey' }[key.type] ?? key.type}
                Public-Key: (${key.bits} bit)
        X509v3 extensions:
            X509v3 Basic Constraints:
                CA:${isAuthority ? 'TRUE' : 'FALSE'}
${namesOf(certificate, ' '.repeat(12))}`;
}

function namesOf({ alternativeNames }: Certificate, indent: string): string {
  if (alternativeNames.length === 0) return '';
  return `${indent}X509v3 Subject Alternative Name: \n${indent}    ${alternativeNames.join(', ')}\n`;
}

/** Shakes hands, shows the server's certificate, and hangs up. */
async function showServer(process: Process, flags: Flags): Promise<void> {
  const [host = '', port = '443'] = (last(flags, 'connect') ?? last(flags, '') ?? 'localhost:4433').split(':');
  const file = last(flags, 'CAfile');
  const options = { serverName: last(flags, 'servername') ?? host, authoritiesPem: file && read(process, file) };
  const connection = await process.block(process.system.network.connect(host, Number(port)));
  process.onExit(() => hangUp(connection));
  const { peer, version, cipher, distrust } = await process.block(process.system.host.tls.connect(connection, options));
  const [number, text] = describeDistrust(distrust);
  await process.print(
    `CONNECTED(00000003)\n---\nServer certificate\n${peer?.pem}subject=${peer?.subject.join(', ')}\nissuer=${peer?.issuer.join(', ')}\n---\nNew, ${version}, Cipher is ${cipher}\nVerify return code: ${number} (${text})\n---\n`,
  );
}

async function passwd(process: Process, flags: Flags): Promise<void> {
  const password = last(flags, '') ?? (await process.readAllText(0)).split('\n', 1)[0] ?? '';
  const salt =
    last(flags, 'salt') ?? [...process.system.host.random.bytes(8)].map((byte) => saltLetters[byte & 63]).join('');
  await process.print(`${await doWork(process, md5Crypt(flags.has('apr1') ? 'apr1' : '1', password, salt))}\n`);
}

async function rand(process: Process, flags: Flags): Promise<void> {
  const count = Number(last(flags, ''));
  if (!Number.isInteger(count) || count < 1 || count > 65_536)
    throw new OpensslError('rand: Give a number of bytes, at most 65536');
  const bytes = process.system.host.random.bytes(count);
  const base64 = () => encodeBase64(bytes).replace(/.{64}(?!$)/g, '$&\n');
  await process.write(1, flags.has('hex') ? `${encodeHex(bytes)}\n` : flags.has('base64') ? `${base64()}\n` : bytes);
}

function last(flags: Flags, name: string): string | undefined {
  return flags.get(name)?.at(-1);
}

function read(process: Process, path: string): string {
  const text = readPemFile(process, path);
  if (text === undefined) throw new OpensslError(`Could not open file or uri for loading from ${path}`);
  return text;
}

async function emit(process: Process, path: string | undefined, text: string): Promise<void> {
  if (path === undefined || path === '-' || path === '/dev/stdout') return process.print(text);
  try {
    process.system.files.writeFile(process.path(path), encodeText(text));
  } catch (error) {
    throw error instanceof FileError ? new OpensslError(`Can't open "${path}" for writing, ${error.message}`) : error;
  }
}
