import { concatBytes, decodeText, encodeText } from '../../../base/index.ts';
import { builtinResources } from '../../../kubernetes/api/index.ts';
import { prefixOf } from '../watchcache/index.ts';

/** A way to encrypt. The context is the key in the store; aesgcm binds the value to it. */
export interface Cipher {
  seal(secret: Uint8Array, plain: Uint8Array, context: Uint8Array): Uint8Array;
  /** Throws if the secret is wrong. */
  open(secret: Uint8Array, sealed: Uint8Array, context: Uint8Array): Uint8Array;
}

/** The providers that have keys. */
export type Ciphers = Readonly<Record<'aescbc' | 'aesgcm' | 'secretbox', Cipher>>;

/** One key of a provider. */
export interface NamedKey {
  /** What its values start with: k8s:enc:aescbc:v1:key1: */
  readonly prefix: string;
  readonly cipher: Cipher;
  readonly secret: Uint8Array;
}

export interface Rule {
  /** As in the file: secrets, deployments.apps, *.apps, *. or *.*. */
  readonly resources: readonly string[];
  /** The first one writes, and all read. */
  readonly keys: readonly (NamedKey | 'identity')[];
}

/** Encrypts values before they go to the store. Kubernetes: apiserver/pkg/storage/value, the prefix transformers. */
export interface Encryption {
  /** True if it has no rule, and so writes everything plain. */
  readonly isOff: boolean;
  encrypt(key: string, plain: Uint8Array): Uint8Array;
  /** Plain values stay as they are. Throws an Error that says which key is missing or wrong. */
  decrypt(key: string, stored: Uint8Array): Uint8Array;
  /** True if the value would be written with another key now. Then even an update without a change writes it. */
  isStale(key: string, value: { bytes(): Uint8Array }): boolean;
  /** True for a plain value whose providers lack `identity`. Upstream can't read it. */
  needsIdentity(key: string, stored: Uint8Array): boolean;
}

const mark = 'k8s:enc:';

/** For each resource, the first rule that names it counts. */
export function createEncryption(rules: readonly Rule[]): Encryption {
  const keysOf = (key: string) => {
    if (rules.length === 0) return [];
    const { group, resource } = resourceOf(key);
    const names = [`${resource}.${group}`, `*.${group}`, '*.*', ...(group === '' ? [resource] : [])];
    return rules.find(({ resources }) => resources.some((each) => names.includes(each)))?.keys ?? [];
  };
  return {
    isOff: rules.length === 0,
    encrypt(key, plain) {
      const [first = 'identity'] = keysOf(key);
      if (first === 'identity') return plain;
      return concatBytes([encodeText(first.prefix), first.cipher.seal(first.secret, plain, contextOf(key))]);
    },
    decrypt: (key, stored) => (startsWith(stored, mark) ? open(keysOf(key), key, stored) : stored),
    needsIdentity(key, stored) {
      const keys = keysOf(key);
      return keys.length > 0 && !keys.includes('identity') && !startsWith(stored, mark);
    },
    isStale(key, value) {
      const [first] = keysOf(key);
      if (first === undefined) return false;
      return first === 'identity' ? startsWith(value.bytes(), mark) : !startsWith(value.bytes(), first.prefix);
    },
  };
}

/** Writes plain values, and reads only those. */
export const noEncryption = createEncryption([]);

function open(keys: Rule['keys'], key: string, stored: Uint8Array): Uint8Array {
  const fitting = keys.filter((each): each is NamedKey => each !== 'identity' && startsWith(stored, each.prefix));
  for (const { prefix, cipher, secret } of fitting) {
    try {
      const plain = cipher.open(secret, stored.subarray(encodeText(prefix).length), contextOf(key));
      // CBC can't always tell that a key is wrong.
      if (startsWith(plain, '{"')) return plain;
    } catch {
      // Another key may have the same name.
    }
  }
  const [, , provider, , name] = decodeText(stored.subarray(0, 100)).split(':');
  const used = `it is encrypted with the key ${JSON.stringify(name ?? '')} of ${JSON.stringify(provider)}`;
  throw new Error(
    fitting.length === 0
      ? `${used}, which --encryption-provider-config does not have for it`
      : `${used}, but the secret of that key in --encryption-provider-config does not open it`,
  );
}

/** Custom resources have their group and their resource in the key. */
function resourceOf(key: string): { readonly group: string; readonly resource: string } {
  const [, , group = '', resource = ''] = key.split('/');
  return builtinResources.find((each) => key.startsWith(prefixOf(each))) ?? { group, resource };
}

function startsWith(bytes: Uint8Array, text: string): boolean {
  return bytes[0] === text.charCodeAt(0) && encodeText(text).every((byte, index) => bytes[index] === byte);
}

function contextOf(key: string): Uint8Array {
  return Uint8Array.from(key, (unit) => unit.charCodeAt(0));
}
