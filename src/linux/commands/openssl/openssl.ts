import { decodeBase64, decodeText, encodeBase64, encodeHex, serverText } from '../../../base/index.ts';
import { NetworkError } from '../../kernel/net/errors.ts';
import { TlsError } from '../../../platform/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import type { Process } from '../../kernel/process/process.ts';
import { hangUp } from '../../lib/connections.ts';
import { doWork } from '../../lib/cpu-and-memory.ts';
import { describeDistrust, readPemFile } from '../../lib/http/certificate-trust.ts';
import { refuseExtraOperands, scriptLinesOf } from '../../lib/input.ts';
import { defineCommand, defineSubcommand, flag, UsageError, wrapProgram } from '../../lib/command/index.ts';
import { md5Crypt, randomSalt } from '../../lib/password-hash.ts';
import { describeOpensslError, OpensslError } from './errors.ts';
import { readInputFile, writeOutputFiles } from './files.ts';
import { dgst, pkey } from './key-hash.ts';
import { genpkey, genrsa, req, x509 } from './pki-commands.ts';

/** `openssl base64` converts without a pause. */
const base64BytesMax = 4 * 1024 * 1024;

const base64 = defineSubcommand({
  summary: 'Encode or decode base64',
  syntax: 'words',
  flags: {
    direction: flag.lastOf({ encode: flag.boolean('-e', 'Encode (default)'), decode: flag.boolean('-d', 'Decode') }),
    isOneLine: flag.boolean('-A', 'Encode without line breaks'),
    inPath: flag.text('-in FILE', 'Read FILE, not standard input'),
    outPath: flag.text('-out FILE', 'Write to FILE, not to standard output'),
  },
  async run(process, { direction, isOneLine, inPath, outPath }, operands) {
    refuseExtraOperands(operands, 0);
    const input = await readInputFile(process, inPath ?? '-');
    if (input.length > base64BytesMax)
      throw new OpensslError(serverText("base64: The lab's openssl converts at most 4 MiB. Use the command base64"));
    const encode = isOneLine ? encodeBase64 : base64Lines;
    const content = direction === 'decode' ? decodeBase64(decodeText(input).replace(/\s+/g, '')) : encode(input);
    if (content === undefined) throw new OpensslError('base64: The input is not valid base64');
    await writeOutputFiles(process, [{ path: outPath, content }]);
    return 0;
  },
});

const base64Lines = (bytes: Uint8Array): string => encodeBase64(bytes).replace(/.{1,64}/g, '$&\n');

const showServer = defineSubcommand({
  summary: "Connect with TLS, show the server's certificate, and hang up",
  usage: '[HOST:PORT]',
  syntax: 'words',
  flags: {
    address: flag.text('-connect HOST:PORT', 'The server (default: localhost:4433)'),
    serverName: flag.text('-servername NAME', 'Ask for the certificate of NAME (default: HOST)'),
    file: flag.text('-CAfile FILE', 'Trust the authorities in FILE'),
    chain: flag.noEffect('-showcerts', "the server's own certificate is always shown, and no other is known"),
  },
  async run(process, { address, serverName, file }, operands) {
    const [host = '', port = '443'] = (address ?? operands.at(-1) ?? 'localhost:4433').split(':');
    const settings = { serverName: serverName ?? host, authoritiesPem: file && read(process, file) };
    const connection = await process.block(process.system.network.connect(host, Number(port)));
    process.onExit(() => hangUp(connection));
    const { peer, version, cipher, distrust } = await process.block(
      process.system.host.tls.connect(connection, settings),
    );
    const [number, text] = describeDistrust(distrust);
    await process.print(
      `CONNECTED(00000003)\n---\nServer certificate\n${peer?.pem}subject=${peer?.subject.join(', ')}\nissuer=${peer?.issuer.join(', ')}\n---\nNew, ${version}, Cipher is ${cipher}\nVerify return code: ${number} (${text})\n---\n`,
    );
    return 0;
  },
});

const passwd = defineSubcommand({
  summary: 'Hash passwords',
  usage: '[PASSWORD]...',
  syntax: 'words',
  flags: {
    scheme: flag.lastOf({
      '1': flag.boolean('-1', 'Use MD5 crypt (default)'),
      apr1: flag.boolean('-apr1', "Use Apache's variant, as htpasswd does"),
    }),
    fixedSalt: flag.text('-salt TEXT', 'Use this salt, not a random one'),
    readsLines: flag.boolean('-stdin', 'Hash each line of standard input'),
  },
  async run(process, { scheme, fixedSalt, readsLines }, operands) {
    const printHash = async (password: string) => {
      const salt = fixedSalt ?? randomSalt(process, 8);
      await process.print(`${await doWork(process, md5Crypt(scheme ?? '1', password, salt))}\n`);
    };
    if (readsLines) for await (const line of scriptLinesOf(process, '-')) await printHash(line);
    else if (operands.length > 0) for (const password of operands) await printHash(password);
    else await printHash((await process.readAllText(0)).split('\n', 1)[0] ?? '');
    return 0;
  },
});

const rand = defineSubcommand({
  summary: 'Print random bytes',
  usage: 'COUNT',
  syntax: 'words',
  flags: {
    asHex: flag.boolean('-hex', 'As hexadecimal digits'),
    asBase64: flag.boolean('-base64', 'As base64'),
  },
  async run(process, { asHex, asBase64 }, operands) {
    refuseExtraOperands(operands, 1);
    const count = Number(operands.at(-1));
    if (!Number.isInteger(count) || count < 1 || count > 65_536)
      throw new OpensslError(serverText('rand: Give a number of bytes, at most 65536'));
    const bytes = process.system.host.random.bytes(count);
    await process.write(1, asHex ? `${encodeHex(bytes)}\n` : asBase64 ? base64Lines(bytes) : bytes);
    return 0;
  },
});

const version = defineSubcommand({
  summary: 'Say which openssl this is',
  syntax: 'words',
  async run(process) {
    await process.print('OpenSSL, as the lab has it: a few commands for certificates\n');
    return 0;
  },
});

const commands = {
  req,
  genrsa,
  genpkey,
  x509,
  rsa: pkey,
  pkey,
  dgst,
  base64,
  s_client: showServer,
  passwd,
  rand,
  version,
};

const dispatch = defineCommand({
  summary: 'Make and show keys, certificates, password hashes and random bytes',
  details: 'For the options of a command: openssl COMMAND -help',
  helpFlags: '-h -help',
  syntax: 'operands',
  commands,
  refuse: (process, message) => report(process, new UsageError(message)),
  run: (process) => process.complain(serverText("The lab's openssl has only: {0}", Object.keys(commands).join(', '))),
});

/** The few commands of openssl that the lab has. */
export const openssl = wrapProgram(dispatch, (process) => {
  const result = dispatch(process);
  return typeof result === 'object' ? result.catch((error: unknown) => report(process, error)) : result;
});

function report(process: Process, error: unknown): Promise<number> {
  const isOfSystem = error instanceof TlsError || error instanceof NetworkError || error instanceof FileError;
  return process.complain(isOfSystem ? error.message : describeOpensslError(process.args[1] ?? '', error));
}

function read(process: Process, path: string): string {
  const text = readPemFile(process, path);
  if (text === undefined) throw new OpensslError(`Could not open file or uri for loading from ${path}`);
  return text;
}
