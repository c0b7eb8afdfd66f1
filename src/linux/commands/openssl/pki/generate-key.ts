import { ownValue, serverText } from '../../../../base/index.ts';
import type { KeyKind } from '../../../../platform/index.ts';
import { unsupported } from '../../../lib/command/index.ts';
import { OpensslError } from '../errors.ts';
import type { PkiHost } from './host.ts';
import type { KeySettings } from './settings.ts';

const curves: Readonly<Record<string, KeyKind>> = {
  'P-256': 'P-256',
  prime256v1: 'P-256',
  secp256r1: 'P-256',
  'P-384': 'P-384',
  secp384r1: 'P-384',
  'P-521': 'P-521',
  secp521r1: 'P-521',
};

/** openssl genrsa and genpkey. */
export async function writeNewKey(host: PkiHost, { algorithm, keyOptions, outPath }: KeySettings): Promise<void> {
  const content = await generateKeyPem(host, algorithm, keyOptions);
  await host.write([{ path: outPath, content, isSecret: true }]);
}

/** Makes a private key from an algorithm such as `rsa:2048` and the values of -pkeyopt. */
export function generateKeyPem(host: PkiHost, algorithm: string, settings: readonly string[]): Promise<string> {
  const [, type, size] = /^(rsa|ec$|ed25519$)(?::(\d+))?$/.exec(algorithm.toLowerCase()) ?? [];
  let kind: KeyKind = type === 'ec' ? 'P-256' : type === 'ed25519' ? type : Number(size ?? 2048);
  for (const setting of settings) {
    const [name, value = ''] = setting.split(':');
    const curve = ownValue(curves, value);
    if (type === 'rsa' && name === 'rsa_keygen_bits') kind = Number(value);
    else if (type === 'ec' && name === 'ec_paramgen_curve' && curve !== undefined) kind = curve;
    else if (setting !== 'ec_param_enc:named_curve') throw unsupported(`-pkeyopt ${setting}`);
  }
  if (type === undefined || (typeof kind === 'number' && ![2048, 3072, 4096].includes(kind)))
    throw new OpensslError(
      serverText("The lab's openssl makes only these keys: rsa:2048, rsa:3072, rsa:4096, ec, ed25519"),
    );
  return host.waitFor(host.tls.makeKey(kind));
}
