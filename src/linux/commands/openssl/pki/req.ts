import {
  Attribute,
  ExtensionsAttribute,
  type Name,
  Pkcs10CertificateRequest,
  Pkcs10CertificateRequestGenerator,
  type X509Certificate,
} from '@peculiar/x509';
import { encodeDer, encodeText, serverText } from '../../../../base/index.ts';
import { unsupported, UsageError } from '../../../lib/command/index.ts';
import { chosenDays, chosenDigest, chosenSerial } from './common-options.ts';
import { type ConfigSection, namedSection, type OpensslConfig, splitSetting } from './config.ts';
import { describeCertificate, describeRequest } from './describe.ts';
import { requestAttributeTypes, typeNamed } from './extension-names.ts';
import { buildExtensions } from './extensions.ts';
import { generateKeyPem } from './generate-key.ts';
import type { OutputFile, PkiHost } from './host.ts';
import { issueFromTemplate } from './issue.ts';
import { importSigningKey, type SigningKey } from './keys.ts';
import { loadRequest, verifyRequest } from './pem.ts';
import { collectFields, type PromptMode } from './prompts.ts';
import { loadReqConfig, reqSetting } from './req-config.ts';
import { encodeSubject, formatSubject, parseSubject } from './subject.ts';
import type { ReqSettings } from './settings.ts';

interface ReqCall {
  readonly host: PkiHost;
  readonly settings: ReqSettings;
  readonly config: OpensslConfig;
}

const subjectIntroduction = `Enter the subject of the certificate. Enter keeps the value in [ ], and '.' leaves a field empty.
For Kubernetes, Common Name is the user's name, and Organization Name is a group.
-----`;

/** openssl req: makes a certificate request or a self-signed certificate, or shows a request. */
export async function req(host: PkiHost, settings: ReqSettings): Promise<void> {
  const call = { host, settings, config: await loadReqConfig(host, settings.configPath) };
  if (!settings.isSelfSigned)
    for (const { name } of settings.certificateFlags)
      await host.tell(`Ignoring -${name} without -x509; not generating a certificate`);
  if (!settings.isNew && !settings.isSelfSigned) return showRequest(call);
  if (settings.inPath !== undefined && settings.isNew) throw unsupported('-in with -new or -newkey');
  if (settings.inPath !== undefined && settings.key.path === undefined)
    throw new UsageError('Must provide a signature key using -key');

  const keyPem = await readOrGenerateKey(call);
  const digest = chosenDigest(settings, reqSetting(call.config, 'default_md'));
  const key = await host.waitFor(importSigningKey(keyPem, settings.key.path ?? '', digest));
  const made = await (settings.isSelfSigned ? makeSelfSigned : makeRequest)(call, key, await chooseSubject(call));
  await host.write(outputFiles(call, keyPem, await render(call, made)));
}

async function showRequest(call: ReqCall): Promise<void> {
  const { host, settings } = call;
  const [changing] = settings.creationFlags;
  if (changing !== undefined) throw new UsageError(`-${changing.name} needs -new or -x509`);
  const content = await render(call, await loadRequest(host, settings.inPath));
  await host.write([{ path: settings.outPath, content }]);
}

async function readOrGenerateKey({ host, settings, config }: ReqCall): Promise<string> {
  const { path, algorithm, keyOptions, ignoredFlag } = settings.key;
  if (ignoredFlag !== undefined) await host.tell(`Warning: -${ignoredFlag} has no effect, because -key is given`);
  if (path !== undefined) return host.read(path);
  const bits = reqSetting(config, 'default_bits') ?? 2048;
  return generateKeyPem(host, algorithm === 'rsa' ? `rsa:${bits}` : algorithm, keyOptions);
}

async function chooseSubject(call: ReqCall): Promise<Name> {
  const { host, settings, config } = call;
  const given = settings.subject;
  if (given === undefined && settings.inPath !== undefined) {
    const request = await loadRequest(host, settings.inPath);
    await verifyRequest(host, request);
    return request.subjectName;
  }
  const fields =
    given === undefined
      ? await collectFields(
          host,
          namedSection(config, reqSetting(config, 'distinguished_name')),
          promptMode(call),
          subjectIntroduction,
        )
      : await parseSubject(host, given);
  if (fields.length === 0 && given !== '/')
    throw new UsageError(serverText('The subject is empty. Give at least a Common Name (CN)'));
  const isUtf8 = settings.isUtf8 || reqSetting(config, 'utf8') === 'yes';
  if (!isUtf8 && fields.some(({ value }) => /\P{ASCII}/u.test(value)))
    await host.tell(
      serverText('req warning: The lab reads this subject as UTF-8. The real openssl garbles it unless you add -utf8'),
    );
  return encodeSubject(fields);
}

function promptMode({ settings, config }: ReqCall): PromptMode {
  if (reqSetting(config, 'prompt') === 'no') return 'values';
  return settings.isBatch ? 'defaults' : 'ask';
}

async function makeRequest(call: ReqCall, key: SigningKey, name: Name): Promise<Pkcs10CertificateRequest> {
  const { host, settings, config } = call;
  const { keys, publicKey, algorithm: signingAlgorithm } = key;
  const extensions = await host.waitFor(
    buildExtensions(chosenExtensions(call, 'req_extensions'), { config, publicKey }),
  );
  const attributes = settings.subject !== undefined ? [] : await chooseAttributes(call);
  if (extensions.length > 0) attributes.push(new ExtensionsAttribute(extensions));
  attributes.sort((a, b) => Buffer.compare(Buffer.from(a.rawData), Buffer.from(b.rawData))); // a set in DER is sorted
  return host.waitFor(Pkcs10CertificateRequestGenerator.create({ name, keys, signingAlgorithm, attributes }));
}

async function chooseAttributes(call: ReqCall): Promise<Attribute[]> {
  const section = namedSection(call.config, reqSetting(call.config, 'attributes'));
  const fields = await collectFields(call.host, section, promptMode(call), '\nThe remaining fields may stay empty.');
  const utf8String = (value: string) => new Uint8Array(encodeDer(0x0c, encodeText(value)));
  return fields.map(
    ({ name, value }) => new Attribute(typeNamed(requestAttributeTypes, name).oid, [utf8String(value)]),
  );
}

function makeSelfSigned(call: ReqCall, signer: SigningKey, subject: Name): Promise<X509Certificate> {
  const { host, settings, config } = call;
  return host.waitFor(
    issueFromTemplate(host, {
      subject,
      publicKey: signer.publicKey,
      signer,
      serial: chosenSerial(settings),
      days: chosenDays(settings),
      config,
      extensionSettings: chosenExtensions(call, 'x509_extensions'),
    }),
  );
}

/** The configuration's section of extensions, overridden by -addext. The values of a repeated -addext add up. */
function chosenExtensions({ settings, config }: ReqCall, setting: string): ConfigSection {
  const section = settings.extensionSection ?? reqSetting(config, setting);
  const added = new Map<string, string>();
  for (const text of settings.addedExtensions) {
    const [name, value] = splitSetting(text, '=') ?? [text, ''];
    added.set(name, added.has(name) ? `${added.get(name)},${value}` : value);
  }
  return new Map([...namedSection(config, section), ...added]);
}

async function render({ host, settings }: ReqCall, made: Pkcs10CertificateRequest | X509Certificate): Promise<string> {
  const isRequest = made instanceof Pkcs10CertificateRequest;
  if (settings.verifies) {
    if (!isRequest) throw unsupported('-verify with -x509');
    await verifyRequest(host, made);
    await host.tell('Certificate request self-signature verify OK');
  }
  const parts: string[] = [];
  if (settings.shown.has('pubkey')) parts.push(made.publicKey.toString('pem'));
  if (settings.shown.has('text')) parts.push(isRequest ? describeRequest(made) : describeCertificate(made));
  if (settings.shown.has('subject')) parts.push(`subject=${formatSubject(made.subjectName)}`);
  if (settings.printsPem) parts.push(made.toString('pem'));
  return parts.map((part) => `${part}\n`).join('');
}

function outputFiles({ host, settings, config }: ReqCall, keyPem: string, content: string): OutputFile[] {
  const path = settings.outPath;
  const defaultKeyPath =
    settings.key.path !== undefined ? undefined : (reqSetting(config, 'default_keyfile') ?? 'privkey.pem');
  const keyPath = settings.key.outPath ?? defaultKeyPath;
  if (keyPath === undefined) return [{ path, content }];
  if (path !== undefined && host.isSameFile(path, keyPath))
    return [{ path, content: keyPem + content, isSecret: true }];
  return [
    { path: keyPath, content: keyPem, isSecret: true },
    { path, content },
  ];
}
