// The command lines of the commands in pki/. They are here so that help does not load that bundle.
import { serverText } from '../../../base/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import { loaded } from '../../lib/lazy-program.ts';
import { defineSubcommand, flag, UsageError } from '../../lib/command/index.ts';
import { createPkiHost } from './pki-host.ts';
import type { PkiTask } from './pki/index.ts';
import type { ReqKey } from './pki/settings.ts';

const inPath = flag.text('-in FILE', 'Read FILE, not standard input');
const outPath = flag.text('-out FILE', 'Write to FILE, not to standard output');
const omitsPem = flag.boolean('-noout', 'Leave out the PEM block');
const keyOptions = flag.texts('-pkeyopt NAME:VALUE', 'For a new key: rsa_keygen_bits:N or ec_paramgen_curve:NAME');
const days = flag.text('-days N', 'How long the certificate is valid (default: 30)');
const serial = flag.text('-set_serial N', "The certificate's serial number");
const extensions = flag.text('-extensions SECTION', 'Take the extensions from this section of the configuration');
const digest = flag.lastOf({
  sha256: flag.boolean('-sha256', 'Hash with SHA-256 (default)'),
  sha384: flag.boolean('-sha384', 'Hash with SHA-384'),
  sha512: flag.boolean('-sha512', 'Hash with SHA-512'),
});
const commonFields = {
  text: flag.boolean('-text', 'Print all fields in readable form'),
  subject: flag.boolean('-subject', 'Print the subject'),
  pubkey: flag.boolean('-pubkey', 'Print the public key'),
};

export const genrsa = defineSubcommand({
  summary: 'Make an RSA private key of 2048, 3072 or 4096 bits',
  usage: '[BITS]',
  syntax: 'words',
  flags: {
    outPath,
  },
  run(process, { outPath }, operands) {
    if (operands.length > 1)
      throw new UsageError(serverText('Give only the number of bits. A file needs -out before it'));
    return runTask(process, { command: 'genrsa', algorithm: `rsa:${operands[0] ?? 2048}`, keyOptions: [], outPath });
  },
});

export const genpkey = defineSubcommand({
  summary: 'Make a private key',
  syntax: 'words',
  flags: {
    algorithm: flag.text('-algorithm NAME', 'RSA, EC or ED25519'),
    keyOptions,
    outPath,
    quiet: flag.noEffect('-quiet', 'no progress is shown'),
  },
  run(process, { algorithm, keyOptions, outPath }, operands) {
    refuseOperands(operands);
    if (algorithm === undefined) throw new UsageError(serverText('Give -algorithm RSA, EC or ED25519'));
    return runTask(process, { command: 'genpkey', algorithm, keyOptions, outPath });
  },
});

const newKey = flag.text('-newkey KIND', 'Like -new, with a new key: rsa:BITS, ec or ed25519');

/** The flags of req that need -new or -x509, by their spellings. */
const creation = {
  key: flag.text('-key FILE', 'Sign with this private key'),
  keyout: flag.text('-keyout FILE', 'Save the key to FILE (default for a new key: privkey.pem)'),
  pkeyopt: keyOptions,
  subj: flag.text('-subj SUBJECT', 'The subject, such as /CN=jane/O=developers'),
  addext: flag.texts('-addext NAME=VALUE', 'Add an extension, such as subjectAltName=DNS:example.com'),
  extensions,
  reqexts: flag.text('-reqexts SECTION', 'The same as -extensions'),
};

const reqKey = flag.group(
  {
    path: creation.key,
    newKey,
    keyOptions,
    outPath: creation.keyout,
    forNewKey: flag.inOrder({ newkey: newKey, pkeyopt: keyOptions }),
    encryption: flag.noEffect('-nodes, -noenc', 'keys are never encrypted'),
  },
  ({ path, newKey, keyOptions, outPath, forNewKey }): ReqKey => ({
    path,
    algorithm: newKey ?? 'rsa',
    keyOptions,
    outPath,
    ignoredFlag: path === undefined ? undefined : forNewKey[0]?.name,
  }),
);

export const req = defineSubcommand({
  summary: 'Make or show a certificate request, or self-sign a certificate',
  syntax: 'words',
  flags: {
    isNew: flag.anyOf(flag.boolean('-new', 'Make a request'), newKey),
    isSelfSigned: flag.boolean('-x509', 'Make a self-signed certificate'),
    key: reqKey,
    subject: creation.subj,
    isUtf8: flag.boolean('-utf8', 'The subject is UTF-8'),
    isBatch: flag.boolean('-batch', 'Ask nothing, and take the defaults'),
    configPath: flag.text('-config FILE', 'Read the configuration from FILE'),
    addedExtensions: creation.addext,
    sections: flag.inOrder({ extensions, reqexts: creation.reqexts }),
    days,
    serial,
    digest,
    inPath,
    outPath,
    omitsPem,
    fields: flag.inOrder(commonFields),
    verifies: flag.boolean('-verify', "Check the request's signature"),
    certificateFlags: flag.inOrder({ days, set_serial: serial }),
    creationFlags: flag.inOrder(creation),
  },
  run(
    process,
    {
      isNew,
      isSelfSigned,
      key,
      subject,
      isUtf8,
      isBatch,
      configPath,
      addedExtensions,
      sections,
      days,
      serial,
      digest,
      inPath,
      outPath,
      omitsPem,
      fields,
      verifies,
      certificateFlags,
      creationFlags,
    },
    operands,
  ) {
    refuseOperands(operands);
    return runTask(process, {
      command: 'req',
      isNew,
      isSelfSigned,
      key,
      subject,
      isUtf8,
      isBatch,
      configPath,
      addedExtensions,
      extensionSection: sections.at(-1)?.value,
      days,
      serial,
      digest,
      inPath,
      outPath,
      printsPem: !omitsPem,
      shown: new Set(fields.map(({ name }) => name)),
      verifies,
      certificateFlags,
      creationFlags,
    });
  },
});

/** The flags of x509 that need -CA, by their spellings. */
const authority = {
  CAkey: flag.text('-CAkey FILE', "The authority's private key"),
  CAserial: flag.text('-CAserial FILE', "The file with the authority's last serial number"),
  CAcreateserial: flag.boolean('-CAcreateserial', 'Create that file if it is missing'),
};

/** The flags of x509 that need -req, by their spellings. */
const signing = {
  CA: flag.text('-CA FILE', 'Sign as the authority with this certificate'),
  ...authority,
  signkey: flag.text('-signkey FILE', 'Self-sign with this private key'),
  key: flag.text('-key FILE', 'The same as -signkey'),
  days,
  set_serial: serial,
  extfile: flag.text('-extfile FILE', 'The configuration with the extensions to add'),
  extensions,
  copy_extensions: flag.text('-copy_extensions MODE', "Keep the request's extensions (copy, copyall) or not (none)"),
};

export const x509 = defineSubcommand({
  summary: 'Show a certificate, or make one from a request',
  syntax: 'words',
  flags: {
    inPath,
    outPath,
    omitsPem,
    fields: flag.inOrder({
      ...commonFields,
      issuer: flag.boolean('-issuer', 'Print who signed it'),
      startdate: flag.boolean('-startdate', 'Print when it becomes valid'),
      enddate: flag.boolean('-enddate', 'Print when it expires'),
      dates: flag.boolean('-dates', 'Print both dates'),
      serial: flag.boolean('-serial', 'Print the serial number'),
      fingerprint: flag.boolean('-fingerprint', 'Print its hash'),
      ext: flag.text('-ext NAMES', 'Print these extensions, such as subjectAltName'),
    }),
    signsRequest: flag.boolean('-req', 'The input is a request: sign it'),
    signingFlags: flag.inOrder(signing),
    authorityFlags: flag.inOrder(authority),
    authorityPath: signing.CA,
    authorityKeyPath: signing.CAkey,
    serialPath: signing.CAserial,
    createsSerial: signing.CAcreateserial,
    ownKeyPath: flag.group({ signkey: signing.signkey, key: signing.key }, ({ signkey, key }) => signkey ?? key),
    days,
    serial,
    digest,
    extensionPath: signing.extfile,
    extensionSection: extensions,
    copyMode: signing.copy_extensions,
  },
  run(
    process,
    {
      inPath,
      outPath,
      omitsPem,
      fields,
      signsRequest,
      signingFlags,
      authorityFlags,
      authorityPath,
      authorityKeyPath,
      serialPath,
      createsSerial,
      ownKeyPath,
      days,
      serial,
      digest,
      extensionPath,
      extensionSection,
      copyMode,
    },
    operands,
  ) {
    refuseOperands(operands);
    if (signingFlags[0] !== undefined && !signsRequest)
      throw new UsageError(serverText("-{0} needs -req: the lab's openssl signs only requests", signingFlags[0].name));
    return runTask(process, {
      command: 'x509',
      inPath,
      outPath,
      printsPem: !omitsPem,
      shown: new Map(fields.map(({ name, value }) => [name, value])),
      signsRequest,
      authorityFlags,
      authorityPath,
      authorityKeyPath,
      serialPath,
      createsSerial,
      ownKeyPath,
      days,
      serial,
      digest,
      extensionPath,
      extensionSection,
      copyMode: copyMode ?? 'none',
    });
  },
});

/** Refuses operands, which are usually a path without its flag or a subject without quotes. */
function refuseOperands(operands: readonly string[]): void {
  if (operands.length > 0) throw new UsageError(`Extra option: "${operands[0]}"`);
}

async function runTask(process: Process, task: PkiTask): Promise<number> {
  const { runPkiTask } = await loaded(process, import('./pki/index.ts'));
  await runPkiTask(createPkiHost(process), task);
  return 0;
}
