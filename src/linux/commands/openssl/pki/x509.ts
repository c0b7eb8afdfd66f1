import type { Extension, Pkcs10CertificateRequest, X509Certificate } from '@peculiar/x509';
import { UsageError } from '../../../lib/command/index.ts';
import { certificateTime } from '../../../lib/http/certificate-trust.ts';
import { OpensslError } from '../errors.ts';
import { chosenDays, chosenDigest, chosenSerial } from './common-options.ts';
import { namedSection, parseOpensslConfig } from './config.ts';
import { describeCertificate } from './describe.ts';
import { colonHex, describeExtension } from './describe-extension.ts';
import { extensionTypes, typeNamed } from './extension-names.ts';
import type { OutputFile, PkiHost } from './host.ts';
import { type CertificateTemplate, issueFromTemplate } from './issue.ts';
import { importSigningKey } from './keys.ts';
import { loadCertificate, loadRequest, verifyRequest } from './pem.ts';
import { formatSubject } from './subject.ts';
import type { CertificateField, X509Settings } from './settings.ts';

/** openssl x509: shows a certificate, or with -req makes one from a request. */
export async function x509(host: PkiHost, settings: X509Settings): Promise<void> {
  const serialPath = serialFilePath(host, settings);
  const certificate = settings.signsRequest
    ? await signRequest(host, settings, chosenSerial(settings) ?? (await nextSerial(host, settings, serialPath)))
    : await loadCertificate(host, settings.inPath);
  const outputs: OutputFile[] = [{ path: settings.outPath, content: await render(host, settings, certificate) }];
  if (serialPath !== undefined)
    outputs.push({ path: serialPath, content: `${certificate.serialNumber.toUpperCase()}\n` });
  await host.write(outputs);
}

async function signRequest(
  host: PkiHost,
  settings: X509Settings,
  serial: bigint | undefined,
): Promise<X509Certificate> {
  const days = chosenDays(settings);
  const { signer, authority } = await loadSigner(host, settings);
  const request = await loadRequest(host, settings.inPath);
  await verifyRequest(host, request);
  await host.tell(`Certificate request self-signature ok\nsubject=${formatSubject(request.subjectName)}`);
  const template = {
    subject: request.subjectName,
    publicKey: authority === undefined ? signer.publicKey : request.publicKey,
    signer,
    authority,
    serial,
    days,
    copiedExtensions: extensionsToCopy(settings, request),
    ...(await loadExtensionFile(host, settings)),
  };
  return host.waitFor(issueFromTemplate(host, template));
}

async function loadSigner(
  host: PkiHost,
  settings: X509Settings,
): Promise<Pick<CertificateTemplate, 'signer' | 'authority'>> {
  const { ownKeyPath, authorityPath, authorityKeyPath } = settings;
  const keyPath = ownKeyPath ?? authorityKeyPath ?? authorityPath;
  if (keyPath === undefined || (authorityPath !== undefined) === (ownKeyPath !== undefined))
    throw new UsageError('Sign either with -CA FILE -CAkey FILE, or with -signkey FILE');
  const authority = authorityPath === undefined ? undefined : await loadCertificate(host, authorityPath);
  const signer = await host.waitFor(importSigningKey(await host.read(keyPath), keyPath, chosenDigest(settings)));
  if (authority === undefined)
    for (const { name } of settings.authorityFlags)
      await host.tell(`Warning: ignoring -${name} option since -CA option is not given`);
  else if (!authority.publicKey.equal(signer.publicKey))
    throw new OpensslError('CA certificate and CA private key do not match');
  return { signer, authority };
}

async function loadExtensionFile(
  host: PkiHost,
  settings: X509Settings,
): Promise<Pick<CertificateTemplate, 'config' | 'extensionSettings'>> {
  const path = settings.extensionPath;
  if (path === undefined) {
    if (settings.extensionSection !== undefined)
      await host.tell('Warning: ignoring -extensions option without -extfile');
    return { config: new Map(), extensionSettings: new Map() };
  }
  const config = parseOpensslConfig(await host.read(path), path);
  const section = settings.extensionSection ?? config.get('default')?.get('extensions') ?? 'default';
  return { config, extensionSettings: namedSection(config, section) };
}

function extensionsToCopy(settings: X509Settings, request: Pkcs10CertificateRequest): readonly Extension[] {
  const mode = settings.copyMode;
  if (!['none', 'copy', 'copyall'].includes(mode)) throw new UsageError(`Invalid extension copy option: ${mode}`);
  return mode === 'none' ? [] : request.extensions;
}

/** The file with the authority's last serial number, if one is used. */
function serialFilePath(host: PkiHost, settings: X509Settings): string | undefined {
  const authority = settings.authorityPath;
  if (authority === undefined || settings.serial !== undefined) return undefined;
  const path = settings.serialPath ?? `${authority.replace(/\.[^./]*$/, '')}.srl`;
  return settings.serialPath !== undefined || settings.createsSerial || host.exists(path) ? path : undefined;
}

async function nextSerial(
  host: PkiHost,
  settings: X509Settings,
  path: string | undefined,
): Promise<bigint | undefined> {
  if (path === undefined || (settings.createsSerial && !host.exists(path))) return undefined;
  const digits = (await host.read(path)).trim();
  if (!/^[\da-f]{1,64}$/i.test(digits)) throw new OpensslError(`Unable to load number from ${path}`);
  return BigInt(`0x${digits}`) + 1n;
}

async function render(host: PkiHost, settings: X509Settings, certificate: X509Certificate): Promise<string> {
  const digest = chosenDigest(settings);
  const fingerprint = colonHex(await host.waitFor(certificate.getThumbprint(digest)));
  const startdate = `notBefore=${certificateTime(certificate.notBefore.getTime())}`;
  const enddate = `notAfter=${certificateTime(certificate.notAfter.getTime())}`;
  const fields: Readonly<Record<CertificateField, (value: string) => string | string[]>> = {
    text: () => describeCertificate(certificate),
    subject: () => `subject=${formatSubject(certificate.subjectName)}`,
    issuer: () => `issuer=${formatSubject(certificate.issuerName)}`,
    startdate: () => startdate,
    enddate: () => enddate,
    dates: () => [startdate, enddate],
    serial: () => `serial=${certificate.serialNumber.toUpperCase()}`,
    fingerprint: () => `${digest.replace('SHA-', 'sha')} Fingerprint=${fingerprint}`,
    pubkey: () => certificate.publicKey.toString('pem'),
    ext(value) {
      const wanted = value.split(',').map((name): string => typeNamed(extensionTypes, name.trim()).oid);
      return certificate.extensions.filter(({ type }) => wanted.includes(type)).flatMap(describeExtension);
    },
  };
  const lines = [...settings.shown].flatMap(([name, value]) => fields[name](value));
  if (settings.printsPem) lines.push(certificate.toString('pem'));
  return lines.map((line) => `${line}\n`).join('');
}
