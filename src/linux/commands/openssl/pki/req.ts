import {
  Attribute,
  ExtensionsAttribute,
  type Name,
  Pkcs10CertificateRequest,
  Pkcs10CertificateRequestGenerator,
  type X509Certificate,
} from '@peculiar/x509';
import { encodeDer, encodeText } from '../../../../base/index.ts';
import { UsageError, unsupported } from '../../../lib/command/index.ts';
import { type Options, parseWordOptions } from '../../../lib/parse-options.ts';
import { chosenDays, chosenDigest, chosenSerial, refuseOperands } from './common-options.ts';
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

interface ReqCall {
  readonly host: PkiHost;
  readonly options: Options;
  readonly config: OpensslConfig;
}

const flags = {
  'new': '',
  x509: '',
  in: ':',
  out: ':',
  config: ':',
  key: ':',
  newkey: ':',
  pkeyopt: ':',
  keyout: ':',
  nodes: '',
  noenc: '',
  subj: ':',
  utf8: '',
  batch: '',
  addext: ':',
  extensions: ':',
  reqexts: ':',
  days: ':',
  set_serial: ':',
  sha256: '',
  sha384: '',
  sha512: '',
  noout: '',
  text: '',
  subject: '',
  pubkey: '',
  verify: '',
};

const subjectIntroduction = `Enter the subject of the certificate. Enter keeps the value in [ ], and '.' leaves a field empty.
For Kubernetes, Common Name is the user's name, and Organization Name is a group.
-----`;

/** openssl req: makes a certificate request or a self-signed certificate, or shows a request. */
export async function req(host: PkiHost, args: readonly string[]): Promise<void> {
  const options = parseWordOptions(args, flags, { 'nodes noenc': 'keys are never encrypted' });
  refuseOperands(options);
  const call = { host, options, config: await loadReqConfig(host, options.value('config')) };
  if (!options.has('x509'))
    for (const { name } of options.inOrder('days', 'set_serial'))
      await host.tell(`Ignoring -${name} without -x509; not generating a certificate`);
  if (!options.has('new', 'newkey', 'x509')) return showRequest(call);
  if (options.has('in') && options.has('new', 'newkey')) throw unsupported('-in with -new or -newkey');
  if (options.has('in') && !options.has('key')) throw new UsageError('Must provide a signature key using -key');

  const keyPem = await readOrGenerateKey(call);
  const digest = chosenDigest(options, reqSetting(call.config, 'default_md'));
  const key = await host.waitFor(importSigningKey(keyPem, options.value('key') ?? '', digest));
  const made = await (options.has('x509') ? makeSelfSigned : makeRequest)(call, key, await chooseSubject(call));
  await host.write(outputFiles(call, keyPem, await render(call, made)));
}

async function showRequest(call: ReqCall): Promise<void> {
  const { host, options } = call;
  const [changing] = options.inOrder('key', 'keyout', 'pkeyopt', 'subj', 'addext', 'extensions', 'reqexts');
  if (changing !== undefined) throw new UsageError(`-${changing.name} needs -new or -x509`);
  const content = await render(call, await loadRequest(host, options.value('in')));
  await host.write([{ path: options.value('out'), content }]);
}

async function readOrGenerateKey({ host, options, config }: ReqCall): Promise<string> {
  const path = options.value('key');
  const [unused] = path === undefined ? [] : options.inOrder('newkey', 'pkeyopt');
  if (unused !== undefined) await host.tell(`Warning: -${unused.name} has no effect, because -key is given`);
  if (path !== undefined) return host.read(path);
  const algorithm = options.value('newkey') ?? 'rsa';
  const bits = reqSetting(config, 'default_bits') ?? 2048;
  return generateKeyPem(host, algorithm === 'rsa' ? `rsa:${bits}` : algorithm, options.values('pkeyopt'));
}

async function chooseSubject(call: ReqCall): Promise<Name> {
  const { host, options, config } = call;
  const given = options.value('subj');
  if (given === undefined && options.has('in')) {
    const request = await loadRequest(host, options.value('in'));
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
    throw new UsageError('The subject is empty. Give at least a Common Name (CN)');
  const isUtf8 = options.has('utf8') || reqSetting(config, 'utf8') === 'yes';
  if (!isUtf8 && fields.some(({ value }) => /\P{ASCII}/u.test(value)))
    await host.tell(
      'req warning: The lab reads this subject as UTF-8. The real openssl garbles it unless you add -utf8',
    );
  return encodeSubject(fields);
}

function promptMode({ options, config }: ReqCall): PromptMode {
  if (reqSetting(config, 'prompt') === 'no') return 'values';
  return options.has('batch') ? 'defaults' : 'ask';
}

async function makeRequest(call: ReqCall, key: SigningKey, name: Name): Promise<Pkcs10CertificateRequest> {
  const { host, options, config } = call;
  const { keys, publicKey, algorithm: signingAlgorithm } = key;
  const extensions = await host.waitFor(
    buildExtensions(chosenExtensions(call, 'req_extensions'), { config, publicKey }),
  );
  const attributes = options.has('subj') ? [] : await chooseAttributes(call);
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
  const { host, options, config } = call;
  return host.waitFor(
    issueFromTemplate(host, {
      subject,
      publicKey: signer.publicKey,
      signer,
      serial: chosenSerial(options),
      days: chosenDays(options),
      config,
      extensionSettings: chosenExtensions(call, 'x509_extensions'),
    }),
  );
}

/** The configuration's section of extensions, overridden by -addext. The values of a repeated -addext add up. */
function chosenExtensions({ options, config }: ReqCall, setting: string): ConfigSection {
  const section = options.inOrder('extensions', 'reqexts').at(-1)?.value ?? reqSetting(config, setting);
  const added = new Map<string, string>();
  for (const text of options.values('addext')) {
    const [name, value] = splitSetting(text, '=') ?? [text, ''];
    added.set(name, added.has(name) ? `${added.get(name)},${value}` : value);
  }
  return new Map([...namedSection(config, section), ...added]);
}

async function render({ host, options }: ReqCall, made: Pkcs10CertificateRequest | X509Certificate): Promise<string> {
  const isRequest = made instanceof Pkcs10CertificateRequest;
  if (options.has('verify')) {
    if (!isRequest) throw unsupported('-verify with -x509');
    await verifyRequest(host, made);
    await host.tell('Certificate request self-signature verify OK');
  }
  const parts: string[] = [];
  if (options.has('pubkey')) parts.push(made.publicKey.toString('pem'));
  if (options.has('text')) parts.push(isRequest ? describeRequest(made) : describeCertificate(made));
  if (options.has('subject')) parts.push(`subject=${formatSubject(made.subjectName)}`);
  if (!options.has('noout')) parts.push(made.toString('pem'));
  return parts.map((part) => `${part}\n`).join('');
}

function outputFiles({ host, options, config }: ReqCall, keyPem: string, content: string): OutputFile[] {
  const path = options.value('out');
  const defaultKeyPath = options.has('key') ? undefined : (reqSetting(config, 'default_keyfile') ?? 'privkey.pem');
  const keyPath = options.value('keyout') ?? defaultKeyPath;
  if (keyPath === undefined) return [{ path, content }];
  if (path !== undefined && host.isSameFile(path, keyPath))
    return [{ path, content: keyPem + content, isSecret: true }];
  return [
    { path: keyPath, content: keyPem, isSecret: true },
    { path, content },
  ];
}
