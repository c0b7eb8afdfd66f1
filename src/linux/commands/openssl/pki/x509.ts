import type { Extension, Pkcs10CertificateRequest, X509Certificate } from '@peculiar/x509';
import { UsageError } from '../../../lib/command/index.ts';
import { type GivenOption, type Options, parseWordOptions } from '../../../lib/parse-options.ts';
import { certificateTime } from '../../../lib/http/certificate-trust.ts';
import { OpensslError } from '../errors.ts';
import { chosenDays, chosenDigest, chosenSerial, refuseOperands } from './common-options.ts';
import { namedSection, parseOpensslConfig } from './config.ts';
import { describeCertificate } from './describe.ts';
import { colonHex, describeExtension } from './describe-extension.ts';
import { extensionTypes, typeNamed } from './extension-names.ts';
import type { OutputFile, PkiHost } from './host.ts';
import { type CertificateTemplate, issueFromTemplate } from './issue.ts';
import { importSigningKey } from './keys.ts';
import { loadCertificate, loadRequest, verifyRequest } from './pem.ts';
import { formatSubject } from './subject.ts';

const signingFlags = {
  CA: ':',
  CAkey: ':',
  CAcreateserial: '',
  CAserial: ':',
  set_serial: ':',
  signkey: ':',
  key: ':',
  days: ':',
  extfile: ':',
  extensions: ':',
  copy_extensions: ':',
};
const flags = {
  ...signingFlags,
  req: '',
  in: ':',
  out: ':',
  sha256: '',
  sha384: '',
  sha512: '',
  noout: '',
  text: '',
  subject: '',
  issuer: '',
  dates: '',
  startdate: '',
  enddate: '',
  serial: '',
  fingerprint: '',
  pubkey: '',
  ext: ':',
};

/** openssl x509: shows a certificate, or with -req makes one from a request. */
export async function x509(host: PkiHost, args: readonly string[]): Promise<void> {
  const options = parseWordOptions(args, flags);
  refuseOperands(options);
  const [signing] = options.inOrder(...Object.keys(signingFlags));
  if (signing !== undefined && !options.has('req'))
    throw new UsageError(`-${signing.name} needs -req: the lab's openssl signs only requests`);
  const serialPath = serialFilePath(host, options);
  const certificate = options.has('req')
    ? await signRequest(host, options, chosenSerial(options) ?? (await nextSerial(host, options, serialPath)))
    : await loadCertificate(host, options.value('in'));
  const outputs: OutputFile[] = [{ path: options.value('out'), content: await render(host, options, certificate) }];
  if (serialPath !== undefined)
    outputs.push({ path: serialPath, content: `${certificate.serialNumber.toUpperCase()}\n` });
  await host.write(outputs);
}

async function signRequest(host: PkiHost, options: Options, serial: bigint | undefined): Promise<X509Certificate> {
  const days = chosenDays(options);
  const { signer, authority } = await loadSigner(host, options);
  const request = await loadRequest(host, options.value('in'));
  await verifyRequest(host, request);
  await host.tell(`Certificate request self-signature ok\nsubject=${formatSubject(request.subjectName)}`);
  const template = {
    subject: request.subjectName,
    publicKey: authority === undefined ? signer.publicKey : request.publicKey,
    signer,
    authority,
    serial,
    days,
    copiedExtensions: extensionsToCopy(options, request),
    ...(await loadExtensionFile(host, options)),
  };
  return host.waitFor(issueFromTemplate(host, template));
}

async function loadSigner(host: PkiHost, options: Options): Promise<Pick<CertificateTemplate, 'signer' | 'authority'>> {
  const ownKeyPath = options.value('signkey') ?? options.value('key');
  const keyPath = ownKeyPath ?? options.value('CAkey') ?? options.value('CA');
  if (keyPath === undefined || options.has('CA') === (ownKeyPath !== undefined))
    throw new UsageError('Sign either with -CA FILE -CAkey FILE, or with -signkey FILE');
  const authority = options.has('CA') ? await loadCertificate(host, options.value('CA')) : undefined;
  const signer = await host.waitFor(importSigningKey(await host.read(keyPath), keyPath, chosenDigest(options)));
  if (authority === undefined)
    for (const { name } of options.inOrder('CAkey', 'CAserial', 'CAcreateserial'))
      await host.tell(`Warning: ignoring -${name} option since -CA option is not given`);
  else if (!authority.publicKey.equal(signer.publicKey))
    throw new OpensslError('CA certificate and CA private key do not match');
  return { signer, authority };
}

async function loadExtensionFile(
  host: PkiHost,
  options: Options,
): Promise<Pick<CertificateTemplate, 'config' | 'extensionSettings'>> {
  const path = options.value('extfile');
  if (path === undefined) {
    if (options.has('extensions')) await host.tell('Warning: ignoring -extensions option without -extfile');
    return { config: new Map(), extensionSettings: new Map() };
  }
  const config = parseOpensslConfig(await host.read(path), path);
  const section = options.value('extensions') ?? config.get('default')?.get('extensions') ?? 'default';
  return { config, extensionSettings: namedSection(config, section) };
}

function extensionsToCopy(options: Options, request: Pkcs10CertificateRequest): readonly Extension[] {
  const mode = options.value('copy_extensions') ?? 'none';
  if (!['none', 'copy', 'copyall'].includes(mode)) throw new UsageError(`Invalid extension copy option: ${mode}`);
  return mode === 'none' ? [] : request.extensions;
}

/** The file with the authority's last serial number, if one is used. */
function serialFilePath(host: PkiHost, options: Options): string | undefined {
  const authority = options.value('CA');
  if (authority === undefined || options.has('set_serial')) return undefined;
  const path = options.value('CAserial') ?? `${authority.replace(/\.[^./]*$/, '')}.srl`;
  return options.has('CAserial', 'CAcreateserial') || host.exists(path) ? path : undefined;
}

async function nextSerial(host: PkiHost, options: Options, path: string | undefined): Promise<bigint | undefined> {
  if (path === undefined || (options.has('CAcreateserial') && !host.exists(path))) return undefined;
  const digits = (await host.read(path)).trim();
  if (!/^[\da-f]{1,64}$/i.test(digits)) throw new OpensslError(`Unable to load number from ${path}`);
  return BigInt(`0x${digits}`) + 1n;
}

async function render(host: PkiHost, options: Options, certificate: X509Certificate): Promise<string> {
  const digest = chosenDigest(options);
  const fingerprint = colonHex(await host.waitFor(certificate.getThumbprint(digest)));
  const startdate = `notBefore=${certificateTime(certificate.notBefore.getTime())}`;
  const enddate = `notAfter=${certificateTime(certificate.notAfter.getTime())}`;
  const fields: Readonly<Record<string, (option: GivenOption) => string | string[]>> = {
    text: () => describeCertificate(certificate),
    subject: () => `subject=${formatSubject(certificate.subjectName)}`,
    issuer: () => `issuer=${formatSubject(certificate.issuerName)}`,
    startdate: () => startdate,
    enddate: () => enddate,
    dates: () => [startdate, enddate],
    serial: () => `serial=${certificate.serialNumber.toUpperCase()}`,
    fingerprint: () => `${digest.replace('SHA-', 'sha')} Fingerprint=${fingerprint}`,
    pubkey: () => certificate.publicKey.toString('pem'),
    ext({ value }) {
      const wanted = value.split(',').map((name): string => typeNamed(extensionTypes, name.trim()).oid);
      return certificate.extensions.filter(({ type }) => wanted.includes(type)).flatMap(describeExtension);
    },
  };
  const asked = options.inOrder(
    'text',
    'subject',
    'issuer',
    'startdate',
    'enddate',
    'dates',
    'serial',
    'fingerprint',
    'pubkey',
    'ext',
  );
  const distinct = new Map(asked.map((option) => [option.name, option]));
  const lines = [...distinct].flatMap(([name, option]) => fields[name]?.(option) ?? []);
  if (!options.has('noout')) lines.push(certificate.toString('pem'));
  return lines.map((line) => `${line}\n`).join('');
}
