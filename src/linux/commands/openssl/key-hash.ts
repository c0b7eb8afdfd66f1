// The commands with which kubeadm's guide computes --discovery-token-ca-cert-hash.
import { decodeBase64, serverText } from '../../../base/index.ts';
import { createSha256 } from '../../../platform/index.ts';
import { defineSubcommand, flag, UsageError } from '../../lib/command/index.ts';
import { refuseExtraOperands } from '../../lib/input.ts';
import { digestOf } from '../md5sum-sha256sum.ts';
import { OpensslError } from './errors.ts';
import { readInputText, writeOutputFiles } from './files.ts';

const publicKeyBlock = /-----BEGIN PUBLIC KEY-----([^-]{1,8192})-----END PUBLIC KEY-----/;

/** `pkey`, and `rsa`. Unlike the original, `rsa` takes any kind of key, because the lab's CA has no RSA key. */
export const pkey = defineSubcommand({
  summary: 'Convert a public key',
  syntax: 'words',
  flags: {
    isPublic: flag.boolean('-pubin', 'The input is a public key in PEM (required)'),
    format: flag.text('-outform FORMAT', 'PEM (default) or DER'),
    inPath: flag.text('-in FILE', 'Read FILE, not standard input'),
    outPath: flag.text('-out FILE', 'Write to FILE, not to standard output'),
  },
  async run(process, { isPublic, format = 'pem', inPath, outPath }, operands) {
    refuseExtraOperands(operands, 0);
    if (!isPublic) throw new UsageError(serverText("The lab's openssl converts only public keys, with -pubin"));
    if (!/^(?:pem|der)$/i.test(format)) throw new UsageError(`Invalid format "${format}" for option -outform`);
    const [pem, body] = publicKeyBlock.exec(await readInputText(process, inPath ?? '-')) ?? [];
    const der = body && decodeBase64(body.replace(/\s+/g, ''));
    if (!der) throw new OpensslError(`Could not read public key from ${inPath ?? '<stdin>'}`);
    await writeOutputFiles(process, [{ path: outPath, content: format.toLowerCase() === 'der' ? der : `${pem}\n` }]);
    return 0;
  },
});

export const dgst = defineSubcommand({
  summary: 'Print the SHA-256 of files',
  usage: '[FILE]...',
  syntax: 'words',
  flags: { defaults: flag.noEffect('-sha256, -hex', 'they are the defaults') },
  async run(process, _, operands) {
    for (const path of operands.length > 0 ? operands : ['-'])
      await process.print(
        `SHA2-256(${path === '-' ? 'stdin' : path})= ${await digestOf(process, path, createSha256())}\n`,
      );
    return 0;
  },
});
